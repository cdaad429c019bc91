package workload

import (
	"cmp"
	"strings"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// SubmittedTo returns the key of a job in workload.queues: the queue that it names or else its tenant, after its
// namespace and a slash if it has one. The key is the same before and after a scenario without queues has pooled the job.
func SubmittedTo(j *workloads.Job) string {
	name := j.Queue
	if name == file.DefaultQueue {
		name = ""
	}
	name = cmp.Or(name, podsets.LabelledQueue(j), j.RecordedQueue, j.Tenant)
	if j.Namespace == "" || strings.HasPrefix(name, j.Namespace+"/") {
		return name
	}
	return j.Namespace + "/" + name
}

// route applies workload.queues.
func (c *jobChecker) route(j *workloads.Job) {
	if len(c.spec.Workload.Queues) == 0 {
		return
	}
	j.RecordedQueue = cmp.Or(j.Queue, j.RecordedQueue)
	j.Queue = cmp.Or(c.statedRoute(j), j.Queue)
}

// statedRoute returns the queue that workload.queues gives a job, or "".
func (c *jobChecker) statedRoute(j *workloads.Job) string {
	routes := c.spec.Workload.Queues
	key := SubmittedTo(j)
	return cmp.Or(routes[key], routes[strings.TrimPrefix(key, j.Namespace+"/")], routes[file.AllOtherNames])
}
