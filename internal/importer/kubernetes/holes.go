package kubernetes

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/scenario/file"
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
