package sweep

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file names a size by what it gains over today's, if there is no target.

// mostOfGain is the share of the largest gain that the named size must have.
const mostOfGain = 0.75

// todayBelow returns today's setup for some ascending sizes of base. It is nil if they can gain nothing over it: for a new
// cluster, without a larger size, or if today hardly waits.
func (sp *Space) todayBelow(base *Setup, sizes []*Setup) *Setup {
	today := base
	if sp.Baseline != nil && !sp.grid.Baseline.IsOfWhatIf && base == sp.Base {
		today = sp.Baseline
	}

	m := sp.sizeMeasure()
	waits := m.Values(today) != nil && m.high(today) > metrics.SlackSeconds
	if sp.scenario.IsNewCluster() || !waits || sizes[len(sizes)-1].gpus() <= today.gpus() {
		return nil
	}
	return today
}

// sizeWithMostOfGain takes ascending sizes, of which the last exceeds today's. If all are overloaded, it returns the last.
func (sp *Space) sizeWithMostOfGain(today *Setup, sizes []*Setup) *Setup {
	m := sp.sizeMeasure()
	eligible := lists.Filter(sizes, func(s *Setup) bool { return s.gpus() >= today.gpus() && s.KeepsUp() })
	if len(eligible) == 0 {
		return sizes[len(sizes)-1]
	}

	before, best := m.middle(today), slices.Min(lists.Map(eligible, m.middle))
	check := sp.check()
	limitKeepsWaits := check != nil && check.Waiting.IsAtUserLimit() && best > before/2 // a higher limit costs nothing, and may give more
	if !metrics.ClearlyLonger(before, best) || limitKeepsWaits {
		return eligible[0]
	}
	hasMost := func(s *Setup) bool {
		return m.Values(s) != nil && s.KeepsUp() && before-m.middle(s) >= mostOfGain*(before-best)
	}

	// If chance lets even the largest size fall short, no size has all larger ones on its side.
	return cmp.Or(sp.firstEnough(eligible, hasMost, toBuy), eligible[slices.IndexFunc(eligible, hasMost)])
}

// middle returns the middle of an estimated range, and otherwise the mean. The high end includes waiting that no node removes.
func (m *Measure) middle(s *Setup) float64 { return stats.Mean(m.Values(s)) }

// nameByGain words the size that gives most of the gain over today. The result has no Setup if the usual sentence on a size
// says all.
func (r *Review) nameByGain(today, named *Setup, sizes []*Setup) namedSize {
	m, axes := r.sizeMeasure(), r.sizeAxes()
	sparesNodes := named != sizes[len(sizes)-1] && metrics.ClearlyLonger(m.middle(today), m.middle(named))
	added, count := axes.added(today, named, "more ")
	o := r.figures(today, named)

	decision := "most of the gain comes with " + axes.phrase(named)
	switch {
	case today == r.Baseline && !sparesNodes:
		o.Where = "on " + axes.phrase(named)
		return nameBy(named, true, o)
	case !sparesNodes:
		return namedSize{}
	case r.MarksToday(today, axes...) && added != "":
		decision = added + text.Plural(count, " gives", " give") + " most of the gain"
	}
	return namedSize{Setup: named, isEnough: true, clause: decision, further: o.Sentences(answer.Figures)}
}
