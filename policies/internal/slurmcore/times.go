package slurmcore

import (
	"cmp"
	"fmt"
	"math"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// Horizon bounds planned times, so that sums of them cannot overflow.
const Horizon = sim.Never / 2

// After returns t + d, and at most Horizon.
func After(t, d int64) int64 { return min(t+min(d, Horizon), Horizon) }

// Requested returns the ns that a job asks for, or 0.
func Requested(j *workloads.Job) int64 { return cmp.Or(j.RequestedTime, j.TimeLimit, j.AdmittedLimit) }

// OverrunEnd returns the end to plan with for a job that is past its requested time, which is not
// enforced: as much again as it is over, and at least a sixteenth of the request.
func OverrunEnd(start, requested, now int64) int64 {
	return max(now+1, After(now, max(requested/16, now-start-requested)))
}

// AssumedTimes returns the sentence on the jobs that get the parameter defaultTime, if there are
// any. hasOther reports whether a job has a default of its own.
func AssumedTimes(cfg *sim.Config, defaultTime string, hasOther func(*workloads.Job) bool) []string {
	without := 0
	for j := range cfg.Templates() {
		if Requested(j) == 0 && !hasOther(j) {
			without++
		}
	}
	if without == 0 {
		return nil
	}
	jobs := text.Count(without, "job")
	if without == cfg.NumJobs() { // without a count, because another seed may draw another number
		jobs = "every job"
	}
	return []string{fmt.Sprintf("%s of %s (defaultTime) for %s, because your input gives none", notice.AssumesTimeLimit, defaultTime, jobs)}
}

// Halve returns 2^-x for x >= 0. math.Exp2 differs between processors in its last bit.
func Halve(x float64) float64 {
	whole, part := math.Modf(min(x, 1000))
	sum, term := 1.0, 1.0
	for n := 1.0; math.Abs(term) > 1e-17; n++ {
		term = term * part * -math.Ln2 / n
		sum += term
	}
	return math.Ldexp(sum, -int(whole))
}

// Capped returns the ns to plan with for one run of a job, if all its work would take some ns.
func Capped(v sim.View, j int32, length int64) int64 {
	if spec := hardware.SpecOf(v); spec.Cap != nil && spec.IsCapped(v.Job(j)) {
		return min(length, spec.Cap.Limit)
	}
	return length
}
