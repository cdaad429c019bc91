package audit

import (
	"fmt"
	"strings"
	"testing"
)

// inTurns has 30 turns in which a job of two GPUs waits for two hours beside another, and starts as that ends. Later, the waiting
// user fills the cluster with two jobs, and so has no limit. Each GPU comes with one CPU and one unit of memory.
func inTurns(change func(running, waiting *Job)) Log {
	log := Log{GPUs: 10_000}
	for turn := range 30 {
		at, user := 11*float64(turn), fmt.Sprint(turn%5)
		jobs := []Job{jobOf("other", 2, at, at, at+2), jobOf(user, 2, at, at+2, at+3), jobOf(user, 5, at+5, at+5, at+6), jobOf(user, 5, at+5, at+5, at+6)}
		for i := range jobs {
			jobs[i].CPUs = float64(jobs[i].GPUs / 1000)
			jobs[i].Memory = jobs[i].CPUs
		}
		change(&jobs[0], &jobs[1])
		log.Jobs = append(log.Jobs, jobs...)
	}
	return log
}

func TestTheEndBeforeAStartShowsWhatTheJobWaitedFor(t *testing.T) {
	for name, c := range map[string]struct {
		change func(running, waiting *Job)
		want   string
	}{
		"another user's job": {func(_, _ *Job) {}, "see if limits, reserved or selected nodes, memory, CPUs or placement"},
		"all memory":         {func(r, _ *Job) { r.Memory = 10 }, "review the memory requests"},
		"all CPUs":           {func(r, _ *Job) { r.CPUs = 10 }, "review the CPU requests"},
		"half the memory":    {func(r, _ *Job) { r.Memory = 5 }, "see if limits, reserved or selected nodes, memory, CPUs or placement"},
		"its user's job":     {func(r, w *Job) { r.User = w.User }, "look for dependencies, throttled arrays"},
		"its user's memory":  {func(r, w *Job) { r.User, r.Memory = w.User, 10 }, "review the memory requests"},
		"no known user":      {func(_, w *Job) { w.User = "" }, "look up why"},
		"no end":             {func(r, _ *Job) { r.End += hour / 2 }, "look up why"},
	} {
		if got := Of(inTurns(c.change)).Recorded().Remedy(); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestEndsShowNothingIfTheyAreFewOrEverywhere(t *testing.T) {
	few := inTurns(func(r, w *Job) { r.User = w.User })
	few.Jobs = few.Jobs[:40]

	everywhere := inTurns(func(_, _ *Job) {})
	for turn := range 30 {
		at := 11 * float64(turn)
		everywhere.Jobs = append(everywhere.Jobs, jobOf("other", 1, at, at, at+1))
	}

	for name, log := range map[string]Log{"few": few, "everywhere": everywhere} {
		if got := Of(log).Recorded().Remedy(); !strings.HasPrefix(got, "look up why") {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestADependencyAlsoHoldsAJobOnAFullCluster(t *testing.T) {
	log := inTurns(func(r, w *Job) { r.User = w.User })
	for turn := range 30 {
		at := 11 * float64(turn)
		log.Jobs = append(log.Jobs, jobOf("other", 8, at, at, at+1.5))
	}
	if got := Of(log).Shares(); got != "100% of the real waiting was while jobs seemed held." {
		t.Error(got)
	}
}

// Two jobs of three GPUs leave no node of five to a third one of their user, and have all memory that is ever in use.
func TestASweepThatLacksNodesHasNoDependenciesAndLacksNoMemory(t *testing.T) {
	log := inTurns(func(r, w *Job) {
		r.User = w.User
		r.GPUs, w.GPUs = 3000, 3000
		r.Memory = 5
	})
	for turn := range 30 {
		log.Jobs = append(log.Jobs, log.Jobs[4*turn])
		log.Jobs[len(log.Jobs)-1].User = "other"
	}
	log.PerNode = 5000
	if d := Of(log).Detail; d.ShowsHolds() || d.NamesResource() {
		t.Errorf("%+v", d.Held)
	}
}

func TestMemoryThatOnePodCanHaveDoesNotFillSeveralNodes(t *testing.T) {
	log := inTurns(func(r, _ *Job) { r.Memory = 10 })
	log.PerNode = 5000
	if d := Of(log).Detail; d.NamesResource() {
		t.Errorf("%+v", d.Held)
	}
}

func TestTheEndsOfAUserWithMostJobsShowNoDependencies(t *testing.T) {
	log := inTurns(func(_, _ *Job) {})
	for i := range log.Jobs {
		log.Jobs[i].User = "a"
	}
	if _, s := divide(log); s.hasDependencies {
		t.Error("they do")
	}
}

func TestBesideALackOfNodesOnlyAResourceThatRanOutIsNamed(t *testing.T) {
	for _, c := range []struct {
		memory   float64
		forNodes int // jobs of each turn that wait an hour on the full cluster
		isNamed  bool
	}{{10, 3, true}, {2, 3, false}, {10, 8, false}} {
		log := inTurns(func(r, _ *Job) { r.Memory = c.memory })
		for turn := range 30 {
			at := 11 * float64(turn)
			for range c.forNodes {
				log.Jobs = append(log.Jobs, jobOf("other", 1, at+5, at+6, at+7))
			}
		}
		if d := Of(log).Detail; d.LackedMoreThanPacking() != c.isNamed {
			t.Errorf("%+v: %+v", c, d.Held)
		}
	}
}

func TestTheDependenciesOfManyUsersAreOneCause(t *testing.T) {
	log := inTurns(func(r, w *Job) { r.User = w.User })
	for i, j := range log.Jobs {
		if j.User == "1" {
			log.Jobs[i].User = "0"
		}
	}
	if w := Of(log).Recorded(); w.Detail.Held.User != "" || w.Detail.RestP95Seconds != 0 || !w.HasPlainCause() {
		t.Error(w.Remedy())
	}
}

func TestJobsThatStartAsOthersEndMayHaveLackedNodes(t *testing.T) {
	for name, c := range map[string]struct {
		change func(running, waiting *Job)
		want   bool
	}{
		"any end":        {func(_, w *Job) { w.User = "" }, true},
		"its user's end": {func(r, w *Job) { r.User = w.User }, false},
		"no end":         {func(r, _ *Job) { r.End += hour / 2 }, false},
	} {
		if got := Of(inTurns(c.change)).MayHaveLackedNodes(); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

// Of 100 jobs with room, two wait for days, four for an hour, and the others not at all.
func TestAFewHeldJobsCanDecideTheP95(t *testing.T) {
	log := Log{GPUs: 10_000}
	for i := range 100 {
		at, wait := 2*float64(i), map[int]float64{10: 61, 20: 61, 60: 1, 70: 1, 80: 1, 90: 1}[i]
		log.Jobs = append(log.Jobs, jobOf("", 1, at, at+wait, at+wait+0.5))
	}
	d := Of(log).Detail
	if few := d.FewJobs(); few == nil || few.Jobs != 2 || few.OthersP95Seconds != 0 || d.P95Seconds != hour {
		t.Errorf("%+v in %+v", few, d)
	}
}
