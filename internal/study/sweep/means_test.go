package sweep

import (
	"slices"
	"testing"
)

func TestAnIndexWithoutMeansTakesThemFromItsCells(t *testing.T) {
	stored := storedSweep(t, shortOfQuota, "nodes=2,4").Cells[0]

	// The four jobs run one after another, and finish 0, 4, 8 and 12 hours late.
	if got, _ := stored.Means.Get("mean_job_delay_seconds"); got != 6*3600 {
		t.Errorf("stored job delay = %v s, want 6h", got)
	}

	released := Cell{Metrics: stored.Metrics, Dir: stored.Dir}
	if got := released.MeansOfReplays(); !slices.Equal(got, stored.Means) {
		t.Errorf("means = %v, want %v", got, stored.Means)
	}
	withoutFolder := Cell{Metrics: stored.Metrics, Dir: t.TempDir()}
	if got := withoutFolder.MeansOfReplays(); got != nil {
		t.Errorf("means = %v without the replays, want none", got)
	}
}
