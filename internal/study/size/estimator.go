package size

import (
	"context"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/record"
)

// An Estimator judges scenarios that a caller has chosen, as a search judges each of its sizes.
type Estimator struct {
	search   *search
	runsOnce bool // no target needs the later replays
}

// An Estimate is what a plan would say of one scenario.
type Estimate struct {
	// Times has the p95 wait and the metrics of the targets, in seconds. It lacks one that is infinite.
	Times map[string]Time `json:"times"`

	// Meets says that the high end of each range meets its target, and MayMeet that the low end does. Both are false on an
	// overloaded cluster.
	Meets   bool `json:"meets_target,omitempty"`
	MayMeet bool `json:"may_meet_target,omitempty"`
}

// A Time is the range of a wait or a delay.
type Time struct {
	audit.Range
	IsReal bool `json:"real"` // the recorded waits have corrected it
}

// NewEstimator reads the record of an evaluator's scenario under a policy. Without targets, only the ranges have a meaning.
func NewEstimator(ctx context.Context, e *study.Evaluator, label string, targets []Target) (*Estimator, error) {
	if len(targets) == 0 {
		targets = []Target{{Metric: record.MetricOf("p95"), Op: "<="}}
	}
	e, usersWait, err := record.WithFeedbackOfLog(e)
	if err != nil {
		return nil, err
	}

	// The waits are those of the first replay.
	runsOnce := !slices.ContainsFunc(targets, func(t Target) bool { return !strings.Contains("."+t.Metric, ".wait.") })
	if runsOnce {
		e, err = e.Edited(func(f *file.File) (*file.File, error) { return record.With(f, "replays", "null") })
		if err != nil {
			return nil, err
		}
	}

	q := &Question{Targets: targets, Parallel: 1, evaluator: e, correction: e.Base.Correction, loadVaries: true, usersWait: usersWait}
	if err := q.readGiven(); err != nil {
		return nil, err
	}
	shared := newRuns(&Question{}, q.given) // the caller bounds the runs at once
	shared.searches.Add(1)
	s := newSearch(ctx, q, shared, label, 1)
	return &Estimator{s, runsOnce}, s.readRecord()
}

// HasRecord reports whether recorded waits correct the p95 wait.
func (e *Estimator) HasRecord() bool {
	return e.search.isRecorded(Target{Metric: record.MetricOf("p95"), Op: "<="})
}

// Check sets the scenario, with the demand of its log, against the recorded waits. It is nil without any.
func (e *Estimator) Check() *metrics.LogCheck { return e.search.logCheck }

// Resolve returns the scenario with some overrides, and with the users that a purchase may rest on.
func (e *Estimator) Resolve(overrides []file.Override) (*scenario.Scenario, error) {
	s, _, err := e.search.q.evaluator.Resolve(overrides)
	return s, err
}

// Of runs the first policy of a scenario with some seeds, of which nine in ten must meet the targets.
func (e *Estimator) Of(ctx context.Context, candidate *scenario.Scenario, seeds []uint64) (Estimate, error) {
	own := *candidate
	if e.runsOnce {
		own.Replays = 0
	}
	s := e.search.over([][]string{{strconv.Itoa(own.Nodes())}}, func(int) (*scenario.Scenario, error) { return &own, nil })
	defer s.ahead.Close()
	s.ctx, s.label = ctx, own.Policies[0].Label
	s.q.Seeds = seeds
	s.need = len(seeds) - len(seeds)/10
	if err := s.visit(0); err != nil {
		return Estimate{}, err
	}

	p := s.points[0]
	estimate := Estimate{Times: map[string]Time{}, Meets: p.suffices() && s.recordSupports(&own), MayMeet: p.mayMeet && !p.Overloaded}
	for _, metric := range append(s.q.targetMetrics(), record.MetricOf("p95")) {
		wait := p.Range(metric)
		if !math.IsInf(wait.High, 0) && !math.IsNaN(wait.High) {
			estimate.Times[metric] = Time{wait, s.isRecorded(Target{Metric: metric, Op: "<="})}
		}
	}
	return estimate, nil
}

// recordSupports reports whether a scenario is within record.MostNodes.
func (s *search) recordSupports(candidate *scenario.Scenario) bool {
	if !slices.ContainsFunc(s.q.Targets, s.isRecorded) {
		return true
	}
	today := s.q.given
	nodes, isLimited := s.record.MostNodes(today)
	return !isLimited || candidate.OwnedGPUs()*int64(today.Nodes()) <= today.OwnedGPUs()*int64(nodes)
}
