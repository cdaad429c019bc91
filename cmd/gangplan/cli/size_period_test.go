package cli

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// The recorded p95 wait is 10h in the last four weeks of this log, and 2.1h in all of it.
func TestAWhatIfIsSetAgainstTodayInThePeriodThatLeads(t *testing.T) {
	if testing.Short() {
		t.Skip("sizes a quarter several times")
	}
	t.Chdir(scratchCheckout(t))
	const line = "size docs/guides/quarter.csv --nodes 25x8 --policy backfill --quotas none --target p95<=3h --set demand=1.2"
	for flags, want := range map[string]string{"": "(recorded: 10h)", " --from 0": "(recorded: 2.1h)"} {
		findings := answerOf[struct{ Findings notice.List }](t, line+flags).Findings
		if got := findings.Only(notice.WhatIf); len(got) != 1 || !strings.Contains(got[0].Text, want) {
			t.Errorf("%q: notes on today = %q, want one with %s", flags, got.Strings(), want)
		}
	}
}

func TestAPeriodThatIsNoTimeIsToldOfDates(t *testing.T) {
	t.Chdir(scratchCheckout(t))
	_, stderr := gangplan(t, 2, words("run docs/guides/quarter.csv --nodes 25x8 --from yesterday")...)
	if !strings.Contains(stderr, "or a date such as") {
		t.Errorf("error = %q, want one that names dates", stderr)
	}
}
