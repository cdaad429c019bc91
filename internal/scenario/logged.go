package scenario

import (
	"cmp"
	"fmt"
	"sync"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim"
)

// loggedCluster is the cluster on which the run times of a scenario's trace were measured.
type loggedCluster struct {
	file   *file.File
	policy PolicyChoice
	open   stage.Opener
	traces *workload.Traces // may be nil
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
	defaults := policyDefaults{ties: today.Ties}
	if today.Kueue != "" {
		defaults.kueue = kueueVersion(today.Kueue, r).Minor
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

	// All what-ifs of one cluster share its calibration.
	logged, cache := loggedCluster{today, policy, open, traces}, cmp.Or(traces, &workload.Traces{})
	key := sync.OnceValue(func() string { return fmt.Sprint(today.Fingerprint(), policy.Name, policy.Params) })
	hardware.Of(c).Calibrate = func(seed uint64, stop func() error) (*hardware.Calibration, error) {
		return cache.Calibration(fmt.Sprint(key(), seed), func() (*hardware.Calibration, error) { return logged.calibrate(seed, stop) })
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

// CalibrationPanic passes on a panic in the run of a logged cluster, which the run of any policy can start.
type CalibrationPanic struct {
	Value  any
	Policy string
	View   sim.View
}

func (p *CalibrationPanic) Error() string { return fmt.Sprint(p.Value) }

// calibrate runs the cluster once, with every logged job taking its logged time.
func (l loggedCluster) calibrate(seed uint64, stop func() error) (*hardware.Calibration, error) {
	seeded := *l.file
	seeded.Seed = &seed
	s, err := resolve(&seeded, l.open, l.traces)
	if err != nil {
		return nil, fmt.Errorf("the cluster of workload.logged is invalid; correct or remove that field: %w", err)
	}
	recorded := &hardware.Calibration{}
	hardware.Of(s.Config).Recording = recorded
	e, err := sim.New(s.Config, l.policy.Declaration.New(l.policy.Params), nil)
	if err != nil {
		return nil, fmt.Errorf("workload.logged.policy: %w", err)
	}
	view, _ := e.Inspect()
	defer func() {
		if p := recover(); p != nil {
			panic(&CalibrationPanic{Value: p, Policy: l.policy.Name, View: view})
		}
	}()

	const stepsPerPoll = 4096
	for steps := 0; e.Step(); steps++ {
		if stop != nil && steps%stepsPerPoll == 0 && stop() != nil {
			return nil, stop()
		}
	}
	e.Finish() // it records the jobs that still run
	return recorded, nil
}
