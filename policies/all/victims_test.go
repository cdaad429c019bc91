package all_test

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// changeCounter notes how many node changes the Physical plane has logged.
type changeCounter struct {
	sim.Binder
	changes int
}

func (c *changeCounter) Cycle(tx *sim.Tx) bool {
	_, c.changes, _ = tx.Changes(sim.Physical, -1)
	return c.Binder.Cycle(tx)
}

func TestGroupPreemptionLeavesOtherNodesAlone(t *testing.T) {
	const nodes = 200
	var jobs []workloads.Job
	for i := range int64(2 * nodes) {
		j := job(i, 1000, 1)
		j.Priority, j.PodSets[0].Request[topology.GPU] = int32(i/nodes), 8000
		jobs = append(jobs, j)
	}
	d, _ := policies.Lookup("native-gang")
	p := d.New(nil)
	c := &changeCounter{Binder: p.Binder}
	p.Binder = c
	var tape sim.Transitions
	e, err := sim.New(cluster(t, nodes, 8, jobs...), p, &tape)
	if err != nil {
		t.Fatal(err)
	}
	e.Run()
	evictions := len(slices.DeleteFunc(tape, func(x sim.Transition) bool { return x.Kind != sim.Evict }))
	if evictions != nodes || c.changes > 40*nodes {
		t.Errorf("%d evictions with %d node changes on %d nodes", evictions, c.changes, nodes)
	}
}
