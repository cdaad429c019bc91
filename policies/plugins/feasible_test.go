package plugins

import (
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/topology"
)

// The nodes take so many states that class numbers are reused.
func TestSearchFiltersOnlyNewClasses(t *testing.T) {
	const nodes, changes = 50, 2000
	f := &Fleet{profile: SpreadProfile(), groups: NewGroups[NodeState](nodes), rowOf: []int32{-1},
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
