package traces

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/coverage"
)

// gpuSources counts records by what shows their GPUs. Slurm's default accounting records none.
type gpuSources struct{ accounting, submitLine, nothing int }

// completeGPUs gives a record without GPUs those that its command asked for.
func (s *sacct) completeGPUs(tres *slurm.TRES, line slurm.SubmitLine) {
	if tres.GPUs > 0 || tres.Shards > 0 {
		s.gpusFrom.accounting++
		return
	}
	tres.GPUs, tres.GPUType = line.GPUs(max(1, tres.Nodes))
	if tres.GPUs > 0 {
		s.gpusFrom.submitLine++
	} else {
		s.gpusFrom.nothing++
	}
}

func (s *sacct) noteGPUSources() {
	const cause = "Slurm records GPUs only if AccountingStorageTRES has gres/gpu"
	from := s.gpusFrom
	if from.submitLine > 0 {
		s.trace.warnings.Add(notice.KindGuessed.Note("gpus-from-submit-line", "the GPUs of %s are those that the SubmitLine asks for: %s",
			text.Count(from.submitLine, "record"), cause))
	}
	if from.nothing == 0 {
		return
	}
	// A job that asks in an #SBATCH line cannot be told from one without GPUs.
	detail := fmt.Sprintf("any GPUs of %s, since %s", text.Count(from.nothing, "record"), cause)
	switch {
	case from.accounting == 0:
		s.trace.coverage.Add(coverage.Hole{Lacks: coverage.GPUs, Detail: detail})
	case from.submitLine > 0: // the site records them only for some types, or only since some date
		s.trace.coverage.Add(coverage.Hole{Lacks: coverage.Jobs, Detail: detail})
	}
}
