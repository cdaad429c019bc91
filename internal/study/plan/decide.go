package plan

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/topology"
)

// evidence is all that decides the kind of a plan.
type evidence struct {
	verdict  advise.Verdict
	obstacle size.Obstacle // "" if the log supports a purchase
	match    record.Match  // "" without a record
	metInLog bool          // the record meets the targets, on this very cluster

	audited    bool // see isAudited
	outOfReach bool // no cluster meets the user's own targets, even at the low end of its range

	asIs, withChanges need
	simulationMeets   bool // some size does, in some setup
	curesDeadlock     bool // the changes do
	sparesOperator    bool // they add gang admission, with which no operator has to separate gangs on today's nodes

	rents, unpriced bool // the cluster has rented pools, and its owned nodes have no price
}

// A need is what one setup of the scheduler takes to meet the targets.
type need struct {
	isKnown bool
	nodes   int     // beyond today's
	cost    float64 // of several kinds, offers or a mix, whose nodes are not comparable; otherwise 0
}

func (n need) isNothing() bool { return n.isKnown && n.nodes == 0 }

func (n need) exceeds(other need) bool {
	if n.cost > 0 && other.cost > 0 {
		return n.cost > other.cost
	}
	return n.nodes > other.nodes
}

// isBelow reports whether n meets the targets with less than another need, or where that does not.
func (n need) isBelow(other need) bool { return n.isKnown && (!other.isKnown || other.exceeds(n)) }

// decide returns the kind of a decision and, for CannotTell, its cause.
func decide(e evidence) (answer.Kind, size.Obstacle) {
	// 1. A load that is not the cluster's supports nothing.
	if e.verdict == advise.Doubtful {
		return answer.CannotTell, size.DoubtfulLoad
	}

	// 2. Nor does a log in which the search for nodes has found an obstacle. A quota that a dump lacks only stands in the way of nodes.
	changesSuffice := e.withChanges.isNothing() && !e.rents
	isObstructed := e.obstacle != "" && (e.obstacle != size.UnlistedQuotas || !changesSuffice)
	if isObstructed && e.verdict == advise.Unranked { // that says more, as when no job is measured at all
		return answer.CannotTell, UnknownOutcomes
	}
	if isObstructed {
		return answer.CannotTell, e.obstacle
	}

	// 3. A cluster that really met the targets, and can keep doing so, stays as it is. Every other decision needs a size. Without
	// one, an audited log still gives the range of each option.
	hasSize := e.asIs.isKnown || e.withChanges.isKnown
	onlySimulationMeets := e.match != "" && e.simulationMeets
	switch {
	case e.metInLog && e.asIs.isNothing() && !e.rents:
		return answer.Keep, ""
	case e.verdict == advise.Unranked:
		return answer.CannotTell, UnknownOutcomes
	case e.unpriced:
		return answer.CannotTell, NoPrice
	case hasSize:
	case e.audited && e.outOfReach:
		return answer.OutOfReach, ""
	case e.audited:
		return answer.Options, ""
	case onlySimulationMeets && e.match != record.Good:
		return answer.CannotTell, size.UnexplainedWaits
	case onlySimulationMeets:
		return answer.CannotTell, Unconfirmed
	default:
		return answer.CannotTell, NoSize
	}

	// 4. Prefer what costs least: nothing, then a change, then nodes. With pools, today's nodes have a cost to save too. A change
	// that saves nothing is optional, unless it rules out a deadlock.
	changesSave := e.withChanges.isBelow(e.asIs)
	switch {
	case e.sparesOperator && changesSuffice:
		return answer.MakeChanges, ""
	case e.asIs.isNothing() && !e.rents:
		return answer.Keep, ""
	case changesSuffice:
		return answer.MakeChanges, ""
	case e.rents && changesSave:
		return answer.ChangeAndOwn, ""
	case e.rents:
		return answer.Own, ""
	case changesSave, e.curesDeadlock && !e.changesHarm():
		return answer.ChangeAndBuy, ""
	}
	return answer.Buy, ""
}

// changesHarm reports whether the changes need more than today's setup. advise lowers mean delays, which can raise
// the wait that a target bounds.
func (e evidence) changesHarm() bool { return e.asIs.isBelow(e.withChanges) }

// plan draws the conclusions of the steps.
func (s *steps) plan() *Plan {
	p := s.blankPlan()
	p.Nodes.Today = s.today.Nodes()
	p.Limits, p.Changes, p.Losers = s.advice.Limits, s.advice.Changes, s.advice.Losers
	if s.advice.Recommendation != nil {
		p.Recommendation = s.advice.Made()
	}
	if setups := s.advice.Setups; len(setups) > 1 {
		before, _ := ranking.Requeues.Of(&ranking.Candidate{Runs: []*metrics.Run{&setups[0]}})
		after, _ := ranking.Requeues.Of(&ranking.Candidate{Runs: []*metrics.Run{&setups[len(setups)-1]}})
		p.Requeues = &Requeues{Before: before, After: after}
	}
	p.Assumptions, p.Warnings = s.advice.Assumptions, notice.Join(s.notes, s.advice.Warnings)
	if backlog := size.BacklogNotes(s.today); backlog != nil {
		p.Assumptions = notice.Join(p.Assumptions, backlog)
	}
	if s.asIs != nil {
		s.describeToday(p)
	}
	if s.asIs != nil && s.unchanged != nil {
		s.describeWhatIf(p)
	}
	e := s.evidence(p)
	p.Kind, p.Obstacle = decide(e)
	if s.audit != nil {
		p.Summary = s.auditFor(p).Summary
	}
	if p.Kind == answer.CannotTell {
		p.refusal = s.refusalOf(p)
		p.NodesOfLog = p.refusal.NodesOfLog
	}
	if s.asIs != nil && s.asIs.options != nil {
		p.Options = s.asIs.options[1:]
	}
	changesHarm := e.changesHarm()
	if p.hasOnlyOptions() {
		changesHarm = p.WithChanges.waitAt(p.Nodes.Today) > p.AsIs.waitAt(p.Nodes.Today)
	}
	if s.withChanges != nil && changesHarm {
		p.Changes, p.SetAside, p.Losers = []advise.Advice{}, p.Changes, []advise.Loser{}
		p.Recommendation = nil
	}
	p.Action = actionOf(p.Changes)
	if s.asIs != nil && !p.hasOnlyOptions() {
		s.countNodes(p)
		p.Losers = s.losersByTable(p)
	}
	return p
}

// blankPlan has the question and the steps, and no conclusion.
func (s *steps) blankPlan() *Plan {
	first := s.targets[0]
	return &Plan{APIVersion: upgrade.Current, Input: s.input(), Log: study.LogOf(s.today), Targets: lists.Map(s.targets, size.Target.String), DefaultTarget: s.Targets == nil,
		Metric: first.Metric, Bound: first.Value, Growth: s.Growth.Rate, GrowthByTeam: s.Growth.ByTeam, Headroom: s.Headroom,
		Currency: file.Or(s.file.Prices, file.Prices{}).Currency, Steps: s.listed(), steps: s}
}

func (s *steps) input() Input {
	c := s.today.Config
	log := study.Submissions(s.today)
	in := Input{Name: cmp.Or(log.Name, s.today.Name, "the scenario"), Jobs: log.Jobs, Seconds: log.Seconds, From: log.From,
		Policy: s.today.Policies[0].Label, PolicyAssumed: len(s.notes) > 0, Expected: s.today.Expected,
		GPUs: float64(scenario.InService(c).Total()[topology.GPU]) / topology.Milli}
	if in.PolicyAssumed {
		in.PolicyGuess = scenario.GuessOf(s.Evaluator.Base, in.Policy)
	}
	return in
}

// describeToday fills in the record, today's waits and both curves.
func (s *steps) describeToday(p *Plan) {
	result := s.asIs.result
	today := result.Today
	p.Today = Today{Met: &s.asIs.Suffices, Simulated: today.Metrics.Known(p.Metric), Teams: result.TeamsToday}
	p.Today.Idle = today.Idle()
	if result.Record != nil {
		p.Match, p.Record = &result.Match, result.Record
	}
	if s.recordJudgesToday() {
		// The record may lack some of the targets, which the simulation then judges.
		met := *today.RecordedMet && (len(today.Recorded) == len(s.targets) || s.asIs.Suffices)
		p.Today.Met, p.Today.Recorded = &met, today.Recorded.Known(p.Metric)
		if seconds, ok := result.Record.Simulated[p.Metric]; ok && result.Mix != nil { // the record may be without the pools
			p.Today.Simulated = &seconds
		}
	}
	p.AsIs = s.asIs.curve(p.Metric)
	if s.withChanges != nil {
		p.WithChanges = s.withChanges.curve(p.Metric)
	}
}

// recordJudgesToday reports whether the record covers a target, and is that of today's cluster.
func (s *steps) recordJudgesToday() bool {
	r := s.asIs.result
	return r.Today.RecordedMet != nil && record.DifferenceOf(s.file).With(r.Record, s.today.Nodes(), r.Policy).Allows(record.ForToday)
}

func (s *sizing) curve(metric string) *Sizing {
	c := &Sizing{Corrected: s.result.Curve[0].Corrected.Has(metric)}
	for i := range s.result.Curve {
		c.Curve = append(c.Curve, pointOf(&s.result.Curve[i], metric))
	}
	return c
}

func pointOf(from *size.Point, metric string) Point {
	point := Point{Nodes: from.Nodes(), CostPerHour: from.Metrics.Known(metrics.CostPerHour), Simulated: from.Shown().Metrics.Known(metric),
		Unused: from.Metrics.Known("window.unused_gpu_hours"), Shares: from.WindowSplit, ModelUse: from.ModelUse}
	point.Replays = from.Shown().Replays
	point.MonthlyCost = from.MonthlyCost()
	held, free, replays := from.IdleHours()
	point.Held, point.Free, point.IdleReplays = &held, &free, replays

	if seconds, ok := from.Expected(metric); ok {
		point.Wait = &seconds
	}
	if point.Wait != nil && from.Corrected.Has(metric) {
		point.Range = new(from.Range(metric))
	} else {
		point.Span = from.Drawn(metric)
	}
	return point
}

// at returns the point of a number of nodes, or nil.
func (s *sizing) at(nodes int) *size.Point {
	return lists.Find(s.result.Curve, func(p *size.Point) bool { return p.Nodes() == nodes })
}

func (s *steps) evidence(p *Plan) evidence {
	e := evidence{verdict: s.all.advice.Verdict}
	if s.asIs == nil {
		e.verdict = advise.Doubtful
		return e
	}
	result := s.asIs.result
	e.obstacle, e.match = result.Obstacle, result.Match
	e.metInLog = s.recordJudgesToday() && *p.Today.Met && p.WhatIf == nil
	e.rents, e.unpriced = result.Mix != nil, result.Mix != nil && !result.Mix.Priced
	e.audited = s.isAudited()
	mayMeet := s.asIs.MayMeet || cmp.Or(s.withChanges, s.asIs).MayMeet || answer.RestLeads(s.asIs.answer.Check)
	e.outOfReach = !p.DefaultTarget && !mayMeet
	e.asIs, e.simulationMeets = s.asIs.need(), s.asIs.simulationMeets()
	if s.withChanges != nil {
		e.withChanges, e.simulationMeets = s.withChanges.need(), e.simulationMeets || s.withChanges.simulationMeets()
		admitsGangs := slices.Contains(advise.NamesOf(s.advice.Changes), gangAdmission)
		e.sparesOperator = admitsGangs && result.Today.NeedsOperator() && !s.withChanges.result.Today.NeedsOperator()
		e.curesDeadlock = e.sparesOperator || s.asIs.blocksGangs() && !s.withChanges.blocksGangs()
	}
	return e
}

// holdsNoJobsOut reports whether a log or a drawn workload has too few jobs to validate any change.
func (s *steps) holdsNoJobsOut() bool {
	isSample := s.file.Workload.Trace != nil || s.file.Workload.Synthetic != nil
	return isSample && s.all.advice.HeldOutJobs == 0
}

func (s *sizing) has(code notice.Code) bool { return s.result.Notes.Has(code) }

func (s *sizing) blocksGangs() bool { return s.has(notice.Deadlocks) || s.has(size.NeedsOperator) }

func (s *sizing) need() need {
	if s.Point == nil {
		return need{}
	}
	n := need{isKnown: true, nodes: s.Needed - s.result.Today.Nodes}
	if s.Cost != nil && (len(s.result.Choice.Owned) > 1 || s.result.Mix != nil) {
		n.cost = *s.Cost
	}
	return n
}

func (s *sizing) simulationMeets() bool {
	return slices.ContainsFunc(s.result.Curve, func(p size.Point) bool { return p.MeetsAsSimulated() })
}

// lowestWait returns the least expected wait of all sizes, with or without the changes. It is infinite if some jobs
// never start at any.
func (p *Plan) lowestWait() float64 {
	lowest := math.Inf(1)
	for _, point := range slices.Concat(p.AsIs.Curve, file.Or(p.WithChanges, Sizing{}).Curve) {
		lowest = min(lowest, file.Or(point.Wait, lowest))
	}
	return lowest
}

// waitAt returns the wait on some nodes. It is infinite for a size that was not simulated, or on which some jobs never start.
func (s *Sizing) waitAt(nodes int) float64 {
	if p := s.At(nodes); p != nil && p.Wait != nil {
		return *p.Wait
	}
	return math.Inf(1)
}

// reachableTarget returns a round target below today's wait for which the plan would have a size, or "".
func (s *steps) reachableTarget(p *Plan) string {
	const room, hour = 1.2, 3600 // the lowest wait of a curve takes a cluster that is nearly idle
	lacksSize := p.Obstacle == Unconfirmed || p.Obstacle == size.UnexplainedWaits || p.Obstacle == NoSize
	var lowest, today float64
	switch {
	case len(s.targets) > 1:
		return ""
	case p.ChangedToday() != nil && p.ChangedToday().Range.Low <= p.Bound: // the changes may meet the user's own
		return ""
	case p.Kind == answer.Options, p.Kind == answer.OutOfReach:
		lowest, today = p.largestOption().Wait.High, clearGain*p.Sizes[0].Wait.Expected
	case lacksSize && file.Or(p.Match, "") != record.Poor && p.AsIs.At(p.Nodes.Today) != nil:
		lowest, today = room*max(p.Bound, p.lowestWait()), p.AsIs.waitAt(p.Nodes.Today)
	default:
		return ""
	}

	rounds := []float64{1, 2, 3, 4, 6, 8, 12, 18, 24, 36, 48, 72, 96}
	hours := lists.Find(rounds, func(hours *float64) bool { return *hours*hour >= lowest && *hours*hour > p.Bound })
	if hours == nil || *hours*hour >= today {
		return ""
	}

	// With more demand, today's nodes wait far longer than they really do. Nobody plans for a longer wait than the real one.
	usual := math.Floor(p.usualWait()/60) * 60
	if lowest <= usual && p.Bound < usual && usual < *hours*hour {
		return fmt.Sprintf("%s<=%s", p.Metric, BoundText(usual))
	}
	return fmt.Sprintf("%s<=%.0fh", p.Metric, *hours)
}

// usualWait returns the wait of today's cluster with today's demand, or 0 if that is unknown.
func (p *Plan) usualWait() float64 {
	if p.WhatIf != nil {
		return file.Or(p.WhatIf.Today.Wait, 0)
	}
	if p.Record == nil {
		return 0
	}
	seconds, _ := p.Record.OfGPUJobs(p.Metric)
	return seconds
}

// decided returns the search of the setup that the decision leaves the cluster with.
func (s *steps) decided(p *Plan) *sizing {
	if p.MakesChanges() {
		return s.withChanges
	}
	return s.asIs
}

// countNodes fills in the sizes and the purchase. A plan that cannot tell has no purchase, and has sizes only
// if they would hold under the limits that it has assumed.
func (s *steps) countNodes(p *Plan) {
	if p.Kind == answer.CannotTell && p.Obstacle != size.UnknownLimits {
		return
	}
	fewest := func(found *sizing) *int {
		rentsAll := found.Point != nil && found.Needed == 0
		if found.Fewest == 0 && !rentsAll {
			return nil
		}
		return &found.Fewest
	}
	p.Nodes.AsIs, p.Nodes.WithChanges = fewest(s.asIs), fewest(cmp.Or(s.withChanges, s.asIs))
	if p.Kind == answer.CannotTell {
		return
	}
	decided := s.decided(p)
	p.Nodes.ToBuy, p.After = new(max(0, decided.Needed-p.Nodes.Today)), new(pointOf(decided.Point, p.Metric))
	p.TeamsAfter, p.Odds = decided.result.TeamsAfter, decided.result.Odds
	p.Offers, p.Mix, p.Choice = decided.result.Offers, decided.result.Mix, decided.result.Choice
	if bought := p.Choice.Owned.Bought(); len(bought) == 1 && bought.HasOffer() {
		p.Offer = bought[0].Name
	}
	p.QuotasGrow = decided.RaisesQuotas && *p.Nodes.ToBuy > 0 || p.Mix != nil && p.Choice.QuotaSentence() != ""
	if decided.SupportsHeadroom {
		p.Nodes.WithHeadroom, p.OwnedWithHeadroom = new(decided.WithHeadroom), decided.OwnedWithHeadroom
		p.HeadroomQuotas = decided.result.HeadroomQuotas()
		if purchase := decided.result.Purchase; purchase != nil && purchase.Cost != nil && p.OwnedWithHeadroom == nil { // that purchase has only today's kinds of nodes
			p.HeadroomCost = &Cost{Amount: *purchase.Cost, Currency: p.Currency}
		}
	}
	if decided.Cost != nil {
		p.Cost = &Cost{Amount: *decided.Cost, Currency: p.Currency}
	}
	p.Declined = s.cheaperSetups(p)
}
