package holds

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// A Pair is a decision between two rows of a comparison, the effect of a what-if, or the delays of a single policy.
type Pair struct {
	Decision metrics.TestedDecision
	// Scenarios have one policy each, and Rows are their runs. The decided side comes first.
	Scenarios []*scenario.Scenario
	Rows      []*ranking.Candidate

	Logged  *scenario.Scenario // as in Subject
	IsPlain bool               // likewise
}

const p95Wait = "wait.p95_seconds"

// figures returns the metrics of the headline.
func (p *Pair) figures() []string {
	if p.Decision == metrics.EffectMeasured {
		return []string{p95Wait, metrics.WorkDelay}
	}
	return Delays()
}

// Delays returns the metrics by which settings and policies are chosen.
func Delays() []string { return []string{metrics.WorkDelay, metrics.JobDelay} }

// Subject implements Decision.
func (p *Pair) Subject() Subject {
	s := SubjectOf(p.Decision, p.figures(), p.Scenarios, lists.Map(p.Rows, func(c *ranking.Candidate) *metrics.Run { return c.Runs[0] }))
	s.Logged, s.IsPlain = p.Logged, p.IsPlain
	if p.Decision == metrics.PolicyChosen {
		s.Names = lists.Map(p.Rows, func(c *ranking.Candidate) string { return c.Name })
	}
	return s
}

// SubjectOf describes a decision by the runs of its sides. Its figure is the first of some metrics in which those clearly differ.
func SubjectOf(decision metrics.TestedDecision, figures []string, scenarios []*scenario.Scenario, runs []*metrics.Run) Subject {
	s := Subject{Holds: metrics.Holds{Decision: decision}}
	for i, run := range runs {
		s.Sides = append(s.Sides, Side{scenarios[i], metrics.RankedValues(run)})
		s.Digests = append(s.Digests, run.Digest)
	}

	metric := figures[0]
	if clear := lists.Filter(figures, func(name string) bool { return rise(name, runs) != 0 }); clear != nil {
		metric = clear[0]
	}
	held := Measured(metric, runs...)
	s.Metric, s.Seconds, s.OtherSeconds = metric, held.Seconds, held.OtherSeconds
	return s
}

// Measured returns the figures of a test from the runs of its sides, with the outcome that the decision holds.
func Measured(metric string, runs ...*metrics.Run) *metrics.Held {
	held := &metrics.Held{Outcome: metrics.StillHolds, Metric: metric, Seconds: figureOf(metric, runs[0]), Replays: max(1, len(runs[0].Replays))}
	held.IsOverloaded = ranking.RunNotes([]*ranking.Candidate{{Runs: runs[:1]}}).Has(notice.Overloaded)
	if len(runs) > 1 {
		held.OtherSeconds = figureOf(metric, runs[1])
	}
	return held
}

// figureOf returns a metric as a headline has it, which is the mean of the replays, or nil. A run stores that mean only for its delays.
func figureOf(metric string, run *metrics.Run) *float64 {
	if metric == p95Wait {
		return ranking.SideOf("", &ranking.Candidate{Runs: []*metrics.Run{run}}).P95WaitSeconds
	}
	return metrics.RankedValues(run).Known(metric)
}

// rise returns the seconds by which a metric is higher on the decided side than on the other. It is 0 unless they clearly differ.
func rise(metric string, runs []*metrics.Run) float64 {
	if len(runs) < 2 {
		return 0
	}
	decided, other := figureOf(metric, runs[0]), figureOf(metric, runs[1])
	if decided == nil || other == nil || !ranking.FarApart(*decided, *other) {
		return 0
	}
	return *decided - *other
}

// Worst returns the figures of a test that fails, in the delay that rises most on the decided side.
func Worst(runs ...*metrics.Run) *metrics.Held {
	metric := metrics.WorkDelay
	if rise(metrics.JobDelay, runs) > max(0, rise(metric, runs)) {
		metric = metrics.JobDelay
	}
	held := Measured(metric, runs...)
	held.Outcome = metrics.Fails
	return held
}

// HasRoom reports whether one replay settles a test: the figure of the headline stays, and over half of its gain or loss is left.
func (s *Subject) HasRoom(held *metrics.Held) bool {
	if held.Outcome != metrics.StillHolds || s.Shifts(held) {
		return false
	}
	return s.keepsHalf(held)
}

func (s *Subject) keepsHalf(held *metrics.Held) bool {
	if s.Seconds == nil || s.OtherSeconds == nil || held.Seconds == nil || held.OtherSeconds == nil || !ranking.FarApart(*s.Seconds, *s.OtherSeconds) {
		return true
	}
	return (*held.Seconds-*held.OtherSeconds)/(*s.Seconds-*s.OtherSeconds) > 0.5
}

// Under implements Decision.
func (p *Pair) Under(ctx context.Context, t Test) (*metrics.Held, error) {
	subject := p.Subject()

	// 1. Replay each side once.
	var scenarios []*scenario.Scenario
	var outcomes []study.Outcome
	for _, side := range p.Scenarios {
		tested, err := t.On(side)
		if err != nil {
			return nil, err
		}
		first, err := study.Run(ctx, tested.Config, study.Choices(tested), study.Options{OnlyDelays: true, NoTimeline: true})
		if err != nil {
			return nil, err
		}
		scenarios, outcomes = append(scenarios, tested), append(outcomes, first[0])
	}
	held := p.judge(&subject, outcomes)
	replays := study.ForCheck.Of(p.Scenarios[0], max(1, len(p.Rows[0].Runs[0].Replays)))
	if held == nil || replays == 1 || subject.HasRoom(held) {
		return held, nil
	}

	// 2. Unless that leaves room, one replay could be chance.
	for i, tested := range scenarios {
		later, err := study.LaterReplays(ctx, tested.Config, outcomes[i].Choice, nil, study.Options{Replays: replays, OnlyDelays: true})
		if err != nil {
			return nil, err
		}
		outcomes[i].Replays = later
	}
	return p.judge(&subject, outcomes), nil
}

// judge sets the sides under a test against those that were replayed. It returns nil if they cannot be compared.
func (p *Pair) judge(subject *Subject, outcomes []study.Outcome) *metrics.Held {
	runs := lists.Map(outcomes, func(o study.Outcome) *metrics.Run { return o.Measure() })
	held := Measured(subject.Metric, runs...)
	switch p.Decision {
	case metrics.PolicyChosen:
		before, _ := ranking.Compare(p.Rows[0], p.Rows[1])
		now, areComparable := ranking.Compare(&ranking.Candidate{Runs: runs[:1]}, &ranking.Candidate{Runs: runs[1:]})
		switch {
		case !areComparable:
			return nil
		case now.Winner == ranking.B && before.Winner != ranking.B:
			return Worst(runs...)
		case now.Winner != ranking.A && before.Winner == ranking.A && !subject.keepsHalf(held):
			held.Outcome = metrics.Needless
		}

	case metrics.EffectMeasured:
		return p.judgeEffect(held, runs)
	}
	return held
}

// judgeEffect returns the figure of the headline that a test changes most, or else the given one. A figure can turn around, stop moving
// clearly, or differ twofold.
func (p *Pair) judgeEffect(held *metrics.Held, runs []*metrics.Run) *metrics.Held {
	replayed := []*metrics.Run{p.Rows[0].Runs[0], p.Rows[1].Runs[0]}
	for _, metric := range p.figures() {
		before, now := rise(metric, replayed), rise(metric, runs)
		own := Measured(metric, runs...)
		switch {
		case before == 0 || own.Seconds == nil || own.OtherSeconds == nil:
		case before*now < 0:
			own.Outcome = metrics.Fails
			return own
		case held.Outcome != metrics.StillHolds, (*own.Seconds-*own.OtherSeconds)/before > 0.5:
		case now == 0:
			own.Outcome, held = metrics.Needless, own
		case ranking.DifferTwofold(*Measured(metric, replayed...).Seconds, *own.Seconds):
			own.Outcome, held = metrics.Shifts, own
		}
	}
	return held
}
