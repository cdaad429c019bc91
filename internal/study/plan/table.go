package plan

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/size"
)

// table has the sizes of the plan or, if the decision is between those, its mixes of owned and rented nodes or its offers. It has
// no rows if nothing was simulated. It also returns the replays behind the rows that mark theirs.
func (p *Plan) table() (answer.BriefTable, ranking.WaitReplays) {
	switch {
	case p.IsWhole:
		return p.Opening.Table(), nil
	case p.Mix != nil && p.Mix.Priced && !p.showsSizes():
		table := answer.TableOf(p.Mix.Table(p.Metric))
		p.addDeclinedMixes(&table)
		return table, nil
	case p.Mix == nil && p.Offers.Help():
		return p.offersTable()
	}
	sizes := p.withHeadroomRow(p.shownSizes())
	return answer.SizeTable("nodes", p.sizeRows(sizes)), replaysOf(sizes)
}

// showsSizes reports whether the plan has sizes, and no offer that helps.
func (p *Plan) showsSizes() bool { return len(p.Sizes) > 0 && !p.Offers.Help() }

// offersTable has the purchase, each offer alone, more of today's nodes, and the declined setups. Some offer must help.
func (p *Plan) offersTable() (answer.BriefTable, ranking.WaitReplays) {
	const none = tableprint.None
	g, replays := p.Offers.Table(p.Metric, p.Currency), p.Offers.Replays()

	rowOf := func(label string, nodes int, cost *Cost, wait string) []string {
		perHour := none
		if cost != nil {
			perHour = tableprint.Money(cost.Amount/metrics.HoursOfMonth, "")
		}
		return []string{label, strconv.Itoa(nodes - p.Nodes.Today), perHour, wait, none, none, none}
	}
	if lacksPurchase := p.Offer == "" && p.Choice != nil && p.Cost != nil && p.After != nil; lacksPurchase {
		g.Rows = slices.Insert(g.Rows, 0, rowOf("the plan", p.After.Nodes, p.Cost, p.After.WaitText()))
		replays = slices.Insert(replays, 0, p.After.Replays)
	}
	for _, o := range p.BesideOffers {
		wait := o.Wait.String()
		if o.Overloaded {
			wait = "overloaded"
		}
		g.Rows, replays = append(g.Rows, rowOf("+"+p.increase(o), o.Nodes, o.Cost, wait)), append(replays, o.Replays)
	}
	for _, d := range p.Declined {
		g.Rows, replays = append(g.Rows, rowOf(d.labelWithoutNodes(), d.Point.Nodes, d.Cost, d.Point.WaitText())), append(replays, d.Point.Replays)
	}
	return answer.TableOf(size.WithMarks(g, replays)), replays
}

// planMark ends the label of a decided cluster that lies on no curve.
const planMark = " (the plan)"

// addedMark begins the label of a row that has the what-if too.
const addedMark = "+ "

// A shownSize is a point with the reason for which the table has it.
type shownSize struct {
	Point
	label      string
	kind       answer.RowKind
	wait       string // "" for that of the point
	cost       *Cost
	isAdvised  bool
	hasChanges bool
	isApart    bool      // it is on no curve of the plan
	declined   *Declined // nil unless it is that setup
}

// differences names all in which some nodes, with or without the changes, differ from the cluster that the plan begins with. It may be "".
func (p *Plan) differences(hasChanges bool, nodes int) string {
	if hasChanges {
		return p.labelOf(p.changesOfRows(), nodes)
	}
	return p.labelOf(nil, nodes)
}

// labelOf is differences for any changes.
func (p *Plan) labelOf(changes []string, nodes int) string {
	return answer.SizeLabel(ranking.ChangeNouns(p.Input.Policy, changes), nodes-p.Nodes.Today)
}

// changesOfRows has the names of all changes that the rows with changes make.
func (p *Plan) changesOfRows() (names []string) {
	for _, c := range slices.Concat(p.Changes, p.SetAside) {
		names = append(append(names, c.Includes...), c.Name)
	}
	return lists.Distinct(names)
}

// withoutChangesMark ends the label of a purchase that takes the place of the changes.
func (p *Plan) withoutChangesMark() string {
	if name := p.ChangeName(); name == "borrowing" || name == "packing" {
		return ", no " + name
	}
	return ", no other change"
}

// shownSizes lists today's cluster, and then the sizes to choose from or else the fewest nodes with and without the changes.
// The declined setups follow.
func (p *Plan) shownSizes() (sizes []shownSize) {
	if p.AsIs == nil {
		return nil
	}
	add := func(kind answer.RowKind, label string, s *Sizing, nodes int) {
		if s.At(nodes) == nil {
			return
		}
		shown := shownSize{Point: *s.At(nodes), kind: kind, label: label, hasChanges: s == p.WithChanges}
		shown.isAdvised = s == p.Decided() && p.recommends(nodes)
		if shown.isAdvised && p.rentsOtherwise(s.At(nodes)) {
			if nodes != p.Nodes.Today { // the row of the decided cluster takes its place
				return
			}
			shown.isAdvised = false
		}
		sizes = append(sizes, shown)
	}
	addChanged := func() { add(answer.RecommendedRow, p.differences(true, p.Nodes.Today), p.WithChanges, p.Nodes.Today) }
	addFewest := func(kind answer.RowKind, s *Sizing, nodes *int) {
		mayShrink := !p.Input.PolicyAssumed // a log with room fits any scheduler
		if p.Kind == answer.CannotTell || nodes == nil || *nodes == p.Nodes.Today || *nodes < p.Nodes.Today && !mayShrink {
			return
		}
		label := p.differences(s == p.WithChanges, *nodes)
		switch {
		case kind == answer.PurchaseRow && p.MakesChanges():
			label += p.withoutChangesMark()
		case p.Odds == nil || *nodes < p.Nodes.Today:
			label += answer.MinimumMark
		}
		add(kind, label, s, *nodes)
	}

	if p.WhatIf != nil {
		sizes = append(sizes, shownSize{Point: p.WhatIf.Today, label: "today", isApart: true})
	}
	today, kind := p.BaseLabel(), answer.PlainRow
	switch {
	case p.ShowsRecord():
		kind = answer.RecordedRow
	case p.WhatIf != nil:
		today, kind = cmp.Or(p.WhatIf.name(), today), answer.WhatIfRow
	}
	if point := p.AsIs.At(p.Nodes.Today); point != nil && point.CostPerHour != nil {
		today += ", renting"
	}
	add(kind, today, p.AsIs, p.Nodes.Today)

	switch {
	case p.showsSizes():
		if p.MakesChanges() || p.ChangedToday() != nil {
			addChanged()
		}
		sizes = append(sizes, p.largerSizes()...)
		if p.MakesChanges() && !p.DefaultTarget {
			addFewest(answer.PurchaseRow, p.AsIs, p.Nodes.AsIs)
		}
	case p.MakesChanges():
		addChanged()
		addFewest(answer.NeededRow, p.WithChanges, p.Nodes.WithChanges)
		addFewest(answer.PurchaseRow, p.AsIs, p.Nodes.AsIs)
	case p.HasPatches():
		addFewest(answer.PurchaseRow, p.AsIs, p.Nodes.AsIs)
		addChanged()
		addFewest(answer.NeededRow, p.WithChanges, p.Nodes.WithChanges)
	default:
		addFewest(answer.NeededRow, p.AsIs, p.Nodes.AsIs)
	}

	// The decided cluster has a row even if it lies on no curve, as one with an offer's nodes does.
	if p.namesSize() && !slices.ContainsFunc(sizes, func(s shownSize) bool { return s.isAdvised }) {
		decided := shownSize{Point: *p.After, kind: answer.NeededRow, isAdvised: true, hasChanges: p.MakesChanges(), isApart: true}
		decided.label = cmp.Or(p.differences(decided.hasChanges, decided.Nodes), p.BaseLabel()) + planMark
		if p.Mix == nil { // the cost of a mix is its whole bill
			decided.cost = p.Cost
		}
		sizes = append(sizes, decided)
	}
	sizes = append(sizes, p.declinedSizes()...)

	if after := p.AfterRemedy; after != nil {
		point := Point{Nodes: after.Nodes, Simulated: &after.Wait, Shares: size.Split{Useful: after.Busy}, Replays: 1}
		point.Wait, point.Span = &after.Wait, after.span()
		sizes = append(sizes, shownSize{Point: point, label: p.remedyLabel(), wait: after.WaitText(), isApart: true})
	}
	return sizes
}

// rentsOtherwise reports whether the decided cluster has other pools than a point with its nodes, as their bills show. A curve has all pools.
func (p *Plan) rentsOtherwise(point *Point) bool {
	return p.Mix != nil && file.Or(point.CostPerHour, 0) != file.Or(p.After.CostPerHour, 0)
}

// withHeadroomRow adds the size with headroom among those that have the same settings, if the answer names it.
// The rows of the JSON lack it, since the decision has its nodes.
func (p *Plan) withHeadroomRow(sizes []shownSize) []shownSize {
	nodes := file.Or(p.Nodes.WithHeadroom, 0)
	namesSize := p.Headroom > 0 && nodes > p.Nodes.Today && p.OwnedWithHeadroom == nil
	if !namesSize || p.Nodes.ToBuy == nil || p.ChangedToday() != nil {
		return sizes
	}

	isDecided := func(s shownSize) bool { return !s.isApart && s.hasChanges == p.MakesChanges() }
	if at := slices.IndexFunc(sizes, func(s shownSize) bool { return isDecided(s) && s.Nodes == nodes }); at >= 0 {
		sizes[at].kind = answer.HeadroomRow
		return sizes
	}

	row := shownSize{kind: answer.HeadroomRow, label: p.labelOfSize(nodes), cost: p.HeadroomCost, hasChanges: p.MakesChanges()}
	row.Point = file.Or(p.Decided().At(nodes), Point{Nodes: nodes})
	at := len(sizes)
	for at > 1 && (!isDecided(sizes[at-1]) || sizes[at-1].Nodes > nodes) {
		at--
	}
	return slices.Insert(sizes, at, row)
}

// labelOfSize is that of further nodes with the decided settings. The column of chances sets the two sizes of a headline apart.
func (p *Plan) labelOfSize(nodes int) string {
	label, hasMarks := p.differences(p.MakesChanges(), nodes), p.Odds == nil || p.DefaultTarget
	switch {
	case p.FirstStage != nil && nodes == p.FirstStage.Nodes:
		return label + " (first stage)"
	case !hasMarks:
	case p.Purchase != nil && nodes == p.Purchase.Nodes:
		return label + answer.MinimumMark
	case p.Headroom > 0 && nodes == file.Or(p.Nodes.WithHeadroom, 0):
		return label + answer.HeadroomMark(size.PercentOf(p.Headroom))
	}
	return label
}

// chanceOf returns none for a row that misses the target. A row with other settings than the decided ones has no size with headroom
// to be measured against. A row that lies on no curve has no chance, unless it is the least purchase of a declined setup.
func (p *Plan) chanceOf(s shownSize) answer.Chance {
	if p.Odds != nil && s.declined != nil && !s.declined.Owned.HasOffer() {
		return (&answer.Odds{Fewest: s.Nodes, MayBeFewer: s.Nodes == p.Nodes.Today}).Of(s.Nodes)
	}
	if p.Odds == nil || s.isApart {
		return answer.Chance{}
	}
	odds := p.Odds
	if s.hasChanges != p.MakesChanges() {
		fewest := p.Nodes.AsIs
		if s.hasChanges {
			fewest = p.Nodes.WithChanges
		}
		odds = &answer.Odds{Fewest: file.Or(fewest, math.MaxInt)}
	}

	wait := file.Or(s.Wait, math.Inf(1))
	if s.Range != nil {
		wait = s.Range.High
	}
	if isNamed := s.Nodes == odds.Fewest || s.Nodes == odds.WithHeadroom; !isNamed && wait > p.Bound {
		return answer.Chance{}
	}
	return odds.Of(s.Nodes)
}

// largerSizes has the Sizes beyond today's, and the FirstStage.
func (p *Plan) largerSizes() []shownSize {
	if p.HidesOptions() {
		return nil
	}
	return lists.Map(withPurchase(p.Sizes[1:], p.FirstStage), func(o Option) shownSize {
		point := Point{Nodes: o.Nodes, Wait: &o.Wait.Expected, Simulated: o.Simulated, Range: &o.Wait, Replays: o.Replays, ModelUse: o.ModelUse}
		point.Shares.Useful = o.Busy
		shown := shownSize{Point: point, label: p.labelOfSize(o.Nodes), cost: o.Cost, isAdvised: p.recommends(o.Nodes)}
		shown.hasChanges = p.MakesChanges()
		if o.MonthlyCost != nil { // the cost of its further nodes lacks the rent
			shown.MonthlyCost, shown.cost = o.MonthlyCost, nil
		}
		if o.Overloaded {
			shown.label += ", overloaded"
		}
		return shown
	})
}

func replaysOf(sizes []shownSize) ranking.WaitReplays {
	return lists.Map(lists.Filter(sizes, shownSize.isSimulated), func(s shownSize) int { return s.Replays })
}

func (p *Plan) sizeRows(sizes []shownSize) []answer.SizeRow {
	replays := replaysOf(sizes)
	return lists.Map(sizes, func(s shownSize) answer.SizeRow {
		row := answer.SizeRow{Value: strconv.Itoa(s.Nodes)}
		if s.isSimulated() {
			row.Value += replays.Mark(s.Replays)
		}
		row.Row = answer.Row{Name: s.label, Nodes: s.Nodes, Replays: s.Replays, Advised: s.isAdvised, ExpectedWait: s.expectedWait()}
		row.Kind, row.Labels = s.kind, []string{s.label}
		if p.WhatIf != nil && s.kind != answer.WhatIfRow && s.label != sizes[0].label {
			row.Labels[0] = addedMark + s.label
		}
		row.MeanDecides = s.Range == nil
		row.IsDetail = p.MakesChanges() && s.Nodes < p.Nodes.Today && !s.isApart // a site that misses its target gives up no nodes
		row.Policy, row.Held = p.Input.Policy, s.Held
		if s.hasChanges {
			row.Changes = advise.NamesOf(slices.Concat(p.Changes, p.SetAside))
		}
		if s.declined != nil {
			row.Changes, row.Declined = s.declined.Changes, s.declined.Because
		}
		row.AddedCost = s.costOver(sizes[0])
		if row.IsBase = s.label == sizes[0].label; row.IsBase {
			row.Idle = p.Today.Idle
		}

		// The wait of a group without jobs must not read as "never".
		expected, simulated := cmp.Or(s.wait, s.WaitText()), ""
		if s.Wait == nil && p.Obstacle == size.NoJobs {
			expected = tableprint.None
		}
		switch {
		case !p.AsIs.Corrected:
			simulated = expected
		case s.Simulated != nil:
			simulated = tableprint.Rounded(*s.Simulated)
		}
		row.Figures = size.TargetCells(p.Metric, p.Log, p.AsIs.Corrected, expected, simulated)

		busy := p.useInRow(s.kind, s.ModelUse).BusyCells(p.busyInRow(s.kind, s.Shares.Useful), p.boughtModel())
		if s.Shares.Useful == 0 && s.Range != nil { // a stored option may lack it
			busy[0].Text = ""
		}
		row.Figures = slices.Concat(row.Figures, busy)
		if !s.isSimulated() {
			for i := range row.Figures {
				row.Figures[i].Text = ""
			}
		}
		row.Figures = append(row.Figures, row.SetChance(p.chanceOf(s)), answer.CostCell(row.AddedCost, p.Currency))
		return row
	})
}

// isSimulated is false for a size with headroom of which the plan has only the nodes.
func (s shownSize) isSimulated() bool { return s.kind != answer.HeadroomRow || s.Replays > 0 }

// costOver returns what a size costs more than today's for 30 days, or nil without prices.
func (s shownSize) costOver(today shownSize) *float64 {
	if s.cost != nil {
		return &s.cost.Amount
	}
	return answer.Row{Cost: s.MonthlyCost}.CostOver(answer.Row{Cost: today.MonthlyCost})
}

// expectedWait returns nil if some jobs never start.
func (p *Point) expectedWait() *answer.Range {
	if p.Wait == nil {
		return nil
	}
	return answer.Range(*cmp.Or(p.Range, p.Span, &audit.Range{Low: *p.Wait, Expected: *p.Wait, High: *p.Wait})).Finite()
}
