package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A Screen has the parts with which a terminal and a page open, in their order. Any of them may be empty.
type Screen struct {
	Stuck    []string // gangs of the real cluster, which are facts whatever the doubts about the rest
	Subject  string
	Headline []string
	Table    tableprint.Grid
	Legend   []string
	Lines    []Line
	Caveats  []string

	omittedCaveats int
}

// A Line is the result of one stage under its label.
type Line struct{ Label, Text string }

// Screen arranges an answer that has a Brief.
func (a *Answer) Screen(medium Medium) *Screen {
	word := medium.shortWords()
	b := a.Brief
	s := &Screen{Subject: b.Subject, Table: b.Table}
	s.Stuck = lists.Map(notice.List(a.Findings).Only(notice.IncompleteGang), word)
	if len(b.Table.Rows) > 0 {
		s.Legend = b.Legend
	}
	if a.Lead() != DecisionLeads { // the headline then asks for something else first
		s.Table.Recommended = nil
	}

	var displaced []string
	s.Headline, displaced = a.headline(word)
	s.add("Also", strings.Join(displaced, " "))
	s.add("Also", b.Also...)
	s.add("Gate", b.Gate)
	s.add("Cost", b.Cost)
	s.add("Found", foundLine(a.Findings, medium))
	s.add("Match", matchLine(b.Check))
	s.add("Waiting", cmp.Or(waitingLine(b.Check), b.ReplayWaiting))
	s.add("Demand", b.Demand)
	sizes := notice.List(a.Findings).Only(notice.ResizedKinds, notice.AddedRacks).Strings()
	s.add("Assumed", strings.Join(slices.Concat(b.Assumed, sizes), "; "))

	s.Caveats, s.omittedCaveats = a.caveats(word)
	return s
}

// add gives only the first of several texts the label.
func (s *Screen) add(label string, texts ...string) {
	for _, text := range texts {
		if text == "" {
			continue
		}
		if slices.ContainsFunc(s.Lines, func(l Line) bool { return l.Label == label }) {
			label = ""
		}
		s.Lines = append(s.Lines, Line{label, text})
	}
}

// shortWords returns the form of a note on a screen. A page leaves out the remedies, which are flags.
func (m Medium) shortWords() func(notice.Note) string {
	if m == Page {
		return withoutRemedy
	}
	return notice.Note.Brief
}

func withoutRemedy(n notice.Note) string {
	if n.Remedy != "" {
		return n.Fact()
	}
	return n.Brief()
}

func matchLine(c *metrics.LogCheck) string {
	if c == nil || c.Match == "" {
		return ""
	}
	match := c.Match
	if c.Scheduler != "" {
		match += " under " + c.Scheduler
	}
	return fmt.Sprintf("%s; the %s wait was %s, and is %s in the replay", match, c.Statistic, tableprint.Rounded(c.RecordedSeconds), tableprint.Rounded(c.ReplaySeconds))
}

// causeLabels follow a share of the waiting. The headline or a caveat has the evidence.
var causeLabels = map[metrics.CauseKind]string{
	metrics.CauseLimit:       "at limits",
	metrics.CauseOutage:      "for outages",
	metrics.CauseDailyRule:   "for a daily rule",
	metrics.CauseSlowStart:   "for slow starts",
	metrics.CauseFewerNodes:  "while fewer GPUs ran",
	metrics.CauseLiftedLimit: "at a former limit",
	metrics.CauseReservation: "beside reserved nodes",
	metrics.CausePartOfNode:  "beside partly used nodes",
	metrics.CauseStrictOrder: "behind a blocked job",
	metrics.CauseInTurn:      "of jobs that ran in turn",
}

// waitingLine divides the recorded waiting, the largest share first.
func waitingLine(c *metrics.LogCheck) string {
	if c == nil || c.Waiting == nil {
		return ""
	}

	type part struct {
		share float64
		label string
	}
	w := c.Waiting
	parts := []part{{w.NodesShare, "for lack of nodes"}, {w.QuotaShare, "at the queues' quotas"}}
	for _, cause := range w.Named() {
		parts = append(parts, part{cause.Share, causeLabels[cause.Kind]})
	}
	explained := lists.Sum(lists.Map(parts, func(p part) float64 { return p.share }))
	parts = append(parts, part{1 - explained, "unexplained"})

	parts = lists.Filter(parts, func(p part) bool { return p.share > 0.005 })
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Compare(b.share, a.share) })
	return strings.Join(lists.Map(parts, func(p part) string { return percent(p.share) + " " + p.label }), ", ")
}
