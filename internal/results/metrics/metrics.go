package metrics

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// Direction says which values of a metric are better.
type Direction uint8

// The directions. Neutral metrics describe the run instead of rating it.
const (
	Neutral Direction = iota
	Lower
	Higher
)

// String returns "neutral", "lower" or "higher".
func (d Direction) String() string { return [...]string{"neutral", "lower", "higher"}[d] }

// Arrow returns the direction as tables show it.
func (d Direction) Arrow() string { return [...]string{"", "↓", "↑"}[d] }

// Metric declares one number measured for every run. Tables, JSON, gates and docs all use it.
type Metric struct {
	Name   string
	Unit   string // "jobs", "s", "GPU-hours", "ratio", ...; see Doc
	Better Direction
	Exact  bool // a count or ledger amount, compared for equality; otherwise a sample statistic
	Doc    string
	value  func(f *aggregates) (float64, bool)
}

// Text formats a value for tables; ok is false for null. See Infinite for nulls shown as "never".
func (m *Metric) Text(v float64, ok bool) string {
	switch {
	case !ok && m.Infinite(nil):
		return "never"
	case !ok:
		return tableprint.None
	}
	switch m.Unit {
	case "s":
		return tableprint.Duration(v)
	case "GPU-hours":
		return text.Number(v, 1)
	case Money:
		return text.Number(v, 2)
	case "ratio":
		return text.Number(v, 3)
	}
	return tableprint.Decimal(v)
}

// Infinite reports whether a null value of the metric means "never": a quantile that lands on a
// job that did not start or finish. Any other null is a statistic of no jobs. The other metrics of
// the run, which may be nil, tell the two apart where the run has no such job.
func (m *Metric) Infinite(run Values) bool {
	if s := splitName(m.Name); s.kind != "" {
		jobs, _ := run.Get(s.with(groupJobs))
		isQuantile := strings.HasPrefix(s.metric, "wait.") && s.metric != "wait.mean_seconds"
		return isQuantile && (jobs > 0 || run == nil)
	}
	family, statistic, _ := strings.Cut(m.Name, ".")
	missing := "jobs.unfinished"
	switch family {
	case "wait", "admission_wait":
		missing = "jobs.unstarted"
	case "jct", "bounded_slowdown", "makespan_seconds":
	default:
		return false
	}
	if size, _, ok := strings.Cut(statistic, "."); ok {
		missing = "jobs." + size
	}
	n, known := run.Get(missing)
	return !strings.HasPrefix(statistic, "mean") && (n > 0 || !known)
}

// All returns the registry in display order. Callers must not modify it.
func All() []Metric { return registry }

// Lookup finds a metric by name, in the registry or OnDemand.
func Lookup(name string) (*Metric, bool) {
	i, ok := position[name]
	if !ok {
		return lookupOnDemand(name)
	}
	return &registry[i], true
}

var registry = slices.Concat(
	jobMetrics,
	[]Metric{{"makespan_seconds", "s", Lower, true, "time of the last finish of any job, from the start of the scenario",
		func(f *aggregates) (float64, bool) { return f.makespan() }}},
	sampleMetrics("wait", "submit to start, when the start barrier is first met", func(f *aggregates) *stats.Sample { return &f.wait }),
	sizeMetrics(),
	sampleMetrics("admission_wait", "submit to the first admission", func(f *aggregates) *stats.Sample { return &f.admissionWait }),
	sampleMetrics("jct", "job completion time: submit to finish", func(f *aggregates) *stats.Sample { return &f.jct }),
	slowdownMetrics("bounded_slowdown", "job completion time over its work at ideal speed (at least 10 s), at least 1; over all jobs",
		[]int{50, 90, 95, 99, 100}, func(f *aggregates) *stats.Weighted { return &f.bounded }),
	disruptionMetrics(),
	slowdownMetrics("allreduce_slowdown", "all-reduce time over that of the job's best placement on an idle fabric; over started jobs that have one, weighted by GPU-time",
		[]int{50, 95}, func(f *aggregates) *stats.Weighted { return &f.allReduce }),
	slowdownMetrics("locality_slowdown", "allreduce_slowdown from placement alone",
		[]int{50, 95}, func(f *aggregates) *stats.Weighted { return &f.locality }),
	slowdownMetrics("contention_slowdown", "allreduce_slowdown over locality_slowdown, per job",
		[]int{50, 95}, func(f *aggregates) *stats.Weighted { return &f.contention }),
	slowdownMetrics("step_slowdown", "training step time over the ideal one; over started jobs that have an all-reduce, weighted by GPU-time",
		[]int{50, 95}, func(f *aggregates) *stats.Weighted { return &f.step }),
	accountMetrics(wholeRun),
	[]Metric{
		hoursMetric("gpu_hours.unused", Lower, "held, starting, terminating, all blocked and no_demand together",
			func(f *aggregates) ledger.Uint128 { return f.whole.unused() }),
		hoursMetric("gpu_hours.at_risk", Neutral, "running time since the last safe point at the end of the ledger; it counts as kept",
			func(f *aggregates) ledger.Uint128 { return f.run.AtRisk }),
		reservedMetric(wholeRun),
		{"gpus.stranded", "GPUs", Lower, true, "free GPUs at the end on hosts where no waiting pod fits; 0 if no job waits",
			func(f *aggregates) (float64, bool) { return float64(f.run.Last.Stranded()) / 1000, true }},
	},
	fragmentationMetrics,
	verdictMetrics(),
	[]Metric{{"utilisation", "ratio", Higher, true, "gpu_hours.useful over gpu_hours.capacity, 0 to 1",
		func(f *aggregates) (float64, bool) { return f.whole.utilisation() }}},
	// New metrics go last, so that the columns of CSV reports keep their positions.
	windowMetrics(),
	[]Metric{{"gpus.held", "GPUs", Neutral, true, "GPUs in the account held at the run's own end", (*aggregates).heldAtEnd}},
	trafficMetrics(),
	costMetrics(),
	delayMetrics(),
	[]Metric{count("jobs.cancelled", "jobs", Neutral, "submitted jobs that their users cancelled; they are neither unstarted, unfinished nor failed",
		func(f *aggregates) int { return f.cancelled })},
	capacityMetrics(),
	failureMetrics(),
	billMetrics(),
	[]Metric{count(Interventions, "count", Lower, "times that an operator separated gangs which blocked each other; needs `notice.action: suspend`",
		func(f *aggregates) int { return f.run.Interventions })},
	[]Metric{{IdleHours, "GPU-hours", Lower, true, "GPU-hours in the measurement window that were held by incomplete gangs, or free while waiting pods asked for them",
		func(f *aggregates) (float64, bool) { return f.window.idleHours(), true }}},
)

// Interventions is the metric of sim.Result.Interventions.
const Interventions = "interventions"

var position = func() map[string]int {
	at := make(map[string]int, len(registry))
	for i := range registry {
		at[registry[i].Name] = i
	}
	return at
}()

// Job counts and waits cover the whole run, whatever its measurement window is.
var jobMetrics = []Metric{
	count("jobs.submitted", "jobs", Neutral, "jobs submitted during the run; carried jobs are not counted", func(f *aggregates) int { return f.submitted }),
	count("jobs.finished", "jobs", Higher, "submitted jobs that completed their work", func(f *aggregates) int { return f.finished }),
	count("jobs.unstarted", "jobs", Lower, "submitted jobs that never started", func(f *aggregates) int { return f.wait.Missing() }),
	count("jobs.unfinished", "jobs", Lower, "submitted jobs that did not finish, for any reason", func(f *aggregates) int { return f.jct.Missing() }),
	count("jobs.failed", "jobs", Lower, "submitted jobs that ended before completing their work", func(f *aggregates) int { return f.failed }),
	count("jobs.deactivated", "jobs", Lower, "submitted jobs that end deactivated, at the requeue limit or by a deactivate event", func(f *aggregates) int { return f.deactivated }),
}

func count(name, unit string, better Direction, doc string, of func(f *aggregates) int) Metric {
	return Metric{name, unit, better, true, doc, func(f *aggregates) (float64, bool) { return float64(of(f)), true }}
}

// quantiles are the nearest-rank percentiles that metrics report.
var quantiles = []struct {
	name    string
	percent int
}{{"p50", 50}, {"p90", 90}, {"p95", 95}, {"p99", 99}, {"max", 100}}

// sampleMetrics declares the mean and quantiles, in seconds, of a sample in ns. The mean skips jobs
// without a value; quantiles count them as infinite.
func sampleMetrics(name, doc string, of func(f *aggregates) *stats.Sample) []Metric {
	ms := []Metric{{name + ".mean_seconds", "s", Lower, false, doc + "; mean over the jobs that have one",
		func(f *aggregates) (float64, bool) { return inSeconds(of(f).Mean()) }}}
	for _, q := range quantiles {
		ms = append(ms, Metric{name + "." + q.name + "_seconds", "s", Lower, false,
			doc + "; " + q.name + " over all jobs, null if it falls on a job without a value",
			func(f *aggregates) (float64, bool) { return inSeconds(of(f).Quantile(q.percent)) }})
	}
	return ms
}

// inSeconds converts a statistic of a sample in ns, which may be undefined.
func inSeconds[T int64 | float64](ns T, ok bool) (float64, bool) { return float64(ns) / 1e9, ok }

func slowdownMetrics(name, doc string, percents []int, of func(f *aggregates) *stats.Weighted) []Metric {
	ms := []Metric{{name + ".mean", "ratio", Lower, false, doc + "; mean", func(f *aggregates) (float64, bool) { return of(f).Mean() }}}
	for _, q := range quantiles {
		if slices.Contains(percents, q.percent) {
			ms = append(ms, Metric{name + "." + q.name, "ratio", Lower, false, doc + "; " + q.name,
				func(f *aggregates) (float64, bool) { return of(f).Quantile(q.percent) }})
		}
	}
	return ms
}

// CauseDocs complete the phrase "evicted or ended".
var CauseDocs = [sim.NumCauses]string{
	sim.CausePodsReady:   "because not all pods were ready in time",
	sim.CausePreempted:   "by preemption",
	sim.CauseNode:        "because a node went down",
	sim.CauseFailure:     "because the job failed by itself",
	sim.CauseDeadline:    "because its time limit passed",
	sim.CauseNotice:      "because the job was detected as hung",
	sim.CauseDeactivated: "by deactivation, at the requeue limit or by a deactivate event",
}

// disruptionMetrics declares requeue and eviction counts, which include carried jobs.
func disruptionMetrics() []Metric {
	ms := []Metric{count("requeues", "count", Lower, "returns of evicted jobs to their queue; a backoff still pending at the end does not count",
		func(f *aggregates) int { return f.requeues })}
	for c := range sim.NumCauses {
		ms = append(ms, count("evictions."+c.String(), "count", Lower, "jobs evicted or ended "+CauseDocs[c],
			func(f *aggregates) int { return f.evictions[c] }))
	}
	return append(ms, count("preemptions", "count", Lower, "evictions by preemption, the same as evictions.preempted",
		func(f *aggregates) int { return f.evictions[sim.CausePreempted] }))
}

var accountDocs = [ledger.Slots]struct {
	better Direction
	doc    string
}{
	ledger.Useful:              {Higher, "work at ideal speed that was kept"},
	ledger.StallLocality:       {Lower, "running, lost to a placement that communicates slower than the best one"},
	ledger.StallContention:     {Lower, "running, lost to contention on shared links"},
	ledger.Starting:            {Lower, "allocated to pods that are bound and not ready"},
	ledger.Held:                {Lower, "held by ready pods of an incomplete gang"},
	ledger.Lost:                {Lower, "running time whose progress was discarded"},
	ledger.Checkpoint:          {Lower, "allocated while checkpoints were written"},
	ledger.Terminating:         {Lower, "allocated to terminating pods"},
	ledger.Down:                {Neutral, "on nodes that were down"},
	ledger.BlockedReserved:     {Lower, "free, kept by the policy for a waiting job"},
	ledger.BlockedBackoff:      {Lower, "free, requested by jobs in backoff"},
	ledger.BlockedGate:         {Lower, "free, requested by jobs behind a gate"},
	ledger.BlockedOrder:        {Lower, "free, requested by jobs that are not head of their StrictFIFO queue"},
	ledger.BlockedLatency:      {Lower, "free, requested by jobs awaiting a scheduling attempt"},
	ledger.BlockedPreemption:   {Lower, "free, requested by jobs that wait for their victims to terminate"},
	ledger.BlockedInsufficient: {Lower, "free, requested by jobs that need more than is free"},
	ledger.BlockedQuota:        {Lower, "free, requested by jobs without quota"},
	ledger.BlockedShape:        {Lower, "free, on hosts where the pending pods do not fit"},
	ledger.BlockedTopology:     {Lower, "free, but violating the topology constraints of pending jobs"},
	ledger.NoDemand:            {Neutral, "free, requested by no job"},
	ledger.Cordoned:            {Neutral, "unused on cordoned or draining nodes"},
	ledger.Reserved:            {Lower, "unused on nodes that were reserved for a tenant or queue"},
	ledger.Spare:               {Neutral, "on nodes that stood by to replace failed ones"},
}

// period selects the totals that a metric reads: of the whole run or of its measurement window.
type period func(f *aggregates) *totals

func wholeRun(f *aggregates) *totals { return &f.whole }

func hoursMetric(name string, better Direction, doc string, of func(f *aggregates) ledger.Uint128) Metric {
	return Metric{name, "GPU-hours", better, true, doc, func(f *aggregates) (float64, bool) { return Hours(of(f)), true }}
}

// accountMetrics declares the accounts of the ledger, over all GPU models.
func accountMetrics(in period) []Metric {
	ms := []Metric{hoursMetric("gpu_hours.capacity", Neutral, "all GPUs times the part of the run between their delivery and their retirement",
		func(f *aggregates) ledger.Uint128 { return in(f).capacity() })}
	for a := range ledger.NumAccounts {
		ms = append(ms, accountMetric(in, a))
	}
	return append(ms, bottleneckMetrics(in)...)
}

func accountMetric(in period, a ledger.Account) Metric {
	return hoursMetric("gpu_hours."+a.String(), accountDocs[a].better, accountDocs[a].doc,
		func(f *aggregates) ledger.Uint128 { return in(f).accounts[a] })
}

func reservedMetric(in period) Metric {
	return hoursMetric("quota_reserved_unused", Lower, "quota reserved by admitted jobs and not used by bound pods",
		func(f *aggregates) ledger.Uint128 { return in(f).reserved })
}

func verdictMetrics() []Metric {
	var ms []Metric
	for k := sim.Deadlock; k <= sim.NeverFits; k++ {
		ms = append(ms, count("verdicts."+k.String(), "count", Lower, "verdicts of this kind", func(f *aggregates) int { return f.verdicts[k] }))
	}
	return ms
}
