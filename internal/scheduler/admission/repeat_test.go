package admission

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/sim/quota"
)

// drawnTopology fits a workload according to two bits of a mask, and to one of another if exiting pods are hidden.
type drawnTopology struct {
	mask, afterExits uint64 // afterExits is 0 without exiting pods
	hidesExits       bool
}

func (d *drawnTopology) Fits(w int32, _ *Assignment) int32 {
	if d.hidesExits {
		return -int32((d.mask | d.afterExits) >> (w % 32) & 1)
	}
	return -int32(d.mask >> (w % 32) & 1)
}
func (d *drawnTopology) FitsEmpty(w int32, _ *Assignment) int32 {
	return -int32(d.mask >> (32 + w%32) & 1)
}
func (d *drawnTopology) StillFits(w int32) bool    { return w%4 != 0 }
func (d *drawnTopology) Leave(int32)               {}
func (d *drawnTopology) Return(int32)              {}
func (d *drawnTopology) Take(int32, *Assignment)   {}
func (d *drawnTopology) Clear()                    {}
func (d *drawnTopology) HasExitingPods() bool      { return d.afterExits != 0 }
func (d *drawnTopology) HideExitingPods(hide bool) { d.hidesExits = hide }
func (d *drawnTopology) Monotone(int32) bool       { return false }
func (d *drawnTopology) Share(_, _ int32)          {}

// changingCycles returns a Scheduler and a function that changes it at random and runs a cycle.
func changingCycles(seed uint64, save bool) (*Scheduler, func() []*Entry) {
	r, draw, room := rand.New(rand.NewPCG(seed, 5)), random, &drawnTopology{}
	if seed%8 == 0 {
		draw = randomFlat
	}
	k := draw(r, r.IntN(3) == 0)
	if r.IntN(2) == 0 {
		k.Room = room
	}
	k.Rules.PreserveScan, k.Rules.RecomputeOverlap = r.IntN(2) == 0, r.IntN(2) == 0
	for w := range k.Work {
		k.Work[w].stable = save
	}
	return k, func() []*Entry {
		k.disturb(r)
		room.mask = r.Uint64()
		room.mask |= r.Uint64()
		room.afterExits = r.Uint64() * r.Uint64N(2)
		var heads []int32
		for _, w := range k.waiting() {
			if !slices.ContainsFunc(heads, func(h int32) bool { return k.Work[h].Queue == k.Work[w].Queue }) {
				heads = append(heads, w)
			}
		}
		if !save {
			k.previous = nil
		}
		return k.Cycle(heads)
	}
}

func sameEntry(a, b *Entry) bool {
	return a.Workload == b.Workload && a.Status == b.Status && a.Requeue == b.Requeue &&
		a.Skipped == b.Skipped && a.Mode == b.Mode && a.Deferred == b.Deferred && a.Level == b.Level && slices.Equal(a.Sets, b.Sets) &&
		slices.Equal(a.Usage, b.Usage) && slices.Equal(a.Targets, b.Targets) && slices.Equal(a.Reasons, b.Reasons)
}

func TestSavedNominationsEqualComputedOnes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	var reused int64
	for seed := range uint64(300) {
		saving, got := changingCycles(seed, true)
		plain, want := changingCycles(seed, false)
		for cycle := range 30 {
			if !slices.EqualFunc(got(), want(), sameEntry) {
				t.Fatalf("seed %d: the entries of cycle %d differ", seed, cycle)
			}
		}
		reused += plain.nominations - saving.nominations
	}
	if reused < 2000 {
		t.Errorf("%d nominations reused: too few to prove anything", reused)
	}
}

// Each release lets all borrowers fit, and the admission that follows blocks them again.
func TestReleasesDoNotRenominateOtherQueues(t *testing.T) {
	const borrowers = 20
	queues := append(slices.Repeat([]quota.Queue{gpus(0)}, borrowers), gpus(1))
	for q := range queues {
		queues[q].Cohort = "c"
		queues[q].Preemption = quota.Preemption{Within: quota.LowerPriority, Reclaim: quota.Any}
	}
	k := New(Rules{}, quota.New(queues), nil)
	var heads []int32
	for w := range int32(borrowers) {
		k.Put(w, &Workload{Queue: w, Rank: int64(w), Sets: []PodSet{{Count: 1, Request: quota.Amounts{1}}}})
		heads = append(heads, w)
	}
	for range 50 {
		free := k.Cycle(heads)[0].Status
		k.Tree.Use(borrowers, 0, 1)
		if full := k.Cycle(heads)[0].Status; free != Assumed || full != Waiting {
			t.Fatalf("status %q with free quota and %q without", free, full)
		}
		k.Tree.Free(borrowers, 0, 1)
	}
	if k.nominations > 3*borrowers {
		t.Errorf("%d nominations for %d heads", k.nominations, borrowers)
	}
}

// While pods exit, the heads alternate between waiting for those pods and losing the place that one of them has left.
func TestExitingPodsDoNotRenominateHeads(t *testing.T) {
	const count = 20
	k := New(Rules{}, quota.New(slices.Repeat([]quota.Queue{gpus(1)}, count)), nil)
	room := &drawnTopology{afterExits: math.MaxUint64}
	k.Room = room
	var heads []int32
	for w := range int32(count) {
		k.Put(w, &Workload{Queue: w, Rank: int64(w), Sets: []PodSet{{Count: 1, Request: quota.Amounts{1}}}})
		heads = append(heads, w)
	}
	for cycle := range 50 {
		isFull := cycle%2 == 0
		room.mask = math.MaxUint64
		if isFull {
			room.mask <<= 32
		}
		for _, e := range k.Cycle(heads) {
			if e.Deferred != isFull {
				t.Fatalf("cycle %d: head %d is deferred = %v, want %v", cycle, e.Workload, e.Deferred, isFull)
			}
		}
	}
	if k.nominations > 3*count {
		t.Errorf("%d nominations for %d heads, want at most 3 for each", k.nominations, count)
	}
}
