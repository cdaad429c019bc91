package ranking

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file says what the figures of a table or chart are means of.

const oneReplayMark, fewerReplaysMark = "†", "‡"

// MarksOf returns those of a row whose candidate ignores quotas or limits, or has fewer replays than another.
func MarksOf(c *Candidate, among []*Candidate) string {
	marks := ""
	if c.isMarked(among) {
		marks = noQuotasMark
	}
	return withReplaysMark(marks, c, among)
}

// MarkedInChart has words in place of the first of those marks, for the label of a bar or a line.
func MarkedInChart(label string, c *Candidate, among []*Candidate) string {
	if c.ignoresQuotas() {
		label += noQuotasWords
	} else if c.ignoresPreemption() {
		label += " (ignores tiers)"
	} else if c.hasLooserRules(among) {
		label += fewerLimitsWords
	}
	return withReplaysMark(label, c, among)
}

func withReplaysMark(label string, c *Candidate, among []*Candidate) string {
	switch {
	case !c.lacksReplaysOf(among):
		return label
	case c.Runs[0].RanOnce():
		return label + oneReplayMark
	}
	return label + fewerReplaysMark
}

func (c *Candidate) lacksReplaysOf(among []*Candidate) bool {
	return slices.ContainsFunc(among, func(other *Candidate) bool { return other.replaysRun() > c.replaysRun() })
}

// replaysRun counts the replays of one seed, also those that repeat another.
func (c *Candidate) replaysRun() int { return max(1, len(c.Runs[0].Replays)) }

// marksLegend explains the marks of MarksOf in a parenthesis with a leading space. It is "" if no candidate has one.
func marksLegend(all []*Candidate) string {
	marked := lists.Filter(all, func(c *Candidate) bool { return c.lacksReplaysOf(all) })
	counts := lists.Distinct(lists.Map(marked, (*Candidate).replaysRun))

	var marks []string
	if slices.Contains(counts, 1) {
		marks = append(marks, oneReplayMark+" one replay")
	}
	switch several := lists.Filter(counts, func(n int) bool { return n > 1 }); {
	case len(several) == 1:
		marks = append(marks, fewerReplaysMark+" "+text.Count(several[0], "replay"))
	case len(several) > 1:
		marks = append(marks, fewerReplaysMark+" fewer")
	}

	if marks == nil {
		return ""
	}
	return " (" + strings.Join(marks, ", ") + ")"
}

const allAreMeans = "Figures are means of "

// MeansLegend names the replays and seeds of some candidates, and explains the marks of MarksOf. It is "" if each ran once.
func MeansLegend(all []*Candidate) string {
	most := slices.MaxFunc(all, func(a, b *Candidate) int { return len(a.Runs[0].Replays) - len(b.Runs[0].Replays) })
	run := most.Runs[0]

	varies := func(c *Candidate) bool { return c.replays() > 1 }
	if len(most.Runs) > 1 && !slices.ContainsFunc(all, varies) {
		return OneObservation("seeds")
	}

	var over []string
	if len(most.Runs) > 1 {
		over = append(over, text.Count(len(most.Runs), "seed"))
	}
	if !run.RanOnce() {
		over = append(over, text.Count(len(run.Replays), "replay"))
	}
	if over == nil {
		return ""
	}

	legend := allAreMeans + text.List(over)
	if len(metrics.FiguresByReplay(run)) < len(run.Replays) {
		legend = "Delays are means of " + text.List(over) + ", and the other figures are of the first replay"
	}
	if !run.RanOnce() && run.Replays[1].Figures != nil && run.Replays[1].Waits == nil {
		legend = "All but the waits are means of " + text.List(over)
	}
	return legend + marksLegend(all) + "."
}

// Ranges says how far the figures of a row vary between its replays and seeds, so that a reader can tell a gain from noise.
// It is "" if they do not.
func Ranges(row Row) string {
	var ranges []string
	for _, f := range []*Figure{Held, Idle, Slowdown, Requeues} { // the columns of a brief
		values := f.Values(row.Candidate)
		if values != nil && f.Format(slices.Min(values)) != f.Format(slices.Max(values)) {
			ranges = append(ranges, text.Span(values, f.Format)+" "+f.ShortHeading())
		}
	}
	if ranges == nil {
		return ""
	}
	return "the runs of " + row.Labels[0] + " have " + text.List(ranges)
}

// WaitReplays has the number of replays behind the waits of each row, in a table of sizes.
type WaitReplays []int

func (rows WaitReplays) most() int { return slices.Max(append([]int{1}, rows...)) }

// Mark returns the mark of a row with some replays, which is "" unless it has one and another row has more.
func (rows WaitReplays) Mark(replays int) string {
	if replays == 1 && rows.most() > 1 {
		return oneReplayMark
	}
	return ""
}

// Legend explains the means and the marks. It is nil if each row ran once, and a detail if no row has a mark.
func (rows WaitReplays) Legend() []answer.Sentence {
	legend := rows.LegendOf("The simulated times")
	if slices.Contains(rows, 1) {
		return answer.Plain(legend...)
	}
	return answer.Details(legend...)
}

// LegendOf is Legend with another subject.
func (rows WaitReplays) LegendOf(subject string) []string {
	if rows.most() == 1 {
		return nil
	}
	legend := subject + " are means of " + text.Count(rows.most(), "replay")
	if slices.Contains(rows, 1) {
		legend += " (" + oneReplayMark + " one replay)"
	}
	return []string{legend + "."}
}
