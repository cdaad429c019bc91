package size

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// lateLoad compares the end of a log with the whole. A mean load can be safe while demand has
// outgrown the cluster, or while nodes have been retired. It is zero if the end shows no rate.
type lateLoad struct {
	from int64   // ns at which the last quarter of the period begins
	load float64 // in that quarter
	rise float64 // that load over the load of the whole period
	kept float64 // the share of the cluster's GPUs that exist in that quarter and are no spares
}

// An arrival is the demand of one job.
type arrival struct {
	at, duration int64   // ns
	gpus         float64 // milli-GPU
}

const (
	// shortestQuarter keeps the busy hours of a day from counting as growth.
	shortestQuarter = int64(24 * time.Hour)
	// fewestLate is the least effective number of late jobs. With fewer, chance alone often adds a quarter.
	fewestLate = 30
	// leastRise is the rise of the load that gets a sentence.
	leastRise = 1.25
)

// lateLoadOf takes the arrivals in order, at least one.
func lateLoadOf(r *sim.Result, arrivals []arrival) lateLoad {
	// The last hundredth of the jobs does not count, or a straggler could stretch the period over idle days.
	arrivals = arrivals[:len(arrivals)-len(arrivals)/100]
	first, last := arrivals[0].at, arrivals[len(arrivals)-1].at
	quarter := (last - first) / 4
	if quarter < shortestQuarter {
		return lateLoad{}
	}
	from := last - quarter
	var work, lateServices float64
	var lateJobs []float64
	for _, a := range arrivals {
		own := float64(a.gpus * float64(a.duration))
		switch {
		case a.duration > last-first: // a service, whose work beyond the period says nothing about it
			work += float64(a.gpus * float64(last-a.at))
			lateServices += float64(a.gpus * float64(last-max(a.at, from)))
		case a.at > from:
			lateJobs = append(lateJobs, own)
		default:
			work += own
		}
	}
	lateWork := sustainedWork(lateJobs)
	capacity, lateCapacity := capacityBetween(r, first, last), capacityBetween(r, from, last)
	if lateWork == 0 || lateCapacity == 0 {
		return lateLoad{}
	}
	load, mean := (lateWork+lateServices)/lateCapacity, (work+lateWork)/capacity
	whole := float64(float64(r.Config.Cluster.Capacity()[topology.GPU]) * float64(quarter))
	return lateLoad{from: from, load: load, rise: load / mean, kept: lateCapacity / whole}
}

// capacityBetween returns the milli-GPU x ns that exist between two times of a run, without spares.
// It includes nodes that are down, because an outage does not last.
func capacityBetween(r *sim.Result, from, to int64) (capacity float64) {
	for bucket := range r.Timeline.Buckets() {
		begin, end := r.Timeline.Span(bucket)
		overlap := min(end, to) - max(begin, from)
		if overlap <= 0 {
			continue
		}
		share := float64(overlap) / float64(end-begin)
		for m := range r.Books.Models() {
			for _, a := range ledger.Accounts() {
				if a != ledger.Spare {
					capacity += float64(share * r.Account(bucket, m, a).Float64())
				}
			}
		}
	}
	return capacity
}

// sustainedWork sums the work of some jobs. A few large ones are events rather than a rate, so it drops
// the largest until the effective number of the rest is fewestLate. It returns 0 if that never happens.
func sustainedWork(works []float64) (sustained float64) {
	slices.Sort(works)
	var sum, squares float64
	for _, w := range works {
		sum, squares = sum+w, squares+float64(w*w)
		if sum*sum >= fewestLate*squares {
			sustained = sum
		}
	}
	return sustained
}

// lateLoadSentences warns if the load with which a log ends would overload the recommended nodes or,
// without a recommendation, the answer.
func (f *PolicyResult) lateLoadSentences(q *Question) []string {
	if f.answer < 0 || !q.loadVaries {
		return nil
	}
	p := &f.Curve[f.answer]
	values, verdict, added := p.Values, "the answer does not hold", 0.0
	if f.Recommended != nil {
		values, verdict = f.Recommended, "the recommendation is too small"
		p, added = f.nearestToRecommended()
	}
	rise := p.median(func(s *Seed) float64 { return s.steady.late.rise })
	load := p.median(func(s *Seed) float64 { return s.steady.late.withMoreGPUs(added) })
	if rise < leastRise || load <= 1 {
		return nil
	}
	var from int64
	for i := range p.Seeds {
		from = max(from, p.Seeds[i].steady.late.from)
	}
	start := file.Duration(time.Duration(from).Round(time.Hour))
	sentence := fmt.Sprintf("In the last quarter of the period, from %s on, the load is %.1f times its mean and overloads the cluster "+
		"(load %.2f with %s = %s). If that lasts, %s.", start, rise, load, q.Field, label(values), verdict)
	if keepsTimesOfLog(q.evaluator.Base) {
		sentence += fmt.Sprintf(" To size that part alone, add --set workload.trace.window.from=%s.", start)
	}
	return []string{sentence}
}

// nearestToRecommended returns the recommended point. A recommendation beyond the range has no run,
// and then it returns the last point, with the share of its nodes that the recommendation adds.
func (f *PolicyResult) nearestToRecommended() (p *Point, added float64) {
	if i := slices.IndexFunc(f.Curve, func(p Point) bool { return slices.Equal(p.Values, f.Recommended) }); i >= 0 {
		return &f.Curve[i], 0
	}
	p = &f.Curve[len(f.Curve)-1]
	simulated, _ := strconv.Atoi(p.Values[0]) // Build has checked it
	return p, float64(f.Purchase.Today+f.Purchase.Difference)/float64(simulated) - 1
}

// withMoreGPUs returns the load if a share of the cluster is added to it and stays.
func (l lateLoad) withMoreGPUs(added float64) float64 {
	if l.load == 0 {
		return 0
	}
	return l.load / (1 + added/l.kept)
}

// keepsTimesOfLog reports whether the jobs come from a log whose times are those of the run, and
// whether cutting that log would leave the rest of the scenario as it is.
func keepsTimesOfLog(f *file.File) bool {
	trace := f.Workload.Trace
	if trace == nil || trace.Window != nil || trace.Arrivals != "" {
		return false
	}
	isScaled := func(load float64) bool { return load != 0 && load != 1 }
	return !isScaled(f.Scale.Load) && !isScaled(f.Workload.Scale.Load) && len(f.Events) == 0
}
