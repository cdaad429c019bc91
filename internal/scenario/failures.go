package scenario

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// shortestCycle bounds the events that a mistyped unit can cause.
const shortestCycle = file.Duration(60e9)

// readFailures precedes the workload, whose optimal checkpoint intervals depend on it. It returns
// the log for alignFailures, or nil.
func (r *resolver) readFailures() (log *outageLog) {
	given, p := r.Failures, decode.At("failures")
	if given == nil {
		return nil
	}
	failures := &sim.Failures{}
	r.out.Config.Failures = failures
	hasRate := given.FailureRate != file.FailureRate{}
	switch {
	case hasRate && given.Trace != "":
		r.fail(p.To("trace"), "the nodes have a rate already: expected either trace or meanUptime")
	case hasRate:
		failures.Rates = append(failures.Rates, r.failureRate(p, &given.FailureRate, r.cluster.HostLevel()))
	case given.Trace != "":
		log = r.readOutages(given)
	case len(given.Levels) == 0:
		r.fail(p, "missing: expected meanUptime and meanRepair, or trace")
	}
	r.refuseLogOptions(given)
	above := r.cluster.Levels[:r.cluster.HostLevel()]
	for _, name := range sortedKeys(given.Levels) {
		level := r.levelAboveHost(p.To("levels", name), name)
		if rate := given.Levels[name]; slices.Contains(above, name) {
			failures.Rates = append(failures.Rates, r.failureRate(p.To("levels", name), &rate, level))
		}
	}
	return log
}

// levelAboveHost returns the index of a level, or -1 after an error.
func (r *resolver) levelAboveHost(p decode.Path, name string) int32 {
	above := r.cluster.Levels[:r.cluster.HostLevel()]
	level := slices.Index(above, name)
	if level < 0 {
		r.fail(p, "%s: expected a level above the host, and the cluster has %s%s",
			decode.Quote(name), cmp.Or(strings.Join(above, ", "), "none"), text.Hint(name, above))
	}
	return int32(level)
}

func (r *resolver) refuseLogOptions(f *file.Failures) {
	names := []string{"sha256", "traceNodes", "period", "start", "repeat", "resample"}
	given := []bool{f.SHA256 != "", f.TraceNodes != 0, f.Period != 0, f.Start != "", f.Repeat, f.Resample != 0}
	if i := slices.Index(given, true); i >= 0 && f.Trace == "" {
		r.fail(decode.At("failures", names[i]), "expected trace beside it")
	}
}

func (r *resolver) failureRate(p decode.Path, given *file.FailureRate, level int32) sim.FailureRate {
	switch {
	case given.MeanUptime == 0:
		r.fail(p.To("meanUptime"), "missing: expected the mean time from a repair to the next failure, such as 240d")
	case given.MeanUptime < shortestCycle:
		r.fail(p.To("meanUptime"), "%s: expected at least %s; a number without a unit is seconds", given.MeanUptime, shortestCycle)
	case given.MeanRepair == nil:
		r.fail(p.To("meanRepair"), "missing: expected the mean time until a failed node is back, such as 2d, or 0")
	}
	first, last := r.cluster.DomainsAt(level)
	if given.Crews > 0 && given.Crews < last-first {
		r.assume("repair-crews", "repairs wait for one of %s, so the outages of a node change with the size of the cluster", text.Count(int(given.Crews), "crew"))
	}
	return sim.FailureRate{Level: level, Crews: given.Crews,
		Uptime: r.distribution(p.To("uptimeDistribution"), given.UptimeDistribution, given.MeanUptime),
		Repair: r.distribution(p.To("repairDistribution"), given.RepairDistribution, file.Or(given.MeanRepair, 0))}
}

func (r *resolver) distribution(p decode.Path, given *file.Distribution, mean file.Duration) sim.Distribution {
	d := sim.Distribution{Mean: int64(mean)}
	if given == nil {
		return d
	}
	d.Kind = enum(r, p.To("name"), given.Name, []string{"exponential", "weibull", "lognormal", "fixed"},
		sim.Exponential, sim.Weibull, sim.LogNormal, sim.Fixed)
	hasShape := d.Kind == sim.Weibull || d.Kind == sim.LogNormal
	switch {
	case !hasShape && given.Shape != 0:
		r.fail(p.To("shape"), "only weibull and lognormal have a shape")
	case !hasShape:
	case given.Shape == 0 && d.Kind == sim.Weibull:
		r.fail(p.To("shape"), "missing: expected Weibull's k, as in {name: weibull, shape: 0.7}")
	case given.Shape != 0 && (given.Shape < 0.2 || given.Shape > 5):
		r.fail(p.To("shape"), "%g: expected 0.2 to 5", given.Shape)
	default:
		d.Shape = cmp.Or(given.Shape, 1)
	}
	return d
}

// finishFailures follows the workload. It places the log in time, and says what the results rest on.
func (r *resolver) finishFailures(log *outageLog) {
	c := r.out.Config
	if c.Failures == nil || r.errs.Len() > 0 {
		return
	}
	if log != nil {
		r.alignOutages(log, c.Failures.Log)
	}
	if r.File.Workload.Trace != nil {
		r.caveat("failures-counted-twice", "the log's run times count as work, so failures that they already contain are counted twice")
	}
	if len(c.Failures.Rates) > 0 {
		r.limitOutages()
		r.caveat("independent-failures", "failures at a rate are independent, but real failures cluster: more nodes are down at once, "+
			"and more spares are needed; failures.trace replays a log")
	}
	if c.Failures.IsRandom() {
		r.caveat("random-failures", "the failures are random, and a seed is one draw of them; several replays or seeds show the spread")
	}
	var unsaved, instant bool
	for job := range c.DistinctTemplates() {
		unsaved = unsaved || job.CheckpointInterval == 0
		instant = instant || job.Startup == 0 || job.Startup < 0 && c.Timing.Start == sim.StartUp{}
	}
	if unsaved {
		r.caveat("no-checkpoints", "a job without a checkpoint loses all its progress when a node fails; workload.rules can set one")
	}
	if instant {
		r.caveat("instant-restart", "a job without a start-up time restarts at once after a failure; its startup or timing.start sets one")
	}
}

// mostOutages bounds the time and memory of a run: it is 100 years of 100,000 nodes at published rates.
const mostOutages = 20_000_000

func (r *resolver) limitOutages() {
	var outages float64
	length := r.lastWork()
	for _, rate := range r.out.Config.Failures.Rates {
		outages += float64(len(r.cluster.Nodes)) * float64(length) / (float64(rate.Uptime.Mean) + float64(rate.Repair.Mean))
	}
	if outages > mostOutages {
		r.fail(decode.At("failures"), "about %s outages of nodes in %s: expected at most %s; check the unit of meanUptime, or set until",
			text.Number(outages, 0), file.Duration(length), text.Number(mostOutages, 0))
	}
}

// checkFrozenCapacity warns if the window outlasts the jobs, after which nothing is simulated.
func (r *resolver) checkFrozenCapacity() {
	c := r.out.Config
	changes := c.Failures != nil || len(c.Calendar) > 0 || slices.ContainsFunc(c.Actions, changesCapacity)
	if changes && c.Until == 0 && c.Window.Kind == sim.WindowFixed && c.Window.To > 0 {
		r.warn("frozen-capacity", "if the jobs end before window.to, the nodes keep their last state until then; set until to simulate the whole window")
	}
}

func changesCapacity(a sim.Action) bool { return a.Do == sim.DoAdd || a.Do == sim.DoRetire }
