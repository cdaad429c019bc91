package size

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// NeededRow labels the smallest size that meets the targets.
const NeededRow = "the minimum"

// notAsLogged is the verdict on a size of which Point.OnlyFirstMisses holds.
const notAsLogged = "not in replay 1"

// A markedPoint is a row of a brief: a value, and why it is shown.
type markedPoint struct {
	*Point
	isToday, isNeeded, hasHeadroom bool
	isRaised                       bool // it is the choice of an answer that raises the quotas first
}

// markedPoints returns today's value, the answers, the recommendation, and the value that just misses.
func (f *PolicyResult) markedPoints(q *Question) (rows []markedPoint) {
	marks := map[string]*markedPoint{}
	mark := func(values []string) *markedPoint {
		marks[label(values)] = cmp.Or(marks[label(values)], &markedPoint{})
		return marks[label(values)]
	}
	points := slices.Clone(f.Curve)
	if t := f.Today; t != nil {
		mark(t.point.Values).isToday = true
		points = append(points, *t.point)
	}
	if f.Purchase != nil {
		points = append(points, *f.Purchase.point)
	}
	if q.buysNodes() {
		slices.SortStableFunc(points, func(a, b Point) int { return a.Nodes() - b.Nodes() })
	}
	earlier, later := f.aroundAnswer()
	switch {
	case f.sufficient == nil && f.Today != nil && answer.RestLeads(f.logCheck): // the log cannot tell what other sizes give
		return []markedPoint{{Point: f.Today.point, isToday: true}}
	case f.sufficient == nil:
		mark(f.Curve[0].Values)
		mark(f.lastSupported().Values)
	case f.Refusal != nil:
		mark(f.sufficient.Values)
	case q.buysNodes():
		mark(f.sufficient.Values).isNeeded = true
	default:
		mark(f.sufficient.Values).isNeeded = true
		mark(later[min(1, len(later)-1)].Values)
	}
	if f.sufficient != nil && len(earlier) > 0 {
		mark(earlier[len(earlier)-1].Values)
	}
	if p := f.Purchase; p != nil && p.Basis != ByRecord && p.Headroom > 0 && f.Refusal == nil && p.hasHeadroom() {
		mark(f.Recommended).hasHeadroom = true
	}
	for i := range points {
		name := label(points[i].Values)
		if row := marks[name]; row != nil {
			row.Point = &points[i]
			rows = append(rows, *row)
			delete(marks, name)
		}
	}
	if f.raisesFirst() {
		rows = lists.Filter(rows, func(p markedPoint) bool { return p.Nodes() >= f.Today.Nodes })
		return slices.Insert(rows, 1, markedPoint{Point: f.Choice.point, isRaised: true})
	}
	return rows
}

// labelOf names all in which a row differs from today. Without a today, it only says why the row is shown.
func (f *PolicyResult) labelOf(q *Question, p markedPoint) string {
	share := PercentOf(q.Headroom)
	switch {
	case f.Today != nil:
	case p.isNeeded && q.buysNodes():
		return NeededRow
	case p.isNeeded:
		return "answer"
	case p.hasHeadroom:
		return share + " headroom"
	default:
		return ""
	}

	var changes []string
	if q.isWhatIf() {
		changes = append(changes, answer.BaseLabel(true))
	}
	if p.isRaised && f.raisesUserLimit() {
		changes = append(changes, f.Choice.UserLimit.Value()+" GPUs for each user")
	} else if p.isRaised {
		changes = append(changes, "raised quotas")
	}
	name := cmp.Or(answer.SizeLabel(changes, p.Nodes()-f.Today.Nodes), answer.BaseLabel(false))

	isToldByChance := f.Odds != nil && !f.raisesFirst() && p.Nodes() > f.Today.Nodes
	switch {
	case isToldByChance:
	case p.isNeeded && f.raisesFirst():
		name += " (the minimum without that raise)"
	case p.isNeeded:
		name += answer.MinimumMark
	case p.hasHeadroom:
		name += answer.HeadroomMark(share)
	}
	return name
}

// chanceOf returns none for a row that misses the target, and for one that lacks the raise or the offer of the choice.
func (f *PolicyResult) chanceOf(p markedPoint) answer.Chance {
	isLikeChoice := p.isRaised || f.chosenHardware() == nil
	if !isLikeChoice || !p.Met && !p.hasHeadroom {
		return answer.Chance{}
	}
	return f.Odds.Of(p.Nodes())
}

func (f *PolicyResult) replaysOfRows(q *Question) ranking.WaitReplays {
	return lists.Map(f.markedPoints(q), func(p markedPoint) int { return p.Shown().Replays })
}

// sizeRows shows the targets at the values that matter, with the record beside today's.
func (a *Answer) sizeRows(f *PolicyResult) []answer.SizeRow {
	replays := f.replaysOfRows(a.question)
	return lists.Map(f.markedPoints(a.question), func(p markedPoint) answer.SizeRow {
		row := a.sizeRow(f, p)
		row.Value += replays.Mark(row.Replays)
		return row
	})
}

func (a *Answer) sizeRow(f *PolicyResult, p markedPoint) answer.SizeRow {
	q := a.question
	row := answer.SizeRow{Value: p.Label()}
	row.Row = answer.Row{Name: p.Label(), Policy: f.Policy, Replays: p.Shown().Replays, Advised: f.advises(p.Point)}
	row.Labels = []string{f.labelOf(q, p)}
	if p.hasHeadroom {
		row.Kind = answer.HeadroomRow
	}
	row.Cost = p.MonthlyCost()
	if f.Today != nil && f.Today.point != nil {
		row.AddedCost = row.CostOver(answer.Row{Cost: f.Today.point.MonthlyCost()})
	}
	if q.buysNodes() {
		row.Nodes = p.Nodes()
	}
	if target := q.Targets[0]; target.BoundsTime() {
		row.ExpectedWait = answer.Range(p.Span(target.Metric)).Finite()
		row.MeanDecides = p.spansReplays(target.Metric)
	}

	for _, metric := range q.targetMetrics() {
		row.Figures = append(row.Figures, f.cellsOfTarget(q, p, metric)...)
	}
	verdict := a.metText(p.Point)
	if p.OnlyFirstMisses() {
		verdict = notAsLogged
	}
	last := []answer.SizeCell{answer.PlainCell("meets target", verdict), row.SetChance(f.chanceOf(p)), answer.CostCell(row.AddedCost, q.currency)}
	row.Figures = slices.Concat(row.Figures, p.BusyCells(p.WindowSplit.Useful, f.quotedModel()), last)
	return row
}

func (f *PolicyResult) cellsOfTarget(q *Question, p markedPoint, metric string) []answer.SizeCell {
	cells := TargetCells(metric, q.log, p.Corrected.Has(metric), p.expectedText(metric), p.targetCell(q, metric))
	recorded := answer.PlainCell("recorded", "")
	recorded.IsDetail = p.Corrected.Has(metric) && f.hasOwnRecord(q) // today's expected wait is the recorded one
	if !f.hasOwnRecord(q) {
		recorded.Heading = "recorded before"
	}
	if p.isToday && f.Today.Recorded.Has(metric) {
		recorded.Text = shortValue(f.Today.Recorded, metric)
	}
	return append(cells, recorded)
}

// TargetCells has the simulated value of a target's metric, after the corrected one if a record corrects that. log may be nil.
func TargetCells(metric string, log *metrics.Log, isCorrected bool, expected, simulated string) []answer.SizeCell {
	wait := answer.Column{ID: answer.WaitColumn, Heading: metrics.Title(metric)}
	if !isCorrected {
		return []answer.SizeCell{{Column: wait, Text: simulated}}
	}
	if IsOfLoggedJobs(metric, log) {
		wait.Heading += " of logged jobs"
	}
	uncorrected := answer.PlainCell("simulated", simulated)
	uncorrected.IsDetail = true
	return []answer.SizeCell{{Column: wait, Text: expected}, uncorrected}
}

// targetCell writes the median of a target's metric. Where that meets the target although too many seeds miss it,
// the cell also has the worst seed.
func (p *Point) targetCell(q *Question, metric string) string {
	shown := p.Shown().Metrics
	median := shortValue(shown, metric)
	for i, t := range q.Targets {
		hidesMiss := t.Metric == metric && len(p.Seeds) > 1 && !p.each[i] && t.Meets(shown)
		if !hidesMiss {
			continue
		}
		worst := p.Low
		if t.Meets(worst) {
			worst = p.High
		}
		return median + ", worst seed " + shortValue(worst, metric)
	}
	return median
}

// comparedAt names the value at which policyTable measures the policies.
func (a *Answer) comparedAt() string {
	if t := a.Policies[0].Today; t != nil {
		return "today's " + text.Count(t.Nodes, "node")
	}
	return "each policy's answer, or last value"
}

// policyTable has a row for each policy.
func (a *Answer) policyTable() tableprint.Grid {
	q := a.question
	target := q.Targets[0].Metric
	g := tableprint.Grid{Header: []string{"", "answer"}, Words: 1}
	if q.buysNodes() {
		g.Header = []string{"", "nodes needed", "plan for"}
	}
	g.Header = append(g.Header, metrics.Title(target))
	for _, m := range ranking.SideEffects() {
		g.Header = append(g.Header, m.Heading)
	}
	for i := range a.Policies {
		f := &a.Policies[i]
		row, p := []string{a.schedulerOf(f.Policy), f.needed()}, f.decisive()
		if q.buysNodes() {
			row = append(row, cmp.Or(label(f.Recommended), tableprint.None))
		}
		if f.Today != nil {
			p = f.Today.point
		}
		row = append(row, shortValue(p.Shown().Metrics, target))
		var c ranking.Candidate
		for k := range p.Seeds {
			c.Runs = append(c.Runs, p.Seeds[k].outline)
		}
		for _, m := range ranking.SideEffects() {
			row = append(row, m.Cell(&c))
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}

// MonthlyCost returns the price of the point's owned and rented nodes for 30 days, or nil without prices.
func (p *Point) MonthlyCost() *float64 {
	if withPools := p.Metrics.Known(metrics.CostPerHour); withPools != nil {
		return new(*withPools * metrics.HoursOfMonth)
	}
	if len(p.Seeds) == 0 || !p.Seeds[0].bill.Priced {
		return nil
	}
	return new(p.median(func(s *Seed) float64 { return s.bill.OwnedPerHour }) * metrics.HoursOfMonth)
}

// These say how the recorded waits correct the simulated ones: in a table of sizes, and where other waits stand beside them.
const (
	CorrectedLegend = "gangplan estimates these waits by applying the simulated change to your logged waits."
	ExpectedLegend  = "gangplan estimates the corrected waits by applying the simulated change to your logged waits."
)
