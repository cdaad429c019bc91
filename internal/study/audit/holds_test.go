package audit

import "testing"

// Each day the cluster is full for eight hours, in which three identical jobs pass one that came before them. Another job
// waits beside free GPUs.
func TestAJobThatAnIdenticalOnePassedWasHeld(t *testing.T) {
	for name, c := range map[string]struct {
		laterUser     string
		laterPriority int32
		hoursWithRoom float64
		isHeld        bool
	}{
		"by its own user":       {"a", 0, 2, true},
		"by fair share":         {"b", 0, 2, false},
		"by a stated priority":  {"a", 1, 2, false},
		"never beside any room": {"a", 0, 0, false},
	} {
		a := Of(days(func(_ int, at float64) []Job {
			jobs := []Job{jobOf("", 10, at, at, at+8), jobOf("a", 1, at, at+8, at+9), jobOf("", 1, at+12, at+12+c.hoursWithRoom, at+15), jobOf("a", 9, at+20, at+20, at+21)}
			for hours := 5.0; hours < 8; hours++ {
				later := jobOf(c.laterUser, 1, at+hours, at+hours, at+hours+0.5)
				later.Priority = c.laterPriority
				jobs = append(jobs, later)
			}
			return jobs
		}))
		if isHeld := a.Waiting.Nodes < 0.5; isHeld != c.isHeld || isHeld && a.Detail.Held.Passed != 12 {
			t.Errorf("%s: %+v", name, a.Waiting)
		}
	}
}

// The jobs of user a are passed by their own, and those of user b only by those of a.
func TestOtherUsersPassHeldJobsIfOwnJobsDoSoAsOften(t *testing.T) {
	a := Of(days(func(day int, at float64) []Job {
		at += float64(day) // or else they would show a daily rule
		return []Job{jobOf("", 10, at, at, at+8), jobOf("a", 1, at, at+8, at+9), jobOf("b", 1, at, at+8, at+9),
			jobOf("a", 1, at+6, at+6, at+6.5), jobOf("a", 1, at+7, at+7, at+7.5), jobOf("", 1, at+12, at+15, at+16)}
	}))
	if got := a.Recorded().Remedy(); got != "look for dependencies or holds, as identical later jobs passed 24 jobs" {
		t.Errorf("%q, with %+v", got, a.Waiting)
	}
}

// User a sends 30 jobs of five hours on a cluster that others fill. They run one at a time, or all at once when the others end.
func TestJobsThatRunInTurnOnAFullClusterAreHeld(t *testing.T) {
	for hoursApart, isChain := range map[float64]bool{5: true, 0: false} {
		log := Log{GPUs: 100_000, Jobs: []Job{jobOf("b", 99, 0, 0, 160), jobOf("a", 50, 300, 300, 301)}}
		for i := range 30 {
			start := float64(i) * hoursApart
			if !isChain {
				start = 160
			}
			log.Jobs = append(log.Jobs, jobOf("a", 1, 0, start, start+5))
		}
		const want = "see if dependencies or a limit make the jobs of user a run in turn"
		if got := Of(log).Recorded().Remedy(); (got == want) != isChain {
			t.Errorf("%v hours apart: %q", hoursApart, got)
		}
	}
}
