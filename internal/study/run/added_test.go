package run

import (
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// One of the log's two jobs waits an hour. The added ones come later, and never wait.
func TestAddedJobsDoNotDiluteTheRows(t *testing.T) {
	s, err := record.ScenarioWith(withQuota(t, "8", "[gang]"), "workload.jobs", "[{id: new, queue: q, count: 98, submit: 3h, submitEvery: 2h, gpus: 8, duration: 1h}]")
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{Replays: 3})
	if err != nil {
		t.Fatal(err)
	}

	run := outcomes[0].Measure()
	minutes := func(values metrics.Values) float64 { return math.Round(*values.Known(metrics.WorkDelay) / 60) }
	for i, replay := range metrics.RankedByReplay(run) {
		if got := minutes(replay); got != 30 {
			t.Errorf("replay %d: work delay = %gm, want the 30m of the log's jobs", i, got)
		}
	}
	if got := minutes(run.Metrics); got != 1 {
		t.Errorf("the metrics have a work delay of %gm, want the 1m of all jobs", got)
	}
	if a := run.Added; a == nil || a.Jobs != 98 || *a.P95WaitSeconds != 0 || run.HasJobsWithoutGPUs() {
		t.Errorf("added jobs = %+v, want 98 that do not wait", a)
	}
}
