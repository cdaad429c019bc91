package runner

import (
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
)

// Package site decides which quotas a larger cluster gets. This file tells it what it must know of a sweep, and warns if the
// quotas stay fixed.

// AddsGPUs reports whether some values of --vary give a scenario more GPUs. It is false for invalid values, which the plan
// reports.
func AddsGPUs(e *study.Evaluator, axes []string) bool {
	sizes, invalid := matrix.StudyOf(e.Base, e.Dir, axes)
	return invalid == nil && AxesAddGPUs(e, sizes.Axes)
}

// AxesAddGPUs is AddsGPUs for the axes of a study.
func AxesAddGPUs(e *study.Evaluator, axes []matrix.Axis) bool {
	today, _, invalid := e.Resolve(nil)
	if invalid != nil {
		return false
	}

	for _, axis := range axes {
		for _, point := range slices.Backward(axis.Points) { // the largest is usually last
			set, _, invalid := resize(e, point.Set)
			if invalid != nil {
				continue
			}
			resized, _, invalid := e.Resolve(set)
			if invalid == nil && resized.OwnedGPUs() > today.OwnedGPUs() {
				return true
			}
		}
	}
	return false
}

// givePoolsSameQuotas lets the quotas of every cell count the largest pools, if those of any cell count its own.
func (p *Plan) givePoolsSameQuotas() error {
	var all []file.RentedPool
	for _, v := range p.variants {
		if v.quotasCountPools {
			all = append(all, v.pools...)
		}
	}
	slices.SortStableFunc(all, func(a, b file.RentedPool) int { return b.Max - a.Max })

	for _, v := range p.variants {
		pools := scenario.WithLargestPools(v.pools, all)
		if reflect.DeepEqual(pools, v.pools) {
			continue
		}
		larger, err := file.Set("the sweep", "rented", file.Block(pools))
		if err != nil {
			return err
		}
		v.set = append(slices.Clip(v.written), larger)
		if err := v.describe(p.evaluator); err != nil {
			return err
		}
	}
	return nil
}
