package audit

import "testing"

// Thirty jobs of user a each need the cluster for a quarter of an hour. They come at once, or in tens on three days.
func TestABurstIsOneDayOfOneUserWithMostWaiting(t *testing.T) {
	for perDay, isBurst := range map[int]bool{30: true, 10: false} {
		log := days(func(day int, at float64) []Job {
			jobs := []Job{jobOf("b", 10, at+20, at+20, at+21)}
			for i := 0; i < perDay && day%2 == 1 && day/2 < 30/perDay; i++ {
				jobs = append(jobs, jobOf("a", 10, at, at+float64(i)/4, at+float64(i+1)/4))
			}
			return jobs
		})
		got := Of(log).Burst()
		if (got != nil) != isBurst || isBurst && (got.User != "a" || got.Jobs != 30 || got.Share != 1 || got.OthersP95Seconds != 0) {
			t.Errorf("with %d jobs a day: %+v", perDay, got)
		}
	}
}

func TestOneQueueCanHaveAllWaitingForNodes(t *testing.T) {
	for waiting, want := range map[string]string{"low": "low", "high": ""} {
		a := Of(days(func(_ int, at float64) []Job {
			first, second := jobOf("", 10, at, at, at+2), jobOf("", 10, at, at+2, at+3)
			first.Queue, second.Queue = "high", waiting
			return []Job{first, second}
		}))
		if name, othersP95 := a.SlowQueue(); name != want || othersP95 != 0 {
			t.Errorf("got %q and %v, want %q", name, othersP95, want)
		}
	}
}
