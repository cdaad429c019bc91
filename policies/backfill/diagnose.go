package backfill

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/policies/internal/obstacle"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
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
	a.sets = slurmcore.PodSets(v, j, a.topology, a.sets)
	for _, s := range a.sets {
		room := v.Total(sim.Empty, s.Shape)
		if s.Pinned >= 0 {
			room = min(room, int64(v.Fitting(sim.Empty, first+s.Index, s.Pinned)))
		}
		if room < int64(s.Count) {
			return fmt.Sprintf("Slurm allocates %s at once, and the nodes that it may use have room for %d",
				text.Count(int(s.Count), "pod"), room)
		}
		if s.Required >= 0 && v.Index(sim.Empty).Smallest(s.Shape, s.Required, s.Count) < 0 {
			return obstacle.Domain(v, s.Shape, v.PodRequest(first + s.Index)[topology.GPU], s.Count, s.Required)
		}
	}
	return ""
}
