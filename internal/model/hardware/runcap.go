package hardware

import (
	"slices"

	"github.com/gangplan/gangplan/workloads"
)

// RunCap limits each run of a job. A job that reaches the limit keeps its progress, and queues again as the youngest.
type RunCap struct {
	Limit   int64 // ns
	Restart int64 // ns for which each later run holds its GPUs before it works
}

// IsCapped reports whether the Cap applies to a job, which must have its ID and its duration. A service never ends, and the
// tasks of a job with roles have no progress that they could keep.
func (s *Spec) IsCapped(j *workloads.Job) bool {
	if s.Cap == nil || j.Duration >= workloads.MaxTime || s.Services.Has(j) {
		return false
	}
	return !slices.ContainsFunc(j.PodSets, func(set workloads.PodSet) bool { return set.Role.IsTask() })
}
