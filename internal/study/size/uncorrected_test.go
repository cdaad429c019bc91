package size

import (
	"testing"

	"github.com/gangplan/gangplan/internal/study"
)

func TestTheUncorrectedSizeIsADetailOnlyIfNoPlanReadsItsPoints(t *testing.T) {
	const longer, shorter = "record: {waits: {p95: 5h}}", "record: {waits: {p95: 10m}}"
	for name, c := range map[string]struct {
		jobs            int // of a day, each for an hour on one of the 8 nodes
		more            string
		isQuoted, wants bool
	}{
		"today's nodes suffice":      {jobs: 24, more: shorter, wants: true},
		"a remedy quotes it":         {jobs: 24, more: shorter, isQuoted: true},
		"gangs can block each other": {jobs: 24, more: shorter + "\npolicies: [gang]"},
		"nodes fail at random":       {jobs: 24, more: shorter + "\nfailures: {meanUptime: 900d, meanRepair: 1m}"},
		"it lies below the purchase": {jobs: 48, more: longer},
		"it is the purchase itself":  {jobs: 24},
	} {
		var asked Question
		a, whole := sizeLog(t, 8, daily(c.jobs, "1,8,a"), c.more, "p95<=1h", func(q *Question) {
			q.OnlyPurchase, q.QuotesUncorrected = true, c.isQuoted
			asked = *q
		})
		short, err := Find(study.Without(t.Context(), study.UncorrectedSize), &asked)
		if err != nil {
			t.Fatal(err)
		}

		if isSpared := len(short.Policies[0].Curve) < len(whole.Curve); isSpared != c.wants {
			t.Errorf("%s: sizes = %s, and %s with all details", name, evaluated(&short.Policies[0]), evaluated(whole))
		}
		if got, want := short.Outlook().Needed, a.Outlook().Needed; got != want || want == 0 {
			t.Errorf("%s: needed nodes = %d, and %d with all details", name, got, want)
		}
	}
}
