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

// objection puts off a purchase that meets the target, but would be poor value. Its results are as those of withoutBurst.
func (s *steps) objection(p *Plan) (st statement, otherwise string) {
	isConditional := p.WhatIf != nil || p.Burst != nil || p.SlowClass != nil || p.sharing != nil || p.leadingCause() != nil
	if p.Kind != Buy || isConditional || len(p.Targets) > 1 || p.Today.Recorded == nil {
		return st, ""
	}
	today := s.asIs.at(p.Nodes.Today)
	if hasOtherNeed := today == nil || today.Overloaded || today.Excluded || s.hiddenDemand() != nil || s.Growth != 0; hasOtherNeed {
		return st, ""
	}

	wait, busy := *p.Today.Recorded, p.After.Shares.Useful
	switch {
	case p.Bound < wait && wait <= narrowly*p.Bound:
		st.action = "measure another month before you buy"
		st.outcome = fmt.Sprintf("the %s of %s only just misses the target", metrics.Title(p.Metric), tableprint.Rounded(wait))
		return st, "the wait stays there"
	case *p.Nodes.ToBuy > p.Nodes.Today && 3*busy < 1 && !p.DefaultTarget:
		st.action = "loosen the target or spread out the peaks"
		st.outcome = fmt.Sprintf("a cluster that meets the target would be only %.0f%% busy", 100*busy)
		return st, "neither can change"
	}
	return st, ""
}
