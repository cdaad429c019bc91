package admission

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/sim/quota"
)

// Every queue has an evicted workload, and all others have the share that the preemptor would have.
func TestFairSearchPassesOverEqualShares(t *testing.T) {
	const size = 50
	queues := slices.Repeat([]quota.Queue{gpus(2)}, size)
	for q := range queues {
		queues[q].Cohort = "c"
		queues[q].Preemption = quota.Preemption{Within: quota.LowerPriority, Reclaim: quota.Any}
	}
	queues[size-1] = gpus(size - 2) // lends to the others
	queues[size-1].Cohort = "c"
	k := New(Rules{FairSharing: true}, quota.New(queues), nil)
	one := []quota.Item{{Amount: 1}}
	for q := range int32(size - 1) {
		for range 2 + min(q, 1) {
			w := int32(len(k.Work))
			k.Put(w, &Workload{Queue: q, Rank: int64(w)})
			k.Hold(w, 0, one)
			k.Tree.UseAll(q, one)
		}
		k.Evict(int32(len(k.Work)) - 1)
	}
	preemptor := int32(len(k.Work))
	k.Put(preemptor, &Workload{Priority: 9, Sets: []PodSet{{Count: 1, Request: quota.Amounts{1}}}})
	var a Assignment
	k.Nominate(preemptor, &a)
	if want := []Target{{1, InClusterQueue}}; !sameTargets(a.Targets, want) {
		t.Errorf("victims %v, want %v", a.Targets, want)
	}
	if k.candidates > 1 {
		t.Errorf("the search looked at %d candidates, want only its victim", k.candidates)
	}
}
