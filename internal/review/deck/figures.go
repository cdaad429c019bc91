package deck

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file has the large figures of the first slide.

func tile(label, value, note string) figure.Tile {
	return figure.Tile{Label: label, Value: value, Note: note}
}

// Tiles returns up to three figures. The first is that of the row with which the headline compares, and the second that of the row
// which the headline is about. A figure that the log cannot tell has no tile.
func (r Result) Tiles() []figure.Tile {
	switch ruling := r.ruling(); {
	case r.isOutgrown(): // the waits of the chosen period would reassure
		return nil
	case r.Answer.Lead() == answer.CauseLeads && ruling.Kind == answer.CannotTell:
		return logFigures(r.Answer.Brief.Check)
	case r.Plan != nil:
		return lists.Filter(planFigures(r.Plan, ruling), func(t figure.Tile) bool { return t.Value != unknown })
	case r.schedule() != nil:
		return scheduleFigures(r.schedule(), r.Currency)
	case r.Effect != nil && ruling.Kind == answer.Effect:
		return effectFigures(r.Effect)
	case r.Sweep != nil:
		return r.sweepFigures()
	}
	return r.rowFigures()
}

// logFigures are those of an answer that asks for the cause of the waiting.
func logFigures(check *metrics.LogCheck) []figure.Tile {
	wait, recorded, _ := waitsOfCheck(check)
	tiles := []figure.Tile{tile(wait+" in the log", tableprint.Rounded(recorded), "over the whole period")}
	if parts := answer.WaitingParts(check); parts != nil {
		tiles = append(tiles, tile("share of the waiting", wholePercent(parts[0].Share), parts[0].Label))
	}
	if check.BusyShare > 0 {
		tiles = append(tiles, tile("GPUs in use", wholePercent(check.BusyShare), "on average over the whole period"))
	}
	return tiles
}

// effectFigures have the wait on both sides of a what-if, and its work delay.
func effectFigures(e *ranking.Effect) []figure.Tile {
	if o := e.Outage; o != nil && o.Before != nil && o.After != nil { // the headline is about the jobs that meet it
		note := "of " + o.JobsInWords()
		return []figure.Tile{
			tile("p95 wait without the outage", tableprint.RoundedWait(o.Before.P95WaitSeconds), note),
			tile("p95 wait with the outage", tableprint.RoundedWait(o.After.P95WaitSeconds), note),
		}
	}

	wait := e.After.WaitTitle()
	before, against := tile(wait+" "+e.Before.Name, e.Before.WaitText(), "of all jobs, simulated"), "against "+e.Before.DelayText()+" "+e.Before.Name
	if e.After.ExpectedWait != nil {
		before.Note = "of all jobs"
	}
	if e.InsteadOf != "" {
		before.Label, against = wait+" with "+e.InsteadOf, "against "+e.Before.DelayText()
	}
	return []figure.Tile{
		before,
		tile(wait+" with the what-if", e.After.WaitText(), before.Note),
		tile("work delay with the what-if", e.After.DelayText(), against),
	}
}

// sweepFigures have the setups that the headline compares, in the figure by which it does so.
func (r Result) sweepFigures() []figure.Tile {
	review, m := r.Sweep, r.Sweep.Leading()
	if review.ChoiceLeads() || review.HidesLeading() {
		m = sweep.WorkDelay
	}
	if demands := review.PairOfDemands(); demands != nil {
		return lists.Map(demands, func(s *sweep.Setup) figure.Tile { return tile(m.Title, m.Text(s), s.Name) })
	}
	pair := review.Pair()
	own := tile(m.Title, m.Text(pair[0]), pair[0].Name)
	if len(pair) < 2 || r.ruling().Kind == answer.CannotTell {
		last := pair[len(pair)-1]
		return []figure.Tile{tile(m.Title, m.Text(last), last.Name)}
	}

	other := tile(m.Title, m.Text(pair[1]), pair[1].Name)
	if review.IsToday(pair[1]) && !r.IsNewCluster {
		other.Label += " today"
	}
	tiles := []figure.Tile{other, own}
	idle := sweep.FigureMeasure(ranking.Idle)
	switch toBuy := r.ruling().NodesToBuy; {
	case review.AddedCost() != "":
		tiles = append(tiles, tile(addedCostLabel, review.AddedCost(), ""))
	case toBuy != nil:
		tiles = append(tiles, r.purchaseFigure())
	case idle.Values(pair[0]) != nil && idle.Values(pair[1]) != nil && !sweep.DifferInGPUs(pair):
		tiles = append(tiles, tile(idle.Title, idle.Text(pair[0]), "against "+idle.Text(pair[1])))
	}
	return tiles
}

// purchaseFigure takes a ruling that has nodes to buy.
func (r Result) purchaseFigure() figure.Tile {
	ruling := r.ruling()
	t := tile("nodes to buy", strconv.Itoa(*ruling.NodesToBuy), "")
	if hasSaferSize(ruling) && *ruling.NodesToBuy > 0 {
		t.Note = fmt.Sprintf("or %d to be safer", saferToBuy(ruling))
	}
	return t
}

// rowFigures set the row of the decision against the base of the answer. They speak of a change only if the site runs that base.
func (r Result) rowFigures() []figure.Tile {
	result := r.Answer.Result()
	base := lists.Find(result.Rows, func(row *answer.Row) bool { return row.IsBase })
	after := decidedRow(result)
	if base == nil {
		base, after = after, nil
	}
	if base == nil && len(result.Rows) == 1 { // of several, none would stand for the headline
		base = &result.Rows[0]
	}
	if base == nil {
		return nil
	}

	m := r.measure(result.Rows)
	before := tile(m.title, m.text(*base), base.Name)
	if m.of(*base) == nil {
		return nil
	}
	if after == nil || after.IsBase {
		return []figure.Tile{before}
	}
	tiles := []figure.Tile{before, tile(m.title+" as recommended", m.text(*after), after.Name)}
	if !base.IsRival && !r.IsNewCluster {
		tiles[0].Label, tiles[1].Label = m.title+" before the change", m.title+" after the change"
	}

	idleBefore, idleAfter := base.Means.Known(metrics.MeanIdleKey), after.Means.Known(metrics.MeanIdleKey)
	switch {
	case after.AddedCost != nil && *after.AddedCost != 0:
		tiles = append(tiles, tile(addedCostLabel, tableprint.Money(*after.AddedCost, r.Currency), ""))
	case result.Ruling.NodesToBuy != nil:
		tiles = append(tiles, r.purchaseFigure())
	case idleBefore != nil && idleAfter != nil:
		tiles = append(tiles, tile(ranking.Idle.Title, text.Number(*idleAfter, 0), "instead of "+text.Number(*idleBefore, 0)))
	}
	return tiles
}

// addedCostLabel names the monthly cost of a purchase.
const addedCostLabel = "added cost a month"

// decidedRow returns the recommended row, or that of a what-if, or nil.
func decidedRow(result answer.Result) *answer.Row {
	isOfWhatIf := func(row *answer.Row) bool { return result.Ruling.Kind == answer.Effect && !row.IsBase && !row.IsDetail }
	return cmp.Or(answer.AdvisedRow(result.Rows, result.Ruling), lists.Find(result.Rows, isOfWhatIf))
}

// A measure is the figure by which a review compares rows.
type measure struct {
	title string
	of    func(answer.Row) *figure.Range // nil for a row that lacks it

	isDeciding bool // it is the rows' Deciding figure
}

// measure returns the expected value of the first target if some row has one, and else the figure by which the headline compares.
func (r Result) measure(rows []answer.Row) measure {
	if target := r.target(); target != nil && slices.ContainsFunc(rows, func(row answer.Row) bool { return row.ExpectedWait != nil }) {
		return measure{title: metrics.Title(target.Metric), of: expectedWaitOf}
	}
	if len(rows) > 0 && rows[0].Deciding != nil {
		return measure{title: rows[0].Deciding.Title, of: decidingOf, isDeciding: true}
	}
	return measure{title: metrics.Title(metrics.WorkDelay), of: workDelayOf}
}

// target returns the first, or nil.
func (r Result) target() *size.Target {
	targets := r.targets()
	if len(targets) == 0 {
		return nil
	}
	return &targets[0]
}

func expectedWaitOf(row answer.Row) *figure.Range {
	if row.ExpectedWait == nil {
		return nil
	}
	return &figure.Range{Low: row.ExpectedWait.Low, High: row.ExpectedWait.High}
}

func workDelayOf(row answer.Row) *figure.Range {
	seconds := row.Means.Known(metrics.MeanWorkDelayKey)
	if seconds == nil {
		return nil
	}
	return &figure.Range{Low: *seconds, High: *seconds}
}

func decidingOf(row answer.Row) *figure.Range {
	if row.Deciding == nil {
		return nil
	}
	return &figure.Range{Low: row.Deciding.Value, High: row.Deciding.Value}
}

func (m measure) text(row answer.Row) string {
	r := m.of(row)
	if r == nil {
		return tableprint.None
	}
	if m.isDeciding {
		return row.Deciding.Text
	}
	if row.MeanDecides && row.ExpectedWait != nil {
		return tableprint.Rounded(row.ExpectedWait.Expected)
	}
	return text.Span([]float64{r.Low, r.High}, tableprint.Rounded)
}
