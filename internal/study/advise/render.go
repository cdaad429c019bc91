package advise

import (
	"io"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Formats returns the formats of Render, the default first.
func Formats() []string { return []string{"table", "json", "markdown"} }

// Render writes the answer in a format.
func (a *Answer) Render(w io.Writer, format string) error {
	if format == "json" {
		return tableprint.WriteJSON(w, a)
	}
	g := a.ChangesGrid()
	if a.Verdict != Change && len(a.Tried) > 0 {
		g = a.TriedGrid()
	}
	g.Title = a.Title() + " · " + g.Title
	g.Sentences, g.Assumptions, g.Warnings = a.Sentences, a.Assumptions, a.Warnings
	return g.Write(w, format)
}

// Title names the scenario and today's policy.
func (a *Answer) Title() string {
	title := "starting from " + a.Policy
	if a.Scenario != "" {
		title = a.Scenario + " · " + title
	}
	return title
}

// ChangesGrid returns the table of today's setup and of each change.
func (a *Answer) ChangesGrid() *tableprint.Grid {
	g := &tableprint.Grid{Title: strings.TrimPrefix(a.measuredJobs(), "On "), Words: 1,
		Header: []string{"change", "work delay", "saves", "job delay", "saves", "discards GPU-h", "losers"}}
	const none = tableprint.None
	if a.Verdict == Unranked {
		g.Rows = [][]string{{"today", none, none, none, none, none, none}}
		return g
	}
	g.Rows = [][]string{{"today", hours(a.Before.WorkDelay), "", hours(a.Before.JobDelay), "", "", ""}}
	for _, c := range a.Changes {
		g.Rows = append(g.Rows, []string{label(c.Name, c.Includes), hours(c.After.WorkDelay), saving(c.SavedWorkDelay),
			hours(c.After.JobDelay), saving(c.SavedJobDelay), text.Number(max(0, c.Discards), 0), countLosers(c.Losers)})
	}
	return g
}

func saving(h float64) string {
	if h < 0 && hours(-h) != hours(0) {
		return "-" + hours(-h)
	}
	return hours(max(h, -h))
}

func countLosers(losers []Loser) string {
	counts := map[metrics.GroupKind]int{}
	for _, l := range losers {
		counts[l.Kind]++
	}
	var parts []string
	for _, k := range []struct {
		kind metrics.GroupKind
		noun string
	}{{metrics.ByQueue, "queue"}, {metrics.BySize, "size"}, {metrics.ByTenant, "tenant"}} {
		if counts[k.kind] > 0 {
			parts = append(parts, text.Count(counts[k.kind], k.noun))
		}
	}
	if parts == nil {
		return "none"
	}
	return strings.Join(parts, ", ")
}

// TriedGrid returns the table of all trials. Each round begins with the setup that it tries to beat.
func (a *Answer) TriedGrid() *tableprint.Grid {
	g := &tableprint.Grid{Title: "what was tried", Header: []string{"jobs", "candidate", "work delay", "job delay", "result"}}
	last := ""
	for _, t := range a.Tried {
		jobs, base := "first part", "today"
		switch {
		case a.HeldOutJobs == 0:
			jobs = "all"
		case t.Stage == Confirming:
			jobs = "held out"
		}
		if len(t.OnTopOf) > 0 {
			base = "with " + strings.Join(t.OnTopOf, ", ")
		}
		if jobs+base != last {
			g.Rows = append(g.Rows, []string{jobs, base, hours(t.Before.WorkDelay), hours(t.Before.JobDelay), ""})
		}
		last = jobs + base
		row := []string{"", "+ " + label(t.Name, t.Includes), hours(t.After.WorkDelay), hours(t.After.JobDelay), string(t.Result)}
		if t.Result == Unknown {
			row[2], row[3] = tableprint.None, tableprint.None
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}
