package plugins

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/topology"
)

// The nodes take so many states that class numbers are reused.
func TestSearchFiltersOnlyNewClasses(t *testing.T) {
	const nodes, changes = 50, 2000
	f := &Fleet{nominatedAt: slices.Repeat([]int32{-1}, nodes),
		profile: SpreadProfile(), groups: NewGroups[NodeState](nodes), rowOf: []int32{-1},
		kinds: []nodeKind{{offers: topology.Resources{0, 500, 1 << 30, 10}}}}
	f.log.serialOf = make([]int64, f.groups.Most())
	f.SetOrder(make([]int32, nodes))
	w, r := &PodRequest{Demand: NewDemand(topology.Resources{0, 400, 0, 1})}, rand.New(rand.NewPCG(1, 2))
	for step := range changes {
		f.file(r.Int32N(nodes), &NodeState{real: topology.Resources{0, r.Int64N(500)}})
		want, best := int32(-1), int32(NotFeasible)
		for n := range int32(nodes) {
			if score := f.Score(w, n); score > best {
				want, best = n, score
			}
		}
		if got := f.First(w); got != want {
			t.Fatalf("step %d: node %d, want %d", step, got, want)
		}
	}
	if f.filtered > changes || len(f.log.classes) > 3*nodes {
		t.Errorf("%d changes: %d classes were filtered and %d are logged", changes, f.filtered, len(f.log.classes))
	}
}

func TestSampleAmongEqualsAScanAndSkipsFullNodes(t *testing.T) {
	const nodes = 190
	f := &Fleet{nominatedAt: slices.Repeat([]int32{-1}, nodes),
		profile: SpreadProfile(), groups: NewGroups[NodeState](nodes), rowOf: []int32{-1},
		kinds:  []nodeKind{{offers: topology.Resources{0, 500, 1 << 30, 10}}},
		kindOf: make([]int32, nodes), rawScores: [][]preferenceScore{{{}}}}
	f.log.serialOf = make([]int64, f.groups.Most())
	w, r := &PodRequest{Demand: NewDemand(topology.Resources{0, 400, 0, 1})}, rand.New(rand.NewPCG(1, 3))
	var order []int32
	for _, n := range r.Perm(nodes) {
		order = append(order, int32(n))
	}
	f.SetOrder(order)
	scanned := 0
	for step := range 1000 {
		f.file(r.Int32N(nodes), &NodeState{real: topology.Resources{0, 10 * r.Int64N(50)}})
		from, enough, allowed := r.Int32N(nodes), 1+r.IntN(30), []uint64{r.Uint64(), r.Uint64(), r.Uint64()}
		want, at := []Candidate(nil), from
		for i := 0; i < nodes && len(want) < enough; i, at = i+1, (at+1)%nodes {
			if c, ok := f.Candidate(w, order[at]); ok && AnyMarked(allowed, c.Node, c.Node+1) {
				want = append(want, c)
			}
			scanned++
		}
		if got, next := f.SampleAmong(w, from, enough, allowed, nil); !slices.Equal(got, want) || next != at {
			t.Fatalf("step %d: %v up to %d, want %v up to %d", step, got, next, want, at)
		}
	}
	if 3*f.filtered > scanned {
		t.Errorf("the samples visited %d nodes, and scans %d", f.filtered, scanned)
	}
}
