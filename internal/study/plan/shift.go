package plan

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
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
	MayPass     bool `json:"may_pass,omitempty"`     // only the last week shows it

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
	hasCondition := p.restsOnBurst() || p.Shift != nil || p.otherRise != nil || p.SlowClass != nil || p.WhatIf != nil
	canBeSized := s.audit != nil && p.Metric == record.MetricOf("p95") && len(p.Targets) == 1 && p.canSizeShift()
	if hasCondition || !canBeSized {
		return nil
	}
	week := record.LastWeekOf(s.today)
	if week == nil {
		return nil
	}

	maySparePurchase := week.LeavesRoom() && (p.Kind == Buy || p.Kind == ChangeAndBuy)
	mayNeedMore := !week.Falls() && p.Nodes.ToBuy != nil && !s.isMetBy(s.audit.P95Since(week.From))
	if !maySparePurchase && !mayNeedMore {
		return nil
	}

	found := &Shift{Shift: *week, MayPass: true}
	if err := s.sizeShift(ctx, p, found); err != nil || found.Nodes == nil {
		return err
	}
	needsNothing := *found.Nodes == p.Nodes.Today && !found.WithChanges
	if maySparePurchase && needsNothing || mayNeedMore && p.dependsOn(found) {
		p.Shift, p.FirstStage = found, nil
	}
	return nil
}

// canSizeShift reports whether runs give the nodes for the later jobs. The record does not correct their waits, so the simulation must
// have those of the log.
func (p *Plan) canSizeShift() bool {
	return p.Mix == nil && !p.BuysOffer() && p.Nodes.Today > 0 && !p.lacksRealWaiting()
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
		inAll += s.priceClause(p, *shift.Nodes) + s.decided(p).quotaClause()
	}
	if shift.WithChanges {
		inAll += ", if you " + actionOf(p.Changes)
	}

	var sentence string
	switch {
	case shift.isOfWhatIf:
		from := fmt.Sprintf("%.0fh", shift.From/3600)
		sentence = "First cut the log with --set workload.trace.window.from=" + from + ": its demand " + change + ", and this what-if mixes both levels."
	case shift.MayPass && shift.Falls():
		sentence = "At the demand of the last week, today's nodes meet " + target + "."
	case shift.MayPass:
		sentence = "At the demand of the last week, " + target + " takes at least " + text.Count(*shift.Nodes, "node") + inAll + "."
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

// priceClause follows a size above today's. It is "" unless the nodes are of one kind, and have a price.
func (s *steps) priceClause(p *Plan, nodes int) string {
	options := s.decided(p).options
	if options == nil {
		options = s.asIs.options
	}
	priced := lists.Find(options, func(o *Option) bool { return o.Cost != nil && len(o.Owned) <= 1 })
	if priced == nil {
		return ""
	}
	return " (" + p.costLike(priced, nodes).String() + " more a month)"
}

// otherRiseNotes names a rise of demand for which the plan has no other size.
func (p *Plan) otherRiseNotes() notice.List {
	rise := p.otherRise
	if rise == nil {
		return nil
	}
	consequence := "plan again if it keeps rising"
	switch {
	case p.Mix != nil:
		consequence = "expect more rent than this, and plan those days alone before you give up nodes"
	case rise.Nodes == nil:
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
	if p.Shift.MayPass {
		return p.Shift.ifItPasses() + asClause(p.Decision) + " " + later
	}
	if isOutdated := !p.Shift.Falls() && p.Shift.Nodes != nil && p.Nodes.ToBuy != nil; isOutdated { // so it must not read as advice
		return p.withWhatIf(later) + " The other figures are for the whole log, which takes " + text.Count(p.Nodes.Today+*p.Nodes.ToBuy, "node") + "."
	}
	return later + " For the whole log, " + asClause(p.Decision)
}

// ifItPasses opens the decision for the whole log.
func (s *Shift) ifItPasses() string {
	change := "rise"
	if s.Falls() {
		change = "fall"
	}
	return fmt.Sprintf("If last week's %s in demand (from %s GPUs to %s) is temporary, ", change, text.Number(s.BeforeGPUs, 0), text.Number(s.AfterGPUs, 0))
}
