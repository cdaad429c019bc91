package size

import (
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// leastRise is the rise of the load that gets a sentence.
const leastRise = 1.25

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

// lateLoadNotes warns if the load with which a log ends would overload the recommended nodes or,
// without a recommendation, the answer.
func (f *PolicyResult) lateLoadNotes(q *Question) notice.List {
	if !f.hasAnswer() || !q.loadVaries || q.rents {
		return nil
	}
	p := f.decisive()
	verdict := "the answer does not hold"
	if f.Purchase != nil {
		p, verdict = f.Purchase.point, "the recommendation is too small"
	}
	rise := p.median(func(s *Seed) float64 { return s.steady.late.Rise })
	load := p.median(func(s *Seed) float64 { return s.steady.late.Load })
	if rise < leastRise || load <= 1 {
		return nil
	}
	var from int64
	for i := range p.Seeds {
		from = max(from, p.Seeds[i].steady.late.From)
	}
	start := file.Duration(time.Duration(from).Round(time.Hour))
	n := notice.Doubt(notice.RisingLoad, "In the last quarter of the period, from %s on, the load is %.1f times its mean and overloads the cluster "+
		"(load %.2f with %s = %s). If that lasts, %s.", start, rise, load, q.Field, label(p.Values), verdict)
	if keepsTimesOfLog(q.evaluator.Base) {
		n = n.WithRemedy(". ", "To size that part alone, add --from %s", start)
	}
	return notice.List{n.WithShort("The load rises in the last quarter of the log. If it stays there, this answer is too small.")}
}

// keepsTimesOfLog reports whether the jobs come from a log whose times are those of the run, and
// whether cutting that log would leave the rest of the scenario as it is.
func keepsTimesOfLog(f *file.File) bool {
	trace := f.Workload.Trace
	if trace == nil || trace.Window != nil || trace.Arrivals != "" {
		return false
	}
	isScaled := func(load float64) bool { return load != 0 && load != 1 }
	return !isScaled(f.Scale.Load) && !f.HasEvents()
}
