package compare

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

const (
	clearFactor    = 1.5
	harmfulSeconds = 3600
	// clearHeldShare is the share of the jobs' GPU-hours below which a rise of held GPU-hours is not worth a word.
	clearHeldShare = 0.001
)

// risesClearly reports whether a measure rises by half, and by at least an amount.
func risesClearly(m gate.Measure, least float64) bool {
	return m.Rise() > 0 && m.Rise() >= least && *m.After >= clearFactor**m.Before
}

// isHarmful reports whether the delay of a queue, priority, tenant or size class fails the gate, whatever the others gain.
func isHarmful(delay gate.Measure) bool {
	return delay.Trend == gate.Worsened && risesClearly(delay, harmfulSeconds)
}

// priorities compares the jobs of each priority, the highest first. It returns nil if priorities form no groups.
func (f *fates) priorities() (all []gate.Priority) {
	values, groups := lists.Keyed(f.ofJob, func(m fate) int32 { return f.before.Configs[m.seed].Template(m.job).Priority })
	if len(values) < 2 || len(values) > tier.MaxPriorities {
		return nil
	}
	tiers := hardware.Of(f.before.Configs[0]).Tiers
	for _, value := range values {
		members := groups[value]
		_, delay, _ := f.rank(members)
		all = append(all, gate.Priority{Value: value, Tier: tiers.At(value).Name(), Delay: delay, Harmed: isHarmful(delay),
			Wait: gate.Measure{Before: f.before.meanWait(members), After: f.after.meanWait(members)}})
	}
	slices.SortFunc(all, func(a, b gate.Priority) int { return cmp.Compare(b.Value, a.Value) })
	return all
}

// outsideGainingQueues leaves out the queues in which some jobs newly run, since those may delay the others there.
func (f *fates) outsideGainingQueues() []fate {
	gains := map[string]bool{}
	for _, m := range f.ofJob {
		gains[m.queue] = gains[m.queue] || m.isGained
	}
	return lists.Filter(f.ofJob, func(m fate) bool { return !gains[m.queue] })
}

// sizes compares the jobs of each size class, the smallest first. It returns nil if all jobs are in one.
func (f *fates) sizes() (all []gate.Size) {
	judged := f.outsideGainingQueues()
	classes, groups := lists.Keyed(judged, func(m fate) int { return metrics.SizeClass(f.before.Configs[m.seed].Template(m.job).TotalGPUs()) })
	if len(classes) < 2 {
		return nil
	}
	slices.Sort(classes)
	for _, class := range classes {
		_, delay, _ := f.rank(groups[class])
		all = append(all, gate.Size{Name: metrics.SizeName(class), Label: metrics.SizeLabel(class), Delay: delay, Harmed: isHarmful(delay)})
	}
	return all
}

// holdsClearlyMore judges the GPU-hours that incomplete gangs hold.
func (f *fates) holdsClearlyMore(held gate.Measure) bool {
	work := lists.Sum(lists.Map(f.ofJob, func(m fate) float64 { return m.gpuHours })) / float64(len(f.after.Jobs))
	return risesClearly(held, max(1, clearHeldShare*work))
}

// interventions compares how often gangs block each other. Random ties cause a rare collision under any settings, so
// it is worse only if four runs in five newly have one, which chance does less than once in a hundred times,
// or if every run has more and the mean rises by half.
func interventions(before, after *Version) gate.Measure {
	was, is := before.counts(metrics.Interventions), after.counts(metrics.Interventions)
	m := gate.Measure{Before: new(stats.Mean(was)), After: new(stats.Mean(is)), Trend: gate.Steady}
	blocked := lists.Filter(is, func(n float64) bool { return n > 0 })
	isNew := slices.Max(was) == 0 && 5*len(blocked) >= 4*len(is)
	isMoreFrequent := slices.Max(was) < slices.Min(is) && risesClearly(m, 1)
	if isNew || isMoreFrequent {
		m.Trend = gate.Worsened
	}
	return m
}
