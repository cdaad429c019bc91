package htmlreport

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// An opening is the first screen of a page, whose sections are then folded.
type opening struct {
	*answer.Screen
	Whose   string // the figures are
	Figures []figure.Tile
	Lead    []picture // the chart that shows the headline, and stands under it
	Chart   []picture
	Sweep   string // packed gridData, if the screen has a Grid

	// These are for the plots that stand alone.
	answer  *answer.Answer
	charts  []*plots.Chart // of Lead, and then of Chart
	facts   deck.Facts
	summary *plots.Chart // nil unless a deck has side effects for which the page has no chart of their own
}

// openingOf returns the parts of an answer that has a Brief, and draws those of some charts that are not nil and have data.
// The first shows its headline.
func openingOf(a *answer.Answer, charts ...*plots.Chart) (*opening, error) {
	o := &opening{Screen: a.Screen(answer.Page), answer: a, charts: lists.Filter(charts, (*plots.Chart).HasData)}
	for i, chart := range o.charts {
		slide := plots.Slide{Chart: chart, Answer: a, IsFirst: i == 0}
		drawn, err := pictureOf(slide)
		if err != nil {
			return nil, err
		}
		if slide.IsFirst {
			o.Lead = []picture{drawn}
		} else {
			o.Chart = append(o.Chart, drawn)
		}
	}
	return o, nil
}

func (o *opening) result(folder string) deck.Result {
	r := deck.Result{Folder: folder, Answer: o.answer, Others: []*plots.Chart{o.summary}, Facts: o.facts}
	if len(o.charts) > 0 {
		r.First, r.Others = o.charts[0], append(r.Others, o.charts[1:]...)
	}
	return r
}

// PageTable returns the table of the screen as the template takes it.
func (o *opening) PageTable() answer.Table { return answer.Table{Grid: o.Table.Grid()} }

// PageSchedule is PageTable for the schedule of purchases.
func (o *opening) PageSchedule() answer.Table { return answer.Table{Grid: o.Schedule.Grid()} }

// PageTeams is PageTable for the teams of a what-if.
func (o *opening) PageTeams() answer.Table { return answer.Table{Grid: o.Teams.Grid()} }

// open gives the page its first screen.
func (p *Page) open(a *answer.Answer, charts ...*plots.Chart) (err error) {
	if p.timeline != nil {
		p.timeline.qualifications = plots.Qualifications(a)
	}
	if teams := a.Brief.Teams; teams != nil && teams.IsOfWhatIf && len(teams.Changes) > answer.MostTeams {
		p.section("All teams").Tables = []answer.Table{{Grid: teams.Grid()}}
	}
	p.Opening, err = openingOf(a, charts...)
	return err
}

// openRuns is open for one ranking of some stored runs.
func (p *Page) openRuns(f *ranking.Finding, a *answer.Answer, runs []*rundir.Run) error {
	if err := p.openWithCharts(f, a, runs); err != nil {
		return err
	}
	p.Opening.summary = plots.RunsSummary(f)
	if len(runs) > 0 {
		p.Opening.facts = factsOfRun(&runs[0].Summary.Run, runs[0].Summary.LookBack)
	}
	return nil
}

// factsOfRun takes any run of a result. back may be nil.
func factsOfRun(r *metrics.Run, back *lookback.Stored) deck.Facts {
	return deck.Facts{LookBack: back, Currency: ranking.Currency(r), GuessesModels: r.Setup != nil && r.Setup.GuessedModels}
}

func (p *Page) openWithCharts(f *ranking.Finding, a *answer.Answer, runs []*rundir.Run) error {
	rows := ranking.TableRows(f)
	p.showTimeline(rows)

	if effect := ranking.EffectIn(f); effect != nil && effect.Leads {
		charts, err := plots.EffectOfRuns(effect, a.Brief.Check, runs)
		if err != nil {
			return err
		}
		return p.open(a, charts.InOrder()...)
	}

	pair := plots.PairOfRuns(f, a, runs)
	load, err := pair.Demand()
	if err != nil {
		return err
	}
	if len(rows) == 1 && load.HasData() { // the bars of one run would only repeat its table
		return p.open(a, load, pair.Teams())
	}
	if steps := ranking.StepsIn(f); steps != nil {
		return p.open(a, plots.StepsComparison(steps), pair.Teams(), load)
	}
	return p.open(a, plots.RunsComparison(f, a), pair.Teams(), load)
}

// addFigures adds tiles that set the answer of a sweep against today's setup.
func (o *opening) addFigures(r *sweep.Review) {
	all := r.Compared()
	o.Whose = "Figures of the setup: " + all[0].Name
	o.Figures = figuresOf(all, ranking.SlowdownMatters(r.Candidates()))
}

// figuresOf sets the figures of the first candidate against those of the next two.
func figuresOf(all []*ranking.Candidate, withSlowdown bool) []figure.Tile {
	compare := func(label string, value func(*ranking.Candidate) string) figure.Tile {
		others := lists.Map(all[1:min(3, len(all))], func(c *ranking.Candidate) string { return c.Name + ": " + value(c) })
		return figure.Tile{Label: label, Value: value(all[0]), Note: strings.Join(others, "\n")}
	}
	idle := compare(ranking.Idle.Title, ranking.Idle.Text)
	idle.Note = strings.TrimSpace(ranking.Held.Text(all[0]) + " held by gangs, " + ranking.Free.Text(all[0]) + " left free\n" + idle.Note)
	figures := []figure.Tile{idle}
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
	if ranking.HasPreemptions(all) {
		figures = append(figures, compare(ranking.Preemptions.Title, ranking.Preemptions.Text))
	}
	return figures
}
