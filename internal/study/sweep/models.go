package sweep

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file has what a review says of a cluster with several GPU models.

// models describes today's cluster or, if the sweep lacks that, Base.
func (r *Review) models() answer.Models {
	today := r.baseline
	if today == nil && slices.ContainsFunc(r.Base.cells, r.grid.IsToday) && hasToday(r.scenario) {
		today = r.Base
	}
	if today == nil {
		return answer.Models{Loads: r.Base.ModelLoads(), Row: "under " + r.Base.Name}
	}

	m := answer.ModelsOfBase(today.ModelLoads(), false)
	if r.Policy() != nil && !r.advises() {
		m.Row += " under " + r.Policy().Label(r.Base)
	}
	return m
}

// resizedModel returns the only GPU model in whose number the sizes differ, or "".
func (r *Review) resizedModel() string {
	today := cmp.Or(r.baseline, r.Base)
	before := today.ModelLoads()
	if before == nil {
		return ""
	}

	var models []string
	for _, s := range r.Setups {
		if s.gpus() != today.gpus() {
			own := s.ModelLoads()
			models = lists.AppendNew(models, cmp.Or(own.Resized(before), before.Resized(own))) // the latter if s has none left
		}
	}
	if len(models) != 1 {
		return ""
	}
	return models[0]
}

// busyOfResized returns the busy share of the resizedModel, or nil without one.
func (r *Review) busyOfResized() *Measure {
	model := r.resizedModel()
	if model == "" {
		return nil
	}

	m := *busy
	m.Heading, m.Title = size.BusyHeading(model), "busy share of the "+model+" GPUs"
	m.Values = func(s *Setup) []float64 {
		if load := s.ModelLoads().Named(model); load != nil && load.GPUs > 0 {
			return []float64{load.Busy()}
		}
		return nil
	}
	return &m
}

// busyClause quotes the resizedModel, unless the setup has none of its nodes left.
func (r *Review) busyClause(s *Setup) string {
	use := size.ModelUse{ModelLoads: s.ModelLoads()}
	if m := r.busyOfResized(); m != nil && m.Values(s) != nil {
		use.ResizedModel = r.resizedModel()
	}
	return use.BusyClause(busy.Mean(s))
}
