package ranking

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// gpus returns the GPU models of a candidate, or nil if they have no names or a release stored its runs.
func (c *Candidate) gpus() *metrics.GPUs {
	if setup := c.Runs[0].Setup; setup != nil {
		return setup.GPUs
	}
	return nil
}

func (c *Candidate) hasSpeeds() bool { return c.Runs[0].Setup.HasSpeeds() }

// LacksSpeeds reports whether a ranking of some candidates would compare GPU models of unknown speed.
func LacksSpeeds(candidates []Candidate) bool { return lackOfSpeeds(candidates) != "" }

// HasUnknownSpeeds reports whether that is why a finding has no ranking.
func HasUnknownSpeeds(f *Finding) bool { return f.unknownSpeeds != "" }

// lackOfSpeeds returns the finding on candidates that compare GPU models of unknown speed, or "".
func lackOfSpeeds(candidates []Candidate) string {
	for i := range candidates {
		for k := range i {
			a, b := candidates[k].gpus(), candidates[i].gpus()
			if a == nil || b == nil || comparableGPUs(a, b) {
				continue
			}
			both := maps.Clone(a.ByModel)
			maps.Copy(both, b.ByModel)
			models := slices.Sorted(maps.Keys(both))
			if a.Speeds || b.Speeds {
				return "There is no winner, because the scenarios do not take the durations to be measured on the same GPU model. " +
					"Give all of them the same reference.gpuModel, and speeds."
			}
			return fmt.Sprintf("gangplan cannot compare the GPU models %s without their speeds: jobs are assumed to run equally fast on each. "+
				"State them in the scenario, as in reference: {gpuModel: %s} and speeds: {%s: 1, %s: 2}.",
				few(models), models[0], models[0], models[len(models)-1])
		}
	}
	return ""
}

// comparableGPUs reports whether the difference between two clusters is known without a guess at a speed.
func comparableGPUs(a, b *metrics.GPUs) bool {
	if a.Speeds || b.Speeds {
		isExplicit := a.Speeds && b.Speeds // without a reference, the log names the model of every job
		return a.MeasuredOn == b.MeasuredOn && (isExplicit || a.MeasuredOn != "")
	}

	// More of the same models is a matter of size. More of one and less of another is a matter of speed.
	var more, less bool
	for model, gpus := range a.ByModel {
		other, inBoth := b.ByModel[model]
		if !inBoth {
			return false
		}
		more, less = more || gpus > other, less || gpus < other
	}
	return len(a.ByModel) == len(b.ByModel) && !(more && less)
}

// sameMeasuredWork is for two candidates of which one has speeds, so that their GPU-hours differ for the same jobs.
func sameMeasuredWork(a, b *metrics.Run) bool {
	if a.Seed != b.Seed || a.Setup == nil || b.Setup == nil || a.Setup.GPUs == nil || b.Setup.GPUs == nil {
		return true
	}
	x, y := a.Setup.GPUs.MeasuredHours, b.Setup.GPUs.MeasuredHours
	return max(x, y)-min(x, y) <= outrightShare*max(x, y)
}

// runTimes gives the completion times if the candidates run their jobs at different speeds, which no delay shows.
func (f *Finding) runTimes() string {
	const work, completion = "work.submitted_gpu_hours", "jct.mean_seconds"
	if f.Outcome == Unranked || !slices.ContainsFunc(f.all, (*Candidate).hasSpeeds) {
		return ""
	}
	byWork := func(a, b *Candidate) int { return cmp.Compare(a.amount(work), b.amount(work)) }
	fast, slow := slices.MinFunc(f.best, byWork), slices.MaxFunc(f.best, byWork)
	if fastest := slices.MinFunc(f.all, byWork); fastest.amount(work) < (1-outrightShare)*fast.amount(work) {
		fast = fastest
	}
	if fast.amount(work) >= (1-outrightShare)*slow.amount(work) {
		return ""
	}
	return fmt.Sprintf("Delays leave out the speed of the GPUs: from submission to end, the average job takes %s under %s and %s under %s.",
		rounded(fast, completion), fast.Name, rounded(slow, completion), slow.Name)
}

// cheapestModel compares the GPU models of a trade-off, whose headline may name two sizes of one model. Among the
// candidates with the least delay, it gives the cheapest and the cheapest with other models.
func (f *Finding) cheapestModel() string {
	if f.Outcome != TradeOff || !slices.ContainsFunc(f.best, (*Candidate).hasSpeeds) {
		return ""
	}
	var leading []*Candidate
	for _, c := range f.best {
		against := compared(f.best[0], c)
		_, priced := c.hourlyCost()
		if priced && c.gpus() != nil && against.Winner != A && !against.conflicts() {
			leading = append(leading, c)
		}
	}
	slices.SortStableFunc(leading, func(a, b *Candidate) int {
		x, _ := a.hourlyCost()
		y, _ := b.hourlyCost()
		return cmp.Compare(x, y)
	})
	modelsOf := func(c *Candidate) []string { return slices.Sorted(maps.Keys(c.gpus().ByModel)) }
	for _, other := range leading {
		cheapest := leading[0]
		if other.CostsMoreThan(cheapest) && !slices.Equal(modelsOf(other), modelsOf(cheapest)) {
			return fmt.Sprintf("Of those with the least delay, %s has the cheapest cluster: %s, against %s under %s.",
				cheapest.Name, cheapest.Cluster(), other.Cluster(), other.Name)
		}
	}
	return ""
}
