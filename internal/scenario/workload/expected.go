package workload

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// madeUpPeriod is the time over which made-up jobs arrive unless their number is stated. A cluster that starts empty
// needs days to fill.
const madeUpPeriod = 4 * demand.Week

// Expected describes a workload without a log, and returns the field that states its largest job. The mean is the stated
// one, so no seed changes it.
func (w *Workload) Expected() (e demand.Expected, ofLargest decode.Path) {
	given, scale := w.spec.Workload, w.spec.Scale
	entries := withCounts(given.Jobs)
	for i, jobs := range w.Sources {
		scaled := &file.Scale{}
		if isBase := i == 0; isBase {
			scaled = scale
		}

		var work float64 // GPUs times ns
		for _, j := range jobs.All() {
			gpus := float64(j.TotalGPUs()) / topology.Milli
			work += float64(gpus * float64(j.Work()) * scaled.DemandOf(j.Tenant))
			if gpus > e.LargestJobGPUs {
				e.LargestJobGPUs = gpus
				ofLargest = fieldOfJob(j.ID, entries)
			}
		}

		var mean float64
		if jobs == w.Listed {
			mean = work / float64(periodOf(entries))
		} else {
			e.Mix = given.Synthetic.Mix
			mean = demandGPUs(given.Synthetic, w.on.Cluster) * scaled.DemandOf("")
		}
		if isBase := i == 0; isBase {
			mean *= cmp.Or(scale.Load, given.Scale.Load, 1)
		}
		e.MeanGPUs += float64(mean)
	}
	return e, ofLargest
}

// fieldOfJob returns the field that decides the size of a listed or synthetic job.
func fieldOfJob(id string, entries []file.Job) decode.Path {
	if at := slices.IndexFunc(entries, func(j file.Job) bool { return lastCopyNamed(&j, id) >= 0 }); at >= 0 {
		return decode.At("workload", "jobs", at)
	}
	return decode.At("workload", "synthetic", "largestJobGPUs")
}

// periodOf returns the ns over which some entries arrive at random. Without any such entry, they accompany a mix.
func periodOf(entries []file.Job) (period int64) {
	for i := range entries {
		if j := &entries[i]; j.Arrivals == file.RandomArrivals {
			period = max(period, int64(j.Submit)+int64(j.Count)*int64(j.SubmitEvery))
		}
	}
	return cmp.Or(period, madeUpPeriod)
}
