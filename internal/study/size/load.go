package size

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// A log ends, and so does any queue in it. These figures tell whether the cluster could keep up if the
// demand went on.
type steadyState struct {
	// load is the work of the jobs that can run over the capacity, while jobs arrive. It is 0 for a batch.
	load float64
	// spill is the share of the work that is left when the arrivals end, even if no job waits. About as
	// much is missing at the start of a run on an empty cluster. It is 0 if jobs are carried.
	spill float64
	// sustained is false if about two jobs or fewer hold the work. They are events, and show no rate.
	sustained bool
	late      lateLoad
}

// fewestSustaining is the least effective number of jobs, (Σ work)² / Σ work², of a sustained load.
const fewestSustaining = 2.9

func steadyStateOf(r *sim.Result, d *demand) (s steadyState) {
	window, ok := d.window()
	capacity := usableGPUs(r)
	if !ok || capacity == 0 {
		return s
	}
	var work, squares, spilled, services, durations, jobs float64
	var arrivals []arrival
	warm := false
	for j, row := range r.Rows() {
		warm = warm || row.Carried
		if row.Carried || row.State == sim.Future || row.Submit > d.last || row.NeverFits || row.Abandoned {
			continue
		}
		gpus, duration := float64(row.GPUs), row.Work
		if limit := r.Config.Template(j).TimeLimit; limit > 0 {
			duration = min(duration, limit)
		}
		arrivals = append(arrivals, arrival{row.Submit, duration, gpus})
		left := window - float64(row.Submit-d.first)
		if duration >= workloads.MaxTime {
			services += float64(gpus * max(0, left))
			continue
		}
		own := float64(gpus * float64(duration))
		work, squares = work+own, squares+float64(own*own)
		spilled += float64(gpus * max(0, float64(duration)-left))
		durations, jobs = durations+float64(duration), jobs+1
	}
	if work == 0 || scenario.IsBatch(float64(d.last-d.first), durations/jobs) {
		return s
	}
	s.load = (work + services) / float64(capacity*window)
	s.sustained = work*work/squares >= fewestSustaining
	s.late = lateLoadOf(r, arrivals)
	if !warm {
		s.spill = spilled / work
	}
	return s
}

func (p *Point) steadyLoad() float64 {
	return p.median(func(s *Seed) float64 { return s.steady.load })
}

// isOverloaded tolerates the rounding of a load of exactly 1.
func (p *Point) isOverloaded() bool { return p.steadyLoad() > 1+1e-9 }

// overloadSentences explains the values that meet the targets only because the log ends.
func (f *PolicyResult) overloadSentences() []string {
	const why = "more work arrives than the cluster can do (load %.2f), so the queue grows for as long as this demand lasts"
	if f.answer >= 0 && f.Curve[f.answer].isOverloaded() {
		p := &f.Curve[f.answer]
		return []string{fmt.Sprintf("The answer holds only for a burst of this length: at %s "+why+".", label(p.Values), p.steadyLoad())}
	}
	i := slices.IndexFunc(f.Curve, func(p Point) bool { return p.onlyOverloaded })
	if i < 0 {
		return nil
	}
	p := &f.Curve[i]
	return []string{fmt.Sprintf("At %s the targets hold only because the jobs end: "+why+"; --allow-overload accepts that.",
		label(p.Values), p.steadyLoad())}
}

func (f *PolicyResult) emptyStartSentences() []string {
	spill := f.decisive().median(func(s *Seed) float64 { return s.steady.spill })
	if spill < scenario.EmptyStartMatters {
		return nil
	}
	return []string{fmt.Sprintf("The cluster starts empty, and the log is short against its jobs: %.0f%% of their work lies after "+
		"the last submission. If such jobs ran before too, the answer is too optimistic; --set workload.start=warm adds them.", 100*spill)}
}

// decisive returns the answer or, without one, the last value.
func (f *PolicyResult) decisive() *Point {
	if f.answer >= 0 {
		return &f.Curve[f.answer]
	}
	return &f.Curve[len(f.Curve)-1]
}
