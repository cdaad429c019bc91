package ranking

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestACandidateHasTheDelayOfItsJobsWithGPUs(t *testing.T) {
	c := Candidate{Runs: []*metrics.Run{{
		Metrics: metrics.Values{{Name: metrics.JobDelay, Number: 60}},
		GPUJobs: metrics.Values{{Name: metrics.JobDelay, Number: 3600}},
	}}}
	mean, each := c.Amount(metrics.JobDelay), c.Observations(metrics.JobDelay)
	if mean != 3600 || !slices.Equal(each, []float64{3600}) {
		t.Errorf("job delay = %v s of %v, want 3600", mean, each)
	}
}
