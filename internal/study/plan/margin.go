package plan

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file qualifies a decision whose margin is smaller than a log can show.

// narrowly is the factor up to which a wait only just misses a target. Another month differs by far more.
const narrowly = 1.15

// changesMayFallShort reports whether a plan spares a purchase by changes that leave over half of the target's wait, or four fifths after a good match.
func (s *steps) changesMayFallShort(p *Plan) bool {
	sparesPurchase := p.Kind == answer.MakeChanges && s.asIs.need().nodes > 0
	return sparesPurchase && p.meetsNarrowly()
}

// meetsNarrowly reports whether the error of the simulation could take the decided wait beyond the target.
func (p *Plan) meetsNarrowly() bool {
	if p.Match == nil || p.After == nil || p.After.Range == nil {
		return false
	}
	if *p.Match == record.Good {
		return p.After.Range.High > 0.8*p.Bound
	}
	return 2*p.After.Range.High > p.Bound
}

// smallerPurchases has a statement for each reason to buy less than the targets need, or later. A burst has a finding instead.
func (s *steps) smallerPurchases(p *Plan) (statements []answer.Statement) {
	if class := p.SlowClass; class != nil {
		action := "buy nothing"
		switch {
		case class.IsUnsized:
			action = "fewer nodes may do"
		case class.ToBuy > 0:
			action = "buy about " + text.Count(class.ToBuy, "node") + s.asIs.quotaClause()
		}
		format := "If %s need not meet the target, %s: the other jobs have a real p95 wait of %s."
		if s.Growth.Through != nil {
			format = "If %s need not meet the target, %s for today's demand: the other jobs have a real p95 wait of %s."
		}
		statements = append(statements, answer.Further(fmt.Sprintf(format,
			class.Name, action, tableprint.Rounded(class.OthersP95)))...)
	}
	if first := p.FirstStage; first != nil && s.Growth.Through == nil { // a schedule has stages of its own
		offer := answer.Plain(fmt.Sprintf("You may buy %d as a first stage, and then measure again.", first.Nodes-p.Nodes.Today))
		figuresOfRow := answer.Details(p.onOption(*first).String())
		statements = append(statements, answer.Statement{Sentences: slices.Concat(offer, figuresOfRow)})
	}
	if s.missesNarrowly(p) {
		statements = append(statements, answer.Further("Today's wait only just misses the target, so measure another month before you buy.")...)
	}
	return statements
}

// missesNarrowly reports whether a purchase answers nothing but a narrow miss of the recorded wait.
func (s *steps) missesNarrowly(p *Plan) bool {
	if p.Kind != answer.Buy || p.WhatIf != nil || len(p.Targets) > 1 || p.Today.Recorded == nil {
		return false
	}
	today := s.asIs.at(p.Nodes.Today)
	hasOtherNeed := today == nil || today.Overloaded || today.Excluded || s.hiddenDemand() != nil || s.Growth.IsStated()

	wait := *p.Today.Recorded
	return !hasOtherNeed && p.Bound < wait && wait <= narrowly*p.Bound
}
