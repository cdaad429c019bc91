package htmlreport

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/report/figure"
)

// Size makes the page of a sizing result.
func Size(a *size.Answer) (*Page, error) {
	p := &Page{Title: cmp.Or(a.Scenario, "Sizing"), About: "sizing by " + a.Field + " · gangplan " + a.Version}
	for i := range a.Policies {
		f, g := &a.Policies[i], a.Grid(i)
		inWords(g.Header, g.Sentences)
		p.section(finding).say(f.Policy + ": " + strings.Join(g.Sentences[:f.Headline], " "))
		s := p.section("Policy " + f.Policy)
		s.say(g.Sentences[f.Headline:]...)
		s.Tables = []report.TextTable{{Title: g.Title, Header: g.Header, Rows: g.Rows, Labels: 1}}
		for _, l := range a.Policies[0].Levels {
			if err := s.draw(sizeCurve(a, f, l.Metric)); err != nil {
				return nil, err
			}
		}
	}
	switch {
	case len(a.Seeds) == 1:
		p.section(finding).say(ranking.OneSeed)
	case !a.SeedsDiffer():
		p.section(finding).say(ranking.OneObservation(text.Count(len(a.Seeds), "seed")))
	}
	p.assume(a.Assumptions, a.Warnings)
	s := p.section(reproduction)
	if s.Command = a.Command; s.Command == "" {
		s.say("Only size --out records the whole command: fill in SCENARIO, and any step or further flag.")
		args := []string{"size", "-f", "SCENARIO", "--vary", a.Field + "=" + a.From + ".." + a.To,
			"--seeds", strings.ReplaceAll(strings.Trim(fmt.Sprint(a.Seeds), "[]"), " ", ",")}
		for _, t := range a.Targets {
			args = append(args, "--target", t)
		}
		s.Command = shell(args...)
	}
	return p, nil
}

// inWords replaces the names of metrics in some lists of texts.
func inWords(lists ...[]string) {
	for _, list := range lists {
		for i := range list {
			list[i] = metrics.InWords(list[i])
		}
	}
}

func sizeCurve(a *size.Answer, f *size.PolicyResult, name string) *figure.Chart {
	panel, line := figure.Panel{X: figure.Axis{Label: a.Field}, Y: figure.Axis{Label: metrics.Title(name)}}, figure.Line{Name: f.Policy}
	if m, _ := metrics.Lookup(name); m.Unit == "s" {
		panel.Y.Scale, panel.Y.Format = figure.LogSeconds, tableprint.Duration
	}
	for i := range f.Curve {
		at := figure.Point{X: float64(i), Y: math.NaN()}
		if v, ok := f.Curve[i].Metrics.Get(name); ok {
			if at.Y = v; f.Curve[i].Met {
				line.Marks = append(line.Marks, at)
			}
		}
		panel.X.Names, line.Points = append(panel.X.Names, strings.Join(f.Curve[i].Values, " / ")), append(line.Points, at)
	}
	for _, written := range a.Targets {
		// A share of another metric differs from run to run, so it has no line.
		t, err := size.ParseTarget(written)
		if err == nil && t.Metric == name && t.Of == "" {
			panel.Guides = append(panel.Guides, figure.Guide{Y: t.Value, Text: "target"})
		}
	}
	panel.Lines = []figure.Line{line}
	return &figure.Chart{Title: "The " + metrics.Title(name) + " by " + a.Field, Height: 3.2, Panels: []figure.Panel{panel},
		Caption: "Evaluated values, evenly spaced. Rings meet " + metrics.InWords(strings.Join(a.Targets, " and ")) + "."}
}
