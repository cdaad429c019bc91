package size

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Today says whether the scenario's own nodes meet the targets.
type Today struct {
	Nodes   int            `json:"nodes"`
	Met     bool           `json:"met"` // in the simulation
	Metrics metrics.Values `json:"metrics"`

	// Recorded has the real values of the targets that the record covers. RecordedMet is null without any.
	Recorded    metrics.Values `json:"recorded,omitempty"`
	RecordedMet *bool          `json:"recorded_met"`

	point *Point
}

func (t *Today) missedInRecord() bool { return t != nil && t.RecordedMet != nil && !*t.RecordedMet }

func (t *Today) suffices() bool { return t.point.suffices() }

// aside evaluates a number of nodes apart from the curve, with the kinds and quotas that a question gives them.
func (s *search) aside(q *Question, nodes int) (*Point, error) {
	return s.single(nodes, func() (*scenario.Scenario, error) { return q.withNodes(nodes) })
}

// single evaluates a scenario that owns some nodes.
func (s *search) single(nodes int, build func() (*scenario.Scenario, error)) (*Point, error) {
	single := s.over([][]string{{strconv.Itoa(nodes)}}, func(int) (*scenario.Scenario, error) { return build() })
	err := single.visit(0)
	return single.points[0], err
}

// readRecord compares the scenario, with the demand of its log, with the recorded waits.
func (s *search) readRecord() error {
	if !s.q.mayHaveRecord || s.q.doubts != nil {
		return nil
	}
	// The record is that of the site's own scheduler, whose waits are no credit to another one.
	selectPolicy := func(logged *scenario.Scenario) error {
		today, f := logged.Today(), logged.Parsed()
		if describesSite := today.Source == scenario.Stated || f.Cluster.Imported || f.DescribesSlurm(); describesSite {
			return logged.Select([]string{today.Policy})
		}
		return logged.Select([]string{s.label})
	}
	withoutPools, err := record.WithoutNewPools(s.ctx, s.q.evaluator, selectPolicy)
	if err != nil {
		return err
	}
	logged, _, err := record.AsLogged(s.q.evaluator, withoutPools...)
	if err != nil {
		return err
	}
	s.logged = new(*logged)
	if err := selectPolicy(logged); err != nil {
		return err
	}
	s.poolsAreNew = withoutPools != nil
	defer study.Hold(s.ctx, logged)() // the audit and the means rest on the same replays
	s.record, err = record.Of(s.ctx, logged, s.q.targetMetrics())
	if err != nil {
		return err
	}
	if err := s.replayRecord(logged); err != nil {
		return err
	}
	s.logCheck = s.record.Check(logged)
	if err := s.discountOwnScheduler(logged.Policies[0].Label); err != nil {
		return err
	}

	hasLoggedNodes := record.HasLoggedNodes(logged)
	s.auditsToday = hasLoggedNodes && s.record.IsAudited()
	if hasLoggedNodes && !s.q.AcceptLoad {
		s.smallerCluster = smallerClusterOf(logged, s.logCheck.BearsOutLog())
	}
	s.limitPurchase()
	return nil
}

// todaysPosition returns the position of today's nodes among the values, or -1.
func (q *Question) todaysPosition() int {
	if !q.buysNodes() {
		return -1
	}
	return q.positionOf(q.todaysNodes)
}

func (q *Question) positionOf(nodes int) int {
	value := strconv.Itoa(nodes)
	return slices.IndexFunc(q.Values, func(v []string) bool { return v[0] == value })
}

// today returns the result on today's nodes, if the question is about the fewest nodes.
func (s *search) today() (*Today, error) {
	if !s.q.buysNodes() {
		return nil, nil
	}
	point, err := s.pointAt(s.q.todaysNodes)
	if err != nil {
		return nil, err
	}
	return s.todayAt(point)
}

// todayAt judges the point of today's nodes, and their record.
func (s *search) todayAt(point *Point) (*Today, error) {
	t := &Today{Nodes: s.q.todaysNodes, point: point}
	if err := s.confirm(t.point); err != nil {
		return nil, err
	}
	t.Met, t.Metrics = t.point.MeetsAsSimulated(), pick(t.point.Metrics, s.q.targetMetrics())
	if s.record == nil || s.q.given.HasOtherPast() { // the recorded waits are then no verdict on today's cluster
		return t, nil
	}
	met := true
	for _, target := range s.q.Targets {
		if seconds, ok := s.record.OfGPUJobs(target.Metric); ok {
			t.Recorded = t.Recorded.With(metrics.Values{valueOf(target.Metric, seconds)})
			met = met && target.Meets(t.Recorded)
			t.RecordedMet = &met
		} else if bound := s.record.LowerBound(target.Metric); bound != "" && target.BoundsTime() {
			seconds := s.record.Recorded[bound]
			if !target.Meets(metrics.Values{valueOf(target.Metric, seconds)}) {
				t.Recorded = t.Recorded.With(metrics.Values{valueOf(bound, seconds)})
				met, t.RecordedMet = false, &met
			}
		}
	}
	return t, nil
}

// isKept reports whether today's nodes really met the targets, and can keep doing so. t may be nil.
func (t *Today) isKept() bool {
	return t != nil && t.RecordedMet != nil && *t.RecordedMet && t.suffices()
}
