package demand

import (
	"strings"

	"github.com/gangplan/gangplan/workloads"
)

// Services are the listed jobs that last the whole period of the other jobs, as inference does. A user states any long
// duration for them, so no figure may depend on it.
type Services struct {
	IDs map[string]bool
	End int64 // of the period, in ns
	// Shortest is the least duration of a service, in ns. It tells one from a logged job with the same id.
	Shortest int64
}

// Has reports whether a job is a service, or a copy of one that more demand, resampling or a warm start has made.
// It is false for nil.
func (s *Services) Has(j *workloads.Job) bool {
	if s == nil || j.Duration < s.Shortest && !j.Carried {
		return false
	}

	id := j.ID
	for !s.IDs[id] {
		suffixOfCopy := strings.LastIndexAny(id, "~@")
		if suffixOfCopy < 0 {
			return false
		}
		id = id[:suffixOfCopy]
	}
	return true
}
