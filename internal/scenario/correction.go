package scenario

import (
	"maps"
	"regexp"
	"slices"
)

// Correction is what [`backtest --out`](../guides/backtest.md) has learned of a log. It changes
// no run; `size` shows corrected waits beside the simulated ones.
type Correction struct {
	Policy string `yaml:"policy,required"` // under which the factors were fitted
	// `all`, or a size class such as `gpus_2_8`: its factors
	Factors map[string]WaitFactors `yaml:"factors,required"`
}

// WaitFactors are recorded over simulated waits, with ten minutes added to each.
type WaitFactors struct {
	Mean float64 `yaml:"mean,required,positive"`
	P90  float64 `yaml:"p90,required,positive"`
}

// AllSizes is the key of Correction.Factors that covers every job.
const AllSizes = "all"

var sizeClassName = regexp.MustCompile(`^gpus_\d+(_\d+)?$`)

func (r *resolver) resolveCorrection() {
	c := r.File.Correction
	if c == nil {
		return
	}
	p := at("correction", "factors")
	for _, name := range slices.Sorted(maps.Keys(c.Factors)) {
		if name != AllSizes && !sizeClassName.MatchString(name) {
			r.fail(p.To(name), "expected all, or a size class such as gpus_2_8")
		}
	}
	all, ok := c.Factors[AllSizes]
	if !ok {
		r.fail(p, "expected an entry all, which applies where a size class has none")
		return
	}
	r.out.Correction = c
	r.assume("waits are as simulated; in a backtest under %s, the recorded mean wait was %.2f times the simulated one", c.Policy, all.Mean)
}
