package htmlreport

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file gives package deck the result of a page, and draws the slides that it gets back.

// A slide is one of the deck, with its chart and its table as the template takes them.
type slide struct {
	*deck.Slide
	Picture *picture      // may be nil; that of the first slide has only its file
	Cells   *answer.Table // may be nil
}

// BarPercent returns the length of a bar of the first slide, as a share of the longest.
func (s *slide) BarPercent(bar answer.Bar) int {
	longest := slices.MaxFunc(s.Summary.Chart.Bars, func(a, b answer.Bar) int { return cmp.Compare(a.Value, b.Value) })
	if longest.Value == 0 {
		return 0
	}
	return int(100 * bar.Value / longest.Value)
}

// addSlides draws every slide of the deck. The slides of the appendix are folded, and so are the charts that no slide has.
func (p *Page) addSlides() error {
	slides := p.Slides()
	var appendix []*section
	for i, s := range slides {
		drawn, err := slideOf(s)
		if err != nil {
			return err
		}
		switch {
		case s.Kind == deck.AnswerSlide:
			p.First = drawn
		case !s.Kind.IsOfAppendix():
			p.Story = append(p.Story, drawn)
		case s.Table != nil && s.Title == slides[i-1].Title: // a page has room for the whole table
			begun := appendix[len(appendix)-1].Slide.Cells
			begun.Rows = slices.Concat(begun.Rows, s.Table.Rows)
		default:
			appendix = append(appendix, &section{Title: answer.Topic(s.Title), Slide: drawn})
		}
	}

	further := &section{Title: "Further charts"}
	for _, c := range p.result.Charts {
		if isToldBy(slides, c) {
			continue
		}
		if err := further.draw(plots.Slide{Chart: c, Answer: p.result.Answer}); err != nil {
			return err
		}
	}
	if further.Figures != nil {
		appendix = append(appendix, further)
	}
	p.Sections = slices.Concat(appendix, p.Sections)
	return nil
}

func slideOf(s *deck.Slide) (*slide, error) {
	own := &slide{Slide: s}
	if t := s.Table; t != nil {
		own.Cells = &answer.Table{Grid: tableprint.Grid{Header: t.Header, Rows: t.Rows, Words: t.Words, Recommended: t.Bold}}
	}

	var err error
	switch {
	case s.Summary != nil:
		own.Picture, err = fileOf(s.Page(), "first slide")
	case s.Chart != nil:
		shown := *s.Chart
		shown.Caption = "" // the foot has it
		own.Picture, err = pictureOf(&shown, s.Page())
	}
	return own, err
}

// isToldBy reports whether some slide has a chart, or has the same facts in another chart.
func isToldBy(slides []*deck.Slide, c *plots.Chart) bool {
	return slices.ContainsFunc(slides, func(s *deck.Slide) bool {
		switch {
		case s.Chart == c:
			return true
		case c.Topic == plots.OnTeams:
			return s.Kind == deck.TeamsSlide || s.Chart != nil && s.Chart.Topic == plots.OnTeams
		case c.Topic == plots.OnDemand && c.IsOfLog() && len(c.Panels) == 1:
			return s.Kind == deck.PeriodSlide
		}
		return false
	})
}

// setResult gives the page an answer that has a Brief, and those of some charts that are not nil and have data. The first chart
// shows the command's own decision.
func (p *Page) setResult(a *answer.Answer, facts deck.Facts, charts ...*plots.Chart) {
	facts.Log = p.Log
	if !p.keepsLabels {
		a = withSchedulerNames(a)
	}
	p.result = deck.Result{Answer: a, Charts: lists.Filter(charts, (*plots.Chart).HasData), Facts: facts}
}

// withSchedulerNames says Kueue where the stored tests of an answer have the label that the user typed.
func withSchedulerNames(a *answer.Answer) *answer.Answer {
	if a.Brief.Holds == nil {
		return a
	}
	holds := *a.Brief.Holds
	holds.Names = slices.Clone(holds.Names)
	for i, label := range holds.Policies[:min(len(holds.Policies), len(holds.Names))] {
		switch holds.Names[i] {
		case label:
			holds.Names[i] = ranking.SchedulerOf(label)
		case ranking.WithPacking(label):
			holds.Names[i] = ranking.WithPacking(ranking.SchedulerOf(label))
		}
	}

	named := *a
	named.Brief = new(*a.Brief)
	named.Brief.Holds = &holds
	return &named
}

// setRanking is setResult for one ranking of some stored runs.
func (p *Page) setRanking(f *ranking.Finding, a *answer.Answer, runs []*rundir.Run) error {
	charts, err := chartsOfRuns(f, a, runs)
	if err != nil {
		return err
	}
	p.setResult(a, factsOfRun(&runs[0].Summary.Run, runs[0].Summary.LookBack), charts...)
	return nil
}

// factsOfRun takes any run of a result. back may be nil.
func factsOfRun(r *metrics.Run, back *lookback.Stored) deck.Facts {
	setup := file.Or(r.Setup, metrics.Setup{})
	return deck.Facts{LookBack: back, GuessesModels: setup.GuessedModels}
}

// chartsOfRuns returns the charts of a ranking, of which the first shows its headline.
func chartsOfRuns(f *ranking.Finding, a *answer.Answer, runs []*rundir.Run) ([]*plots.Chart, error) {
	if effect := ranking.EffectIn(f); effect != nil && effect.Leads {
		charts, err := plots.EffectOfRuns(effect, a.Brief.Check, runs)
		if err != nil {
			return nil, err
		}
		return charts.InOrder(), nil
	}

	pair := plots.PairOfRuns(f, a, runs)
	load, err := pair.Demand()
	if err != nil {
		return nil, err
	}
	if len(ranking.TableRows(f)) == 1 && load.HasData() { // the bars of one run would only repeat its table
		return []*plots.Chart{load, pair.Teams()}, nil
	}
	if steps := ranking.StepsIn(f); steps != nil {
		return []*plots.Chart{plots.StepsComparison(steps), pair.Teams(), load}, nil
	}
	return []*plots.Chart{plots.RunsComparison(f, a), pair.Teams(), load}, nil
}
