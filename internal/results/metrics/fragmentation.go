package metrics

import (
	"github.com/gangplan/gangplan/sim"
)

// These metrics are null unless the scenario sets `sample`.

var fragmentationMetrics = []Metric{
	sampled("fragmentation.stranded_mean", "GPUs", Lower, "free GPUs on hosts where no waiting pod fits; mean over the samples",
		func(s *sim.Sample) (int64, int64) { return s.Stranded(), 1000 }),
	sampled("fragmentation.unusable_mean", "GPUs", Lower, "free GPUs in domains, one level above the host, that fit no waiting gang; mean over the samples",
		func(s *sim.Sample) (int64, int64) { return aboveHost(s.Unusable, 0), 1000 }),
	sampled("fragmentation.largest_gang_mean", "GPUs", Higher, "GPUs of the largest gang that would fit into one domain, one level above the host; mean over the samples",
		func(s *sim.Sample) (int64, int64) { return aboveHost(s.Largest, 1), 1000 }),
	sampled("fragmentation.fgd_mean", "ratio", Lower, "share of free GPUs that a typical pod cannot use (the FGD measure), over all samples",
		func(s *sim.Sample) (int64, int64) { return s.Fragment, s.Free }),
}

// sampled declares a ratio of two sums over all samples.
func sampled(name, unit string, better Direction, doc string, of func(s *sim.Sample) (part, whole int64)) Metric {
	return Metric{name, unit, better, false, doc, func(f *aggregates) (float64, bool) {
		var parts, wholes float64 // exact below 2^53 milli-GPU: a million samples of nine million GPUs
		for i := range f.run.Samples {
			part, whole := of(&f.run.Samples[i])
			parts, wholes = parts+float64(part), wholes+float64(whole)
		}
		if wholes == 0 {
			return 0, false
		}
		return parts / wholes, true
	}}
}

// aboveHost returns the entry for the level above the host, or the host's if it is the only level.
// The list has one entry per level, followed by `others` more.
func aboveHost(by []int64, others int) int64 {
	return by[max(0, len(by)-others-2)]
}

// Fragmentation is the per-level section of summary.json. Amounts are milli-GPU at the end of the
// run; means are over the samples, rounded down.
type Fragmentation struct {
	Samples int                  `json:"samples"`
	Free    int64                `json:"free_milli_gpu"`
	FGD     int64                `json:"fgd_milli_gpu"`
	Cluster int64                `json:"largest_gang_milli_gpu"` // over the whole cluster
	Levels  []LevelFragmentation `json:"levels"`
}

// LevelFragmentation is the fragmentation at one topology level.
type LevelFragmentation struct {
	Level        string `json:"level"`
	Largest      int64  `json:"largest_gang_milli_gpu"`
	Unusable     int64  `json:"unusable_milli_gpu"`
	LargestMean  *int64 `json:"largest_gang_mean_milli_gpu"` // null without samples
	UnusableMean *int64 `json:"unusable_mean_milli_gpu"`
}

func newFragmentation(r *sim.Result) *Fragmentation {
	last := &r.Last
	if len(last.Largest) == 0 {
		return nil // the result was built without the engine
	}
	levels := r.Config.Cluster.Levels
	f := &Fragmentation{Samples: len(r.Samples), Free: last.Free, FGD: last.Fragment, Cluster: last.Largest[len(levels)]}
	for l := range levels {
		f.Levels = append(f.Levels, LevelFragmentation{Level: levels[l], Largest: last.Largest[l], Unusable: last.Unusable[l],
			LargestMean:  meanOf(r.Samples, func(s *sim.Sample) int64 { return s.Largest[l] }),
			UnusableMean: meanOf(r.Samples, func(s *sim.Sample) int64 { return s.Unusable[l] })})
	}
	return f
}

func meanOf(samples []sim.Sample, of func(s *sim.Sample) int64) *int64 {
	if len(samples) == 0 {
		return nil
	}
	var sum int64
	for i := range samples {
		sum += of(&samples[i])
	}
	return new(sum / int64(len(samples)))
}
