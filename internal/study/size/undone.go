package size

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Undone is the submitted work that a run did not do; with several seeds, the maximum.
type Undone struct {
	Unfinished Work `json:"unfinished"` // for any reason
	NeverFits  Work `json:"never_fits"` // the part that does not fit the idle cluster or its quota
}

// Work is the remaining work of some jobs, at ideal speed.
type Work struct {
	Jobs     int     `json:"jobs"`
	GPUHours float64 `json:"gpu_hours"`
	Share    float64 `json:"share"` // of the GPU-hours of all submitted jobs
}

func (w *Work) add(hours float64) { w.Jobs, w.GPUHours = w.Jobs+1, w.GPUHours+hours }

func (w *Work) raiseTo(o Work) {
	*w = Work{max(w.Jobs, o.Jobs), max(w.GPUHours, o.GPUHours), max(w.Share, o.Share)}
}

func (w Work) text() string {
	hours, _ := report.LookupMetric("gpu_hours.useful")
	return fmt.Sprintf("%s with %s GPU-hours (%s of the work)", text.Count(w.Jobs, "job"),
		hours.Text(w.GPUHours, true), percent(w.Share))
}

// measureUndone notes which jobs of a run did not finish and which never fit.
func (s *Seed) measureUndone(r *sim.Result) {
	const gpuHour = topology.Milli * 3600e9
	u, total := &s.Undone, 0.0
	for j, row := range r.Rows() {
		if row.State == sim.Future {
			continue
		}
		s.arrived = j + 1
		hours := float64(row.GPUs) * float64(row.Work) / gpuHour
		total += hours
		if row.State == sim.Finished || row.State == sim.Cancelled {
			continue
		}
		u.Unfinished.add(max(0, hours-row.Spent.Useful.Float64()/gpuHour))
		if row.NeverFits {
			u.NeverFits.add(hours)
			s.neverFit = append(s.neverFit, j)
		}
	}
	if total > 0 {
		u.Unfinished.Share, u.NeverFits.Share = u.Unfinished.GPUHours/total, u.NeverFits.GPUHours/total
	}
}

// fitsFewerThan reports whether, under some seed, jobs never fit at p that fit at another point.
// A job that the other run ends too early to submit is not known to fit there.
func (p *Point) fitsFewerThan(other *Point) bool {
	if other == nil {
		return false
	}
	for k := range p.Seeds {
		inBoth, _ := slices.BinarySearch(p.Seeds[k].neverFit, other.Seeds[k].arrived)
		if inBoth > len(other.Seeds[k].neverFit) {
			return true
		}
	}
	return false
}

// markEligible decides which of the points so far can be the answer. A quantile of waits can look good
// just because the largest jobs never run, so meeting the targets is not enough.
func (s *search) markEligible() {
	for _, p := range s.points {
		if p == nil {
			continue
		}
		p.Excluded = !s.q.AllowNeverFits && p.Undone.NeverFits.Jobs > 0 &&
			slices.ContainsFunc(s.points, p.fitsFewerThan)
		// Where no value changes the load, rejecting overload would reject them all.
		p.Overloaded = s.q.loadVaries && !s.q.AllowOverload && p.isOverloaded() && p.Seeds[0].steady.sustained
		p.Met = p.SeedsMet >= s.need && !p.Excluded && !p.Overloaded
		p.onlyOverloaded = p.SeedsMet >= s.need && !p.Excluded && p.Overloaded
		p.passedOver = p.SeedsMet >= s.need && p.Excluded
	}
}

// undoneSentences describes excluded values, and unfinished work at the answer or the last value.
func (f *PolicyResult) undoneSentences() []string {
	var out []string
	at := len(f.Curve) - 1
	if f.answer >= 0 {
		at = f.answer
	}
	if i := slices.IndexFunc(f.Curve[:at+1], func(p Point) bool { return p.passedOver }); i >= 0 {
		out = append(out, fmt.Sprintf("At %s the targets hold, but %s can never fit; "+
			"--allow-never-fits accepts that.", label(f.Curve[i].Values), f.Curve[i].Undone.NeverFits.text()))
	}
	cutShort := func(p Point) bool { return slices.ContainsFunc(p.Seeds, func(s Seed) bool { return s.cutShort }) }
	if i := slices.IndexFunc(f.Curve, cutShort); i >= 0 {
		out = append(out, fmt.Sprintf("At %s the window is empty or ends in a deadlock, so it meets no window "+
			"target; set until, or window with from and to.", label(f.Curve[i].Values)))
	}
	p := &f.Curve[at]
	text := p.Undone.Unfinished.text()
	if p.Undone.Unfinished.Jobs == 0 {
		text = "none, every submitted job finishes"
	} else if len(p.Seeds) > 1 {
		text = "in one seed up to " + text
	}
	return append(out, fmt.Sprintf("Work left undone at %s: %s.", label(p.Values), text))
}

// warnOfNeverFits warns of jobs that never fit at the answer or, without one, at the last value.
func (s *search) warnOfNeverFits(f *PolicyResult) {
	p := f.decisive()
	if p.Undone.NeverFits.Jobs == 0 {
		return
	}
	remedy := "no evaluated value fits more"
	if slices.ContainsFunc(s.points, p.fitsFewerThan) {
		remedy = "other values in the range fit more"
	}
	s.warnings = append(s.warnings, fmt.Sprintf("%s: at %s = %s, %s can never fit; %s",
		s.label, s.q.Field, label(p.Values), p.Undone.NeverFits.text(), remedy))
}
