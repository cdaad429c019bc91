package plan

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/notice"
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

	WithChanges bool `json:"with_changes,omitempty"` // Nodes suffice only with those of the plan

	isOfWhatIf bool
}

// findShift gives a plan its Shift, unless a burst already decides the purchase.
func (s *steps) findShift(ctx context.Context, p *Plan) error {
	if p.Burst != nil || p.Kind == CannotTell {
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

	// 1. Size for the later jobs. The record does not correct their waits, so the simulation must have those of the log.
	isPlainSize := p.Mix == nil && !p.BuysOffer() && p.Nodes.Today > 0
	if isPlainSize && !p.lacksRealWaiting() {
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

// sizeShift sets the Nodes of a shift. After a fall, today's may do without the changes that the whole log needs.
func (s *steps) sizeShift(ctx context.Context, p *Plan, shift *Shift) (err error) {
	from := int64(shift.From * 1e9)
	if !shift.Falls() {
		shift.WithChanges = p.MakesChanges()
		shift.Nodes, err = s.decided(p).answer.FewestSince(ctx, p.Nodes.Today, from)
		return err
	}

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

// shiftNotes says what the later demand takes. It is a note too, since other sentences can displace the decision.
func (s *steps) shiftNotes(p *Plan) notice.List {
	shift := p.Shift
	if shift == nil {
		return p.otherRiseNotes()
	}
	code, change := record.DemandRose, "rose "+shift.Words()
	if shift.Falls() {
		code, change = record.DemandFell, "fell "+shift.Words()
	}
	target, inAll := s.namedTarget(p), " in all"
	if shift.Nodes != nil && *shift.Nodes > p.Nodes.Today {
		inAll += s.decided(p).quotaClause()
	}
	if shift.WithChanges {
		inAll += ", if you " + actionOf(p.Changes)
	}

	var sentence string
	switch {
	case shift.isOfWhatIf:
		from := fmt.Sprintf("%.0fh", shift.From/3600)
		sentence = "First cut the log with --set workload.trace.window.from=" + from + ": its demand " + change + ", and this what-if mixes both levels."
	case shift.Nodes == nil:
		sentence = "Buy only if the demand returns: it " + change + "."
	case !shift.Falls():
		sentence = "Demand " + change + ", and at that level " + target + " takes at least " + text.Count(*shift.Nodes, "node") + inAll + "."
	case *shift.Nodes == p.Nodes.Today && !shift.WithChanges:
		sentence = "Buy nothing unless the demand returns: it " + change + ", and today's nodes meet " + target + " at that level."
	default:
		sentence = "Demand " + change + ", and at that level " + target + " takes about " + text.Count(*shift.Nodes, "node") + inAll + "."
	}
	return notice.List{notice.Doubt(code, "%s", sentence)}
}

// otherRiseNotes names a rise of demand for which the plan has no other size.
func (p *Plan) otherRiseNotes() notice.List {
	rise := p.otherRise
	if rise == nil {
		return nil
	}
	consequence := "plan again if it keeps rising"
	if rise.Nodes == nil {
		consequence = "expect longer waits than those of the whole log"
	}
	return notice.List{notice.Doubt(record.DemandRose, "Demand rose %s, so %s.", rise.Words(), consequence)}
}

// withShift puts the shiftNotes before the decision, which is for the whole log.
func (s *steps) withShift(p *Plan) string {
	if p.Shift == nil {
		return p.Decision
	}
	later := s.shiftNotes(p)[0].Sentence()
	if isTooSmall := !p.Shift.Falls() && p.Shift.Nodes != nil && p.Nodes.ToBuy != nil; isTooSmall { // so it must not read as advice
		return p.withWhatIf(later) + " Only the log as a whole meets it on " + text.Count(p.Nodes.Today+*p.Nodes.ToBuy, "node") + "."
	}
	return later + " For the whole log, " + asClause(p.Decision)
}
