package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file puts the first named metric into the headline. It never decides a verdict.

// figuresByName has the figures that --metric takes.
var figuresByName = map[string]*ranking.Figure{
	metrics.IdleFigure: ranking.Idle, metrics.HeldFigure: ranking.Held, metrics.SlowdownFigure: ranking.Slowdown,
	metrics.Requeues: ranking.Requeues, metrics.IdleHours: ranking.Idle, metrics.HeldHours: ranking.Held, metrics.MeanSlowdown: ranking.Slowdown,
}

// Asked returns the first named metric. It is nil without one, if the user asks for all, or if it is the work delay or the first
// target and so leads anyway.
func (r *Review) Asked() *Measure {
	named := r.namedMetrics()
	if named == nil || len(r.grid.Shown) >= len(metrics.All()) {
		return nil
	}
	first := named[0]
	isTarget := len(r.targets) > 0 && r.targets[0].Metric == first.Name
	if isTarget || first.Name == metrics.WorkDelay && r.Leading() == WorkDelay {
		return nil
	}
	return r.MeasureOf(first)
}

// MeasureOf has the values that the brief's table shows of a metric.
func (sp *Space) MeasureOf(metric *metrics.Metric) *Measure {
	if figure := figuresByName[metric.Name]; figure != nil {
		_, isRuledOut := figure.RuledOut(sp.Candidates())
		m := FigureMeasure(figure)
		m.Values = func(s *Setup) []float64 {
			if isRuledOut {
				return nil
			}
			return figure.Values(&s.Candidate)
		}
		return m
	}
	switch metric.Name {
	case metrics.WorkDelay:
		return delayMeasure(answer.WorkDelayColumn, metric.Name)
	case metrics.JobDelay:
		return delayMeasure(answer.JobDelayColumn, metric.Name)
	}

	m := &Measure{Heading: metrics.ColumnTitle(metric.Name), Title: metrics.Title(metric.Name), IsTime: metric.Unit == "s", Metric: metric}
	m.Format = func(v float64) string { return ranking.ShortValue(metric, v) }
	m.Values = func(s *Setup) []float64 {
		values := s.Observations(metric.Name)
		if len(values) < len(s.Runs) || s.wasStopped() { // a mean without the seeds whose jobs never start would flatter
			return nil
		}
		return values
	}
	return m
}

// askedText writes the mean of a metric. Without one, it says whether the jobs were cut off or never start.
func (sp *Space) askedText(metric *metrics.Metric, s *Setup) string {
	if s.wasStopped() {
		return tableprint.None
	}
	m := sp.MeasureOf(metric)
	if m.Values(s) != nil || ranking.ShownInBrief(metric.Name) || figuresByName[metric.Name] != nil {
		return m.Text(s)
	}

	spread := SpreadOf(metric, s.Cells)
	if spread.AtLeast {
		return "≥" + m.Format(spread.Median)
	}
	return m.Format(spread.Median)
}

// hasAskedValue reports whether some setup has the Asked metric, which must exist.
func (sp *Space) hasAskedValue() bool {
	metric := sp.namedMetrics()[0]
	return slices.ContainsFunc(sp.Setups, func(s *Setup) bool { return sp.askedText(metric, s) != tableprint.None })
}

// IsOfFirstReplay reports whether the later replays lack a measure.
func (sp *Space) IsOfFirstReplay(m *Measure) bool {
	return m.Metric != nil && sp.lacksLaterReplays(m.Metric)
}

func (sp *Space) lacksLaterReplays(metric *metrics.Metric) bool {
	hasOnePerSeed := len(sp.MeasureOf(metric).Values(sp.Base)) == len(sp.Base.Runs)
	return !sp.Base.Runs[0].RanOnce() && hasOnePerSeed && !metrics.IsMeanOfReplays(metric.Name)
}

// firstReplayLegend names the asked columns that are no means of the replays.
func (sp *Space) firstReplayLegend() []string {
	lacking := lists.Filter(sp.namedMetrics(), sp.lacksLaterReplays)
	if len(lacking) == 0 {
		return nil
	}
	headings := lists.Map(lacking, func(metric *metrics.Metric) string { return sp.MeasureOf(metric).Heading })
	return []string{"These figures come from the first replay alone: " + text.List(headings) + "."}
}

// askedSentences give the asked metric along the first axis that the user has varied, and the values of the other axes. They are
// nil without such a metric.
func (r briefing) askedSentences() []answer.Sentence {
	m := r.Asked()
	if m == nil {
		return nil
	}
	metric := r.namedMetrics()[0]
	if !r.hasAskedValue() {
		return answer.Decision.Of(fmt.Sprintf("These runs have no value for the %s.", m.Title))
	}

	var values, against []string
	switch {
	case r.Baseline == nil || m.Values(r.Baseline) == nil:
	case r.whatIf().Changes != nil: // the sentence will begin with those, which today's cluster lacks
		against = []string{m.Text(r.Baseline) + " today"}
	default:
		values = append(values, m.Text(r.Baseline)+" today")
	}

	axes := r.Dimensions
	if r.advises() && len(axes) > 1 {
		axes = r.Except(r.Policy())
	}
	if len(axes) == 0 {
		return valuesSentences(m, append(values, r.askedText(metric, r.Base)+" in this setup"), against)
	}

	d, preposition := axes[0], " with "
	if d.IsPolicy() {
		preposition = " under "
	}
	shown := r.briefRows()
	line := lists.Filter(r.line(r.Base, d), func(s *Setup) bool { return slices.Contains(shown, s) })
	if slices.Contains(r.WhatIfAxes(), d) {
		slices.SortStableFunc(line, func(a, b *Setup) int { return cmp.Compare(d.severity(a), d.severity(b)) })
	}
	quoted := sample(line, mostValues, r.Base)
	if len(r.axes()) > 1 && len(line) > mostListed { // the grid or the table has the others
		quoted = lists.Filter(line, func(s *Setup) bool { return s == r.Base || s == furthestFrom(r.Base, line, m) })
	}
	for _, s := range quoted {
		values = append(values, r.askedText(metric, s)+preposition+d.Phrase(s))
	}

	sentences := valuesSentences(m, values, against)
	if held := r.changedOn(r.Base, axes[1:]); len(held) > 0 {
		sentences = append(sentences, answer.Reservation.Of("That is with "+describeInSentence(r.Base, held)+".")...)
	}
	return sentences
}

// furthestFrom returns the other setup of a line whose figure differs most from that of base. An unknown figure differs least.
func furthestFrom(base *Setup, line []*Setup, m *Measure) *Setup {
	distance := func(s *Setup) float64 { return math.Abs(m.Mean(s) - m.Mean(base)) }
	others := lists.Filter(line, func(s *Setup) bool { return s != base })
	return slices.MaxFunc(others, func(a, b *Setup) int { return cmp.Compare(distance(a), distance(b)) })
}

// valuesSentences give some values of a measure. against has today's if a what-if will begin the first sentence, which then has
// room for the last value alone.
func valuesSentences(m *Measure, values, against []string) []answer.Sentence {
	format := "The simulation puts the %s at %s." // no verb must agree with the title of a count, which may be a plural
	if m.IsTime {
		format = "The simulated %s is %s."
	}
	if against == nil {
		return answer.Decision.Of(fmt.Sprintf(format, m.Title, text.List(values)))
	}

	last := len(values) - 1
	return []answer.Sentence{
		{Role: answer.Decision, Text: fmt.Sprintf(format, m.Title, values[last])},
		{Role: answer.Figures, Text: fmt.Sprintf("That compares with %s.", text.List(slices.Concat(values[:last], against)))},
	}
}

// addAsked begins the sentences that lead a brief with the asked metric.
func (r briefing) addAsked(b *answer.Brief) {
	switch sentences := r.askedSentences(); {
	case sentences == nil:
	case b.EffectLeads:
		b.EffectSentences = append(sentences, b.EffectSentences...)
	default:
		b.Sentences = append(sentences, b.Sentences...)
	}
}
