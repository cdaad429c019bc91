package ranking

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// gpus returns the GPU models of a candidate, or nil if they have no names.
func (c *Candidate) gpus() *metrics.GPUs { return c.setup().GPUs }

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
			return fmt.Sprintf("gangplan cannot compare the GPU models %s without their speeds, so it assumes that jobs run equally fast on each. "+
				"State the speeds in the scenario, as in reference: {gpuModel: %s} and speeds: {%s: 1, %s: 2}.",
				Few(models), models[0], models[0], models[len(models)-1])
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
	return min(x, y) == 0 || max(x, y)-min(x, y) <= outrightShare*max(x, y)
}

const submittedWork, completion = "work.submitted_gpu_hours", "jct.mean_seconds"

// fasterGPUs returns the side whose GPUs need less time for the same jobs, if these also end sooner. A delay
// starts from the time that a job takes on the GPUs that it has, so it cannot show this.
func fasterGPUs(a, b *Candidate) Side {
	workA, workB := a.Amount(submittedWork), b.Amount(submittedWork)
	sameSpeed := math.Abs(workA-workB) <= outrightShare*max(workA, workB)
	if sameSpeed || !a.hasSpeeds() && !b.hasSpeeds() {
		return Neither
	}
	timeA, endsA := a.mean(completion)
	timeB, endsB := b.mean(completion)
	faster := lower(workA, workB)
	if !endsA || !endsB || !FarApart(timeA, timeB) || lower(timeA, timeB) != faster {
		return Neither
	}
	return faster
}

// speedAdvantage is for a candidate that wins by fasterGPUs alone.
func speedAdvantage(winner, other *Candidate) string {
	return fmt.Sprintf("its GPUs are faster, so the average job takes %s from submission to end, against %s under %s",
		rounded(winner, completion), rounded(other, completion), other.Name)
}

// speedAgainstDelay is for two candidates of which one has the faster GPUs, and the other is better in another measure.
func speedAgainstDelay(fast, other *Candidate, where string) string {
	better := "delays jobs less"
	if c := compared(other, fast); c.JobDelay != A && c.WorkDelay != A {
		better = "leaves less work undone"
	}
	return fmt.Sprintf("%s %s, but %s has faster GPUs, so its average job takes %s from submission to end, against %s%s.",
		other.Name, better, fast.Name, rounded(fast, completion), rounded(other, completion), where)
}

// concludesFromSpeed reports whether the conclusion has the completion times already.
func (f *Finding) concludesFromSpeed() bool {
	if f.asked == nil {
		return false
	}
	h := f.asked.Headline()
	leader, rows := h.quoted.leader(), h.quoted.Rows
	if h.trading != NoRow {
		kind, a, b := tradeOff(leader, rows[h.trading])
		return kind == speedDisagrees || kind == dearerWins && compared(a, b).bySpeedAlone()
	}
	return h.baseline != NoRow && compared(leader, rows[h.baseline]).bySpeedAlone()
}

// runTimes gives the completion times if the candidates run their jobs at different speeds, which no delay shows.
func (f *Finding) runTimes() string {
	const work = submittedWork
	if f.Outcome == Unranked || !slices.ContainsFunc(f.all, (*Candidate).hasSpeeds) || f.concludesFromSpeed() {
		return ""
	}
	byWork := byAmount(work)
	fast, slow := slices.MinFunc(f.best, byWork), slices.MaxFunc(f.best, byWork)
	if fastest := slices.MinFunc(f.all, byWork); fastest.Amount(work) < (1-outrightShare)*fast.Amount(work) {
		fast = fastest
	}
	if fast.Amount(work) >= (1-outrightShare)*slow.Amount(work) {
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
	if len(f.all) == 2 { // the conclusion names both
		return ""
	}
	var leading []*Candidate
	for _, c := range f.all {
		against := compared(f.best[0], c)
		delaysMore := against.JobDelay == A || against.WorkDelay == A || against.Undone == A
		_, priced := c.hourlyCost()
		if priced && c.gpus() != nil && !delaysMore {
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
				cheapest.Name, cluster(cheapest), cluster(other), other.Name)
		}
	}
	return ""
}
