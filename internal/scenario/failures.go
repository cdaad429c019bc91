package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/outages"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// readFailures returns nil without failures. A log among them still needs finishFailures.
func readFailures(given *file.Failures, cluster *clusters.Cluster, files *stage.Files, r *stage.Report) (failures *sim.Failures, log *outages.Log) {
	if given == nil {
		return nil, nil
	}
	p := decode.At("failures")
	failures = &sim.Failures{}
	hasRate := given.FailureRate != file.FailureRate{}
	switch {
	case hasRate && given.Trace != "":
		r.Fail(p.To("trace"), "the nodes have a rate already: expected either trace or meanUptime")
	case hasRate:
		failures.Rates = append(failures.Rates, failureRateOf(p, &given.FailureRate, cluster.HostLevel(), cluster, r))
	case given.Trace != "":
		failures.Log, log = outages.Read(given, cluster, files, r)
	case len(given.Levels) == 0:
		r.Fail(p, "missing: expected meanUptime and meanRepair, or trace")
	}
	refuseLogOptions(given, r)
	for _, name := range slices.Sorted(maps.Keys(given.Levels)) {
		level := cluster.LevelAboveHost(p.To("levels", name), name, r)
		if rate := given.Levels[name]; level >= 0 {
			failures.Rates = append(failures.Rates, failureRateOf(p.To("levels", name), &rate, level, cluster, r))
		}
	}
	return failures, log
}

func refuseLogOptions(f *file.Failures, r *stage.Report) {
	names := []string{"sha256", "traceNodes", "period", "start", "repeat", "resample"}
	given := []bool{f.SHA256 != "", f.TraceNodes != 0, f.Period != 0, f.Start != "", f.Repeat, f.Resample != 0}
	if i := slices.Index(given, true); i >= 0 && f.Trace == "" {
		r.Fail(decode.At("failures", names[i]), "expected trace beside it")
	}
}

func failureRateOf(p decode.Path, given *file.FailureRate, level int32, cluster *clusters.Cluster, r *stage.Report) sim.FailureRate {
	switch {
	case given.MeanUptime == 0:
		r.Fail(p.To("meanUptime"), "missing: expected the mean time from a repair to the next failure, such as 240d")
	case given.MeanUptime < file.ShortestCycle:
		r.Fail(p.To("meanUptime"), "%s: expected at least %s; a number without a unit is seconds", given.MeanUptime, file.ShortestCycle)
	case given.MeanRepair == nil:
		r.Fail(p.To("meanRepair"), "missing: expected the mean time until a failed node is back, such as 2d, or 0")
	}
	first, last := cluster.DomainsAt(level)
	if given.Crews > 0 && given.Crews < last-first {
		r.Assume("repair-crews", "repairs wait for one of %s, so the outages of a node change with the size of the cluster", text.Count(int(given.Crews), "crew"))
	}
	return sim.FailureRate{Level: level, Crews: given.Crews,
		Uptime: distributionOf(p.To("uptimeDistribution"), given.UptimeDistribution, given.MeanUptime, r),
		Repair: distributionOf(p.To("repairDistribution"), given.RepairDistribution, file.Or(given.MeanRepair, 0), r)}
}

func distributionOf(p decode.Path, given *file.Distribution, mean file.Duration, r *stage.Report) sim.Distribution {
	d := sim.Distribution{Mean: int64(mean)}
	if given == nil {
		return d
	}
	d.Kind = stage.Enum(r, p.To("name"), given.Name, []string{"exponential", "weibull", "lognormal", "fixed"},
		sim.Exponential, sim.Weibull, sim.LogNormal, sim.Fixed)
	hasShape := d.Kind == sim.Weibull || d.Kind == sim.LogNormal
	switch {
	case !hasShape && given.Shape != 0:
		r.Fail(p.To("shape"), "only weibull and lognormal have a shape")
	case !hasShape:
	case given.Shape == 0 && d.Kind == sim.Weibull:
		r.Fail(p.To("shape"), "missing: expected Weibull's k, as in {name: weibull, shape: 0.7}")
	case given.Shape != 0 && (given.Shape < 0.2 || given.Shape > 5):
		r.Fail(p.To("shape"), "%g: expected 0.2 to 5", given.Shape)
	default:
		d.Shape = cmp.Or(given.Shape, 1)
	}
	return d
}

// finishFailures follows the workload. It places the log in time, and says what the results rest on.
func finishFailures(c *sim.Config, log *outages.Log, start time.Time, hasTrace bool, r *stage.Report) {
	if c.Failures == nil || r.Errors.Len() > 0 {
		return
	}
	if log != nil {
		c.Failures.Log.Begin = outages.Align(log, start, lastWork(c), r)
	}
	if hasTrace {
		r.Caveat("failures-counted-twice", "the logged run times may already include time lost to failures, which the replay then counts twice")
	}
	if len(c.Failures.Rates) > 0 {
		r.Caveat(notice.IndependentFailures, "gangplan lets nodes fail independently, but real nodes often fail together: more nodes are down at once, "+
			"and more spares are needed; failures.trace takes a real log")
	}
	if c.Failures.IsRandom() {
		r.Caveat("random-failures", "the failures are random, and a seed is one draw of them; several replays or seeds show the spread")
	}
	var unsaved, instant bool
	for job := range c.DistinctTemplates() {
		unsaved = unsaved || job.CheckpointInterval == 0
		instant = instant || job.Startup == 0 || job.Startup < 0 && c.Timing.Start == sim.StartUp{}
	}
	if unsaved {
		r.Caveat("no-checkpoints", "a job without a checkpoint loses all its progress when a node fails; workload.rules can set one")
	}
	if instant {
		r.Caveat("instant-restart", "a job without a start-up time restarts at once after a failure; its startup or timing.start sets one")
	}
}

// noteUnreadLimits warns if nodes fail under jobs from Kubernetes that may have a limit on failures.
func noteUnreadLimits(c *sim.Config, r *stage.Report) {
	losesPods := []sim.ActionKind{sim.DoDown, sim.DoUnreachable, sim.DoDelete, sim.DoMaintain, sim.DoFailPod}
	nodesFail := c.Failures != nil ||
		slices.ContainsFunc(c.Actions, func(a sim.Action) bool { return slices.Contains(losesPods, a.Do) }) ||
		slices.ContainsFunc(c.Calendar, func(e sim.CalendarEntry) bool { return slices.Contains(losesPods, e.Do) })
	if !nodesFail || r.Errors.Len() > 0 {
		return
	}
	for job := range c.DistinctTemplates() {
		isService := job.Duration >= workloads.MaxTime
		if job.Namespace != "" && !isService && job.BackoffLimit == nil && job.Policies == nil {
			r.Warn("unread-failure-limits", "jobs from Kubernetes without a known limit survive any number of failures: "+
				"the backoffLimit of Kubeflow's, Ray's and Spark's jobs is not read, and a Workload has none")
			return
		}
	}
}

// mostOutages bounds the time and memory of a run: it is 100 years of 100,000 nodes at published rates.
const mostOutages = 20_000_000

// limitOutages refuses a run whose rates, repeated log and repeated events together change nodes too often.
// The error points at the one that does so most often.
func limitOutages(c *sim.Config, r *stage.Report) {
	if c.Failures == nil && len(c.Calendar) == 0 || r.Errors.Len() > 0 {
		return
	}
	length, failures := lastWork(c), file.Or(c.Failures, sim.Failures{})
	var ofRates, ofLog, ofEvents float64
	for _, rate := range failures.Rates {
		ofRates += float64(len(c.Cluster.Nodes)) * float64(length) / (float64(rate.Uptime.Mean) + float64(rate.Repair.Mean))
	}
	if log := failures.Log; log != nil && (log.Repeat || log.Block > 0) {
		ofLog = float64(len(log.Outages)) * float64(len(log.Copies)) * float64(length) / float64(log.Period)
	}
	for _, entry := range c.Calendar {
		if entry.Every == 0 || entry.At > length {
			continue
		}
		times := (length-entry.At)/entry.Every + 1
		if entry.Times > 0 {
			times = min(times, entry.Times)
		}
		ofEvents += float64(float64(times) * float64(max(1, len(entry.Nodes))))
	}
	all := ofRates + ofLog + ofEvents
	if all <= mostOutages {
		return
	}

	at, what, field := decode.At("failures"), "outages of nodes", "meanUptime"
	switch max(ofRates, ofLog, ofEvents) {
	case ofLog:
		field = "period"
	case ofEvents:
		at, what, field = decode.At("events"), "outages of nodes and other repeated changes", "every"
	}
	r.Fail(at, "about %s %s in %s: expected at most %s; check the unit of %s, or set until",
		text.Number(all, 0), what, file.Duration(length), text.Number(mostOutages, 0), field)
}

// checkFrozenCapacity warns if the window outlasts the jobs, after which nothing is simulated.
func checkFrozenCapacity(c *sim.Config, r *stage.Report) {
	changes := c.Failures != nil || len(c.Calendar) > 0 || slices.ContainsFunc(c.Actions, changesCapacity)
	if changes && c.Until == 0 && c.Window.Kind == sim.WindowFixed && c.Window.To > 0 {
		r.Warn("frozen-capacity", "if the jobs end before window.to, the nodes keep their last state until then; set until to simulate the whole window")
	}
}

func changesCapacity(a sim.Action) bool { return a.Do == sim.DoAdd || a.Do == sim.DoRetire }

// lastWork returns until, or else the end of the last job if none waits.
func lastWork(c *sim.Config) (last int64) {
	if c.Until > 0 {
		return c.Until
	}
	for j := range c.NumJobs() {
		submit, duration := c.Source.Times(j)
		last = max(last, submit+duration)
	}
	return last
}

// noteUnusableSpares names a job that selects a node, and not the spare that would replace it.
func noteUnusableSpares(c *sim.Config, r *stage.Report) {
	if len(c.Spares) == 0 || r.Errors.Len() > 0 {
		return
	}
	checked := map[string]bool{}
	for j := range c.DistinctTemplates() {
		for i := range j.PodSets {
			set := &j.PodSets[i]
			if set.NodeSelector == nil && set.NodeAffinity.Required == nil {
				continue
			}
			key := fmt.Sprint(set.NodeSelector, set.NodeAffinity.Required)
			if checked[key] {
				continue
			}
			checked[key] = true
			if node := nodeWithoutSpare(set, c); node != "" {
				r.Assumptions.Add(notice.KindNotModelled.Note("unusable-spares", "spares for each node selector: some jobs select %s and not its spares, "+
					"so availability is too high; a flavor with their labels gives these nodes spares of their own", node))
				return
			}
		}
	}
}

func nodeWithoutSpare(set *workloads.PodSet, c *sim.Config) string {
	nodes := c.Cluster.Nodes
	byLabels := &workloads.PodSet{NodeSelector: set.NodeSelector, NodeAffinity: set.NodeAffinity}
	selects := func(node int32) bool { return needs.Selects(byLabels, &nodes[node]) }
	for _, pool := range c.Spares {
		if i := slices.IndexFunc(pool.Nodes, selects); i >= 0 && !selects(pool.Spares[0]) {
			return nodes[pool.Nodes[i]].Name
		}
	}
	return ""
}
