package workload

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Expected describes a workload without a log, and returns the field that states its largest job. The mean is the stated
// one, so no seed changes it.
func (w *Workload) Expected() (e demand.Expected, ofLargest decode.Path) {
	given, scale := w.spec.Workload, w.spec.Scale
	entries, period := withCounts(given), periodOf(given)
	arrivals := period
	for i, jobs := range w.Sources {
		scaled, load := &file.Scale{}, 1.0
		if isBase := i == 0; isBase || scalesMix(given) {
			scaled, load = scale, cmp.Or(scale.Load, 1)
		}

		factors := newDemandFactors(jobs, scaled, w.on)
		var work float64 // GPUs times ns
		var lastSubmit int64
		for _, j := range jobs.All() {
			gpus := float64(j.TotalGPUs()) / topology.Milli
			lastSubmit = max(lastSubmit, j.Submit)
			length := j.Work()
			if jobs == w.Listed {
				length = meanWork(j, entries)
			}
			held := min(length, period) // a service may outlast the arrivals
			work += float64(gpus * float64(held) * factors.of(j))
			if gpus > e.LargestJobGPUs {
				e.LargestJobGPUs = gpus
				ofLargest = fieldOfJob(j.ID, entries)
			}
		}

		var mean float64
		if jobs == w.Listed {
			mean = work / float64(max(1, period)) // a batch has no period
		} else {
			e.Mix = given.Synthetic.Mix
			lastSubmit = int64(float64(lastSubmit) * load) // as drawn, like the period

			if given.Synthetic.Jobs > 0 || lastSubmit < period { // a large mix ends early, at the most jobs that jobsOfPeriod allows
				arrivals = lastSubmit
			}
			mean = demandGPUs(given.Synthetic, w.on.Cluster) * scaled.DemandOf("")
		}
		e.MeanGPUs += float64(mean * load)
	}
	e.PeriodSeconds = float64(arrivals) / 1e9 / cmp.Or(scale.Load, 1)
	return e, ofLargest
}

// meanWork returns the ns that a listed job takes on average over all seeds.
func meanWork(j *workloads.Job, entries []file.Job) int64 {
	lastRow := 0
	for i := range entries {
		lastRow += max(1, entries[i].Count)
		if j.Row > int64(lastRow) {
			continue
		}
		if duration := entries[i].Duration; duration.IsDrawn() {
			return duration.Mean()
		}
		break
	}
	return j.Work()
}

// fieldOfJob returns the field that decides the size of a listed or synthetic job.
func fieldOfJob(id string, entries []file.Job) decode.Path {
	if at := slices.IndexFunc(entries, func(j file.Job) bool { return lastCopyNamed(&j, id) >= 0 }); at >= 0 {
		return decode.At("workload", "jobs", at)
	}
	return decode.At("workload", "synthetic", "largestJobGPUs")
}
