package audit

import (
	"slices"
	"testing"
)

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

func slowClassOf(a *Audit) (name string, othersP95 float64) {
	if class := a.SlowClass(); class != nil {
		return class.Name, class.OthersP95
	}
	return "", 0
}

func TestOneClassCanHaveAllWaitingForNodes(t *testing.T) {
	for want, mark := range map[string]func(*Job){
		"queue low":   func(j *Job) { j.Queue = "low" },
		"QOS spare":   func(j *Job) { j.QOS = "spare" },
		"user bulk":   func(j *Job) { j.User = "bulk" },
		"priority -1": func(j *Job) { j.Priority = -1 },
		"":            func(*Job) {},
	} {
		a := Of(days(func(_ int, at float64) []Job {
			waiting := jobOf("", 10, at, at+2, at+3)
			mark(&waiting)
			return []Job{jobOf("", 10, at, at, at+2), waiting}
		}))
		if name, othersP95 := slowClassOf(a); name != want || othersP95 != 0 {
			t.Errorf("got %q and %v, want %q", name, othersP95, want)
		}
	}
}

// One job a day fills the cluster for four hours. In one week, a second job waits for it.
func TestABusyWeekIsASlowClassIfItsDemandHasPassed(t *testing.T) {
	for _, c := range []struct {
		firstDay, days int
		hours          float64 // of the second job
		want           string
	}{{10, 7, 8, "the busy week from day 10"}, {10, 10, 8, "the busy ten days from day 10"}, {10, 7, 0.5, ""}, {23, 7, 8, ""}} {
		log := Log{GPUs: 10_000}
		for day := range 30 {
			at := 24 * float64(day)
			log.Jobs = append(log.Jobs, jobOf("", 10, at, at, at+4))
			if c.firstDay <= day && day < c.firstDay+c.days {
				log.Jobs = append(log.Jobs, jobOf("", 10, at, at+4, at+4+c.hours))
			}
		}
		if name, othersP95 := slowClassOf(Of(log)); name != c.want || othersP95 != 0 {
			t.Errorf("%+v: %q, and the others waited %v s", c, name, othersP95)
		}
	}
}

// Each day, jobs of a low QOS that need whole nodes wait for ten hours on a full cluster, and for two more beside small jobs.
func TestALowQOSOnAFullClusterIsNoFragmentation(t *testing.T) {
	log := days(func(day int, at float64) []Job {
		at += float64(day) / 2 // or else they would show a daily rule
		low := jobOf("", 2, at, at+12, at+13)
		low.QOS = "low"
		return append(slices.Repeat([]Job{jobOf("", 1, at, at, at+12)}, 5), jobOf("", 5, at, at, at+10), low)
	})
	log.PerNode = 2000
	a := Of(log)
	if name, _ := slowClassOf(a); name != "QOS low" || a.Waiting.Nodes != 1 {
		t.Errorf("%q, with %+v", name, a.Waiting)
	}
}
