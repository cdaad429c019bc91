package workloads

import (
	"iter"
	"math"
	"math/bits"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/uint128"
)

// Synthetic describes a generated workload. The draws for job i depend only on Seed and i. Jobs,
// Load and StartHour affect only submission times, and NodeGPUs only pod shapes. ClusterGPUs
// affects submission times and caps job sizes.
//
// Sampling is stratified to reduce the variance of short workloads: each block of 1024 jobs has the
// exact composition of the mix, with durations spread evenly over their distributions.
type Synthetic struct {
	Mix         string  // one of Mixes
	Jobs        int     // 1 to MaxSyntheticJobs
	Load        float64 // offered load: requested / available GPU-time during arrivals
	ClusterGPUs int64   // whole GPUs of the cluster
	NodeGPUs    int64   // whole GPUs of a node, see Shape; 0 means DefaultNodeGPUs
	Seed        uint64
	StartHour   int // hour of the day at time zero, 0 to 23
}

// MaxSyntheticJobs bounds the jobs of a synthetic workload.
const MaxSyntheticJobs = 10_000_000

// Stream yields the jobs in submission order, with IDs from j-000001 and rows from 1. A job is valid
// until the next one is yielded. Jobs of one size share their PodSets, so clone those before a change.
//
// Arrivals are a diurnal Poisson process conditioned on the number of jobs. Exponential gaps are
// scaled to the span that gives exactly Load, to the millisecond, and mapped through the inverse
// cumulative rate. A job larger than half the cluster shrinks to the largest power of two within
// that bound and keeps its GPU-time.
//
// It fails if a field is out of range or the span would exceed MaxTime.
func (s Synthetic) Stream() (iter.Seq[*Job], error) {
	if err := s.check(); err != nil {
		return nil, err
	}
	m := lookupMix(s.Mix)
	span, err := s.span(m)
	if err != nil {
		return nil, err
	}
	return func(yield func(*Job) bool) {
		var j Job
		shapes, arrive := map[int32][]PodSet{}, s.arrivals(span)
		for i, d := range s.draws(m) {
			j = s.job(m, d, i)
			if j.Submit, j.PodSets = arrive(i), shapes[j.GPUs]; j.PodSets == nil {
				j.PodSets = Shape(j.GPUs, s.NodeGPUs, PerGPU())
				shapes[j.GPUs] = j.PodSets
			}
			if !yield(&j) {
				return
			}
		}
	}, nil
}

func (s Synthetic) check() error {
	switch {
	case lookupMix(s.Mix) == nil:
		return fieldError("mix", "%q: expected %s", s.Mix, strings.Join(Mixes(), " or "))
	case !(s.Load > 0) || math.IsInf(s.Load, 0):
		return fieldError("load", "%v: expected a finite number above 0", s.Load)
	}
	return checkRanges(
		limit{"jobs", int64(s.Jobs), 1, MaxSyntheticJobs, "jobs"},
		limit{"cluster_gpus", s.ClusterGPUs, 1, math.MaxInt32, "GPUs"},
		limit{"node_gpus", s.NodeGPUs, 0, math.MaxInt32, "GPUs"},
		limit{"start_hour", int64(s.StartHour), 0, 23, "h"},
	)
}

// drawn is the size and the duration, in ns, of a job.
type drawn struct {
	gpus     int32
	duration int64
	gang     bool
}

// draws yields the draws of all jobs, each of which takes the next slot of its block.
func (s Synthetic) draws(m *mix) iter.Seq2[int, drawn] {
	return func(yield func(int, drawn) bool) {
		var b block
		for i := range s.Jobs {
			if i%blockJobs == 0 {
				b.draw(m, s.Seed, i/blockJobs)
			}
			slot := b.order[i%blockJobs]
			c := m.class(int(slot))
			gpus := min(c.gpus, s.largestGang())
			if !yield(i, drawn{gpus, b.durations[slot] * int64(c.gpus/gpus), c.gpus >= gangGPUs}) {
				return
			}
		}
	}
}

// job returns job i without its PodSets and its submission.
func (s Synthetic) job(m *mix, d drawn, i int) Job {
	var buffer [20]byte
	number := strconv.AppendInt(buffer[:0], int64(i)+1, 10)
	j := NewJob("j-000000"[:max(2, 8-len(number))]+string(number), int64(i)+1)
	j.GPUs, j.Duration = d.gpus, d.duration
	if models := m.modelsFor(d.gpus); len(models) > 0 {
		j.Model = models[rng.Below(rng.Hash(s.Seed, rng.Model, uint64(i), 0), uint64(len(models)))]
	}
	if d.gang {
		j.CheckpointInterval, j.CheckpointCost = checkpointInterval, checkpointCost
	}
	return j
}

// largestGang returns the largest power of two not above half the cluster, at least 1.
func (s Synthetic) largestGang() int32 {
	half := uint64(max(1, s.ClusterGPUs/2))
	return int32(1) << (bits.Len64(half) - 1)
}

func knownModels(names ...string) []*ModelProfile {
	return lists.Map(names, func(name string) *ModelProfile {
		m, ok := LookupModel(name)
		if !ok {
			panic("workloads: a mix names the unknown model " + name)
		}
		return m
	})
}

// span returns the arrival period in ms that gives the offered load.
func (s Synthetic) span(m *mix) (uint64, error) {
	var work uint128.Uint128 // GPU x ms
	for _, d := range s.draws(m) {
		work.AddProduct(uint64(d.gpus), uint64(d.duration/1e6))
	}
	span := math.Round(work.Float64() / float64(float64(s.ClusterGPUs)*s.Load))
	if !(span <= float64(MaxTime/1e6)) {
		return 0, fieldError("load", "%v: the jobs would arrive over more than 100 years; expected more load or fewer jobs", s.Load)
	}
	return uint64(max(1, span)), nil
}

// gapUnit is the resolution of a unit exponential gap, small beside any gap that matters.
const gapUnit = 1 << 20

// arrivals returns a function that gives the submissions of the jobs in turn, within [0, span) ms.
// One gap more than there are jobs ends at the span itself, which makes the arrivals those of a
// Poisson process given their number.
func (s Synthetic) arrivals(span uint64) func(i int) int64 {
	var end uint64
	for i := range s.Jobs + 1 {
		end += s.gap(i)
	}
	day := diurnal{s.StartHour}
	whole := day.cumulative(span)
	var at uint64
	return func(i int) int64 {
		at += s.gap(i)
		hi, lo := bits.Mul64(at, whole)
		rate, _ := bits.Div64(hi, lo, end)
		return int64(day.inverse(rate)) * 1e6
	}
}

// gap draws the gap before job i. It is at least 1, so that the sum is positive.
func (s Synthetic) gap(i int) uint64 {
	return 1 + uint64(float64(rng.Exp(rng.Hash(s.Seed, rng.Arrival, uint64(i), 0))*gapUnit))
}
