package backfill

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/policies/internal/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// CanEver implements sim.Admitter.
func (a *admitter) CanEver(v sim.View, j int32) bool { return a.Diagnose(v, j) == "" }

// Diagnose says why a job can never start, for the engine's verdict, or returns "".
func (a *admitter) Diagnose(v sim.View, j int32) string {
	if why := a.quotas.Obstacle(v, j); why != "" {
		return why
	}
	first, _ := v.SetsOf(j)
	a.sets = a.podSets(v, j, a.sets[:0])
	for _, s := range a.sets {
		room := v.Total(sim.Empty, s.shape)
		if s.pinned >= 0 {
			room = min(room, int64(v.Fitting(sim.Empty, first+s.index, s.pinned)))
		}
		if room < int64(s.count) {
			return fmt.Sprintf("Slurm allocates %s at once, and the nodes that it may use have room for %d",
				text.Count(int(s.count), "pod"), room)
		}
		if s.required >= 0 && v.Index(sim.Empty).Smallest(s.shape, s.required, s.count) < 0 {
			return obstacle.Domain(v, s.shape, v.PodRequest(first + s.index)[topology.GPU], s.count, s.required)
		}
	}
	return ""
}
