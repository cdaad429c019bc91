package answer

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestACaveatHasEachCauseThatDoesNotLead(t *testing.T) {
	limitOf := func(kind metrics.LimitKind) metrics.Cause {
		return metrics.NewCause(metrics.CauseLimit, 0.4, metrics.CauseDetail{Limit: &metrics.RecordedLimit{Kind: kind, Jobs: 8}})
	}
	limits := []metrics.Cause{limitOf(metrics.OfUser), limitOf(metrics.OfQOS)}
	rest := metrics.NewCause(metrics.Unexplained, 0.6, metrics.CauseDetail{})
	unexplained := &metrics.RecordedWaiting{NodesShare: 0.4, Causes: []metrics.Cause{}, Unexplained: &rest}

	for want, check := range map[string]*metrics.LogCheck{
		limits[1].Sentence(): {Waiting: &metrics.RecordedWaiting{Causes: limits}, LacksWaiting: true},
		"":                   {Waiting: unexplained}, // the line Waiting has it
	} {
		if got := strings.Join((&Answer{Brief: &Brief{Check: check}}).Screen(Text).Caveats, " "); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
