package metrics

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// The waiting time of the jobs submitted in the window: all time for which they did not run, summed
// over the jobs. Each WaitCause has a further metric.
const (
	WaitingTotal         = "waiting.total_seconds"
	WaitingAfterEviction = "waiting.after_eviction_seconds"
)

// WaitingTime divides the waiting time of a run by cause. Its groups have the same metrics.
type WaitingTime struct {
	Estimated bool   `json:"estimated"` // the causes come from a sample; the totals are always exact
	Metrics   Values `json:"metrics"`   // without the causes that took no time
	// QuotaIsCluster says that jobs waited for quota although every queue may use the whole cluster.
	QuotaIsCluster bool `json:"quota_is_cluster,omitempty"`
	// GPUJobs is Metrics for the jobs with GPUs, and GPUJobCount is their number. Both are zero unless a log has other jobs too.
	GPUJobs     Values `json:"gpu_jobs,omitempty"`
	GPUJobCount int    `json:"gpu_job_count,omitempty"`
}

// RankedWaiting returns the waiting time and the number of the jobs that RankedValues covers. The run must have a WaitingTime.
func RankedWaiting(r *Run) (seconds Values, jobs float64) {
	if r.WaitingTime.GPUJobs != nil {
		return r.WaitingTime.GPUJobs, float64(r.WaitingTime.GPUJobCount)
	}
	jobs, _ = r.Metrics.Get("work.jobs")
	return r.WaitingTime.Metrics, jobs
}

// WaitCause is one part of the waiting time.
type WaitCause struct {
	Metric string
	Label  string // completes "jobs wait because"
}

// A WaitShare is a WaitCause with its share of a run's waiting time.
type WaitShare struct {
	Metric string  `json:"metric"`
	Label  string  `json:"label"`
	Share  float64 `json:"share"`
}

// WaitShares has the largest first.
type WaitShares []WaitShare

// String returns words such as "95% because too few GPUs are free".
func (shares WaitShares) String() string {
	var clauses []string
	for i, w := range shares {
		format := "%s%% because %s"
		if i == 0 {
			format = "%s%% of the waiting is because %s"
		}
		clauses = append(clauses, fmt.Sprintf(format, text.Number(100*w.Share, 0), w.Label))
	}
	return strings.Join(clauses, ", and ")
}

// waitCauseLabels is indexed by sim.WaitCause.
var waitCauseLabels = [sim.NumWaitCauses]string{
	sim.WaitStarting:       "pods are starting",
	sim.ReasonBackoff:      "they back off after an eviction",
	sim.ReasonGate:         "other pods must be ready first, or a hook holds them",
	sim.ReasonOrder:        "other jobs go first",
	sim.ReasonLatency:      "the scheduler has yet to act",
	sim.ReasonPreemption:   "victims are terminating",
	sim.ReasonInsufficient: "too few GPUs are free",
	sim.ReasonQuota:        "the queue lacks quota",
	sim.ReasonShape:        "pods do not fit the nodes with free GPUs",
	sim.ReasonTopology:     "no topology domain has room",
	sim.WaitNeverFits:      "they can never fit",
	sim.WaitDeactivated:    "they are deactivated",
	sim.WaitUserLimit:      "users have reached their limit of GPUs",
	sim.WaitLoop:           "jobs are caught in a loop of evictions",
}

// waitCauses is indexed by sim.WaitCause. The last is the time of a group that no sample fell on.
var waitCauses = func() (causes []WaitCause) {
	for c := range sim.NumWaitCauses {
		causes = append(causes, WaitCause{"waiting." + c.String() + "_seconds", waitCauseLabels[c]})
	}
	return append(causes, WaitCause{"waiting.unsampled_seconds", "no sample shows the cause"})
}()

// WaitCauses returns the causes, whose times add up to WaitingTotal. Callers must not modify them.
func WaitCauses() []WaitCause { return waitCauses }

func waitingMetrics() []Metric {
	const doc = "time for which the jobs submitted in the window did not run, summed over the jobs"
	ms := []Metric{
		{Name: WaitingTotal, Unit: "s", Better: Lower, Doc: doc},
		{Name: WaitingAfterEviction, Unit: "s", Better: Lower, Doc: doc + "; the part after their first start"},
	}
	for _, c := range waitCauses {
		ms = append(ms, Metric{Name: c.Metric, Unit: "s", Better: Lower, Doc: doc + "; the part in which " + c.Label})
	}
	return ms
}

// usageSums adds up some sim.GroupUsage.
type usageSums struct {
	ran, waited, afterStart ledger.Uint128
	counted, sampled        [sim.NumWaitCauses]ledger.Uint128
	failures                failureSums

	// Only in the sum of all groups.
	listsFailures bool // the groups get the failureCosts
	prices        *sim.Prices
}

func (s *usageSums) add(g *sim.GroupUsage) {
	s.ran.Add(g.Ran)
	s.failures.add(g)
	s.waited.Add(g.Waited)
	s.afterStart.Add(g.AfterStart)
	for c := range s.counted {
		s.counted[c].Add(g.Counted[c])
		s.sampled[c].Add(g.Sampled[c])
	}
}

func totalUsage(u *sim.Usage) *usageSums {
	all := &usageSums{}
	for _, g := range u.Groups {
		all.add(g)
	}
	return all
}

// uncounted is the waiting time whose causes only samples tell, in ns.
func (s *usageSums) uncounted() float64 {
	var counted ledger.Uint128
	for _, sum := range s.counted {
		counted.Add(sum)
	}
	if !counted.Less(s.waited) {
		return 0
	}
	rest := s.waited
	rest.Sub(counted)
	return rest.Float64()
}

// waiting divides the uncounted time in the proportions of the samples, so the causes add up to the
// exact total in every group.
func (s *usageSums) waiting() Values {
	values := Values{{Name: WaitingTotal, Number: s.waited.Float64() / 1e9}}
	add := func(name string, nanos float64) {
		if nanos > 0 {
			values = append(values, Value{Name: name, Number: nanos / 1e9})
		}
	}
	add(WaitingAfterEviction, s.afterStart.Float64())
	uncounted, sampled := s.uncounted(), 0.0
	for _, sum := range s.sampled {
		sampled += sum.Float64()
	}
	for c := range s.counted {
		share := s.sampled[c].Float64() / max(1, sampled)
		add(waitCauses[c].Metric, s.counted[c].Float64()+float64(uncounted*share))
	}
	if sampled == 0 {
		add(waitCauses[sim.NumWaitCauses].Metric, uncounted)
	}
	return values
}

func newWaitingTime(r *sim.Result) *WaitingTime {
	if r.Usage == nil {
		return nil
	}
	all := totalUsage(r.Usage)
	w := &WaitingTime{Estimated: all.uncounted() > 0, Metrics: all.waiting()}
	w.QuotaIsCluster = w.Metrics.Has(waitCauses[sim.ReasonQuota].Metric) && everyQuotaIsCluster(r.Config)

	if r.Config != nil && hardware.Of(r.Config).IsMixedLog {
		withGPUs := lists.Filter(r.Usage.Groups, func(g *sim.GroupUsage) bool { return g.GPUs > 0 })
		w.GPUJobs = totalUsage(&sim.Usage{Groups: withGPUs}).waiting()
		for _, row := range r.Rows() {
			if row.GPUs > 0 && inWindow(row, r.Window.Window) {
				w.GPUJobCount++
			}
		}
	}
	return w
}
