package workload

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// resampleDays fills each day of each tenant with the jobs of a day that the seed draws. Jobs that are
// there from the start, and those of an incomplete last day, stay as they are.
func resampleDays(jobs *joblist.List, seed uint64, r *stage.Report) *joblist.List {
	p, submitted := decode.At("workload", "resample"), demand.ArrivalsOf(jobs)
	days := submitted.Period() / demand.Day
	if days < 2 {
		r.Fail(p, "the jobs are submitted within %s: expected two days or more to draw from", file.Duration(submitted.Last-submitted.First))
		return jobs
	}
	// A day is replaced by one that is a multiple of step away.
	step, drawn := int64(7), "the same weekday"
	if days < 2*step {
		step, drawn = 1, "any day, since the log is too short to keep weekdays"
	}
	type tenantDay struct {
		tenant string
		day    int64
	}
	targets, seen := map[tenantDay][]int64{}, map[string]bool{}
	draw := func(tenant string) {
		for day := range days {
			choices := (days - day%step + step - 1) / step
			h := rng.Hash(seed, rng.Resample, rng.StableID(tenant, day), 1)
			source := tenantDay{tenant, day%step + step*int64(rng.Below(h, uint64(choices)))}
			targets[source] = append(targets[source], day)
		}
	}
	out := &joblist.List{}
	for _, j := range jobs.All() {
		day := (j.Submit - submitted.First) / demand.Day
		if !demand.Arrives(j) || day >= days {
			out.Append(j)
			continue
		}
		if !seen[j.Tenant] {
			seen[j.Tenant] = true
			draw(j.Tenant)
		}
		for _, target := range targets[tenantDay{j.Tenant, day}] {
			out.Append(movedCopy(j, fmt.Sprintf("%s@%d", j.ID, target), j.Submit+(target-day)*demand.Day))
		}
		if !withinLimit(p, limits.Jobs, int64(out.Len()), r) {
			return jobs
		}
	}
	if out.Len() == 0 {
		r.Fail(p, "seed %d draws only days without jobs: expected a log with jobs on most days", seed)
		return jobs
	}
	limitPods(out, r)
	r.Assume("resampled-days", "the seed draws each day of each tenant from %s", drawn)
	out.Sort()
	return out
}

// movedCopy returns a job with a suffix on its name and another submission. No wait was recorded for that.
func movedCopy(j *workloads.Job, id string, submit int64) *workloads.Job {
	c := *j
	c.ID, c.Submit, c.RecordedWait = id, submit, 0
	c.Conditions = j.Conditions.ForCopy(strings.TrimPrefix(id, j.ID))
	c.Restarts = slices.Clone(j.Restarts)
	for k := range c.Restarts {
		c.Restarts[k].Time = max(0, c.Restarts[k].Time+submit-j.Submit)
	}
	return &c
}
