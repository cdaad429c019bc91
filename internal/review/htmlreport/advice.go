package htmlreport

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/report"
)

// Advice makes the page of an advice.
func Advice(a *advise.Answer) *Page {
	p := &Page{Title: cmp.Or(a.Scenario, "Advice"), About: "starting from " + a.Policy + " · gangplan " + a.Version}
	s := p.section(finding)
	s.Headline = a.Sentences[0]
	s.say(a.Sentences[1:a.Headline]...)
	if a.Verdict == advise.Change {
		s.Tables = []report.TextTable{tableOf(a.ChangesGrid(), 1)}
	}
	if len(a.Losers) > 0 {
		p.section("Who loses").Tables = []report.TextTable{losersTable(a.Losers)}
	}
	s = p.section("The search")
	s.say(a.Sentences[a.Headline:]...)
	if len(a.Tried) > 0 {
		s.Tables = []report.TextTable{tableOf(a.TriedGrid(), 2)}
	}
	p.assume(a.Assumptions, a.Warnings)
	s = p.section(reproduction)
	s.Command = a.Command
	if s.Command == "" {
		s.say("Only advise --out and --report record the whole command: fill in SCENARIO, and any further flag.")
		s.Command = shell("advise", "-f", "SCENARIO", "--policy", a.Policy)
	}
	return p
}

func tableOf(g *tableprint.Grid, labels int) report.TextTable {
	return report.TextTable{Title: g.Title, Header: g.Header, Rows: g.Rows, Labels: labels}
}

func losersTable(losers []advise.Loser) report.TextTable {
	t := report.TextTable{Title: "job delay", Header: []string{"", "today", "with the changes"}, Labels: 1}
	for _, l := range losers {
		group := metrics.Group{Kind: l.Kind, Name: l.Name}
		t.Rows = append(t.Rows, []string{group.Label(), tableprint.Duration(l.Before * 3600), tableprint.Duration(l.After * 3600)})
	}
	return t
}
