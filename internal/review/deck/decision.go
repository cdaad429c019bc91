package deck

import (
	"cmp"
	"fmt"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// This file has the first two slides of a review.

// decision has the summary of the answer.
func (r Result) decision() *Slide {
	summary := r.Answer.Summary()
	return &Slide{Kind: AnswerSlide, Title: summary.Title, Summary: &summary, Foot: summary.Foot}
}

var barColors = map[answer.BarRole]figure.Color{
	answer.TodayBar: {R: 136, G: 136, B: 136}, answer.AdvisedBar: figure.Style(0), answer.OptionBar: {R: 158, G: 200, B: 226}, answer.WorseBar: figure.Style(1),
}

func summaryOf(s *answer.Summary) *figure.Summary {
	return &figure.Summary{
		Points:  lists.Map(s.Points, func(p answer.Point) figure.Note { return figure.Note{Label: string(p.Label), Text: p.Text} }),
		Heading: s.Chart.Heading,
		Bars: lists.Map(s.Chart.Bars, func(b answer.Bar) figure.LabelledBar {
			return figure.LabelledBar{Label: b.Label, Text: b.Text, Value: b.Value, Color: barColors[b.Role]}
		}),
	}
}

// evidence has the chart that bears the headline out. It is nil if there is none.
func (r Result) evidence() *Slide {
	c := r.FirstChart()
	if c == nil {
		return nil
	}
	s := &Slide{Kind: EvidenceSlide, Title: r.evidenceTitle(c), Chart: c, Terms: r.termsOfEvidence(c), Foot: r.footOf(c)}
	if changes := r.whatIf(); changes != nil && r.ruling().Kind != answer.Effect {
		s.Words = "These figures are with " + text.Few(changes, 3) + "."
	}
	if table := r.Answer.Brief.Schedule; table.IsDecision() && len(table.Groups) == 2 && table.Groups[0].Chance != "" {
		s.Words = plots.JoinSentences(s.Words, "Each percentage is the chance that a month meets the target on that many nodes.")
	}
	s.Words = plots.JoinSentences(append([]string{s.Words, r.onRecentMiss()}, c.Reservations()...)...)
	if r.matchesPoorly() && !r.causeLeads() {
		s.Words = plots.JoinSentences(s.Words, unsureFigures)
	}
	return s
}

// againstRival names the row that the advice is set against, since the site is not known to run it.
const againstRival = "The recommended option has a %s of %s, against %s under %s."

// evidenceTitle gives the figures of the decision that a chart shows. If the rows have none, it is the first sentence of the headline.
func (r Result) evidenceTitle(c *plots.Chart) string {
	result, networks, topology := r.Answer.Result(), r.Answer.Review().Networks, r.Answer.Brief.Topology
	m, advised := r.measure(result.Rows), answer.AdvisedRow(result.Rows, result.Ruling)
	base := lists.Find(result.Rows, func(row *answer.Row) bool { return row.Kind == answer.WhatIfRow && !row.Advised })
	base = cmp.Or(base, lists.Find(result.Rows, func(row *answer.Row) bool { return row.IsBase }))
	months := lists.Filter(r.schedule(), func(month answer.DatedPurchase) bool { return month.Nodes != nil })

	switch {
	case r.teamsLead() && c.Topic == plots.OnTeams:
		return r.gainsTitle()
	case r.causeLeads():
		return waitingSentence(answer.WaitingParts(r.Answer.Brief.Check)[0])
	case topology != nil:
		quoted := topology.Quoted()
		return twoSchedulers(topology.Metric, quoted[len(quoted)-1].Without, quoted[len(quoted)-1].With)
	case networks != nil && networks.Softened != nil:
		return twoSchedulers(networks.Metric, *networks.Worse, *networks.Softened)
	case len(months) > 1 && *months[0].Nodes < *months[len(months)-1].Nodes:
		first, last := months[0], months[len(months)-1]
		return fmt.Sprintf("The cluster needs at least %s in %s, and %d in %s.", text.Count(*first.Nodes, "node"), monthOf(first), *last.Nodes, monthOf(last))
	case months != nil || advised == nil || base == nil || m.of(*advised) == nil || m.of(*base) == nil || result.Ruling.BuyAfter != "":
	case result.Ruling.IsTie || result.Ruling.IsMix() || result.Ruling.Kind == answer.Options || r.Answer.Review().HasOtherTargets:
	case advised.IsBase && advised.Nodes > 0:
		return fmt.Sprintf("On today's %s, the %s is %s over the whole period.", text.Count(advised.Nodes, "node"), m.title, m.text(*advised))
	case !advised.IsBase && base.IsRival:
		return fmt.Sprintf(againstRival, m.title, m.text(*advised), m.text(*base), ranking.SchedulerInWords(*base))
	case !advised.IsBase && m.text(*advised) != m.text(*base):
		return fmt.Sprintf("The recommended option has a %s of %s, instead of %s.", m.title, m.text(*advised), m.text(*base))
	}
	if headline := r.Answer.Screen(answer.Page).Headline; len(headline) > 0 {
		return headline[0]
	}
	return c.Finding()
}

// twoSchedulers words the delays of two schedulers on one network.
func twoSchedulers(metric string, a, b answer.Network) string {
	const format = "With %s, the %s is %s under %s, and %s under %s."
	return fmt.Sprintf(format, a.Name, metrics.Title(metric), tableprint.Rounded(a.Seconds), a.Scheduler, tableprint.Rounded(b.Seconds), b.Scheduler)
}

// onRecentMiss is "" unless the last four weeks missed the target, which a figure of the whole period hides.
func (r Result) onRecentMiss() string {
	holds := r.Answer.Holds()
	if t := holds.Test(notice.LastWeeks); t != nil && t.Outcome == metrics.Fails {
		return holds.Sentence(*t)
	}
	return ""
}

// isOutgrown reports whether the headline rejects its own schedule, since later jobs of the log already miss the target.
func (r Result) isOutgrown() bool {
	months := r.schedule()
	return months != nil && months[0].IsOutgrown
}

// FirstChart returns the chart that shows the headline, or nil if there is none.
func (r Result) FirstChart() *plots.Chart {
	var own *plots.Chart
	if len(r.Charts) > 0 {
		own = r.Charts[0]
	}

	switch {
	case r.isOutgrown():
		return nil
	case own != nil && own.MustLead:
		return own
	case r.causeLeads():
		return r.waitingChart()
	case r.teamsLead():
		return r.gainsChart()
	}
	return own
}

// causeLeads reports whether the chart of the headline shows why jobs waited, because that keeps the answer from deciding.
func (r Result) causeLeads() bool {
	isUndecided := r.Answer.Lead() == answer.CauseLeads && r.ruling().Kind == answer.CannotTell
	return isUndecided && answer.WaitingParts(r.Answer.Brief.Check) != nil && !r.ownChartMustLead()
}

// teamsLead reports whether the chart of the headline shows what a what-if does to each team.
func (r Result) teamsLead() bool {
	teams := r.Answer.Brief.Teams
	return r.ruling().Kind == answer.Effect && teams != nil && teams.IsOfWhatIf && !r.ownChartMustLead()
}

func (r Result) ownChartMustLead() bool { return len(r.Charts) > 0 && r.Charts[0].MustLead }
