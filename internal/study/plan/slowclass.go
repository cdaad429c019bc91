package plan

import (
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/study/record"
)

// SlowClass is a queue, QOS, priority or busy week whose jobs alone miss the target, as those of a low priority may by design.
type SlowClass struct {
	Name      string  `json:"name"` // as in "QOS low"
	OthersP95 float64 `json:"others_p95_seconds"`
}

// slowClassOf returns nil unless a plan adds nodes for a p95 wait that only one class has missed, and has no other condition.
func (s *steps) slowClassOf(p *Plan) *SlowClass {
	addsNodes := p.hasOnlyOptions() || p.Kind == Buy || p.Kind == ChangeAndBuy
	isConditional := p.WhatIf != nil || p.Burst != nil || p.Shift != nil
	if !addsNodes || isConditional || p.Metric != record.MetricOf("p95") {
		return nil
	}
	name, othersP95 := s.audit.SlowClass()
	if name == "" || !s.isMetBy(othersP95) {
		return nil
	}
	return &SlowClass{name, othersP95}
}

// withSlowClass makes the decision conditional on the SlowClass, if the plan has one.
func (s *steps) withSlowClass(p *Plan) string {
	if p.SlowClass == nil {
		return p.Decision
	}
	return "Buy nothing unless " + p.SlowClass.Name + " must meet " + s.namedTarget(p) + " too: the other jobs do, with a real p95 wait of " +
		tableprint.Rounded(p.SlowClass.OthersP95) + ". If it must, " + asClause(p.Decision)
}

// namedTarget spells out a target that the user has not given.
func (s *steps) namedTarget(p *Plan) string {
	if p.DefaultTarget {
		return s.target(p)
	}
	return "the target"
}
