package size

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// NeededRow labels the smallest size that meets the targets.
const NeededRow = "needed"

// These label the rows of an answer that raises the quotas first.
const (
	raisedRow = "quotas raised, needed"
	otherwise = "otherwise"
)

func headroomRole(q *Question) string { return PercentOf(q.Headroom) + " headroom" }

// notAsLogged is the verdict on a size of which Point.OnlyFirstMisses holds.
const notAsLogged = "not in replay 1"

// A markedPoint is a row of a brief: a value, and why it is shown.
type markedPoint struct {
	*Point
	roles []string
}

// markedPoints returns today's value, the answers, the recommendation, and the value that just misses.
func (f *PolicyResult) markedPoints(q *Question) (rows []markedPoint) {
	roles := map[string][]string{}
	mark := func(values []string, role ...string) { roles[label(values)] = append(roles[label(values)], role...) }
	points := slices.Clone(f.Curve)
	if t := f.Today; t != nil {
		mark(t.point.Values, answer.BaseLabel(q.isWhatIf()))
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
		return []markedPoint{{f.Today.point, roles[label(f.Today.point.Values)]}}
	case f.sufficient == nil:
		mark(f.Curve[0].Values)
		mark(f.lastSupported().Values)
	case f.Refusal != nil:
		mark(f.sufficient.Values)
	case q.buysNodes():
		mark(f.sufficient.Values, NeededRow)
	default:
		mark(f.sufficient.Values, "answer")
		mark(later[min(1, len(later)-1)].Values)
	}
	if f.sufficient != nil && len(earlier) > 0 {
		mark(earlier[len(earlier)-1].Values)
	}
	if p := f.Purchase; p != nil && p.Basis != ByRecord && p.Headroom > 0 && f.Refusal == nil && p.hasHeadroom() {
		mark(f.Recommended, headroomRole(q))
	}
	for i := range points {
		name := label(points[i].Values)
		if own, isMarked := roles[name]; isMarked {
			rows = append(rows, markedPoint{&points[i], own})
			delete(roles, name)
		}
	}
	if f.raisesFirst() {
		return f.withRaisedRow(rows)
	}
	return rows
}

// withRaisedRow puts the choice after today's row, and marks the sizes of the later rows as those without it.
func (f *PolicyResult) withRaisedRow(rows []markedPoint) []markedPoint {
	rows = lists.Filter(rows, func(p markedPoint) bool { return p.Nodes() >= f.Today.Nodes })
	for i := range rows[1:] {
		if row := &rows[i+1]; row.roles != nil {
			row.roles = []string{otherwise + " " + strings.Join(row.roles, ", ")}
		}
	}
	return slices.Insert(rows, 1, markedPoint{f.Choice.point, []string{raisedRow}})
}

func (f *PolicyResult) replaysOfRows(q *Question) ranking.WaitReplays {
	return lists.Map(f.markedPoints(q), func(p markedPoint) int { return p.Shown().Replays })
}

// sizeRows shows the targets at the values that matter, with the record beside today's.
func (a *Answer) sizeRows(f *PolicyResult) []answer.SizeRow {
	q, replays := a.question, f.replaysOfRows(a.question)
	return lists.Map(f.markedPoints(q), func(p markedPoint) answer.SizeRow {
		row := answer.SizeRow{Value: p.Label() + replays.Mark(p.Shown().Replays)}
		row.Row = answer.Row{Name: p.Label(), Policy: f.Policy, Replays: p.Shown().Replays, Advised: f.advises(p.Point)}
		row.Labels = []string{strings.Join(p.roles, ", ")}
		if slices.Contains(p.roles, headroomRole(q)) {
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
		}

		for _, metric := range q.targetMetrics() {
			row.Figures = append(row.Figures, f.cellsOfTarget(q, p, metric)...)
		}
		verdict := a.metText(p.Point)
		if p.OnlyFirstMisses() {
			verdict = notAsLogged
		}
		row.Figures = slices.Concat(row.Figures, p.BusyCells(p.WindowSplit.Useful, f.quotedModel()), []answer.SizeCell{answer.CostCell(row.AddedCost, q.currency), answer.PlainCell("meets it", verdict)})
		return row
	})
}

func (f *PolicyResult) cellsOfTarget(q *Question, p markedPoint, metric string) []answer.SizeCell {
	cells := TargetCells(metric, p.Corrected.Has(metric), p.expectedText(metric), p.targetCell(q, metric))
	recorded := answer.PlainCell("recorded", "")
	recorded.IsDetail = p.Corrected.Has(metric) && f.hasOwnRecord(q) // today's expected wait is the recorded one
	if !f.hasOwnRecord(q) {
		recorded.Heading = "recorded before"
	}
	if slices.Contains(p.roles, answer.BaseLabel(q.isWhatIf())) && f.Today.Recorded.Has(metric) {
		recorded.Text = shortValue(f.Today.Recorded, metric)
	}
	return append(cells, recorded)
}

// TargetCells has the simulated value of a target's metric, after the expected one if a record corrects that.
func TargetCells(metric string, isCorrected bool, expected, simulated string) []answer.SizeCell {
	wait := answer.Column{ID: answer.WaitColumn, Heading: metrics.Title(metric)}
	if !isCorrected {
		return []answer.SizeCell{{Column: wait, Text: simulated}}
	}
	wait.Heading = "expected " + wait.Heading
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

// ExpectedLegend says how the recorded waits correct the simulated ones.
const ExpectedLegend = "Expected waits are the recorded ones, scaled by the simulated change."
