package traces

import (
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/coverage"
)

// runningWork weighs the jobs that still ran when the log was taken. They have no duration and are left
// out, but a few of them can hold much of a cluster, since the longest jobs are the likeliest to be running.
type runningWork struct {
	byKey map[string]float64 // GPU-ns so far, by cluster and id
	ended float64            // GPU-ns of the attempts that have ended
}

// notableRunningShare is the part of a log's work from which its absence gets a notice.
const notableRunningShare = 0.05

// countRunning ignores a row that it cannot read, since the row is skipped anyway.
func (s *sacct) countRunning(key string) {
	tres, err := slurm.ParseTRES(s.cell(roleGPUs))
	elapsed := s.length(roleDuration)
	if err == nil && s.err == nil && elapsed > 0 && tres.GPUs > 0 {
		s.running.byKey[key] = float64(tres.GPUs) * float64(elapsed)
	}
	s.err = nil
}

func (s *sacct) countEnded(e *entry, gpus int64) {
	if e.job.Cancels() {
		return
	}
	delete(s.running.byKey, e.key) // a later export has its end
	s.running.ended += float64(float64(gpus) * float64(e.job.Duration))
}

func (s *sacct) noteRunning() {
	var work float64
	for _, key := range slices.Sorted(maps.Keys(s.running.byKey)) {
		work += s.running.byKey[key]
	}
	if work == 0 {
		return
	}
	share := work / (work + s.running.ended)
	if share >= notableRunningShare {
		what := fmt.Sprintf("%s that still ran when the log was taken, with %.0f %% of its GPU-hours, so load and waits are too low",
			text.Count(len(s.running.byKey), "job"), 100*share)
		s.trace.coverage.Add(coverage.Hole{Lacks: coverage.Jobs, Detail: what})
	}
}
