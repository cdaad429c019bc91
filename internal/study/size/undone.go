package size

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/report"
)

func workText(w metrics.Work) string {
	hours, _ := report.LookupMetric("gpu_hours.useful")
	return fmt.Sprintf("%s with %s GPU-hours (%s of the work)", text.Count(w.Jobs, "job"),
		hours.Text(w.GPUHours, true), percent(w.Share))
}

// fitsFewerThan reports whether, under some seed, jobs never fit at p that fit at another point.
// A job that the other run ends too early to submit is not known to fit there.
func (p *Point) fitsFewerThan(other *Point) bool {
	if other == nil {
		return false
	}
	for k := range p.Seeds {
		inBoth, _ := slices.BinarySearch(p.Seeds[k].Undone.NeverFit, other.Seeds[k].Undone.Arrived)
		if inBoth > len(other.Seeds[k].Undone.NeverFit) {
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
	cutShort := func(p Point) bool { return slices.ContainsFunc(p.Seeds, func(s Seed) bool { return s.cutShort }) }
	if i := slices.IndexFunc(f.Curve, cutShort); i >= 0 {
		out = append(out, fmt.Sprintf("At %s the window is empty or ends in a deadlock, so it meets no window "+
			"target; set until, or window with from and to.", label(f.Curve[i].Values)))
	}
	p := f.decisive()
	text := workText(p.Undone.Unfinished)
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
	s.warnings.Add(notice.Warning("never-fits", "%s: at %s = %s, %s can never fit; %s",
		s.label, s.q.Field, label(p.Values), workText(p.Undone.NeverFits), remedy))
}
