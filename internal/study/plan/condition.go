package plan

import "context"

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

	// 2. Of a burst and another condition, keep the one that spares more. A rise of demand may be the burst itself.
	if p.Burst != nil {
		p.weighBurst()
	}
	return nil
}

func (p *Plan) weighBurst() {
	shiftSparesMore := p.Shift != nil && p.Shift.Nodes != nil && *p.Shift.Nodes-p.Nodes.Today < p.Burst.ToBuy
	classSparesMore := p.SlowClass != nil && !p.SlowClass.IsUnsized && p.SlowClass.ToBuy < p.Burst.ToBuy
	if shiftSparesMore || classSparesMore {
		p.Burst = nil
	} else {
		p.Shift, p.otherRise, p.SlowClass = nil, nil, nil
	}
}

// restsOnBurst reports whether a plan needs no other condition than its Burst.
func (p *Plan) restsOnBurst() bool {
	return p.Burst != nil && (p.Burst.ToBuy == 0 || p.userBurst != nil)
}
