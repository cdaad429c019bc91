package metrics

import (
	"slices"
	"testing"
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

func TestOnlyCausesWithHoursHaveAShare(t *testing.T) {
	values := Values{{Name: "window.gpu_hours.blocked_quota", Number: 30}, {Name: "window.gpu_hours.held", Number: 10}}
	if got := IdleCausesOf(values); len(got) != 2 || got[0].Share != 0.75 || IdleCausesOf(nil) != nil {
		t.Errorf("causes = %v", got)
	}
}
