package plan

import (
	"context"
	"math"

	"github.com/gangplan/gangplan/internal/study/record"
)

// This file keeps a site from sizing for the mean of two levels of demand, of which only the later one is left.

// Shift is one that changes what to buy.
type Shift struct {
	record.Shift

	// Nodes are the fewest, from today's on, with which the simulated waits of the later jobs meet the targets. It is nil
	// if that is unknown.
	Nodes *int `json:"nodes,omitempty"`

	WithChanges bool `json:"with_changes,omitempty"` // Nodes suffice only with those of the plan
	MayPass     bool `json:"may_pass,omitempty"`     // only the last week shows it

	// EarlierNodes is Nodes for the jobs before a rise that MayPass. It is nil unless those need fewer than the whole log.
	EarlierNodes *int `json:"earlier_nodes,omitempty"`

	isOfWhatIf bool
}

// findShift gives a plan its Shift.
func (s *steps) findShift(ctx context.Context, p *Plan) error {
	if p.Kind == CannotTell {
		return nil
	}
	if record.ChangedDemand(s.file) != nil {
		return s.findShiftOfWhatIf(p)
	}
	shift := record.ShiftOf(s.today)
	if shift == nil {
		return nil
	}
	addsNodes := p.hasOnlyOptions() || *p.Nodes.ToBuy > 0
	if shift.Falls() && !addsNodes {
		return nil
	}
	found := &Shift{Shift: *shift}

	// 1. Size for the later jobs.
	if p.canSizeShift() {
		if err := s.sizeShift(ctx, p, found); err != nil {
			return err
		}
	}

	// 2. It leads only if it changes the purchase. Any rise can go on, so a plan names that and buys no part first.
	switch {
	case p.dependsOn(found):
		p.Shift = found
	case !found.Falls():
		p.otherRise = found
	}
	if !found.Falls() {
		p.FirstStage = nil
	}
	return nil
}

// checkLastWeek gives a plan without another condition the Shift of the last week, if that alone would take more nodes, or none. One week
// cannot show what lasts, but the operator knows about a deadline, a holiday or a new team.
func (s *steps) checkLastWeek(ctx context.Context, p *Plan) error {
	hasCondition := p.restsOnBurst() || p.Shift != nil || p.otherRise != nil || p.SlowClass != nil
	if hasCondition || !s.auditJudgesTarget(p) {
		return nil
	}
	week := record.LastWeekOf(s.today)
	if week == nil {
		return nil
	}

	if p.hasOnlyOptions() || !p.canSizeShift() { // it can only name a rise, as run does
		if !week.Falls() && p.ByOptions {
			p.otherRise = &Shift{Shift: *week, MayPass: true}
		}
		return nil
	}

	maySparePurchase := week.LeavesRoom() && (p.Kind == Buy || p.Kind == ChangeAndBuy)
	mayNeedMore := !week.Falls() && p.Nodes.ToBuy != nil
	if !maySparePurchase && !mayNeedMore {
		return nil
	}

	found := &Shift{Shift: *week, MayPass: true}
	if err := s.sizeShift(ctx, p, found); err != nil || found.Nodes == nil {
		return err
	}
	if mayNeedMore {
		if err := s.sizeEarlierWeeks(ctx, p, found); err != nil {
			return err
		}
	}

	needsNothing := *found.Nodes == p.Nodes.Today && !found.WithChanges
	if maySparePurchase && needsNothing || mayNeedMore && p.dependsOn(found) || found.EarlierNodes != nil {
		p.Shift, p.FirstStage = found, nil
	}
	return nil
}

// sizeEarlierWeeks sets the EarlierNodes of a rise, if they spare a third of the purchase. That is for the busy week too.
func (s *steps) sizeEarlierWeeks(ctx context.Context, p *Plan, rise *Shift) error {
	if *p.Nodes.ToBuy == 0 || *rise.Nodes == p.Nodes.Today {
		return nil
	}
	if s.isMetBy(s.audit.P95Until(rise.From)) {
		rise.EarlierNodes = new(p.Nodes.Today)
		return nil
	}

	least := p.Nodes.Today + 1 // the record refutes today's
	if p.MakesChanges() {
		least = p.Nodes.Today
	}
	nodes, err := s.decided(p).answer.FewestOutside(ctx, least, int64(rise.From*1e9), math.MaxInt64)
	if nodes != nil && *nodes < *rise.Nodes && 3*(*nodes-p.Nodes.Today) <= 2**p.Nodes.ToBuy {
		rise.EarlierNodes = nodes
	}
	return err
}

// canSizeShift reports whether runs give the nodes for the later jobs. The record does not correct their waits, so the simulation must
// have those of the log.
func (p *Plan) canSizeShift() bool {
	return p.Mix == nil && !p.BuysOffer() && p.Nodes.Today > 0 && !p.lacksRealWaiting()
}

// sizeShift sets the Nodes of a shift. After a fall, today's may do without the changes that the whole log needs.
func (s *steps) sizeShift(ctx context.Context, p *Plan, shift *Shift) (err error) {
	if !shift.Falls() {
		return s.sizeRise(ctx, p, shift)
	}

	from := int64(shift.From * 1e9)
	if p.MakesChanges() {
		shift.Nodes, err = s.asIs.answer.FewestOutside(ctx, p.Nodes.Today, 0, from)
		needsNothing := shift.Nodes != nil && *shift.Nodes == p.Nodes.Today
		if err != nil || needsNothing {
			return err
		}
	}

	shift.WithChanges = p.MakesChanges()
	shift.Nodes, err = s.decided(p).answer.FewestOutside(ctx, p.Nodes.Today, 0, from)
	return err
}

// sizeRise adds no nodes for waits that only the simulation has.
func (s *steps) sizeRise(ctx context.Context, p *Plan, rise *Shift) (err error) {
	if s.auditJudgesTarget(p) && s.isMetBy(s.audit.P95Since(rise.From)) {
		rise.Nodes = new(p.Nodes.Today)
		return nil
	}
	if p.Record != nil && p.Record.WholeMatch() == record.Poor && p.Record.Pair("p95").TooLong() {
		return nil
	}

	rise.WithChanges = p.MakesChanges()
	rise.Nodes, err = s.decided(p).answer.FewestSince(ctx, p.Nodes.Today, int64(rise.From*1e9))
	return err
}

// auditJudgesTarget reports whether the recorded p95 wait of some jobs shows if they meet the targets.
func (s *steps) auditJudgesTarget(p *Plan) bool {
	return s.audit != nil && p.WhatIf == nil && len(p.Targets) == 1 && p.Metric == record.MetricOf("p95")
}

// findShiftOfWhatIf looks at the log itself, because the jobs that a what-if adds are spread over both levels.
func (s *steps) findShiftOfWhatIf(p *Plan) error {
	logged, _, err := record.AsLogged(s.site)
	if err != nil {
		return err
	}
	if shift := record.ShiftOf(logged); shift != nil {
		p.Shift = &Shift{Shift: *shift, isOfWhatIf: true}
	}
	return nil
}

// dependsOn reports whether the later demand takes clearly other nodes than the decision has. A fall that no run has sized may do so.
func (p *Plan) dependsOn(s *Shift) bool {
	falls := s.Falls()
	switch {
	case s.Nodes == nil:
		return s.LeavesRoom()
	case p.hasOnlyOptions() && falls:
		return *s.Nodes < p.Featured().Nodes
	case p.hasOnlyOptions():
		return !p.DefaultTarget && *s.Nodes > p.Featured().Nodes
	case falls: // the purchase also allows for the record, so a small difference is not the fall's
		return 2*(*s.Nodes-p.Nodes.Today) <= *p.Nodes.ToBuy
	}
	return *s.Nodes > p.Nodes.Today+*p.Nodes.ToBuy
}
