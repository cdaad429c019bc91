package tracetool

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/recorded"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Filter selects jobs.
type Filter struct {
	From, To int64    // ns; From becomes time 0, and a To of 0 is the end
	Tenants  []string // nil keeps all
	Sample   float64  // the chance of each job, in (0, 1]
	Seed     uint64
}

// Apply returns the selected jobs. It is an error if none is, or if a tenant has no job at all.
func (f *Filter) Apply(jobs *joblist.List) (*joblist.List, error) {
	if !(f.Sample > 0 && f.Sample <= 1) {
		return nil, fmt.Errorf("--sample %v: expected a share above 0 and up to 1, such as 0.1", f.Sample)
	}
	known := map[string]bool{}
	for _, template := range jobs.DistinctTemplates() {
		known[template.Tenant] = true
	}
	for _, name := range f.Tenants {
		if names := slices.Sorted(maps.Keys(known)); !known[name] {
			return nil, fmt.Errorf("--tenant %q: the trace has %s%s", name,
				cmp.Or(text.Few(names, 10), "no tenants"), text.Hint(name, names))
		}
	}
	kept := &joblist.List{}
	for _, j := range jobs.All() {
		isInWindow := j.Submit >= f.From && j.Submit < cmp.Or(f.To, math.MaxInt64)
		isDrawn := rng.Uniform(rng.Hash(f.Seed, rng.Resample, j.StableID(), 0)) < f.Sample
		if isInWindow && isDrawn && f.hasTenant(j) {
			j.Submit -= f.From
			kept.Append(j)
		}
	}
	kept.Sort()
	if kept.Len() == 0 {
		return nil, fmt.Errorf("no job is selected: the trace has %s, the last submitted at %s",
			text.Count(jobs.Len(), "job"), tableprint.Duration(float64(jobs.Job(jobs.Len()-1).Submit)/1e9))
	}
	return kept, nil
}

func (f *Filter) hasTenant(j *workloads.Job) bool {
	return f.Tenants == nil || slices.Contains(f.Tenants, j.Tenant)
}

// RunningAtFrom describes the work that From leaves out although it had not ended, or returns "".
func (f *Filter) RunningAtFrom(jobs *joblist.List) string {
	running, hours := 0, 0.0
	for _, j := range jobs.All() {
		left := runTimeAfter(j, f.From)
		if j.Submit < f.From && left > 0 && f.hasTenant(j) {
			running++
			milli := max(j.TotalGPUs(), int64(j.GPUs)*topology.Milli) // a job may have only a total
			hours += float64(milli) * float64(left) / (topology.Milli * 3600e9)
		}
	}
	if running == 0 {
		return ""
	}
	return fmt.Sprintf("--from leaves out %s that had not ended, with %s GPU-hours to go: to keep that work, "+
		"cut the log in the scenario with workload.trace.window, and set workload.start to warm", text.Count(running, "job"), text.Number(hours, 0))
}

// runTimeAfter returns the ns for which a job held its GPUs after some time, in all its attempts.
func runTimeAfter(j *workloads.Job, from int64) (left int64) {
	log := recorded.LogOf(j)
	if log.Interrupted != nil {
		for a := range log.AttemptsOf(j) {
			left += max(0, a.End()-max(from, a.Start))
		}
		return left
	}

	if j.Cancels() { // it never ran
		return 0
	}
	return min(j.Work(), log.EndOf(j)-from)
}
