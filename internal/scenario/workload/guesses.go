package workload

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// noteGuesses states the share of the base's GPU-hours that belongs to jobs of guessed duration.
func noteGuesses(sources []*joblist.List, spec Spec, r *stage.Report) {
	jobs := sources[0]
	var all, guessed float64
	var names []string
	for _, j := range jobs.All() {
		var work float64
		podsets.GPUTime(j, func(milli, ns uint64) {
			if int64(ns) >= workloads.MaxTime {
				ns = uint64(max(0, int64(spec.Until)-j.Submit))
			}
			work += float64(float64(milli) * float64(ns))
		})
		if all += work; j.Guessed {
			guessed, names = guessed+work, append(names, j.ID)
		}
	}
	if len(names) > 0 {
		r.Assumptions.Add(notice.KindGuessed.Note("guessed-durations", "%.1f %% of the GPU-hours: the duration of %d of %s (%s)",
			100*guessed/max(1, all), len(names), text.Count(jobs.Len(), "job"), text.Few(names, 3)))
	} else if spec.Cluster.Imported && spec.Workload.Synthetic != nil && len(sources) == 1 {
		r.Assumptions.Add(notice.KindGuessed.Note("synthetic-workload", "100 %% of the GPU-hours: the jobs are synthetic").Weighing(notice.StopsAnswer))
	} else if spec.Cluster.Imported {
		r.Assume("no-guessed-durations", "0 %% of the GPU-hours rest on a guessed duration")
	}
}
