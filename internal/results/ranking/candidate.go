package ranking

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A Candidate is one way to run the jobs: a policy, a setting or a cluster.
type Candidate struct {
	Name string
	Runs []*metrics.Run // one for each seed
	// Setting names its values on the axes of a sweep, without the policy. Outside a sweep it is "".
	Setting string
	// Sweep is nil unless the candidate is a cell of a sweep.
	Sweep CellNamer
	Origin

	// NamedByLabel is that of metrics.Setup, for a caller whose runs do not store it.
	NamedByLabel bool
	// StepChanges are those that the label of a step or a recommendation names. It is nil for any other row.
	StepChanges []string
	// IsRecommendedRow marks the row with the recommended changes, if that is no step.
	IsRecommendedRow bool

	givenName string     // which AsSchedulers has replaced, or ""
	plain     *Candidate // of which this is the Packed row, or nil
	isSetting bool       // its Name is that of no scheduler
	isQuoted  bool       // its Name is a word that the user has chosen, which a sentence could take for one of its own

	// IsStopped says that a sweep has given each job one attempt, because nearly no gang can meet the readiness timeout.
	IsStopped bool
}

// A CellNamer names the cells of a sweep.
type CellNamer interface {
	// Where tells some candidates from the rest of all, as "under Kueue with a timeout of 1m". A nil all is the whole sweep.
	// It returns "" if one of them is no cell, or if a list of their names does as well.
	Where(some, all []*Candidate) string
}

// ByPolicy makes a candidate of the runs of each policy label, in the order of their first runs.
func ByPolicy(runs []metrics.Run) (candidates []Candidate) {
	var all []*metrics.Run
	for i := range runs {
		all = append(all, &runs[i])
	}
	for _, own := range lists.GroupBy(all, func(r *metrics.Run) string { return r.Policy }) {
		candidates = append(candidates, Candidate{Name: own[0].Policy, Runs: own})
	}
	return AsSchedulers(candidates)
}

// mean averages a metric over the seeds that have it.
func (c *Candidate) mean(metric string) (float64, bool) {
	values := valuesOf(metric, c.Runs)
	return stats.Mean(values), values != nil
}

// valuesOf returns a metric's value in each run that has one.
func valuesOf(metric string, runs []*metrics.Run) (values []float64) {
	for _, r := range runs {
		if v, ok := metrics.RankedValues(r).Get(metric); ok {
			values = append(values, v)
		}
	}
	return values
}

// Amount is the mean of a metric over the seeds, or 0 if none has it.
func (c *Candidate) Amount(metric string) float64 {
	v, _ := c.mean(metric)
	return v
}

// observations returns a metric's value in each replay of some runs.
func observations(metric string, runs ...*metrics.Run) (values []float64) {
	for _, r := range runs {
		for _, replay := range metrics.RankedByReplay(r) {
			if v, ok := replay.Get(metric); ok {
				values = append(values, v)
			}
		}
	}
	return values
}

// measured reports whether all runs have the metrics of the ranking.
func (c *Candidate) measured() bool { return len(valuesOf("work.jobs", c.Runs)) == len(c.Runs) }

// rankable reports whether the outcome of every job is known.
func (c *Candidate) rankable() bool {
	return c.measured() && c.Amount("work.endless_jobs") == 0 && !c.hasUnknownJobs()
}

func (c *Candidate) hasUnknownJobs() bool {
	return slices.ContainsFunc(observations("work.unknown_jobs", c.Runs...), func(n float64) bool { return n > 0 })
}

// hourlyCost is the price of the candidate's cluster for an hour, and false without prices.
func (c *Candidate) hourlyCost() (float64, bool) {
	if c.rents() {
		return c.mean(metrics.CostPerHour)
	}
	cost, priced := c.mean("cost.capacity")
	seconds := c.Amount("window.seconds")
	return cost / seconds * 3600, priced && seconds > 0
}

// CostsMoreThan compares clusters by their prices or, without prices, by their GPUs.
func (c *Candidate) CostsMoreThan(other *Candidate) bool {
	if c.rents() || other.rents() {
		return c.paysMoreThan(other)
	}
	if c.hasDeliveriesOf(other) {
		return false
	}
	const rounding = 1.000001
	own, ownPriced := c.hourlyCost()
	others, otherPriced := other.hourlyCost()
	if ownPriced && otherPriced && Currency(c.Runs[0]) == Currency(other.Runs[0]) {
		return own > others*rounding
	}
	return c.Amount("gpus.capacity") > other.Amount("gpus.capacity")
}

// hasDeliveriesOf reports whether two candidates own the same nodes at the same times. Their mean GPUs and costs can
// still differ, by the lengths of their runs.
func (c *Candidate) hasDeliveriesOf(other *Candidate) bool {
	return c.setup().Deliveries != "" && c.setup().Deliveries == other.setup().Deliveries
}

// hasWorkDelay is false if no finished job used a GPU.
func (c *Candidate) hasWorkDelay() bool { return c.has(metrics.WorkDelay) }

// Currency returns that of a run's prices, or "".
func Currency(r *metrics.Run) string {
	if r.Cost == nil {
		return ""
	}
	return r.Cost.Currency
}

// meanText writes the mean of a metric, or a dash if no run has it.
func (c *Candidate) meanText(metric string, format func(float64) string) string {
	if v, ok := c.mean(metric); ok {
		return format(v)
	}
	return tableprint.None
}

func (c *Candidate) has(metric string) bool { return valuesOf(metric, c.Runs) != nil }

// byAmount orders candidates by their mean of a metric.
func byAmount(metric string) func(a, b *Candidate) int {
	return func(a, b *Candidate) int { return cmp.Compare(a.Amount(metric), b.Amount(metric)) }
}

// Observations returns a metric in each replay or, if replays do not keep it, in each seed. It is nil if the metric is unknown.
func (c *Candidate) Observations(metric string) []float64 {
	if waits := c.replayedWaits(metric); waits != nil {
		return waits
	}
	if replayed := observations(metric, c.Runs...); replayed != nil && c.has(metric) {
		return replayed
	}
	return valuesOf(metric, c.Runs)
}

// replayedWaits returns a wait in each replay of each seed. It is nil unless every seed has it in several replays.
func (c *Candidate) replayedWaits(metric string) (seconds []float64) {
	for _, r := range c.Runs {
		ofSeed := r.WaitByReplay(metric)
		if ofSeed == nil {
			return nil
		}
		seconds = append(seconds, ofSeed...)
	}
	return seconds
}

// MonthlyCost is the price of the candidate's cluster for 30 days, and false without prices.
func (c *Candidate) MonthlyCost() (float64, bool) {
	cost, isPriced := c.hourlyCost()
	return cost * metrics.HoursOfMonth, isPriced
}
