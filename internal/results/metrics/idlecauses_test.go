package metrics

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTheIdleCausesCoverEachBlockedAccountOnce(t *testing.T) {
	var listed []string
	for _, c := range idleCauses {
		listed = append(listed, c.accounts...)
	}
	want := []string{"held"}
	for _, account := range BlockedAccounts {
		want = append(want, account.String())
	}
	if !slices.Equal(slices.Sorted(slices.Values(listed)), slices.Sorted(slices.Values(want))) {
		t.Errorf("accounts = %q, want %q", listed, want)
	}
}

func idleRun(atQuotas, held float64) *Run {
	return &Run{Metrics: Values{{Name: "window.gpu_hours.blocked_quota", Number: atQuotas}, {Name: "window.gpu_hours.held", Number: held}}}
}

func TestOnlyCausesWithHoursHaveAShare(t *testing.T) {
	want := &Idle{Replays: 1, Causes: []IdleCause{{"incomplete gangs", 0.75}, {"quotas", 0.25}}}
	if diff := cmp.Diff(want, IdleOf(idleRun(10, 30))); diff != "" {
		t.Errorf("idle (-want +got):\n%s", diff)
	}
	if got := IdleOf(idleRun(0, 0)); got != nil {
		t.Errorf("without idle hours, idle = %+v, want nil", got)
	}
}

func TestTheIdleCausesDivideTheHoursOfAllReplays(t *testing.T) {
	run := idleRun(30, 10)
	AddReplays(run, []Replay{replayOf(idleRun(0, 40)), replayOf(idleRun(0, 0))})

	want := &Idle{Replays: 3, Causes: []IdleCause{{"incomplete gangs", 0.625}, {"quotas", 0.375}}}
	if diff := cmp.Diff(want, IdleOf(run)); diff != "" {
		t.Errorf("idle (-want +got):\n%s", diff)
	}
}
