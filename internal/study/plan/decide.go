package plan

import (
	"cmp"
	"path/filepath"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/topology"
)

// evidence is all that decides the kind of a plan.
type evidence struct {
	verdict    advise.Verdict
	tooShort   bool // for a backtest, or to hold any jobs out
	limits     record.Limits
	match      record.Match // "" without a record
	overstates bool         // the match is poor because real waits were shorter, as on another cluster
	covered    bool         // the record has the figure of a target
	metInLog   bool         // and that figure meets it, on this very cluster

	today             int
	asIs, withChanges int  // the nodes that each setup needs, or 0; at least today's
	simulationMeets   bool // some size does, in some setup
}

// decide returns the kind of a decision and, for CannotTell, its cause.
func decide(e evidence) (Kind, Cause) {
	// 1. A load that is not the cluster's supports nothing.
	if e.verdict == advise.Doubtful {
		return CannotTell, DoubtfulLoad
	}

	// 2. A cluster that really met the targets, and can keep doing so, needs no model of its waits.
	if e.metInLog && e.asIs == e.today && !e.tooShort {
		return Keep, ""
	}

	// 3. Every other decision rests on the simulation. It must explain the record, and know the limits: the
	// cure for waits at a limit is not more nodes. A good match vouches for a cluster without limits.
	hasSize := e.asIs > 0 || e.withChanges > 0
	switch {
	case e.tooShort:
		return CannotTell, TooShort
	case e.verdict == advise.Unranked:
		return CannotTell, UnknownOutcomes
	case e.overstates, e.match == record.Poor && !e.covered, e.match != "" && !hasSize && e.simulationMeets:
		return CannotTell, UnexplainedWaits
	case e.limits == record.LimitsGuessed, e.limits == record.LimitsUnknown && e.match != record.Good:
		return CannotTell, UnknownLimits
	case !hasSize:
		return CannotTell, NoSize
	}

	// 4. Prefer what costs least: nothing, then a change, then nodes. Nodes are bought only if the log is
	// long enough to show that no change would do.
	switch {
	case e.asIs == e.today:
		return Keep, ""
	case e.withChanges == e.today:
		return Change, ""
	case e.verdict == advise.TooShort:
		return CannotTell, TooShort
	case e.changesHelp():
		return ChangeAndBuy, ""
	}
	return Buy, ""
}

// changesHelp reports whether the changes need no more nodes than today's setup. advise lowers mean delays,
// which can raise the wait that a target bounds.
func (e evidence) changesHelp() bool {
	return e.withChanges > 0 && (e.asIs == 0 || e.withChanges <= e.asIs)
}

func (e evidence) changesHarm() bool { return e.asIs > 0 && !e.changesHelp() }

// plan draws the conclusions of the steps.
func (s *steps) plan() *Plan {
	first := s.targets[0]
	p := &Plan{Input: s.input(), DefaultTarget: s.Targets == nil, Metric: first.Metric, Bound: first.Value, Growth: s.Growth,
		Limits: s.advice.Limits, Changes: s.advice.Changes, Losers: s.advice.Losers, Nodes: Nodes{Today: s.today.Nodes()},
		Steps: s.listed(), steps: s, Assumptions: s.advice.Assumptions, Warnings: notice.Join(s.notes, s.advice.Warnings)}
	for _, t := range s.targets {
		p.Targets = append(p.Targets, t.String())
	}
	if s.asIs != nil {
		s.describeToday(p)
	}
	e := s.evidence(p)
	p.Kind, p.Obstacle = decide(e)
	if s.withChanges != nil && e.changesHarm() {
		p.Changes, p.SetAside, p.Losers = []advise.Advice{}, p.Changes, []advise.Loser{}
	}
	if s.asIs != nil {
		s.countNodes(p)
	}
	s.conclude(p)
	return p
}

func (s *steps) input() Input {
	c := s.today.Config
	in := Input{Name: cmp.Or(s.today.Name, "the scenario"), Policy: s.today.Policies[0].Label, PolicyAssumed: len(s.notes) > 0,
		GPUs: float64(c.Cluster.Capacity()[topology.GPU]) / topology.Milli}
	if log := s.file.Workload.Trace; log != nil {
		in.Name = filepath.Base(log.File)
	}
	var first, last int64
	for j := range c.NumJobs() {
		job := c.Job(j)
		if job.Carried {
			continue
		}
		if in.Jobs == 0 {
			first = job.Submit
		}
		in.Jobs, last = in.Jobs+1, job.Submit
	}
	in.Seconds = float64(last-first) / 1e9
	if !s.today.Start.IsZero() {
		in.From = s.today.Start.Add(time.Duration(first)).Format(time.DateOnly)
	}
	return in
}

// describeToday fills in the record, today's waits and both curves.
func (s *steps) describeToday(p *Plan) {
	result := s.asIs.result
	today := result.Today
	p.Today = Today{Met: &s.asIs.Suffices, Simulated: valueOf(today.Metrics, p.Metric)}
	if result.Record != nil {
		p.Match, p.Record = &result.Match, result.Record
	}
	if s.isRecordedCluster() && today.RecordedMet != nil {
		// The record may lack some of the targets, which the simulation then judges.
		met := *today.RecordedMet && (len(today.Recorded) == len(s.targets) || s.asIs.Suffices)
		p.Today.Met, p.Today.Recorded = &met, valueOf(today.Recorded, p.Metric)
	}
	p.AsIs = s.asIs.curve(p.Metric)
	if s.withChanges != nil {
		p.WithChanges = s.withChanges.curve(p.Metric)
	}
}

// isRecordedCluster reports whether the record is that of the scenario as it is, and not of an earlier one.
func (s *steps) isRecordedCluster() bool {
	r := s.asIs.result.Record
	return r != nil && r.Nodes == s.today.Nodes() && s.today.Record.Changes == nil && record.ChangedDemand(s.file) == nil
}

func valueOf(values report.Values, metric string) *float64 {
	if v, ok := values.Get(metric); ok {
		return &v
	}
	return nil
}

func (s *sizing) curve(metric string) *Sizing {
	c := &Sizing{Corrected: s.result.Curve[0].Corrected.Has(metric)}
	for i := range s.result.Curve {
		from := &s.result.Curve[i]
		point := Point{Nodes: from.Nodes(), Simulated: valueOf(from.Metrics, metric),
			Idle: valueOf(from.Metrics, "window.idle_gpu_hours"), Shares: from.WindowSplit}
		if seconds, ok := from.Expected(metric); ok {
			point.Wait = &seconds
		}
		c.Curve = append(c.Curve, point)
	}
	return c
}

// at returns the point of a number of nodes, or nil.
func (s *sizing) at(nodes int) *size.Point {
	i := slices.IndexFunc(s.result.Curve, func(p size.Point) bool { return p.Nodes() == nodes })
	if i < 0 {
		return nil
	}
	return &s.result.Curve[i]
}

func (s *steps) evidence(p *Plan) evidence {
	isSample := s.file.Workload.Trace != nil || s.file.Workload.Synthetic != nil
	e := evidence{verdict: s.advice.Verdict, limits: p.Limits, today: p.Nodes.Today,
		tooShort: s.tooShort || isSample && s.advice.HeldOutJobs == 0}
	if s.asIs == nil {
		return e
	}
	result := s.asIs.result
	e.match, e.covered = result.Match, result.Today.RecordedMet != nil
	e.overstates = e.match == record.Poor && !result.Record.UnderstatesWaits()
	e.metInLog = s.isRecordedCluster() && e.covered && *p.Today.Met
	e.asIs, e.simulationMeets = s.asIs.Needed, result.Met
	if s.withChanges != nil {
		e.withChanges, e.simulationMeets = s.withChanges.Needed, result.Met || s.withChanges.result.Met
	}
	return e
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
	if p.Kind == CannotTell && p.Obstacle != UnknownLimits {
		return
	}
	positive := func(n int) *int {
		if n == 0 {
			return nil
		}
		return &n
	}
	p.Nodes.AsIs, p.Nodes.WithChanges = positive(s.asIs.Fewest), positive(cmp.Or(s.withChanges, s.asIs).Fewest)
	if p.Kind == CannotTell {
		return
	}
	decided := s.decided(p)
	p.Nodes.ToBuy = new(decided.Needed - p.Nodes.Today)
	p.QuotasGrow = decided.quotasGrow && *p.Nodes.ToBuy > 0
	if purchase := decided.result.Purchase; purchase != nil {
		p.Nodes.WithHeadroom = new(purchase.Today + purchase.Difference)
	}
	if decided.Cost != nil {
		p.Cost = &Cost{Amount: *decided.Cost, Currency: s.today.Config.Prices.Currency}
	}
}
