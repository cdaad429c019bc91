package plan

import (
	"cmp"
	"context"
)

// findCondition finds the part of the log on which the decision rests. A plan has at most one, and may have its Burst already.
func (s *steps) findCondition(ctx context.Context, p *Plan) (err error) {
	// 1. Try the firmest evidence first. Each step gives way to what the earlier ones have found.
	if err := s.findShift(ctx, p); err != nil {
		return err
	}
	p.SlowClass, err = s.slowClassOf(ctx, p)
	if err != nil {
		return err
	}
	if err := s.checkLastWeek(ctx, p); err != nil {
		return err
	}

	// 2. Choose between that and the burst.
	if p.Burst != nil {
		p.weighBurst()
	}
	return nil
}

// weighBurst keeps the condition that spares more nodes. A rise of demand counts only if it is not the burst itself.
func (p *Plan) weighBurst() {
	burst, shift, class := p.Burst, cmp.Or(p.Shift, p.otherRise), p.SlowClass
	risesLater := shift != nil && !shift.Falls() && burst.To < shift.From
	isSized := shift != nil && shift.Nodes != nil

	riseNeedsMore := risesLater && isSized && *shift.Nodes > p.Nodes.Today+burst.ToBuy
	fallSparesMore := isSized && shift.Falls() && *shift.Nodes < p.Nodes.Today+burst.ToBuy
	classSparesMore := class != nil && !class.IsUnsized && class.ToBuy < burst.ToBuy
	switch {
	case riseNeedsMore:
		p.Burst, p.userBurst, p.Shift, p.otherRise, p.SlowClass = nil, nil, shift, nil, nil
		return
	case fallSparesMore, classSparesMore:
		p.Burst, p.userBurst = nil, nil
		return
	case risesLater:
		p.Shift, p.otherRise, p.SlowClass = nil, shift, nil
	default:
		p.Shift, p.otherRise, p.SlowClass = nil, nil, nil
	}

	// A headline has room for two purchases, so the burst leads in place of a far larger first stage.
	if p.FirstStage != nil && 3*burst.ToBuy <= 2*(p.FirstStage.Nodes-p.Nodes.Today) {
		p.FirstStage = nil
	}
}

// restsOnBurst reports whether a plan needs no slow class or last week beside its Burst.
func (p *Plan) restsOnBurst() bool {
	return p.Burst != nil && (p.Burst.ToBuy == 0 || p.userBurst != nil)
}
