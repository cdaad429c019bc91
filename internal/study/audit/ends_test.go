package audit

import (
	"fmt"
	"slices"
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
		"another user's job": {func(_, _ *Job) {}, "unexplained"},
		"all memory":         {func(r, _ *Job) { r.Memory = 10 }, "review the memory requests"},
		"all CPUs":           {func(r, _ *Job) { r.CPUs = 10 }, "review the CPU requests"},
		"half the memory":    {func(r, _ *Job) { r.Memory = 5 }, "unexplained"},
		"its user's job":     {func(r, w *Job) { r.User = w.User }, "unexplained"},
		"its user's memory":  {func(r, w *Job) { r.User, r.Memory = w.User, 10 }, "review the memory requests"},
		"no known user":      {func(_, w *Job) { w.User = "" }, "unexplained"},
		"no end":             {func(r, _ *Job) { r.End += hour / 2 }, "unexplained"},
	} {
		if got := sentenceOf(Of(inTurns(c.change))); !strings.Contains(got, c.want) {
			t.Errorf("%s: %s", name, got)
		}
	}
}

// Until the last day, at most two of the ten GPUs are in use.
func TestALackOfCPUsIsNoDrain(t *testing.T) {
	for cpus, want := range map[float64]string{2: "look for drained", 10: "review the CPU requests"} {
		log := inTurns(func(r, _ *Job) { r.CPUs = cpus })
		log.Jobs = slices.DeleteFunc(log.Jobs, func(j Job) bool { return j.GPUs > 2000 && j.Submit < 310*hour })
		for i := range log.Jobs {
			log.Jobs[i].User = ""
		}
		if got := sentenceOf(Of(log)); !strings.Contains(got, want) {
			t.Errorf("with %v CPUs: %s", cpus, got)
		}
	}
}

func TestEndsShowNothingIfTheyAreFewOrEverywhere(t *testing.T) {
	few := inTurns(func(r, _ *Job) { r.Memory = 10 })
	few.Jobs = few.Jobs[:40]

	everywhere := inTurns(func(r, _ *Job) { r.Memory = 10 })
	for turn := range 30 {
		at := 11 * float64(turn)
		everywhere.Jobs = append(everywhere.Jobs, jobOf("other", 1, at, at, at+1))
	}

	for name, log := range map[string]Log{"few": few, "everywhere": everywhere} {
		if got := sentenceOf(Of(log)); !strings.Contains(got, "unexplained") {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestMemoryThatOnePodCanHaveDoesNotFillSeveralNodes(t *testing.T) {
	log := inTurns(func(r, _ *Job) { r.Memory = 10 })
	log.PerNode = 5000
	if d := Of(log).Detail; d.Held.Lacked != "" {
		t.Errorf("%+v", d.Held)
	}
}

func TestJobsThatStartAsOthersEndMayHaveLackedNodes(t *testing.T) {
	for name, c := range map[string]struct {
		change func(running, waiting *Job)
		want   bool
	}{
		"any end":        {func(_, w *Job) { w.User = "" }, true},
		"its user's end": {func(r, w *Job) { r.User = w.User }, true},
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
	if few := d.Held.Few; few == nil || few.Jobs != 2 || few.OthersP95Seconds != 0 || d.P95Seconds != hour {
		t.Errorf("%+v in %+v", few, d)
	}
}
