package admission

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/sim/quota"
)

// The order of the targets depends on the counts, which must follow every change of the queues.
func TestSearchesWithSurplusAgainstNaive(t *testing.T) {
	rotations := 0
	for seed := range uint64(10) {
		r := rand.New(rand.NewPCG(seed, 12))
		k := randomFlat(r, false)
		for range 30 {
			k.disturb(r)
			lenders := slices.DeleteFunc(k.waiting(), func(w int32) bool { return k.Tree.BorrowsWith(k.Work[w].Queue, 0, 1) })
			if len(lenders) == 0 {
				break
			}
			w := lenders[r.IntN(len(lenders))]
			k.Work[w].Priority = 2 + r.Int32N(2)
			usage := []quota.Item{{FR: quota.Of(0, 0), Amount: k.Tree.Nominal(k.Work[w].Queue, 0)}, {FR: quota.Of(0, 1)}}
			contested := []quota.FR{usage[0].FR, usage[1].FR}[:1+r.IntN(2)]
			n := &naiveSearch{k: k, w: w, q: k.Work[w].Queue, usage: usage, contested: contested}
			want := n.run()
			k.search.begin(w, usage, contested, false)
			if k.find(); !sameTargets(k.search.targets, want) {
				t.Fatalf("seed %d, workload %d: %v, want %v", seed, w, k.search.targets, want)
			}
			if len(want) > 1 && len(k.search.surplus) > 0 {
				rotations++
			}
		}
	}
	if rotations < 25 {
		t.Errorf("%d searches had a surplus and several victims: too few to prove anything", rotations)
	}
}

// Every second queue borrows, and the preemptor needs two victims in its own queue.
func TestCandidatesOfASearchDoNotGrowWithTheCohort(t *testing.T) {
	candidates := func(size int32) int64 {
		queues := slices.Repeat([]quota.Queue{gpus(4)}, int(size))
		for q := range queues {
			queues[q].Cohort = "c"
			queues[q].Preemption = quota.Preemption{Within: quota.LowerPriority, Reclaim: quota.Any}
		}
		k := New(Rules{}, quota.New(queues), nil)
		one := []quota.Item{{Amount: 1}}
		for q := range size {
			for range 3 + 2*(q%2) {
				w := int32(len(k.Work))
				k.Put(w, &Workload{Queue: q, Rank: int64(w)})
				k.Hold(w, 0, one)
				k.Tree.UseAll(q, one)
			}
		}
		preemptor := int32(len(k.Work))
		k.Put(preemptor, &Workload{Priority: 9, Sets: []PodSet{{Count: 3, Request: quota.Amounts{1}}}})
		var a Assignment
		k.Nominate(preemptor, &a)
		before := k.candidates
		k.Hold(k.replace(preemptor-1), 1, one)
		if k.Nominate(preemptor, &a); len(a.Targets) != 3 {
			t.Fatalf("%d queues: victims %v, want three", size, a.Targets)
		}
		return k.candidates - before
	}
	if small, large := candidates(20), candidates(200); large > small {
		t.Errorf("%d candidates among 20 queues and %d among 200", small, large)
	}
}
