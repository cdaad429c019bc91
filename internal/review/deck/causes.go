package deck

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// causes has why jobs waited in the log, or else why GPUs are idle while they wait in the replay of the answer's base. It is nil if
// the chart of the headline is that chart, or if no job waited.
func (r Result) causes() *Slide {
	check := r.Answer.Brief.Check
	if parts := answer.WaitingParts(check); parts != nil {
		c := r.waitingChart()
		if r.causeLeads() || c == r.FirstChart() {
			return nil
		}
		s := &Slide{Kind: CausesSlide, Title: waitingSentence(parts[0]), Chart: c, Foot: r.footOf(c)}
		switch parts[0].Share {
		case check.Waiting.QuotaShare:
			s.Words = "A job waits at a quota when its team already has all the GPUs that it may have, even while other GPUs are free."
		case check.Waiting.UserLimitShare:
			s.Words = "A job waits at that limit when its user already has all the GPUs that one user may have, even while other GPUs are free."
		case check.Waiting.NodesShare:
			s.Words = "A job waits for lack of nodes when too few GPUs are free for it, or for the jobs ahead of it."
		}
		s.Words = plots.JoinSentences(s.Words, r.onPeriod())
		return s
	}

	base := lists.Find(r.Answer.Result().Rows, func(row *answer.Row) bool { return row.IsBase })
	if base == nil || base.Idle == nil || len(base.Idle.Causes) == 0 { // a stored result may have been edited
		return nil
	}
	if hardlyWaits(check) {
		return nil
	}
	const roundsToZero = 0.005
	causes := lists.Filter(base.Idle.Causes, func(c metrics.IdleCause) bool { return c.Share > roundsToZero })
	names, shares := lists.Map(causes, func(c metrics.IdleCause) string { return c.Cause }), lists.Map(causes, func(c metrics.IdleCause) float64 { return c.Share })
	if len(causes) < 2 { // one bar of 100% shows nothing
		return nil
	}

	c := plots.NewChart("Why GPUs are idle while jobs wait", "", sharesPanel("share of the idle GPU-hours, by cause", names, shares))
	title := fmt.Sprintf("GPUs stand idle while jobs wait, and %s of that time is due to %s.", wholePercent(shares[0]), names[0])
	setup := "These figures are simulated for " + base.Name + "."
	if base.Kind == answer.RecordedRow || base.Name == answer.BaseLabel(false) {
		setup = "These figures are simulated for today's cluster."
	}
	return &Slide{Kind: CausesSlide, Title: title, Words: setup, Chart: c, Terms: meaningsOf(idleHours, fragmentation, gang), Foot: r.subject()}
}

func waitingSentence(part answer.WaitingPart) string {
	return fmt.Sprintf("In the log, %s of the waiting was %s.", wholePercent(part.Share), part.Label)
}

// waitingChart has the causes by date if the result has stored those, and else their shares. The log must show why its jobs waited.
func (r Result) waitingChart() *plots.Chart {
	if c := r.chartOn(plots.OnCauses); c != nil {
		return c
	}
	parts := answer.WaitingParts(r.Answer.Brief.Check)
	names, shares := lists.Map(parts, func(p answer.WaitingPart) string { return p.Label }), lists.Map(parts, func(p answer.WaitingPart) float64 { return p.Share })

	c := plots.NewChart("Why jobs waited", "", sharesPanel("share of all waiting in the log, by cause", names, shares))
	c.Remark("The waits are those of the log.")
	return c
}

// wholePercent rounds as the line Waiting of a brief does.
func wholePercent(share float64) string { return text.Number(100*share, 0) + "%" }

func sharesPanel(title string, names []string, shares []float64) figure.Panel {
	layer := figure.Layer{Color: afterColor, Values: shares, Texts: lists.Map(shares, wholePercent)}
	bars := &figure.Bars{Grouped: true, Categories: names, Layers: []figure.Layer{layer}}
	return figure.Panel{Title: title, Bars: bars, X: figure.Axis{Max: 1, Format: plots.FormatPercent}}
}
