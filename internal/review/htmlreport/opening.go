package htmlreport

import (
	"html/template"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study/run"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/report/figure"
)

// An opening is the first screen of a page of runs or of a sweep, whose sections are then folded.
type opening struct {
	Sentence string
	Reasons  []string // the first stands under the sentence, and the others under the chart
	Alerts   []string // what could reverse the sentence
	Whose    string   // the figures are
	Figures  []keyFigure
	Steps    *answer.Table // may be nil
	Chart    []template.HTML
}

// open gives the page its first screen. The figures are those of the first of the ranking's Rows.
func (p *Page) open(conclusion []string, notes notice.Findings, r sweep.Ranking, chart *figure.Chart) error {
	withoutFlags := func(n notice.Note) string {
		if n.Fact() != n.Sentence() {
			return n.Fact()
		}
		return n.Brief()
	}
	headline := answer.Headline(conclusion, notice.List(notes), withoutFlags)
	all := r.Rows()
	rows := all
	o := &opening{Sentence: headline[0], Whose: "Under " + all[0].Name}
	if steps := ranking.StepsIn(r.Finding); steps != nil {
		all = lists.Distinct([]*ranking.Candidate{steps.Recommended, steps.All[0]})
		p.explainsIgnored = steps.ExplainsIgnored
		rows = steps.Rows()
		o.Whose, o.Steps = "In the row "+strconv.Quote(all[0].Name), &answer.Table{Grid: steps.Table()}
	}
	o.Figures = figuresOf(all, ranking.SlowdownMatters(rows))
	if r.Setting != "" {
		o.Whose += ", with " + r.Setting
	}
	for _, sentence := range headline[1:] {
		if slices.Contains(conclusion, sentence) {
			o.Reasons = append(o.Reasons, sentence)
		} else {
			o.Alerts = append(o.Alerts, sentence)
		}
	}
	var drawn section
	err := drawn.draw(chart)
	o.Chart, p.Opening = drawn.Figures, o
	return err
}

// openRuns is open for one ranking.
func (p *Page) openRuns(f *ranking.Finding, notes notice.Findings) error {
	ranked := sweep.Ranking{Finding: f}
	if steps := ranking.StepsIn(f); steps != nil {
		conclusion := slices.Concat(run.PurchaseConditions(steps, notice.List(notes)), ranking.Conclusion(f))
		return p.open(conclusion, notes, ranked, plots.Steps(steps))
	}

	startRange := notice.List(notes).Only(notice.OtherStart).Sentences() // it comes before the figure of one start
	return p.open(append(startRange, ranking.Conclusion(f)...), notes, ranked, plots.Summary(ranking.Ordered(f)))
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
