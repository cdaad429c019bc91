package plan

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/study/record"
)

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
		sentence = "Demand " + change + ", and at that level " + target + " takes at least " + text.Count(*shift.Nodes, "node") + inAll
		if p.WhatIf != nil {
			sentence += ", with " + text.Few(p.WhatIf.Changes, 3)
		}
		sentence += "."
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
	case rise.MayPass:
		consequence = "expect longer waits than these if that lasts"
	case rise.Nodes == nil:
		consequence = "expect longer waits than those of the whole log"
	}
	return notice.List{notice.Doubt(record.DemandRose, "Demand rose %s, so %s.", rise.Words(), consequence)}
}

// withShift puts the shiftNotes before the decision, which is for the whole log.
func (s *steps) withShift(p *Plan) string {
	buysNothing := (p.Kind == Keep || p.Kind == Change) && p.Mix == nil
	if rise := p.otherRise; rise != nil && rise.Load > 1 && buysNothing { // its queue has only begun to grow
		action := "buy nothing yet"
		if p.MakesChanges() {
			action = actionOf(p.Changes) + ", and " + action
		}
		return p.withWhatIf(text.Sentence(fmt.Sprintf("%s, but plan again with the next weeks: the last days ask for %.0f%% of the cluster", action, 100*rise.Load)))
	}
	if p.Shift == nil {
		return p.Decision
	}
	later := s.shiftNotes(p)[0].Sentence()
	if p.Shift.MayPass {
		return p.Shift.ifItPasses() + s.usualDecision(p) + " " + later
	}
	if isOutdated := !p.Shift.Falls() && p.Shift.Nodes != nil && p.Nodes.ToBuy != nil; isOutdated { // so it must not read as advice
		return later + " The other figures are for the whole log, which takes " + text.Count(p.Nodes.Today+*p.Nodes.ToBuy, "node") + "."
	}
	return later + " For the whole log, " + asClause(p.Decision)
}

// usualDecision is what to do if the demand of the last week does not last. It ends a sentence.
func (s *steps) usualDecision(p *Plan) string {
	nodes := p.Shift.EarlierNodes
	if nodes == nil {
		return asClause(p.Decision)
	}

	action := "buy nothing"
	if *nodes > p.Nodes.Today {
		action = "buy about " + text.Count(*nodes-p.Nodes.Today, "node") + s.decided(p).quotaClause()
	}
	if p.MakesChanges() {
		action = actionOf(p.Changes) + ", and " + action
	}
	return action + "; the whole log takes " + text.Count(p.Nodes.Today+*p.Nodes.ToBuy, "node") + "."
}

// ifItPasses opens the usualDecision.
func (s *Shift) ifItPasses() string {
	change := "rise"
	if s.Falls() {
		change = "fall"
	}
	return fmt.Sprintf("If last week's %s in demand (from %s GPUs to %s) is temporary, ", change, text.Number(s.BeforeGPUs, 0), text.Number(s.AfterGPUs, 0))
}
