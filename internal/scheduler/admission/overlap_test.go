package admission

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// With RecomputeOverlap no entry is skipped for its targets: it finds others, or waits for those of
// an earlier entry. The cycle stays sound, and restores the tree and the candidates.
func TestOverlappingTargetsAreRecomputed(t *testing.T) {
	r := rand.New(rand.NewPCG(20, 20))
	deferred, retargeted := 0, 0
	for round := range 4000 {
		k := random(r, round%2 == 0)
		list, usage := heads(k), usageOf(k.Tree)
		cycle := func(recompute bool) []*Entry {
			k.Rules.RecomputeOverlap = recompute
			for _, w := range list {
				k.Forget(w)
			}
			return k.Cycle(list)
		}
		entries := cycle(false)
		before, i := summary(entries), slices.IndexFunc(entries, func(e *Entry) bool { return e.Skipped == Overlaps })
		if i < 0 {
			continue
		}
		entries = cycle(true)
		switch e := entries[i]; {
		case e.Skipped == Overlaps || e.Status == Assumed:
			t.Fatalf("round %d: %+v", round, e)
		case e.Requeue == PendingPreemption && len(e.Targets) == 0:
			deferred++
		case e.Requeue == PendingPreemption:
			retargeted++
		}
		soundEntries(t, k, entries)
		if !slices.Equal(usage, usageOf(k.Tree)) || !slices.Equal(before, summary(cycle(false))) {
			t.Fatalf("round %d: the cycle left a change behind", round)
		}
	}
	if deferred == 0 || retargeted == 0 {
		t.Errorf("%d deferred, %d with other targets: too few to prove anything", deferred, retargeted)
	}
}

func TestSkippedEntryKeepsItsFlavorScan(t *testing.T) {
	for _, preserve := range []bool{false, true} {
		r, kept := rand.New(rand.NewPCG(20, 20)), false
		for range 1000 {
			k := random(r, false)
			k.Rules.PreserveScan = preserve
			for _, e := range k.Cycle(heads(k)) {
				kept = kept || e.Status == Skipped && k.Pending(e.Workload)
			}
		}
		if kept != preserve {
			t.Errorf("PreserveScan %v: a skipped entry kept its scan: %v", preserve, kept)
		}
	}
}
