package htmlreport

import (
	"cmp"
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
	"slices"
)

// An opening is the first screen of a page, whose sections are then folded.
type opening struct {
	*answer.Screen
	Summary *answer.Summary // the deck's first slide; nil on the page of a demo
	Lead    []picture       // the chart of its second slide, which stands under the headline
	Chart   []picture       // the charts that no slide has
	Sweep   string          // packed gridData, if the screen has a Grid

	answer *answer.Answer
	charts []*plots.Chart // as in deck.Result
	facts  deck.Facts
}

// openingOf returns the parts of an answer that has a Brief, with those of some charts that are not nil and have data. The first
// shows the command's own decision.
func openingOf(a *answer.Answer, charts ...*plots.Chart) *opening {
	return &opening{Screen: a.Screen(answer.Page), answer: a, charts: lists.Filter(charts, (*plots.Chart).HasData)}
}

// result returns what the slides of the page are made from.
func (p *Page) result(folder string) deck.Result {
	o := p.Opening
	r := deck.Result{Folder: folder, Answer: o.answer, Charts: o.charts, Facts: o.facts}
	r.Log = p.Log
	return r
}

// BarPercent returns the length of a bar of the Summary, as a share of the longest.
func (o *opening) BarPercent(bar answer.Bar) int {
	longest := slices.MaxFunc(o.Summary.Chart.Bars, func(a, b answer.Bar) int { return cmp.Compare(a.Value, b.Value) })
	if longest.Value == 0 {
		return 0
	}
	return int(100 * bar.Value / longest.Value)
}

// PageTable returns the table of the screen as the template takes it.
func (o *opening) PageTable() answer.Table { return answer.Table{Grid: o.Table.Grid()} }

// PageSchedule is PageTable for the schedule of purchases. Each of its sizes has a table, so that a narrow page has room for the costs.
func (o *opening) PageSchedule() []answer.Table {
	return lists.Map(o.Schedule.Grids(), func(g tableprint.Grid) answer.Table { return answer.Table{Grid: g} })
}

// PageTeams is PageTable for the teams of a what-if.
func (o *opening) PageTeams() answer.Table { return answer.Table{Grid: o.Teams.Grid()} }

// PageHolds is PageTable for the tests of the decision.
func (o *opening) PageHolds() answer.Table { return answer.Table{Grid: o.Holds.Grid()} }

// open gives the page its first screen.
func (p *Page) open(a *answer.Answer, charts ...*plots.Chart) {
	if p.timeline != nil {
		p.timeline.qualifications = plots.Qualifications(a)
	}
	if teams := a.Brief.Teams; teams != nil && teams.IsOfWhatIf && len(teams.Changes) > answer.MostTeams {
		p.section("All teams").Tables = []answer.Table{{Grid: teams.Grid()}}
	}
	p.Opening = openingOf(a, charts...)
}

// openRuns is open for one ranking of some stored runs.
func (p *Page) openRuns(f *ranking.Finding, a *answer.Answer, runs []*rundir.Run) error {
	p.showTimeline(ranking.RowsAsAsked(f))
	charts, err := chartsOfRuns(f, a, runs)
	if err != nil {
		return err
	}
	p.open(a, charts...)
	if len(runs) > 0 {
		p.Opening.facts = factsOfRun(&runs[0].Summary.Run, runs[0].Summary.LookBack)
	}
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
