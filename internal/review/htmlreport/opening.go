package htmlreport

import (
	"html/template"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/report/figure"
)

// An opening is the first screen of a page, whose sections are then folded.
type opening struct {
	*answer.Screen
	Whose   string // the figures are
	Figures []keyFigure
	Chart   []template.HTML
}

// openingOf returns the parts of an answer that has a Brief, and draws some charts.
func openingOf(a *answer.Answer, charts ...*figure.Chart) (*opening, error) {
	var drawn section
	for _, chart := range charts {
		if err := drawn.draw(chart); err != nil {
			return nil, err
		}
	}
	return &opening{Screen: a.Screen(answer.Page), Chart: drawn.Figures}, nil
}

// PageTable returns the table of the screen as the template takes it.
func (o *opening) PageTable() answer.Table { return answer.Table{Grid: o.Table} }

// open gives the page its first screen.
func (p *Page) open(a *answer.Answer, charts ...*figure.Chart) (err error) {
	p.explainsIgnored = a.Brief.ExplainsIgnored
	p.Opening, err = openingOf(a, charts...)
	return err
}

// openRuns is open for one ranking.
func (p *Page) openRuns(f *ranking.Finding, notes notice.Findings) error {
	chart := plots.Summary(ranking.Ordered(f))
	if steps := ranking.StepsIn(f); steps != nil {
		chart = plots.Steps(steps)
	}
	return p.open(&answer.Answer{Brief: ranking.Brief(f), Findings: notes}, chart)
}

// addFigures adds the tiles of a ranking's best or recommended row.
func (o *opening) addFigures(r sweep.Ranking) {
	all := r.Rows()
	rows := all
	o.Whose = "Under " + all[0].Name
	if steps := ranking.StepsIn(r.Finding); steps != nil {
		all = lists.Distinct([]*ranking.Candidate{steps.Recommended, steps.All[0]})
		rows = steps.Rows()
		o.Whose = "In the row " + strconv.Quote(all[0].Name)
	}
	if r.Setting != "" {
		o.Whose += ", with " + r.Setting
	}
	o.Figures = figuresOf(all, ranking.SlowdownMatters(rows))
}

// figuresOf sets the figures of the first candidate against those of the next two.
func figuresOf(all []*ranking.Candidate, withSlowdown bool) []keyFigure {
	compare := func(label string, value func(*ranking.Candidate) string) keyFigure {
		others := lists.Map(all[1:min(3, len(all))], func(c *ranking.Candidate) string { return c.Name + ": " + value(c) })
		return keyFigure{Label: label, Value: value(all[0]), Note: strings.Join(others, "\n")}
	}
	idle := compare(ranking.Idle.Title, ranking.Idle.Text)
	idle.Note = strings.TrimSpace(ranking.Held.Text(all[0]) + " held by gangs, " + ranking.Free.Text(all[0]) + " free while jobs wait\n" + idle.Note)
	figures := []keyFigure{idle}
	for _, f := range []*ranking.Figure{ranking.Slowdown, ranking.Requeues} {
		if f == ranking.Slowdown && !withSlowdown {
			continue
		}
		shown := compare(f.Title, f.Text)
		if why, ruledOut := f.RuledOut(all); ruledOut {
			shown.Value, shown.Note = tableprint.None, why.Fact()
		}
		figures = append(figures, shown)
	}
	return figures
}

// leadingChart draws the metric of a finding over the sizes of a sweep or else over its first axis. A sweep without
// such an axis, or with too many lines, gets the figures of its central ranking.
func leadingChart(s *sweep.Sweep, f *sweep.Finding, where []string) *figure.Chart {
	kinds, o := []string{"frontier", "sweep-curve"}, plots.Options{Metric: f.Metric, Where: where}
	if s.Axis(matrix.NodesPath) >= 0 { // the frontier would count GPUs
		kinds, o.X = kinds[1:], matrix.NodesPath
	}
	if where == nil { // it may name a policy
		s = s.AsSteps()
	}
	for _, kind := range kinds {
		if chart, err := chartOfKind(kind, &plots.Input{Sweep: s}, o); err == nil {
			chart.Width, chart.Height = 11, 3.6
			return chart
		}
	}
	return plots.Summary(ranking.Ordered(f.Central().Finding))
}
