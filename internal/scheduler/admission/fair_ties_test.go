package admission

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/sim/quota"
)

// tiedTree draws a deep tree of equal queues with small workloads, so that shares often tie. The last workload is pending.
func tiedTree(r *rand.Rand) *Scheduler {
	cohorts := []quota.Cohort{{Name: "c0"}}
	for i := 1; i < 1+r.IntN(7); i++ {
		cohorts = append(cohorts, quota.Cohort{Name: fmt.Sprint("c", i), Parent: cohorts[r.IntN(i)].Name})
	}
	queues := make([]quota.Queue, 3+r.IntN(7))
	for i := range queues {
		var flavor quota.FlavorQuota
		flavor.Quota[0].Nominal, flavor.Quota[1].Nominal = 2*r.Int64N(3), 2*r.Int64N(3)
		queues[i] = quota.Queue{Name: fmt.Sprint("q", i), Cohort: cohorts[r.IntN(len(cohorts))].Name,
			Groups:     []quota.Group{{Covers: [quota.Resources]bool{true, true}, Flavors: []quota.FlavorQuota{flavor}}},
			Preemption: quota.Preemption{Within: quota.LowerPriority, Reclaim: quota.Any}}
	}
	k := New(randomRules(r, true), quota.NewTree(queues, cohorts), nil)
	for w := range int32(40) {
		q, usage := r.Int32N(int32(len(queues))), []quota.Item(nil)
		k.Put(w, &Workload{Queue: q, Priority: r.Int32N(3), Rank: int64(w)})
		for resource := range 2 {
			fr, amount := quota.Of(0, resource), r.Int64N(3)
			if amount > 0 && amount <= k.Tree.Available(q, fr) {
				usage = append(usage, quota.Item{FR: fr, Amount: amount})
			}
		}
		if usage == nil || w == 39 {
			continue
		}
		k.Hold(w, r.Int64N(4), usage)
		if k.Tree.UseAll(q, usage); r.IntN(8) == 0 {
			k.Evict(w)
		}
	}
	return k
}

// The shortcuts of the fair search change no victim, even where cohorts tie or two resources are contested.
func TestFairSearchWithTiesAgainstNaive(t *testing.T) {
	found := 0
	for seed := range uint64(8000) {
		r := rand.New(rand.NewPCG(seed, 21))
		k := tiedTree(r)
		w := int32(len(k.Work) - 1)
		usage := []quota.Item{{FR: quota.Of(0, 0), Amount: 1 + r.Int64N(5)}, {FR: quota.Of(0, 1), Amount: 1 + r.Int64N(4)}}[:1+r.IntN(2)]
		contested := []quota.FR{quota.Of(0, 0), quota.Of(0, 1)}[:1+r.IntN(len(usage))]
		want := newNaiveFair(k, w, usage, contested).run()
		k.search.begin(w, usage, contested, false)
		if k.find(); !sameTargets(k.search.targets, want) {
			t.Fatalf("seed %d: got the victims %v, want %v", seed, k.search.targets, want)
		}
		found += min(1, len(want))
	}
	if found < 500 {
		t.Errorf("%d searches found victims, too few to prove anything", found)
	}
}
