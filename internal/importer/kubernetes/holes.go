package kubernetes

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// noteForbidden reports a list that the dump was not allowed to read. A list of jobs is a hole of the
// history, which another log fills. Any other is missing from the cluster, whatever jobs it runs.
func (im *importer) noteForbidden(resource string) {
	detail := resource + ", which the dump was not allowed to list"
	isWorkloads := strings.HasPrefix(resource, "workloads.")
	holdsJobs := isWorkloads || resource == "jobs.batch" || slices.Contains(operatorResources, resource)
	switch {
	case !holdsJobs:
		im.notModelled("%s", detail)
		im.file.Facts = im.file.Facts.With(notice.Fact{Code: notice.FactUnlisted, Value: resource})
	case len(im.Jobs) == 0:
		im.covers.Add(coverage.Hole{Lacks: coverage.Log, Detail: detail})
	default:
		im.covers.Add(coverage.Hole{Lacks: coverage.Uncounted, Detail: detail})
	}
}

// lostWork sums up the jobs that ran in queues which have gone.
type lostWork struct {
	jobs    int
	gpuTime float64
	queues  []string
}

func (l *lostWork) add(j *workloads.Job) {
	l.jobs++
	l.gpuTime += gpuTimeOf(j)
	l.queues = lists.AppendNew(l.queues, j.Queue)
}

// gpuTimeOf is 0 for a service, which would outweigh all jobs.
func gpuTimeOf(j *workloads.Job) float64 {
	if j.Duration >= workloads.MaxTime {
		return 0
	}
	return float64(j.TotalGPUs()) * float64(j.Duration)
}

// noteLostWork records those jobs as a hole of the history. It is a large one by their share of the work.
func (im *importer) noteLostWork(lost lostWork, kept []workloads.Job) {
	if lost.jobs == 0 {
		return
	}
	all := lost.gpuTime
	for i := range kept {
		all += gpuTimeOf(&kept[i])
	}
	slices.Sort(lost.queues)
	detail := fmt.Sprintf("%d of %d jobs, which ran in queues that no longer exist (%s)",
		lost.jobs, lost.jobs+len(kept), text.Few(lost.queues, maxListed))
	im.covers.Add(coverage.Hole{Lacks: coverage.Jobs.ForShare(lost.gpuTime / max(all, 1)), Detail: detail})
}

// keepHoles takes what the history lacks out of the notices of the cluster, so that --trace drops it. The
// trace holds it, or the scenario's workload if there is no trace.
func (im *importer) keepHoles() {
	for _, h := range im.covers.Holes {
		if len(im.Jobs) == 0 {
			im.file.Workload.Holes = append(im.file.Workload.Holes, file.Hole{Lacks: string(h.Lacks), Detail: text.OneLine(h.Detail)})
		}
		im.file.NotModelled = slices.DeleteFunc(im.file.NotModelled, func(sentence string) bool { return sentence == h.Detail })
	}
}
