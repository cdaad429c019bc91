package plan

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file qualifies a decision whose margin is smaller than a log can show, or far too dear.

// narrowly is the factor up to which a wait only just misses a target. Another month differs by far more.
const narrowly = 1.15

// changesMayFallShort reports whether a plan spares a purchase by changes that leave over half of the target's wait, or four fifths after a good match.
func (s *steps) changesMayFallShort(p *Plan) bool {
	sparesPurchase := p.Kind == Change && s.asIs.need().nodes > 0
	if !sparesPurchase || p.Match == nil || p.After.Range == nil {
		return false
	}
	if *p.Match == record.Good {
		return p.After.Range.High > 0.8*p.Bound
	}
	return 2*p.After.Range.High > p.Bound
}

// withObjection puts off a purchase that meets the target, but would be poor value.
func (s *steps) withObjection(p *Plan) string {
	isConditional := p.WhatIf != nil || p.Burst != nil || p.SlowClass != nil || p.sharing != "" || p.leadingCause() != nil
	if p.Kind != Buy || isConditional || len(p.Targets) > 1 || p.Today.Recorded == nil {
		return p.Decision
	}
	today := s.asIs.at(p.Nodes.Today)
	if hasOtherNeed := today == nil || today.Overloaded || today.Excluded || s.hiddenDemand() != nil || s.Growth != 0; hasOtherNeed {
		return p.Decision
	}

	wait, busy := *p.Today.Recorded, p.After.Shares.Useful
	switch {
	case p.Bound < wait && wait <= narrowly*p.Bound:
		return fmt.Sprintf("Measure another month first: the %s of %s only just misses %s. If it stays there, %s",
			metrics.Title(p.Metric), tableprint.Rounded(wait), s.namedTarget(p), asClause(p.Decision))
	case *p.Nodes.ToBuy > p.Nodes.Today && 3*busy < 1 && !p.DefaultTarget:
		return fmt.Sprintf("Loosen the target or spread out the peaks: a cluster that meets it would be only %.0f%% busy. If neither can change, %s",
			100*busy, asClause(p.Decision))
	}
	return p.Decision
}
