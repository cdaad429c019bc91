package answer

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// HoldsHeading begins the table of the tests.
const HoldsHeading = "Does this answer hold?"

var verdictsOfSizes = map[metrics.HeldOutcome]string{
	metrics.StillHolds: "met", metrics.Shifts: "met", metrics.Needless: "met more cheaply", metrics.Fails: "missed", metrics.RuledOut: "ruled out by your log",
}

var verdictsOfOthers = map[metrics.HeldOutcome]string{
	metrics.StillHolds: "holds", metrics.Shifts: "holds", metrics.Needless: "unclear", metrics.Fails: "does not hold",
	metrics.RuledOut: "ruled out by your log",
}

// Grid returns the table of all tests. Its first row has the decision as it was replayed, and the others follow the order of Tests. It has
// no rows if no test ran.
func (h Holds) Grid() tableprint.Grid {
	if len(h.Tests) == 0 {
		return tableprint.Grid{}
	}
	replayed := Held{Clause: "as it stands", Outcome: metrics.StillHolds, Metric: h.Metric, Seconds: h.Seconds, OtherSeconds: h.OtherSeconds, Nodes: &h.Nodes}
	rows := append([]Held{replayed}, h.Tests...)

	g := tableprint.Grid{Words: 1, Rows: make([][]string, len(rows))}
	add := func(heading string, cell func(Held) string) {
		g.Header = append(g.Header, heading)
		for i, t := range rows {
			g.Rows[i] = append(g.Rows[i], cell(t))
		}
	}
	heading := HoldsHeading
	if h.leavesRowsUntested() {
		heading = "Does the advice on the settings hold?"
	}
	add(heading, func(t Held) string { return t.Clause })

	title := metrics.Title(h.Metric)
	if h.IsCorrected {
		title = "likeliest " + title
	}
	decided, other := h.names()
	if h.OtherSeconds != nil && !h.Decision.IsOfSize() {
		add(title+",\n"+other, func(t Held) string { return h.cell(t, t.OtherSeconds, t.OtherJobDelaySeconds) })
		title += ",\n" + decided
	}
	add(title, func(t Held) string { return h.cell(t, t.Seconds, t.JobDelaySeconds) })
	if !h.Decision.IsOfSize() {
		add("result", func(t Held) string { return verdictsOfOthers[t.Outcome] })
		return g
	}

	add("target of "+h.Target, h.verdictOfSize)
	if slices.ContainsFunc(h.Tests, func(t Held) bool { return t.Nodes != nil }) {
		add("nodes needed", func(t Held) string {
			if t.Nodes == nil {
				return tableprint.None
			}
			return strconv.Itoa(*t.Nodes)
		})
	}
	if slices.ContainsFunc(h.Tests, func(t Held) bool { return t.Cost != nil }) {
		add("cost a month", func(t Held) string {
			if t.Cost == nil {
				return tableprint.None
			}
			return tableprint.Money(*t.Cost, h.Currency)
		})
	}
	return g
}

// Legend returns the sentences that a reader needs to set the Grid against the headline.
func (h Holds) Legend() (sentences []string) {
	if h.LacksGrowth && h.Decision.IsOfSize() {
		const format = "These tests are for the %s that today's demand needs without growth, and not for the sizes of the schedule."
		sentences = append(sentences, fmt.Sprintf(format, text.Count(h.Nodes, "node")))
	}
	if h.IsCorrected {
		sentences = append(sentences, "gangplan estimates a range for each wait, and the tests give the likeliest value within that range.")
	}
	if h.LacksCorrection {
		sentences = append(sentences, "The tests give the simulated wait, while the answer has corrected that wait by your log.")
	}

	ranOnce := lists.Filter(h.Tests, func(t Held) bool { return t.Replays == 1 && t.Seconds != nil })
	if len(ranOnce) > 1 && len(ranOnce) == len(h.Tests) {
		return append(sentences, "Each test rests on one replay, so its figures can differ a little by chance.")
	}
	for _, t := range ranOnce {
		sentences = append(sentences, fmt.Sprintf("The test %q rests on one replay, so its figures can differ a little by chance.", t.Clause))
	}
	return sentences
}

// verdictOfSize returns the cell that says whether a test meets the target. A test can fail although its figure meets the target, because
// the high end of the range misses it, or because another target is missed.
func (h Holds) verdictOfSize(t Held) string {
	switch {
	case t.Outcome != metrics.Fails || t.Seconds == nil || h.missesBound(t):
		return verdictsOfSizes[t.Outcome]
	case t.IsOverloaded:
		return "overloaded"
	}
	return "a target may be missed"
}

// missesBound reports whether the figure of a test misses its target. A test has another metric than the decision only if that does.
func (h Holds) missesBound(t Held) bool {
	return t.Seconds != nil && (*t.Seconds > h.BoundSeconds || t.Metric != h.Metric)
}

// cell writes a figure of a test, and names its metric unless the heading has that. jobDelay may be nil.
func (h Holds) cell(t Held, seconds, jobDelay *float64) string {
	switch {
	case seconds == nil:
		return tableprint.None
	case jobDelay != nil:
		return fmt.Sprintf("%s (job delay %s)", tableprint.Rounded(*seconds), tableprint.Rounded(*jobDelay))
	case t.Metric != h.Metric:
		return fmt.Sprintf("%s (%s)", tableprint.Rounded(*seconds), metrics.Title(t.Metric))
	}
	return tableprint.Rounded(*seconds)
}

// remedies say how to state each fact that changes the decision or its figure.
func (h Holds) remedies() []string {
	deciding := lists.Filter(h.Tests, func(t Held) bool {
		return t.Remedy != "" && t.Outcome != metrics.StillHolds && t.Outcome != metrics.RuledOut
	})
	return lists.Map(deciding, func(t Held) string { return t.Remedy })
}
