package size

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/internal/study/holds"
	"github.com/gangplan/gangplan/internal/study/record"
)

// A testedSize is the holds.Decision of a Choice. The corrected waits judge it under each test, as they have judged the search.
type testedSize struct {
	f       *PolicyResult
	today   *Today // with today's settings
	subject holds.Subject

	hasRecord bool // the log says whether today's cluster has met some of the targets
}

// A Setting says what a plan has changed before it made a search.
type Setting struct {
	AsIs    *Answer  // the search with today's settings
	Changes []string // of the scheduler
}

// Test puts the choice of the leading policy through the tests of package holds, and through some more. The result is nil unless that
// choice is a cluster which meets targets on waits or delays. It fails only if a run fails.
func (a *Answer) Test(ctx context.Context, setting Setting, more ...holds.Test) (*metrics.Holds, error) {
	f, q := a.leader(), a.question
	first := lists.Find(q.Targets, func(t *Target) bool { return t.BoundsTime() })
	if f == nil || f.Refusal != nil || f.Choice == nil || q.isWhole || !f.Choice.point.suffices() || first == nil {
		return nil, nil
	}

	asIs := cmp.Or(setting.AsIs, a)
	d := &testedSize{f: f, today: asIs.leader().Today, hasRecord: asIs.leader().hasOwnRecord(asIs.question) && !q.isWhatIf()}
	decided := f.Choice.point
	d.subject.Holds = metrics.Holds{Decision: metrics.NodesKept, Metric: first.Metric, Seconds: decided.expected(first.Metric), Target: first.text,
		BoundSeconds: first.Value, Nodes: decided.Nodes(), TodaysNodes: q.todaysNodes, Currency: q.currency, IsCorrected: decided.Corrected.Has(first.Metric)}
	if decided.Nodes() > q.todaysNodes || f.Mix != nil {
		d.subject.Decision = metrics.NodesBought
	}
	d.subject.Changes = setting.Changes
	if f.raisesFirst() {
		change, _ := f.firstRaise()
		d.subject.Changes = append(slices.Clip(setting.Changes), change)
	}

	points := []*Point{decided}
	if d.subject.Decision == metrics.NodesBought || len(d.subject.Changes) > 0 {
		points = append(points, d.today.point)
	}
	for _, p := range points {
		own, err := p.scenario()
		if err != nil {
			return nil, err
		}
		d.subject.Sides = append(d.subject.Sides, holds.Side{Scenario: own, Values: p.Seeds[0].values})
	}
	if s := d.today.point.origin; s.record != nil && s.logged != nil {
		logged := new(*s.logged)
		if unknown := logged.Select([]string{s.record.Policy}); unknown == nil {
			d.subject.Logged = logged
		}
	}
	return holds.Check(ctx, d, more...)
}

// scenario returns the point's own, with only the policy of its search.
func (p *Point) scenario() (*scenario.Scenario, error) {
	return p.origin.underPolicy(p.origin.q.Build(p.position))
}

// expected is Expected for a stored figure.
func (p *Point) expected(metric string) *float64 {
	if seconds, ok := p.Expected(metric); ok {
		return &seconds
	}
	return nil
}

// under evaluates a point again under a test. It returns nil if the test leaves no jobs for a target.
func (p *Point) under(ctx context.Context, t holds.Test) (*Point, error) {
	tested, _, err := WithPresentTargets(p.origin.q.Targets, func(present []Target) (*Point, error) {
		s := p.origin.over(nil, nil)
		s.ctx, s.q.Targets, s.q.endsEarly = ctx, present, false
		s.replays = &replayState{logged: s.replays.logged} // the caller decides on the later replays
		if t.Since > 0 {                                   // another seed could draw the jobs again
			s.q.Seeds, s.need = nil, 1
		}
		return s.variant(p.Nodes(), func() (*scenario.Scenario, error) {
			own, err := p.scenario()
			if err == nil {
				own, err = t.On(own)
			}
			if err != nil || t.Since == 0 {
				return own, err
			}
			return OnlyJobsSince(t.Since).Edit(own), nil
		})
	})
	return tested, err
}

// Subject implements holds.Decision.
func (d *testedSize) Subject() holds.Subject { return d.subject }

// Under implements holds.Decision.
func (d *testedSize) Under(ctx context.Context, t holds.Test) (*metrics.Held, error) {
	if held := d.recordedSince(t); held != nil {
		return held, nil
	}

	// 1. Repeat the decided cluster. One replay is enough if its wait is under half of the target, or no longer than it was. The fewest
	// nodes are known to miss with more demand.
	subject := &d.subject
	p, err := d.f.Choice.point.under(ctx, t)
	if p == nil || err != nil {
		return nil, err
	}
	buys := subject.Decision == metrics.NodesBought
	hasRoom := p.suffices() && file.Or(p.expected(subject.Metric), math.Inf(1)) <= max(subject.BoundSeconds/2, file.Or(subject.Seconds, 0))
	if !hasRoom && (!buys || t.Code != notice.MoreDemand) {
		if err := d.confirm(ctx, p); err != nil {
			return nil, err
		}
	}
	held := &metrics.Held{Outcome: metrics.StillHolds, Metric: subject.Metric, Seconds: p.expected(subject.Metric), Replays: p.Shown().Replays,
		IsOverloaded: p.Overloaded, From: d.from(t)}

	// 2. A test may overturn that cluster, or make less enough. The recorded waits of today's cluster are facts, whatever a guess gives.
	metInRecord := len(subject.Sides) == 1 && d.hasRecord && *d.today.RecordedMet
	for i, target := range p.origin.q.Targets {
		if !p.each[i] {
			metInRecord = metInRecord && d.today.Recorded.Has(target.Metric)
			d.nameMiss(held, target, p.expected(target.Metric))
		}
	}
	switch {
	case d.f.Mix != nil:
		err = d.weighMix(ctx, t, p, held)
	case !p.suffices() && t.IsGuess() && metInRecord:
		held.Outcome = metrics.RuledOut
	case !p.suffices():
		held.Outcome = metrics.Fails
		if t.IsGuess() && !d.f.raisesFirst() {
			first := subject.Nodes + 1
			held.Nodes, err = d.leastUnder(ctx, t, first, max(first, d.f.search.largestPurchase()))
		}
	case !t.IsGuess() || len(subject.Sides) == 1:
	case buys:
		err = d.tryFewerNodes(ctx, t, held)
	default:
		err = d.tryTodaysSettings(ctx, t, held)
	}
	return held, err
}

// confirm gives a point the replays of a check.
func (d *testedSize) confirm(ctx context.Context, p *Point) error {
	if study.ForCheck.Of(d.f.search.q.given, study.UsualReplays) == 1 {
		return nil
	}
	return p.replay(ctx)
}

// from returns the value of --from for the jobs of a test, or "" if all jobs count.
func (d *testedSize) from(t holds.Test) string {
	if t.Since == 0 {
		return ""
	}
	return file.MomentAt(t.Since, d.subject.Sides[0].Scenario.Start).String()
}

// recordedSince judges the last weeks by their recorded waits, which a replay can hide. It returns nil for another test, and unless the
// log has the wait of every target.
func (d *testedSize) recordedSince(t holds.Test) *metrics.Held {
	if t.Since == 0 || !d.hasRecord {
		return nil
	}
	held := &metrics.Held{Outcome: metrics.StillHolds, Metric: d.subject.Metric, From: d.from(t)}
	for _, target := range d.f.search.q.Targets {
		seconds, isRecorded := record.WaitSince(d.subject.Sides[0].Scenario, target.Metric, t.Since)
		if !isRecorded {
			return nil
		}
		if target.Metric == held.Metric {
			held.Seconds = &seconds
		}
		if !target.allows(seconds) {
			held.Outcome = metrics.Fails
			d.nameMiss(held, target, &seconds)
		}
	}
	return held
}

// nameMiss gives a result the figure of a missed target, unless the figure that it has misses its own target.
func (d *testedSize) nameMiss(held *metrics.Held, target Target, seconds *float64) {
	hasMiss := held.Metric != d.subject.Metric || file.Or(held.Seconds, 0) > d.subject.BoundSeconds
	if !hasMiss && target.BoundsTime() && seconds != nil && !target.allows(*seconds) {
		held.Metric, held.Seconds = target.Metric, seconds
	}
}

// tryTodaysSettings finds out whether today's nodes need no changes under a test.
func (d *testedSize) tryTodaysSettings(ctx context.Context, t holds.Test, held *metrics.Held) error {
	if d.today.suffices() || d.hasRecord && d.today.missedInRecord() {
		return nil
	}
	p, err := d.today.point.under(ctx, t)
	if p != nil && err == nil && p.suffices() {
		err = d.confirm(ctx, p)
	}
	if p == nil || err != nil {
		return err
	}
	held.OtherSeconds = p.expected(held.Metric)
	if p.suffices() {
		held.Outcome = metrics.Needless
	}
	return nil
}

// tryFewerNodes finds out whether a tenth less of the purchase is enough under a test, and then searches for the size that is.
func (d *testedSize) tryFewerNodes(ctx context.Context, t holds.Test, held *metrics.Held) error {
	today, nodes := d.subject.TodaysNodes, d.subject.Nodes
	least, fewer := today, nodes-(nodes-today+9)/10
	if len(d.subject.Changes) == 0 && d.hasRecord && d.today.missedInRecord() {
		least++
	}
	if fewer < least || d.f.raisesFirst() {
		return nil
	}

	lowest, err := decide.LeastBelow(least, fewer, func(nodes int) (*Point, error) { return d.passing(ctx, t, nodes) })
	if lowest == nil || err != nil {
		return err
	}
	found, err := d.leastFrom(ctx, t, lowest, fewer)
	if found == nil {
		return err
	}
	anyway, err := d.leastUnder(ctx, holds.Test{}, fewer, fewer) // waits do not fall steadily with the nodes
	if anyway == nil {
		held.Outcome, held.Nodes = metrics.Needless, found
	}
	return err
}

// leastUnder returns the fewest nodes in a range that suffice under a test, or nil.
func (d *testedSize) leastUnder(ctx context.Context, t holds.Test, least, most int) (*int, error) {
	p, err := decide.LeastOf(least, decide.Doubling(least, most), func(nodes int) (*Point, error) { return d.passing(ctx, t, nodes) })
	if p == nil || err != nil {
		return nil, err
	}
	return d.leastFrom(ctx, t, p, most)
}

// leastFrom gives the later replays to a point whose first replay suffices under a test. It returns the nodes of that point if they still
// suffice, and otherwise goes on with the sizes above it.
func (d *testedSize) leastFrom(ctx context.Context, t holds.Test, p *Point, most int) (*int, error) {
	if err := d.confirm(ctx, p); err != nil {
		return nil, err
	}
	if p.suffices() {
		return new(p.Nodes()), nil
	}
	return d.leastUnder(ctx, t, p.Nodes()+1, most)
}

// passing returns the point of some nodes under a test, or nil unless its first replay suffices.
func (d *testedSize) passing(ctx context.Context, t holds.Test, nodes int) (*Point, error) {
	s := d.f.search.over(nil, nil)
	s.ctx, s.replays = ctx, &replayState{logged: s.replays.logged} // leastFrom decides on the later replays
	premise := Premise{choice: d.f.Choice}
	if t.Sets != nil {
		premise.Sets = t.Sets(s.q.evaluator.Base)
	}
	if t.Edit != nil {
		premise.Edit = func(resized *scenario.Scenario) *scenario.Scenario {
			own, _ := s.underPolicy(resized, nil) // the search has selected this policy before
			return t.Edit(own)
		}
	}

	return s.probe(nodes, premise)
}

// weighMix completes the test of a cluster with rented pools. Those answer most changes with a higher bill, and not with longer waits, so
// the runner-up may then cost clearly less.
func (d *testedSize) weighMix(ctx context.Context, t holds.Test, p *Point, held *metrics.Held) error {
	const clearly = 0.99
	monthly := func(of *Point) float64 { return of.billOver(d.f.Today.point).PerHour() * metrics.HoursOfMonth }
	held.Cost = tableprint.Finite(monthly(p))
	if !p.suffices() {
		held.Outcome = metrics.Fails
		return nil
	}

	runnerUp := d.f.Mix.RunnerUp()
	if runnerUp == nil {
		return nil
	}
	other, err := runnerUp.Choice.point.under(ctx, t)
	if other != nil && err == nil && other.suffices() && monthly(other) < clearly*monthly(p) {
		held.Outcome, held.Instead = metrics.Needless, d.f.Mix.Action(runnerUp)
	}
	return err
}

// SlowerModels returns the test of the GPU models that the first policy's choice buys or rents at a stated speed, or nil if there are none.
func (a *Answer) SlowerModels() *holds.Test {
	c, choice := a.question.catalogue, a.Policies[0].Choice
	models := lists.Map(choice.Owned.Bought(), func(l Lot) string { return l.GPUModel })
	for _, p := range c.pools {
		if slices.Contains(choice.Pools, p.Name) {
			models = append(models, p.model)
		}
	}
	models = lists.Filter(lists.Distinct(models), func(model string) bool { return model != c.base && c.file.Speeds[model] > 0 })
	if models == nil {
		return nil
	}

	speeds := map[string]float64{}
	for _, model := range models {
		speeds[model] = 0.9 * c.speedOf(model)
	}
	return &holds.Test{Code: notice.SlowerModels, Clause: "with " + text.List(models) + " 10% slower than stated", Sets: holds.Setting(c.atSpeed(speeds)...)}
}

// CopyNotes says if the copied jobs of an answer for more demand overstate its waits. schedule is that of the answer, and may be nil. buys
// says whether the answer buys nodes without it. It fails only if a run fails.
func (a *Answer) CopyNotes(ctx context.Context, schedule *answer.Schedule, buys bool) (notice.List, error) {
	f, q := a.leader(), a.question
	if schedule != nil && !schedule.Leads { // the headline is then for today's demand
		schedule = nil
	}
	if f == nil || f.Refusal != nil || !q.hasLog || schedule == nil && !q.given.Parsed().Scale.CopiesJobs() {
		return nil, nil
	}

	grown := q.given
	if schedule != nil {
		last := schedule.Rows[len(schedule.Rows)-1]
		more, invalid := record.ScenarioWith(q.given, holds.MoreDemand(q.given.Parsed(), min(last.Demand, 2), false)...)
		if invalid != nil {
			return nil, nil
		}
		grown, buys = more, file.Or(last.Nodes, math.MaxInt) > q.todaysNodes
	}

	logged, _, err := record.AsLogged(q.evaluator)
	if err != nil {
		return nil, err
	}
	if unknown := logged.Select([]string{f.Policy}); unknown != nil { // only a what-if has that policy
		return nil, nil
	}
	overstates, err := holds.CopiesOverstate(ctx, logged, grown)
	if !overstates {
		return nil, err
	}
	return notice.List{answer.CopiesOverstate(buys)}, nil
}
