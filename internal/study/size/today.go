package size

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
)

// Today says whether the scenario's own nodes meet the targets.
type Today struct {
	Nodes   int           `json:"nodes"`
	Met     bool          `json:"met"` // in the simulation
	Metrics report.Values `json:"metrics"`

	// Recorded has the real values of the targets that the record covers. RecordedMet is null without any.
	Recorded    report.Values `json:"recorded,omitempty"`
	RecordedMet *bool         `json:"recorded_met"`

	point *Point
}

func (t *Today) missedInRecord() bool { return t != nil && t.RecordedMet != nil && !*t.RecordedMet }

// Choice returns today's nodes, for Answer.Try.
func (t *Today) Choice() *Choice { return &Choice{point: t.point} }

func (t *Today) suffices() bool { return t.point.suffices() }

// over returns a search with the same targets and record over other values. The caller closes its ahead.
func (s *search) over(values [][]string, build func(i int) (*scenario.Scenario, error)) *search {
	q := *s.q
	q.Values, q.Build = values, build
	return &search{ctx: s.ctx, q: &q, label: s.label, need: s.need, runs: s.runs, replays: s.replays,
		record: s.record, logCheck: s.logCheck, points: make([]*Point, len(values))}
}

// aside evaluates a number of nodes apart from the curve, with the kinds and quotas that a question gives them.
func (s *search) aside(q *Question, nodes int) (*Point, error) {
	return s.single(nodes, func() (*scenario.Scenario, error) { return q.withNodes(nodes) })
}

// single evaluates a scenario that owns some nodes.
func (s *search) single(nodes int, build func() (*scenario.Scenario, error)) (*Point, error) {
	single := s.over([][]string{{strconv.Itoa(nodes)}}, func(int) (*scenario.Scenario, error) { return build() })
	defer single.ahead.Close()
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
	if err := selectPolicy(logged); err != nil {
		return err
	}
	s.poolsAreNew = withoutPools != nil
	s.record, err = record.Of(s.ctx, logged, s.q.targetMetrics())
	if err != nil {
		return err
	}
	if err := s.replayRecord(logged); err != nil {
		return err
	}
	s.logCheck = s.record.Check(logged)

	hasLoggedNodes := record.HasLoggedNodes(logged)
	s.auditsToday = hasLoggedNodes && s.record.IsAudited()
	if hasLoggedNodes && !s.q.AcceptLoad {
		s.smallerCluster = smallerClusterOf(logged)
	}
	return s.limitPurchase()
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

// today returns nil unless the question is about the fewest nodes.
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
	if err := s.confirm(t.point, (*Point).suffices); err != nil {
		return nil, err
	}
	t.Met, t.Metrics = t.point.Met, pick(t.point.Metrics, s.q.targetMetrics())
	if s.record == nil {
		return t, nil
	}
	met := true
	for _, target := range s.q.Targets {
		if seconds, ok := s.record.OfGPUJobs(target.Metric); ok {
			t.Recorded = t.Recorded.With(report.Values{valueOf(target.Metric, seconds)})
			met = met && target.Meets(t.Recorded)
			t.RecordedMet = &met
		} else if bound := s.record.LowerBound(target.Metric); bound != "" && target.BoundsTime() {
			seconds := s.record.Recorded[bound]
			if !target.Meets(report.Values{valueOf(target.Metric, seconds)}) {
				t.Recorded = t.Recorded.With(report.Values{valueOf(bound, seconds)})
				met, t.RecordedMet = false, &met
			}
		}
	}
	return t, nil
}

// OtherStart is the answer with the other start of a log that has no record to choose one by.
type OtherStart struct {
	Start string `json:"start"` // empty or warm
	Nodes *int   `json:"nodes"` // null if no value of the range meets the targets
}

// doubtedStart returns the value of workload.start with which to test a size, or "".
func (s *search) doubtedStart() string {
	q := s.q
	hasSize := s.first() >= 0 && q.buysNodes() && q.doubts == nil && !q.rents
	triesOnlyToday := q.OnlyPurchase && len(q.Values) == 1
	if !hasSize || triesOnlyToday || s.record != nil {
		return ""
	}

	if other := record.OtherStart(q.given, false); other != nil {
		return other.Parsed().Workload.Start
	}
	return ""
}

// otherStart returns nil unless the fewest nodes differ by more than a tenth between an empty and a warm start. In a log
// that is short against its jobs, any difference counts that changes the purchase.
func (s *search) otherStart(start string) (*OtherStart, error) {
	q, answer := s.q, s.first()

	// A warm start only adds jobs, so one run a tenth away from the answer tells whether the other start
	// needs a search. no and yes then bound its answer.
	nodes := q.nodesAt(answer)
	other := &OtherStart{Start: start}
	probe, no, yes := nodes+nodes/10, 0, q.nodesAt(len(q.Values)-1)+1
	if start == "empty" {
		probe = nodes - nodes/10 - 1
	} else if s.points[answer].lateShare() >= demand.EmptyStartMatters {
		probe = min(probe, max(nodes, q.todaysNodes))
	}
	if probe < 1 {
		return nil, nil
	}
	restarted := s.over(nil, nil) // without the curve, which has other jobs
	restarted.q.correction = nil  // answer is as simulated
	if other.Start == "empty" {   // it has fewer jobs, so no more of them may be left out
		restarted.bestFit = s.bestFit
	}
	meets := func(nodes int) (bool, error) { return restarted.probeWith(nodes, "workload.start", start) }
	met, err := meets(probe)
	if differs := err == nil && met == (other.Start == "empty"); !differs {
		return nil, err
	}
	if met {
		yes = probe
	} else {
		no = probe
	}
	fewest, err := leastThat(meets, no, yes)
	if met || fewest < yes {
		other.Nodes = &fewest
	}
	return other, err
}

func (f *PolicyResult) otherStartNotes() notice.List {
	o := f.OtherStart
	if o == nil {
		return nil
	}
	outcome := "no size meets the target"
	if o.Nodes != nil {
		outcome = fmt.Sprintf("the target takes %s in place of %s", text.Count(*o.Nodes, "node"), label(f.Answer))
	}
	n := notice.Doubt(notice.OtherStart, "If %s, %s.", ranking.StartPremise(o.Start == "warm"), outcome).
		WithRemedy(". ", "A real wait, as in --recorded mean=31m, tells whether that is so")
	if needsNoNodes := o.Nodes != nil && max(*o.Nodes, f.decisive().Nodes()) <= f.Today.Nodes; needsNoNodes {
		n.Weight = notice.MayChange
	}
	return notice.List{n}
}

// OwnPremise is a clause on the start that the answer has, and that a purchase therefore rests on.
func (o *OtherStart) OwnPremise() string { return ranking.StartPremise(o.Start != "warm") }

// isKept reports whether today's nodes really met the targets, and can keep doing so. t may be nil.
func (t *Today) isKept() bool {
	return t != nil && t.RecordedMet != nil && *t.RecordedMet && t.suffices()
}
