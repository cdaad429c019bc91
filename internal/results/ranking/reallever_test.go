package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func delayedBy(workMinutes, jobMinutes float64) *Candidate {
	return &Candidate{Runs: []*metrics.Run{new(withDelays("backfill", metrics.DefaultStep, workMinutes, jobMinutes))}}
}

func TestAChangeOfWhoWaitsStandsBesideTheRealLever(t *testing.T) {
	for _, c := range []struct {
		work, job, nodes, cause float64
		want                    string
		leads                   bool
	}{
		{100, 75, 0.4, 0.4, "First avoid the outages behind 40% of the waiting.", true},
		{100, 40, 0.4, 0.4, "Also avoid the outages behind 40% of the waiting.", false},
		{100, 75, 0.4, 0.2, "More nodes are the largest known lever.", true},
		{100, 40, 0.4, 0.2, "For the work delay, more nodes are the largest known lever.", false},
		{60, 75, 0.4, 0.4, "", false},
		{100, 75, 0.7, 0.2, "", false},
	} {
		waiting := &metrics.RecordedWaiting{NodesShare: c.nodes, CauseShare: c.cause, OtherCause: metrics.WaitedForOutages, Detail: &metrics.CauseDetail{P95Seconds: 7200}}
		if got, leads := LeverBeside(delayedBy(100, 100), delayedBy(c.work, c.job), waiting); got != c.want || leads != c.leads {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func TestALesserCauseLeavesTheRestOfTheRecordedWait(t *testing.T) {
	for want, detail := range map[string]metrics.CauseDetail{
		"about 6.0h": {Outages: &metrics.RecordedOutages{}},
		"about 5.0h": {Held: &metrics.HeldJobs{Few: &metrics.FewJobs{OthersP95Seconds: 5 * 3600}}},
		"":           {Limit: &metrics.RecordedLimit{}},
	} {
		detail.P95Seconds, detail.RestP95Seconds = 9*3600, 6*3600
		if got := P95Left(&metrics.RecordedWaiting{OtherShare: 0.3, Detail: &detail, ReplayP95Seconds: new(3600.0)}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// costlyBorrowing gives the row of borrowing another job delay.
type costlyBorrowing struct {
	tabledTrials
	jobMinutes float64
}

func (t costlyBorrowing) Replayed(steps []metrics.StepName, setting string) (*Candidate, error) {
	row, err := t.tabledTrials.Replayed(steps, setting)
	if row != nil && setting == "" {
		values := row.Runs[0].Metrics
		values[slices.IndexFunc(values, func(v metrics.Value) bool { return v.Name == metrics.JobDelay })].Number = 60 * t.jobMinutes
	}
	return row, err
}

func TestASettingThatRemovesTheCostOfBorrowingIsProposedWithIt(t *testing.T) {
	changes := map[string]float64{"borrowing": 10, "borrowing strategy": 10}
	for jobMinutes, want := range map[float64]string{40: "Let the queues borrow:", 52: "Let the queues borrow, and change", 120: "Let the queues borrow, and change"} {
		today := fromToday("backfill", metrics.DefaultStep, 50)
		today.Setup.Step.HasQuotas = true
		steps := besideKubernetes(today).steps
		if _, err := steps.TryLevers(costlyBorrowing{tabledTrials{changes, changes}, jobMinutes}); err != nil {
			t.Fatal(err)
		}
		if got := steps.Verdict(); !strings.HasPrefix(got, want) {
			t.Errorf("with a job delay of %v minutes: %s", jobMinutes, got)
		}
	}
}

func TestQueuesWithNothingToBorrowLackGPUs(t *testing.T) {
	waitingFor := func(cause string, minutes float64) *Candidate {
		row := delayedBy(minutes, minutes)
		row.Runs[0].WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: cause, Number: 1e6}, {Name: metrics.WaitingTotal, Number: 1e6}}}
		return row
	}
	for borrowing, want := range map[*Candidate]bool{waitingFor(capacityWait, 300): true, waitingFor(capacityWait, 100): false, waitingFor(quotaWait, 300): false} {
		steps := &Steps{All: []*Candidate{waitingFor(quotaWait, 300)}, Borrowing: borrowing}
		if steps.hasNothingToBorrow() != want {
			t.Errorf("with %+v: %v", borrowing.Runs[0].WaitingTime, !want)
		}
	}
}
