package podsets

import (
	"cmp"
	"strings"

	"github.com/gangplan/gangplan/workloads"
)

// The pod labels that name a queue of Volcano or YuniKorn.
const (
	VolcanoQueueLabel  = "volcano.sh/queue-name"
	YuniKornQueueLabel = "yunikorn.apache.org/queue"
)

// LabelledQueue returns the queue of Volcano or YuniKorn that a job's pod labels name, as a path
// below root, or "". YuniKorn's older label, queue, has other uses, so it needs a second sign.
func LabelledQueue(j *workloads.Job) string {
	name := cmp.Or(j.Labels[VolcanoQueueLabel], j.Labels[YuniKornQueueLabel])
	if old := j.Labels["queue"]; strings.HasPrefix(old, "root.") || j.Labels["applicationId"] != "" {
		name = cmp.Or(name, old)
	}
	return strings.TrimPrefix(strings.ToLower(name), "root.")
}
