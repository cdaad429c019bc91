package plan

import (
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
)

// hasContention reports whether the jobs of a scenario ever ask for more GPUs than it has. If they never do, any wait
// after a warm start is one for the jobs that the warm start has guessed, and those must not buy nodes.
func hasContention(s *scenario.Scenario) bool {
	var steps []demand.Step
	for j := range s.Config.NumJobs() {
		job := s.Config.Job(j)
		steps = demand.Hold(steps, job.Submit, job.Duration, job.TotalGPUs())
	}
	return demand.Peak(steps) > scenario.InService(s.Config).Total()[topology.GPU]
}
