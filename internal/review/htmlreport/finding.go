package htmlreport

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/report"
)

const wasted, unfinished = "window.wasted_gpu_hours", "jobs.unfinished"

// sample is one run of a scenario.
type sample struct {
	policy string
	seed   uint64
	values metrics.Values
}

// series is runs that differ in their seed.
type series []sample

// numbers returns the values of a metric, with +Inf for never and without undefined ones.
func (s series) numbers(name string) (all []float64) {
	m, _ := metrics.Lookup(name)
	for _, run := range s {
		if v, ok := run.values.Get(name); ok {
			all = append(all, v)
		} else if m.Infinite(run.values) {
			all = append(all, math.Inf(1))
		}
	}
	return all
}

// median is NaN if the metric is undefined.
func (s series) median(name string) float64 {
	if all := s.numbers(name); all != nil {
		return stats.Median(all)
	}
	return math.NaN()
}

func (s series) name() string { return s[0].policy }

// groupBy keeps the order of first occurrence.
func groupBy[T any, K comparable](all []T, key func(T) K) (groups [][]T) {
	at := map[K]int{}
	for _, x := range all {
		k := key(x)
		if _, ok := at[k]; !ok {
			at[k], groups = len(groups), append(groups, nil)
		}
		groups[at[k]] = append(groups[at[k]], x)
	}
	return groups
}

// rank orders policies by waste. It sets apart those whose window ends early with work undone,
// since their waste stops being counted.
func rank(samples []sample) (ranked, stopped []series) {
	var all []series
	for _, g := range groupBy(samples, func(s sample) string { return s.policy }) {
		all = append(all, g)
	}
	slices.SortStableFunc(all, func(a, b series) int { return cmp.Compare(a.median(wasted), b.median(wasted)) })
	for _, s := range all {
		if slices.ContainsFunc(all, func(o series) bool {
			return o.median(unfinished) < s.median(unfinished) && o.median("window.seconds") > s.median("window.seconds")
		}) {
			stopped = append(stopped, s)
		} else {
			ranked = append(ranked, s)
		}
	}
	return ranked, stopped
}

// winners names the policies that share the least waste.
func winners(samples []sample) (names []string) {
	ranked, _ := rank(samples)
	for _, s := range ranked {
		if s.median(wasted) == ranked[0].median(wasted) {
			names = append(names, s.name())
		}
	}
	return names
}

// findings compares the policies of one scenario in sentences.
func findings(samples []sample, currency string, tenants []report.Group) []string {
	ranked, stopped := rank(samples)
	best, tied := ranked[0], winners(samples)
	out := []string{leastWaste(ranked, tied, currency)}
	var unranked []string
	for _, s := range stopped {
		unranked = append(unranked, s.name()+" ("+jobs(s.median(unfinished))+")")
	}
	if unranked != nil {
		out = append(out, "Not ranked, because a shorter window with more jobs unfinished hides waste: "+few(unranked)+".")
	}
	if n := best.median(unfinished); n > 0 {
		sentence := fmt.Sprintf("%s leaves %s unfinished", best.name(), jobs(n))
		fewest := slices.MinFunc(ranked, func(a, b series) int { return cmp.Compare(a.median(unfinished), b.median(unfinished)) })
		if fewest.median(unfinished) < n {
			sentence += fmt.Sprintf(", and %s %s", fewest.name(), jobs(fewest.median(unfinished)))
		} else if len(ranked) > 1 {
			sentence += "; none of the others leaves fewer"
		}
		out = append(out, sentence+".")
	}
	if len(ranked) > 1 {
		out = append(out, whoWaits(best, ranked[1:], tenants))
	}
	const slowdown = "allreduce_slowdown.mean"
	gap := func(s series) float64 { return s.median(slowdown) - best.median(slowdown) }
	byGap := func(a, b series) int { return cmp.Compare(gap(a), gap(b)) }
	other := slices.MinFunc(ranked, byGap)
	if gap(other) > -0.05 { // none is clearly faster
		other = slices.MaxFunc(ranked, byGap)
	}
	if math.Abs(gap(other)) >= 0.05 {
		out = append(out, fmt.Sprintf("Waste leaves out slow communication: the mean all-reduce slowdown is %.2f× under %s and %.2f× under %s.",
			best.median(slowdown), best.name(), other.median(slowdown), other.name()))
	}
	return append(out, seedAgreement(samples, best))
}

// few lists words, and only counts those after the third.
func few(words []string) string {
	if len(words) > 3 {
		words = append(words[:3:3], fmt.Sprintf("%d more", len(words)-3))
	}
	return text.List(words)
}

func jobs(n float64) string {
	return tableprint.Decimal(n) + text.Plural(int(math.Ceil(n)), " job", " jobs")
}

func hours(v float64) string {
	if v > 0 && v < 0.005 {
		return "under 0.01"
	} else if v > 0 && v < 1 {
		return text.Number(v, 2)
	}
	return text.Number(v, 1)
}

func leastWaste(ranked []series, tied []string, currency string) string {
	best := ranked[0]
	least, verb := best.median(wasted), text.Plural(len(tied), "wastes least:", "waste least:")
	if len(tied) == len(ranked) {
		verb = text.Plural(len(tied), "wastes", "waste the same:")
	}
	s := fmt.Sprintf("%s %s %s GPU-hours", few(tied), verb, hours(least))
	if capacity := best.median("window.gpu_hours.capacity"); len(best) > 1 {
		s += fmt.Sprintf(" at the median of %d seeds", len(best))
	} else if capacity > 0 && len(tied) == 1 {
		s += ", " + tableprint.Percent(least, capacity) + " of capacity"
	}
	shown := []series{best}
	var less []string
	for i, other := range ranked[len(tied):] {
		if more := other.median(wasted); i == 0 || i == len(ranked)-len(tied)-1 {
			less = append(less, fmt.Sprintf("%s (%s) less than %s", hours(more-least), tableprint.Percent(more-least, more), other.name()))
			shown = append(shown, other)
		}
	}
	if len(less) == 2 {
		less[0], less[1] = less[0]+", the next best,", less[1]+", the worst"
	}
	if less != nil {
		s += ". That is " + text.List(less)
	}
	var costs []string
	for _, o := range shown {
		if c := o.median("cost.wasted"); !math.IsNaN(c) {
			costs = append(costs, strings.TrimSpace(text.Number(c, 2)+" "+currency)+" under "+o.name())
		}
	}
	if costs != nil {
		s += ". The waste costs " + text.List(costs)
	}
	return s + "."
}

// whoWaits names the gang sizes and tenants whose p95 wait is shorter under another policy.
func whoWaits(best series, others []series, tenants []report.Group) string {
	type loss struct {
		text    string
		seconds float64
	}
	var losses []loss
	compare := func(who string, p95 func(series) float64) {
		other := slices.MinFunc(others, func(a, b series) int { return cmp.Compare(p95(a), p95(b)) })
		if own, least := p95(best), p95(other); own > 1.05*least && waitText(own) != waitText(least) {
			losses = append(losses, loss{fmt.Sprintf("%s (%s against %s under %s)", who, waitText(own), waitText(least), other.name()), own - least})
		}
	}
	for k := range metrics.NumSizes {
		compare("jobs of "+metrics.SizeLabel(k), func(s series) float64 { return s.median("wait." + metrics.SizeName(k) + ".p95_seconds") })
	}
	who := "gang size"
	for _, g := range tenants {
		who = "gang size or tenant"
		compare("tenant "+cmp.Or(g.Name, "(none)"), func(s series) float64 {
			w := g.Runs[slices.IndexFunc(g.Runs, func(w report.GroupWaits) bool { return w.Policy == s.name() })]
			return *cmp.Or(w.P95, new(math.Inf(1)))
		})
	}
	if losses == nil {
		return fmt.Sprintf("No %s has a p95 wait more than 5%% longer under %s than under the others ranked.", who, best.name())
	}
	slices.SortStableFunc(losses, func(a, b loss) int { return cmp.Compare(b.seconds, a.seconds) })
	var parts []string
	for _, l := range losses {
		parts = append(parts, l.text)
	}
	return fmt.Sprintf("Under %s the p95 wait is longer for %s.", best.name(), few(parts))
}

func waitText(seconds float64) string {
	if math.IsInf(seconds, 1) {
		return "never started"
	}
	return tableprint.Duration(seconds)
}

func seedAgreement(samples []sample, best series) string {
	seeds := groupBy(samples, func(s sample) uint64 { return s.seed })
	if len(seeds) == 1 {
		return "This is one seed, so it does not show whether seeds agree. A sweep over seeds does."
	}
	if seeds = slices.DeleteFunc(seeds, func(g []sample) bool { return len(g) < 2 }); len(seeds) == 0 {
		all := best.numbers(wasted)
		return fmt.Sprintf("Over the seeds its waste ranges from %s to %s GPU-hours.", hours(slices.Min(all)), hours(slices.Max(all)))
	}
	if !slices.ContainsFunc(seeds, func(g []sample) bool { return !slices.Contains(winners(g), best.name()) }) {
		return fmt.Sprintf("The seeds agree: nothing wastes less than %s on any of the %s.", best.name(), text.Count(len(seeds), "seed"))
	}
	return "The seeds disagree. " + tally(seeds, "seed")
}

// tally counts the comparisons in which each policy wastes least.
func tally(comparisons [][]sample, noun string) string {
	var all, parts []string
	for _, samples := range comparisons {
		all = append(all, winners(samples)...)
	}
	wins := groupBy(all, func(name string) string { return name })
	slices.SortStableFunc(wins, func(a, b []string) int { return len(b) - len(a) })
	for _, w := range wins {
		parts = append(parts, fmt.Sprintf("%s in %d", w[0], len(w)))
	}
	s := fmt.Sprintf("Of %s, the least waste is under %s", text.Count(len(comparisons), noun), few(parts))
	if len(all) > len(comparisons) {
		s += ", ties included"
	}
	return s + "."
}
