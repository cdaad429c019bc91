package record

import (
	"cmp"
	"context"
	"sync"
	"weak"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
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

// An excess has the seconds by which some parts of a metric's wait are longer in the log than in the replays. Waiting at any limit of
// the scenario is in both audits, and cancels.
type excess struct {
	waitParts

	least float64 // the statistic of audit.Causes.Least in the log alone
}

// waitParts has one statistic of several parts of the waits, in seconds.
type waitParts struct{ notForNodes, clearlyNotForNodes, atLimitsOrInOutages float64 }

func partsOf(statistic string, waits []audit.Causes) waitParts {
	of := func(part func(audit.Causes) float64) float64 { return Statistic(statistic, lists.Map(waits, part)) }
	return waitParts{of(notForNodes), of(clearlyNotForNodes), of(atLimitsOrInOutages)}
}

// An auditedReplay has the parts of each metric that has jobs in one replay.
type auditedReplay map[string]waitParts

// replayOf takes the audit of a run.
func (simulated jobAudit) replayOf(s *scenario.Scenario, run *sim.Result, names []string) auditedReplay {
	replay := auditedReplay{}
	for _, name := range names {
		m, _ := parseWaitMetric(s.Config, name)
		if waits := simulated.waitsOf(m, run); len(waits) > 0 {
			replay[name] = partsOf(m.statistic, waits)
		}
	}
	return replay
}

// auditBesideRecord audits the replays of s as its record was, given the first. It returns the mean seconds that its jobs waited
// beside free GPUs, and the excess of those metrics that have jobs in both audits.
//
// The excess becomes the wait that no nodes remove. Where pods spread, it differs by hours from one replay to the next, so it is
// taken against their mean.
func auditBesideRecord(ctx context.Context, s *scenario.Scenario, first *sim.Result, recorded jobAudit, names []string) (float64, map[string]excess, error) {
	c := comparisonOf(first)
	c.mu.Lock()
	defer c.mu.Unlock()

	// The log of a run takes from the scenario just what that of the record does, so it is the same as long as that is.
	simulated := sync.OnceValue(func() jobAudit { return auditRun(s, first, recorded.division) })
	if c.excesses == nil || c.recorded.division != recorded.division || !c.recorded.HasLogOf(recorded.Audit) {
		c.recorded = recorded
		c.held = simulated().meanHeld()
		c.excesses = map[string]*excess{}
	}
	unknown := lists.Filter(names, func(name string) bool {
		_, isKnown := c.excesses[name]
		return !isKnown
	})
	if len(unknown) > 0 {
		replays := []auditedReplay{simulated().replayOf(s, first, unknown)}
		if mayVary(recorded, simulated()) {
			later, err := auditLaterReplays(ctx, s, recorded.division, unknown)
			if err != nil {
				return 0, nil, err
			}
			replays = append(replays, later...)
		}
		for _, name := range unknown {
			m, _ := parseWaitMetric(s.Config, name)
			c.excesses[name] = excessOf(name, m.statistic, recorded.waitsOf(m, first), replays)
		}
	}

	excesses := map[string]excess{}
	for _, name := range names {
		if e := c.excesses[name]; e != nil {
			excesses[name] = *e
		}
	}
	return c.held, excesses, nil
}

// mayVary reports whether another replay can have a different excess. It cannot if no job of the log waited for anything but nodes,
// or if the scheduler causes hardly any such waiting.
func mayVary(recorded, first jobAudit) bool {
	const hardlyAny = 0.01
	inLog, inReplay := stats.Mean(lists.Map(recorded.Waits(), notForNodes)), stats.Mean(lists.Map(first.Waits(), notForNodes))
	return inLog > 0 && inReplay > hardlyAny*inLog
}

// auditLaterReplays makes as many as an answer has after its first.
func auditLaterReplays(ctx context.Context, s *scenario.Scenario, d division, names []string) ([]auditedReplay, error) {
	later := make([]auditedReplay, cmp.Or(s.Replays, study.ForAnswer.Replays(s.Config.NumJobs()))-1)
	err := study.Each(ctx, len(later), 0, func(ctx context.Context, i int) error {
		_, run, err := study.LaterResult(ctx, s, i+1)
		if err != nil {
			return err
		}
		replayed := *s
		replayed.Config = run.Config // its jobs arrive in another order
		later[i] = auditRun(&replayed, run, d).replayOf(s, run, names)
		return nil
	})
	return later, err
}

// excessOf returns nil unless both the log and some replay have waits.
func excessOf(name, statistic string, inLog []audit.Causes, replays []auditedReplay) *excess {
	var inReplays []waitParts
	for _, replay := range replays {
		if parts, hasJobs := replay[name]; hasJobs {
			inReplays = append(inReplays, parts)
		}
	}
	if len(inLog) == 0 || len(inReplays) == 0 {
		return nil
	}

	logged := partsOf(statistic, inLog)
	of := func(part func(waitParts) float64) float64 {
		return toMillis(max(0, part(logged)-stats.Mean(lists.Map(inReplays, part))))
	}
	e := &excess{least: toMillis(Statistic(statistic, lists.Map(inLog, audit.Causes.Least)))}
	e.notForNodes = of(func(p waitParts) float64 { return p.notForNodes })
	e.clearlyNotForNodes = of(func(p waitParts) float64 { return p.clearlyNotForNodes })
	e.atLimitsOrInOutages = of(func(p waitParts) float64 { return p.atLimitsOrInOutages })
	return e
}
