package workload

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// This file decides when the copies of a listed job are submitted.

// withCounts gives the entries with random arrivals and no count the copies of madeUpPeriod. It does not change its argument.
func withCounts(entries []file.Job) []file.Job {
	lacksCount := func(j file.Job) bool { return j.Arrivals == file.RandomArrivals && j.Count == 0 && j.SubmitEvery > 0 }
	if !slices.ContainsFunc(entries, lacksCount) {
		return entries
	}

	entries = slices.Clone(entries)
	for i := range entries {
		if gap := int64(entries[i].SubmitEvery); lacksCount(entries[i]) {
			entries[i].Count = int(max(1, min((madeUpPeriod+gap/2)/gap, 1<<31-1)))
		}
	}
	return entries
}

// checkArrivals reports whether submissionsOf can be given an entry.
func checkArrivals(p decode.Path, j *file.Job, r *stage.Report) bool {
	isRandom := stage.Enum(r, p.To("arrivals"), j.Arrivals, []string{"regular", file.RandomArrivals}, false, true)
	count := int64(max(1, j.Count))
	switch {
	case isRandom && j.SubmitEvery == 0:
		r.Fail(p.To("submitEvery"), "random arrivals need a mean gap above 0: give one such as submitEvery: 2h")
		return false
	case j.SubmitEvery != 0 && j.Count == 0:
		r.Fail(p.To("submitEvery"), "expected count beside it")
	case int64(j.SubmitEvery) > workloads.MaxTime/count:
		r.Fail(p.To("submitEvery"), "%s: the last of %d jobs would be submitted after more than 100 years", j.SubmitEvery, count)
		return false
	}
	return true
}

// submissionsOf returns the ns from an entry's submit to each of its copies, in order.
//
// Random arrivals are a Poisson process conditioned on the number of jobs, as those of a mix are. Such times are
// uniform over the period, so every seed has the stated demand, and the draws need only integers.
func submissionsOf(j *file.Job, seed uint64) []int64 {
	times := make([]int64, max(1, j.Count))
	gap := int64(j.SubmitEvery)
	if j.Arrivals != file.RandomArrivals {
		for k := range times {
			times[k] = int64(k) * gap
		}
		return times
	}

	const millisecond = 1e6 // the resolution of a converted trace
	entry := rng.StableID(j.ID, 0)
	period := uint64(gap) * uint64(len(times)) / millisecond
	for k := range times {
		times[k] = int64(rng.Below(rng.Hash(seed, rng.Arrival, entry, uint64(k)), period)) * millisecond
	}
	slices.Sort(times)
	return times
}
