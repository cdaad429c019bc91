package audit

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func inSet(set int, j Job) Job {
	j.NodeSet = set
	return j
}

// The first set has 4 of the 10 GPUs, the second is half of it, and the third is apart.
func logOnSets(jobs ...Job) Log {
	log := logOf(jobs...)
	log.NodeSets = []NodeSet{
		{GPUs: 4000, Within: []int{0}, Overlapping: []int{0, 1}},
		{GPUs: 2000, Within: []int{0, 1}, Overlapping: []int{0, 1}},
		{GPUs: 6000, Within: []int{2}, Overlapping: []int{2}},
	}
	return log
}

func TestAJobWaitsForItsOwnNodes(t *testing.T) {
	const outer, inner, apart = 1, 2, 3
	for name, c := range map[string]struct {
		waits, runs int
		gpus        int64 // that run
		want        Causes
	}{
		"its set is full":             {outer, outer, 4, Causes{Nodes: 2 * hour}},
		"the set around it is full":   {inner, outer, 4, Causes{Nodes: 2 * hour}},
		"a set within it counts":      {outer, inner, 2, Causes{Nodes: 2 * hour}},
		"another set is full":         {outer, apart, 6, Causes{Held: 2 * hour}},
		"the other may run elsewhere": {outer, 0, 4, Causes{Held: 2 * hour}},
	} {
		log := logOnSets(inSet(c.waits, jobOf("", 3, 0, 2, 3)), inSet(c.runs, jobOf("", c.gpus, 0, 0, 2)))
		if got := Of(log).waits[0]; got != c.want {
			t.Errorf("%s: waiting = %+v, want %+v", name, got, c.want)
		}
	}
}

// The small job has room, but waits behind one that would take the queue above its peak.
func TestAPeakThatFillsItsNodesIsNoLimit(t *testing.T) {
	const set = 1
	for gpus, isLimit := range map[int64]bool{4000: false, 8000: true} {
		jobs := []Job{jobOf("", 3, 0, 0, 10), jobOf("", 4, 1, 10, 11), jobOf("", 1, 2, 10, 11)}
		jobs[2].Start, jobs[2].End = 10*hour+1, 10*hour+2
		for i := range jobs {
			jobs[i].Queue, jobs[i].NodeSet = "gpu", set
		}
		log := logOf(jobs...)
		log.NodeSets = []NodeSet{{GPUs: gpus, Within: []int{0}}}

		if got := Of(log).Waiting.Limits; got > 0 != isLimit {
			t.Errorf("on %d milli-GPU: share of limits = %g", gpus, got)
		}
	}
}

func TestOnlySetsWithMuchWaitingRuleOutOtherCauses(t *testing.T) {
	for hours, want := range map[float64]bool{1: false, 10: true} {
		log := logOnSets(inSet(1, jobOf("", 1, 0, hours, 20)), jobOf("", 1, 0, 10, 20))
		if got := Of(log).mayHaveWaitedForOwnNodes(log.GPUs); got != want {
			t.Errorf("after %g hours in a set: %v, want %v", hours, got, want)
		}
	}
}

func TestOnlyASetThatCouldBeFullRulesOutOtherCauses(t *testing.T) {
	for name, c := range map[string]struct {
		gpus, used int64
		want       bool
	}{
		"it could be full":         {8000, 8000, true},
		"too few GPUs were in use": {8000, 5000, false},
		"it is nearly the cluster": {9000, 10_000, false},
	} {
		log := logOf(inSet(1, jobOf("", 1, 0, 10, 20)))
		log.NodeSets = []NodeSet{{GPUs: c.gpus, Within: []int{0}, Overlapping: []int{0}}}
		if got := Of(log).mayHaveWaitedForOwnNodes(c.used); got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

// A job of the first set lacks nodes for two hours. A long one of a single GPU has room, and starts after it.
func TestAJobDelaysOnlyThoseOnItsNodes(t *testing.T) {
	const outer, apart = 1, 3
	for set, want := range map[int]Causes{outer: {Nodes: 2 * hour}, 0: {Nodes: 2 * hour}, apart: {Held: 2 * hour}} {
		long := inSet(set, jobOf("", 1, 0, 2, 9))
		long.Requested = 7 * hour
		log := logOnSets(long, inSet(outer, jobOf("", 3, 0, 2, 3)), inSet(outer, jobOf("", 2, 0, 0, 2)))
		if got := Of(log).waits[0]; got != want {
			t.Errorf("in set %d: waiting = %+v, want %+v", set, got, want)
		}
	}
}

// A job without GPUs has 96 CPUs and 384 of memory, and one with a GPU starts when it ends.
func TestTheSizeOfTheNodesTellsWhatRanOut(t *testing.T) {
	for name, c := range map[string]struct {
		size    Size
		want    metrics.LackedResource
		isTaken bool
	}{
		"few CPUs":        {Size{CPUs: 96, Memory: 700}, metrics.LackedCPUs, true},
		"little memory":   {Size{CPUs: 160, Memory: 384}, metrics.LackedMemory, true},
		"only their CPUs": {Size{CPUs: 96}, metrics.LackedCPUs, true},
		"ample nodes":     {Size{CPUs: 400, Memory: 4000}, "", false},
		"no dump":         {Size{}, metrics.LackedMemory, false},
	} {
		large, small := jobOf("", 0, 0, 0, 2), jobOf("", 1, 0, 2, 3)
		large.CPUs, large.Memory, large.Unmeasured = 96, 384, true
		small.CPUs, small.Memory = 4, 16
		log := logOf(large, small)
		log.Size = c.size

		_, s := divide(log)
		if got := s.scarceResource(); got != c.want || s.wentToJobsWithoutGPUs(got) != c.isTaken {
			t.Errorf("%s: lacked %q, taken without GPUs: %v; want %q, %v", name, got, s.wentToJobsWithoutGPUs(got), c.want, c.isTaken)
		}
	}
}
