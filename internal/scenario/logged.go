package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"sync"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim"
)

// LoggedCluster is the cluster on which the run times of a scenario's trace were measured.
type LoggedCluster struct {
	file   *file.File
	policy PolicyChoice
	open   stage.Opener
	traces *workload.Traces // may be nil

	cache *workload.Traces // all what-ifs of one cluster share its calibration
	key   func() string    // in the cache, without the seed
	hash  func() string    // Scenario.Hash of the scenario that names this cluster
}

// LoggedClusterOf returns nil if all durations of a configuration are ideal ones.
func LoggedClusterOf(c *sim.Config) *LoggedCluster {
	logged, _ := hardware.Of(c).Logged.(*LoggedCluster)
	return logged
}

// SameLoggedCluster reports whether the jobs of two configurations with one seed are known to have the same calibration.
func SameLoggedCluster(first, second *sim.Config) bool {
	a, b := LoggedClusterOf(first), LoggedClusterOf(second)
	switch {
	case a == nil || b == nil || a == b:
		return a == b
	case a.cache == b.cache && a.key() == b.key():
		return true
	}
	return a.policy.Name == b.policy.Name && maps.Equal(a.policy.Params, b.policy.Params) && a.hash() == b.hash()
}

// resolveLogged gives a Config its calibration, if a logged job can stall on the network.
func resolveLogged(f *file.File, c *sim.Config, open stage.Opener, traces *workload.Traces, r *stage.Report) {
	if f.Workload.Logged == nil || r.Errors.Len() > 0 {
		return
	}
	at := decode.At("workload", "logged")
	today, err := f.AsLogged()
	if err != nil {
		r.Fail(at.To("fields"), "%v", err)
		return
	}
	given := f.Workload.Logged.Scheduler()
	defaults := policyDefaults{ties: today.Ties, mode: resolveTopologyMode(today, r), preemption: preemptionOf(today)}
	if today.Kueue != "" {
		defaults.kueue = kueueVersion(today.Kueue, r).Name
	}
	policy, isValid := resolvePolicy(at.To("policy"), &given, defaults, r)
	if !isValid || !hasLoggedJobs(c) {
		return
	}
	if f.Workload.Logged.Policy == nil {
		r.Assumptions.Add(notice.Assumption(notice.LoggedPolicy, "the log's run times are assumed to be those under %s", policy.Name).
			WithRemedy("; ", "--set workload.logged.policy=NAME names today's policy"))
	} else {
		r.Assume(notice.LoggedPolicy, "the log's run times are those under %s, with their network stalls", policy.Name)
	}

	key := sync.OnceValue(func() string { return fmt.Sprint(today.Fingerprint(), policy.Name, policy.Params) })
	hardware.Of(c).Logged = &LoggedCluster{
		file: today, policy: policy, open: open, traces: traces, cache: cmp.Or(traces, &workload.Traces{}), key: key,
	}
}

func hasLoggedJobs(c *sim.Config) bool {
	for j := range c.DistinctTemplates() {
		if hardware.IsLogged(j) {
			return true
		}
	}
	return false
}

// A LoggedRun runs a configuration once, with every logged job taking its logged time, and returns what it has recorded.
type LoggedRun func(*sim.Config, PolicyChoice) (*hardware.Calibration, error)

// Policy returns the one under which the run times were measured.
func (l *LoggedCluster) Policy() PolicyChoice { return l.policy }

// Calibrate returns the calibration for a seed. It calls run unless an earlier call has succeeded.
func (l *LoggedCluster) Calibrate(seed uint64, run LoggedRun) (*hardware.Calibration, error) {
	return l.cache.Calibration(fmt.Sprint(l.key(), seed), func() (*hardware.Calibration, error) {
		seeded := *l.file
		seeded.Seed = &seed
		s, err := resolve(&seeded, l.open, l.traces)
		if err != nil {
			return nil, fmt.Errorf("the cluster that ran the log (workload.logged) is invalid: %w\n"+
				"if an added job names a new queue, list that queue with the others in --quotas; otherwise correct or remove that field", err)
		}

		if HasHopelessTimeout(s.Config) { // the logged gangs did run, so their cluster had no such timeout
			s.Config.PodsReady = sim.PodsReady{}
		}

		hardware.Of(s.Config).Logged = l // a run of the logged cluster has the calibration that it records
		return run(s.Config, l.policy)
	})
}

// Calibration implements hardware.Calibrator, for a program that runs the engine itself.
func (l *LoggedCluster) Calibration(seed uint64) (*hardware.Calibration, error) {
	return l.Calibrate(seed, func(cfg *sim.Config, policy PolicyChoice) (*hardware.Calibration, error) {
		recorded := &hardware.Calibration{}
		hardware.Of(cfg).Recording = recorded
		e, err := sim.New(cfg, policy.Declaration.New(policy.Params), nil)
		if err != nil {
			return nil, fmt.Errorf("workload.logged.policy: %w", err)
		}
		e.SkipClaims()
		e.Run()
		return recorded, nil
	})
}
