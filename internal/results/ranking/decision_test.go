package ranking

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// withDelays is fromToday with a work delay and a job delay that differ, in minutes.
func withDelays(policy string, step metrics.StepName, work, job float64) metrics.Run {
	r := fromToday(policy, step, work)
	at := slices.IndexFunc(r.Metrics, func(v metrics.Value) bool { return v.Name == metrics.JobDelay })
	r.Metrics[at].Number = 60 * job
	return r
}

func TestAMoveThatRaisesTheWorkDelayIsNotAdvised(t *testing.T) {
	for work, isAdvised := range map[float64]bool{20: true, 15: false} { // against 20 minutes under Kueue
		if got := besideKubernetes(withDelays("backfill", metrics.DefaultStep, work, 60)).steps.FasterWhatIfs(); (len(got) > 0) != isAdvised {
			t.Errorf("with %v minutes today: %q", work, names(got))
		}
	}
}

// More nodes leave three fifths of the work delay, which is enough to lead only in an overload.
func TestPendingJobsShowAnOverloadThatTheLogHides(t *testing.T) {
	for lacksPendingJobs, want := range map[bool]bool{false: false, true: true} {
		today, packed := withDelays("gang", metrics.DefaultStep, 7000, 4000), withDelays("gang", metrics.PackingStep, 6900, 2000)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: 600000})
		today.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: capacityWait, Number: 1e6}, {Name: metrics.WaitingTotal, Number: 1e6}}}
		today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 2, WorkDelaySeconds: 4200 * 60, JobDelaySeconds: 60000}
		today.Setup.Step.LacksPendingJobs = lacksPendingJobs

		steps := besideKubernetes(today, packed).steps
		if steps.Notes().Has(notice.Overloaded) != want {
			t.Errorf("with pending jobs (%v): %v, %v", lacksPendingJobs, steps.headline(), steps.Notes())
		}
	}
}

func TestTheFactsOfTheFirstStepShapeTheHeadline(t *testing.T) {
	more := &metrics.MoreNodes{Added: 3, WorkDelaySeconds: 600}
	corrected := &metrics.MoreNodes{Added: 3, RealP95: &metrics.RealWait{RecordedSeconds: 7200, HighSeconds: 600}}
	burst := &metrics.RecordedBurst{User: "a"}
	forNodes := &metrics.RecordedWaiting{NodesShare: 1}
	outages := &metrics.RecordedWaiting{Causes: []metrics.Cause{{Kind: metrics.CauseOutage, Share: 0.9}}}

	namesNodes := func(d Decision) bool { return d.MoreNodes != nil }
	namesNoNodes := func(d Decision) bool { return d.MoreNodes == nil }
	assumesOnePool := func(d Decision) bool { return slices.Contains(d.Premises, OnePool) }
	for _, c := range []struct {
		name   string
		facts  metrics.Step
		packed float64 // minutes, against 20 today
		holds  func(Decision) bool
	}{
		{"more nodes", metrics.Step{MoreNodes: more}, 20, namesNodes},
		{"a poor match", metrics.Step{MoreNodes: more, MissedWaitSeconds: 1, RecordedWaiting: forNodes}, 20, namesNoNodes},
		{"a corrected one", metrics.Step{MoreNodes: corrected, MissedWaitSeconds: 1, RecordedWaiting: forNodes}, 20, namesNodes},
		{"unknown quotas", metrics.Step{PoolsQueues: true}, 20, assumesOnePool},
		{"beside a change", metrics.Step{PoolsQueues: true}, 10, func(d Decision) bool { return d.HasChanges() && !assumesOnePool(d) }},
	} {
		if d := stepsWithFacts(c.facts, c.packed).decision(); !c.holds(d) {
			t.Errorf("%s: decision = %+v", c.name, d)
		}
	}

	onGuess := stepsWithFacts(metrics.Step{MoreNodes: more}, 20)
	onGuess.All[0].setup().Holds = decidedByStart(false)
	if d := onGuess.decision(); namesNodes(d) {
		t.Errorf("with a guessed start: decision = %+v, want no more nodes", d)
	}

	// A burst takes the place of more nodes, but not that of a change.
	withBurst := stepsWithFacts(metrics.Step{Burst: burst, MoreNodes: more}, 20)
	action, _ := BurstClauses(burst)
	if got := withBurst.headline()[0]; got != text.Sentence(action) {
		t.Errorf("with a burst: %s", got)
	}
	withChange := stepsWithFacts(metrics.Step{Burst: burst}, 10)
	if got := withChange.headline()[0]; got != text.Sentence(withChange.Recommendation.Action) {
		t.Errorf("with a burst and a change: %s", got)
	}

	if !stepsWithFacts(metrics.Step{MissedWaitSeconds: 9000, RecordedWaiting: outages}, 10).missesRecordedWaits() {
		t.Error("the recorded cause does not lead")
	}
}

// stepsWithFacts has delays of 20 minutes today, and of some minutes with packing.
func stepsWithFacts(facts metrics.Step, packed float64) *Steps {
	facts.Name = metrics.DefaultStep
	facts.Start = metrics.AtToday
	today := fromToday("gang", metrics.DefaultStep, 20)
	today.Setup.Step = &facts
	if packed < 20 {
		return withPackingAdvised(today, fromToday("gang", metrics.PackingStep, packed)).steps
	}
	return besideKubernetes(today, fromToday("gang", metrics.PackingStep, packed)).steps
}

func TestAChangeOnAShortLogHasACaveat(t *testing.T) {
	for packed, want := range map[float64]bool{10: true, 20: false} {
		notes := stepsWithFacts(metrics.Step{IsShortLog: true}, packed).Notes()
		if notes.Has(notice.ShortLog) != want {
			t.Errorf("with %v minutes after packing: %v", packed, notes)
		}
	}
}

// headline returns the sentences that lead.
func (s *Steps) headline() []string {
	return (&answer.Answer{Brief: s.conclusion()}).Screen(answer.Text).Headline
}
