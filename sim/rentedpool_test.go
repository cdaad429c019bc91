package sim

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/topology"
)

func TestPoolLaunchesInTheRackThatFitsBest(t *testing.T) {
	var given rental.Pool
	var c topology.Cluster
	for node := range int32(12) {
		given.Nodes = append(given.Nodes, node)
		c.Nodes = append(c.Nodes, topology.Node{Path: []string{fmt.Sprint("rack", node/4)}})
	}
	p := newRentedPool(&given, &c)
	launches := func(near int32, want ...int32) (before poolMark) {
		t.Helper()
		before = p.mark()
		p.taken += p.planLaunch(p.nodeRange, near, len(want))
		if got := p.coming[before.taken:]; !slices.Equal(got, want) {
			t.Fatalf("launches %v, want %v", got, want)
		}
		return before
	}
	launches(-1, 0, 1, 2)
	launches(-1, 4, 5)
	p.undo(launches(-1, 3))
	p.undo(launches(5, 6))
	launches(-1, 8, 9, 10, 11, 3)
	if p.resetPlan(); p.launchable() != 12 {
		t.Errorf("%d nodes are left after a plan that was not carried out", p.launchable())
	}
}
