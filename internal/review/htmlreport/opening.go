package htmlreport

import (
	"html/template"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/report/figure"
)

// An opening is the first screen of a page, whose sections are then folded.
type opening struct {
	*answer.Screen
	Whose   string // the figures are
	Figures []keyFigure
	Lead    []template.HTML // the chart that shows the headline, and stands under it
	Chart   []template.HTML
}

// openingOf returns the parts of an answer that has a Brief, and draws some charts. The first shows its headline.
func openingOf(a *answer.Answer, charts ...*figure.Chart) (*opening, error) {
	var drawn section
	for _, chart := range charts {
		if err := drawn.draw(chart); err != nil {
			return nil, err
		}
	}
	lead := min(1, len(drawn.Figures))
	return &opening{Screen: a.Screen(answer.Page), Lead: drawn.Figures[:lead], Chart: drawn.Figures[lead:]}, nil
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
	rows := ranking.WithPackedRows(f, ranking.Ordered(f))
	chart := plots.Summary(rows)
	if steps := ranking.StepsIn(f); steps != nil {
		rows, chart = steps.Rows(), plots.Steps(steps)
	}
	return p.open(&answer.Answer{Brief: ranking.Brief(f), Findings: notes}, plots.Delays(rows), chart)
}

// addFigures adds tiles that set the answer of a sweep against today's setup.
func (o *opening) addFigures(r *sweep.Review) {
	all := r.Compared()
	o.Whose = "Figures of the setup: " + all[0].Name
	o.Figures = figuresOf(all, ranking.SlowdownMatters(r.Candidates()))
}

// figuresOf sets the figures of the first candidate against those of the next two.
func figuresOf(all []*ranking.Candidate, withSlowdown bool) []keyFigure {
	compare := func(label string, value func(*ranking.Candidate) string) keyFigure {
		others := lists.Map(all[1:min(3, len(all))], func(c *ranking.Candidate) string { return c.Name + ": " + value(c) })
		return keyFigure{Label: label, Value: value(all[0]), Note: strings.Join(others, "\n")}
	}
	idle := compare(ranking.Idle.Title, ranking.Idle.Text)
	idle.Note = strings.TrimSpace(ranking.Held.Text(all[0]) + " held by gangs, " + ranking.Free.Text(all[0]) + " left free\n" + idle.Note)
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
