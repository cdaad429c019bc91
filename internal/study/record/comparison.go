package record

import (
	"sync"
	"weak"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/sim"
)

// A plan compares today's run with the record for its backtest, for its advice and for each search, on scenarios that differ in
// what they say about the log. This file has the parts of that comparison which take a pass over the jobs, and keeps them.

// A comparison has what is known of one run beside its record. It holds only figures, and hands out copies.
type comparison struct {
	run weak.Pointer[sim.Result] // weak, since a result is large

	mu    sync.Mutex
	waits map[waitsKey]waitFigures

	// These hold for one audit of the record.
	recorded jobAudit
	held     float64 // the mean seconds that the run's jobs waited beside free GPUs
	excesses map[string]*excess
}

// lastComparison is enough, because a command compares one run at a time.
var lastComparison struct {
	sync.Mutex
	of *comparison
}

// comparisonOf returns the comparison of a run, which is a new one unless the last call had the same run.
func comparisonOf(run *sim.Result) *comparison {
	lastComparison.Lock()
	defer lastComparison.Unlock()
	if c := lastComparison.of; c != nil && c.run.Value() == run {
		return c
	}
	lastComparison.of = &comparison{run: weak.Make(run), waits: map[waitsKey]waitFigures{}}
	return lastComparison.of
}

type waitsKey struct {
	metric     string
	fewestGPUs int64
}

// waitFigures are the values of a metric on waits, in seconds. Either may be lacking if no job of the metric has such a wait.
type waitFigures struct {
	statistic string

	recorded, simulated       float64
	hasRecorded, hasSimulated bool
}

// waitsBesideRecord returns the figures of those metrics that are on waits. Only the jobs with at least some milli-GPU count.
func waitsBesideRecord(run *sim.Result, names []string, fewestGPUs int64) map[string]waitFigures {
	c := comparisonOf(run)
	c.mu.Lock()
	defer c.mu.Unlock()

	samples := sync.OnceValue(func() []sample { return samplesOf(run) })
	figures := map[string]waitFigures{}
	for _, name := range names {
		m, isWait := parseWaitMetric(run.Config, name)
		if !isWait {
			continue
		}
		key := waitsKey{name, fewestGPUs}
		if _, isKnown := c.waits[key]; !isKnown {
			c.waits[key] = m.figuresOf(run, samples(), fewestGPUs)
		}
		figures[name] = c.waits[key]
	}
	return figures
}

func (m waitMetric) figuresOf(run *sim.Result, samples []sample, fewestGPUs int64) waitFigures {
	recorded, simulated := m.waitsOf(run, samples, fewestGPUs)
	if len(recorded) == 0 && fewestGPUs > 0 { // a group without GPU jobs keeps its own waits
		recorded, simulated = m.waitsOf(run, samples, 0)
	}

	f := waitFigures{statistic: m.statistic, hasRecorded: len(recorded) > 0, hasSimulated: len(simulated) > 0}
	if f.hasRecorded {
		f.recorded = Statistic(m.statistic, recorded)
	}
	if f.hasSimulated {
		f.simulated = Statistic(m.statistic, simulated)
	}
	return f
}

// An excess has the seconds by which some parts of a metric's wait are longer in the log than in a run. Waiting at any limit of the
// scenario is in both audits, and cancels.
type excess struct {
	notForNodes, clearlyNotForNodes, atLimitsOrInOutages float64

	least float64 // the statistic of audit.Causes.Least in the log alone
}

// auditBesideRecord audits a run of s as its record was. It returns the mean seconds that the run's jobs waited beside free GPUs, and
// the excess of those metrics that have jobs in both audits.
func auditBesideRecord(s *scenario.Scenario, run *sim.Result, recorded jobAudit, names []string) (held float64, excesses map[string]excess) {
	c := comparisonOf(run)
	c.mu.Lock()
	defer c.mu.Unlock()

	// The log of a run takes from the scenario just what that of the record does, so it is the same as long as that is.
	simulated := sync.OnceValue(func() jobAudit { return auditRun(s, run, recorded.division) })
	if c.excesses == nil || c.recorded.division != recorded.division || !c.recorded.HasLogOf(recorded.Audit) {
		c.recorded = recorded
		c.held = simulated().meanHeld()
		c.excesses = map[string]*excess{}
	}

	excesses = map[string]excess{}
	for _, name := range names {
		if _, isKnown := c.excesses[name]; !isKnown {
			m, _ := parseWaitMetric(s.Config, name)
			c.excesses[name] = excessOf(m.statistic, recorded.waitsOf(m, run), simulated().waitsOf(m, run))
		}
		if e := c.excesses[name]; e != nil {
			excesses[name] = *e
		}
	}
	return c.held, excesses
}

// excessOf returns nil unless both the log and the run have waits.
func excessOf(statistic string, inLog, inRun []audit.Causes) *excess {
	if len(inLog) == 0 || len(inRun) == 0 {
		return nil
	}
	of := func(part func(audit.Causes) float64) float64 {
		return toMillis(max(0, Statistic(statistic, lists.Map(inLog, part))-Statistic(statistic, lists.Map(inRun, part))))
	}
	return &excess{
		notForNodes:         of(notForNodes),
		clearlyNotForNodes:  of(clearlyNotForNodes),
		atLimitsOrInOutages: of(atLimitsOrInOutages),
		least:               toMillis(Statistic(statistic, lists.Map(inLog, audit.Causes.Least))),
	}
}
