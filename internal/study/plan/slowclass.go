package plan

import (
	"context"
	"math"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// SlowClass is a queue, QOS, priority or busy week for whose jobs a plan mainly adds its nodes. Those of a low priority may wait by design.
type SlowClass struct {
	Name      string  `json:"name"` // as in "QOS low"
	OthersP95 float64 `json:"others_p95_seconds"`

	ToBuy     int  `json:"others_to_buy,omitempty"`
	IsUnsized bool `json:"others_unsized,omitempty"` // they miss the target too, and no run gives ToBuy
}

// keepOneCondition leaves a plan that has both a Burst and a SlowClass with the one that spares more nodes.
func (p *Plan) keepOneCondition() {
	switch class := p.SlowClass; {
	case p.Burst == nil || class == nil:
	case !class.IsUnsized && class.ToBuy < p.Burst.ToBuy:
		p.Burst, p.userBurst = nil, nil
	default:
		p.SlowClass = nil
	}
}

// restsOnBurst reports whether a plan needs no slow class beside its Burst.
func (p *Plan) restsOnBurst() bool {
	return p.Burst != nil && (p.Burst.ToBuy == 0 || p.userBurst != nil)
}

// slowClassOf returns nil unless a plan adds nodes for a p95 wait that is mainly of one class, and has no other condition.
func (s *steps) slowClassOf(ctx context.Context, p *Plan) (*SlowClass, error) {
	addsNodes := p.hasOnlyOptions() || p.buys()
	isConditional := p.WhatIf != nil || p.restsOnBurst()
	if !addsNodes || isConditional || p.Metric != record.MetricOf("p95") {
		return nil, nil
	}

	if few := p.fewUnexplainedJobs(); few != nil && s.isMetBy(few.OthersP95Seconds) {
		return &SlowClass{Name: "the group of " + text.Count(few.Jobs, "held job"), OthersP95: few.OthersP95Seconds}, nil
	}
	class := s.audit.SlowClass()
	if class == nil {
		return nil, nil
	}

	// 1. The record shows whether the others need any nodes.
	slow := &SlowClass{Name: class.Name, OthersP95: class.OthersP95}
	if s.isMetBy(class.OthersP95) {
		return slow, nil
	}

	// 2. Runs without a busy week show how many. Any other class keeps using the cluster beside them.
	if canBeSized := class.To > 0 && p.Kind == answer.Buy && !p.BuysOffer() && !p.lacksRealWaiting(); !canBeSized {
		tolerable := 2 * p.Bound
		if p.DefaultTarget {
			tolerable = record.LongWait
		}
		if class.OthersP95 > tolerable { // then they need nodes themselves
			return nil, nil
		}
		slow.IsUnsized = true
		return slow, nil
	}
	from, to := int64(class.From)*1e9, int64(math.Ceil(class.To))*1e9
	without := size.WithoutJobsBetween(from, to+1)
	without.IsUncorrected = true // the record has that week
	least, err := s.asIs.answer.LeastUnder(ctx, without, p.Nodes.Today+1)
	if least == nil || least.Nodes()-p.Nodes.Today >= *p.Nodes.ToBuy {
		return nil, err
	}
	slow.ToBuy = least.Nodes() - p.Nodes.Today
	return slow, nil
}

// fewUnexplainedJobs returns nil unless no cause is named, and a few jobs had most of the unexplained waiting.
func (p *Plan) fewUnexplainedJobs() *metrics.FewJobs {
	if p.Detail == nil || p.Detail.Held == nil {
		return nil
	}
	return p.Detail.Held.Few
}
