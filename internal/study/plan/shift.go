package plan

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file keeps a site from sizing for the mean of two levels of demand, of which only the later one is left.

// Shift is one that changes what to buy.
type Shift struct {
	record.Shift

	// Nodes are the fewest, from today's on, with which the simulated waits of the later jobs meet the targets. It is nil
	// if that is unknown.
	Nodes *int `json:"nodes,omitempty"`
}

// findShift gives a plan its Shift, unless a burst already decides the purchase.
func (s *steps) findShift(ctx context.Context, p *Plan) error {
	shift := record.ShiftOf(s.today)
	if shift == nil || p.Burst != nil || p.Kind == CannotTell {
		return nil
	}
	addsNodes := p.hasOnlyOptions() || *p.Nodes.ToBuy > 0
	if shift.Falls() && !addsNodes {
		return nil
	}
	found := &Shift{Shift: *shift}

	// 1. Size for the later jobs. The record does not correct their waits, so the simulation must have those of the log.
	isPlainSize := p.Mix == nil && !p.BuysOffer() && p.Nodes.Today > 0
	if isPlainSize && !p.lacksRealWaiting() {
		fewest, err := s.decided(p).answer.FewestSince(ctx, p.Nodes.Today, int64(shift.From*1e9))
		if err != nil {
			return err
		}
		found.Nodes = fewest
	}

	// 2. Keep it only if it matters.
	if p.dependsOn(found) {
		p.Shift = found
	}
	return nil
}

// dependsOn reports whether the later demand takes clearly other nodes than the decision has. A fall that no run has sized may do so.
func (p *Plan) dependsOn(s *Shift) bool {
	falls := s.Falls()
	switch {
	case s.Nodes == nil:
		return falls
	case p.hasOnlyOptions() && falls:
		return *s.Nodes == p.Nodes.Today
	case p.hasOnlyOptions():
		return !p.DefaultTarget && *s.Nodes > p.Featured().Nodes
	case falls: // the purchase also allows for the record, so a small difference is not the fall's
		return 2*(*s.Nodes-p.Nodes.Today) <= *p.Nodes.ToBuy
	}
	return *s.Nodes > p.Nodes.Today+*p.Nodes.ToBuy
}

// withShift puts what the later demand takes before a decision for the whole log.
func (p *Plan) withShift(decision string) string {
	s := p.Shift
	if s == nil {
		return decision
	}
	inAll := " in all"
	if p.MakesChanges() {
		inAll += " with " + p.ChangeName()
	}
	change, ifItReturns := s.Words(), " If it does, "+asClause(decision)
	switch {
	case !s.Falls():
		return "Demand rose " + change + ", and at that level the target takes at least " + text.Count(*s.Nodes, "node") + inAll + ". For the whole log, " + asClause(decision)
	case s.Nodes == nil:
		return "Buy only if the demand returns: it fell " + change + "." + ifItReturns
	case *s.Nodes == p.Nodes.Today && !p.MakesChanges():
		return "Buy nothing unless the demand returns: it fell " + change + ", and today's nodes meet the target at that level." + ifItReturns
	}
	return "Demand fell " + change + ", and at that level the target takes about " + text.Count(*s.Nodes, "node") + inAll + ". If it returns, " + asClause(decision)
}
