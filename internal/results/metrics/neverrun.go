package metrics

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
)

// NeverRun is the part of a log that really ran, and that its replay can never complete. The waits of the replay leave it out.
type NeverRun struct {
	Jobs      int     `json:"jobs"`
	OfJobs    int     `json:"of_jobs"`
	WorkShare float64 `json:"work_share"` // of the GPU-hours
}

// Clause states the fact without a capital or a full stop.
func (n *NeverRun) Clause() string {
	return fmt.Sprintf("the replay never runs %s of the log's %s, with %s%% of its work",
		text.Number(float64(n.Jobs), 0), text.Count(n.OfJobs, "job"), text.Number(100*n.WorkShare, 0))
}
