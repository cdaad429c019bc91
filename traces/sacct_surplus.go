package traces

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/slurm"
)

// A partition that allocates whole nodes gives a small job all their GPUs. Those count as busy, so the cluster only seems full.

// gpuTime is in GPUs x ns.
type gpuTime struct{ allocated, unrequested float64 }

// countSurplus takes the allocation of the current row. A job that asks for no GPUs may mean all those of its nodes.
func (s *sacct) countSurplus(gpus, duration int64) {
	s.gpuTime.allocated += float64(float64(gpus) * float64(duration))
	request := s.optional(s.requested)
	if gpus < 2 || request == "" || request == s.cell(roleGPUs) {
		return
	}

	asked, err := slurm.ParseTRES(request)
	if err == nil && 0 < asked.GPUs && asked.GPUs < gpus { // the job is read from its allocation, so a bad request is no error
		s.gpuTime.unrequested += float64(float64(gpus-asked.GPUs) * float64(duration))
	}
}

func (s *sacct) noteSurplus() {
	const fewestJobs = 100
	if share := s.gpuTime.unrequested / max(1, s.gpuTime.allocated); share >= 0.1 && s.jobs >= fewestJobs {
		s.warn(notice.UnrequestedGPUs, "jobs held %.0f%% of their GPU time beyond their requests", 100*share)
	}
}
