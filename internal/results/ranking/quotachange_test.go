package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestOtherSizesSayWhatBecomesOfTheQuotas(t *testing.T) {
	for name, c := range map[string]struct {
		changes            []*hardware.QuotaChange
		grow, shrink, stay bool
	}{
		"today's size":   {changes: []*hardware.QuotaChange{nil}},
		"more nodes":     {changes: []*hardware.QuotaChange{nil, {Grow: true}}, grow: true},
		"a cohort":       {changes: []*hardware.QuotaChange{{Shrink: true}}, shrink: true},
		"fixed quotas":   {changes: []*hardware.QuotaChange{{}}, stay: true},
		"more and fewer": {changes: []*hardware.QuotaChange{{Grow: true}, {Stay: true}}, grow: true, stay: true},
		"hard and soft":  {changes: []*hardware.QuotaChange{{Shrink: true, Stay: true}}, shrink: true, stay: true},
	} {
		clause := strings.Join(answer.Texts(QuotaClause(c.changes...)), "")
		says := func(verb string) bool { return strings.Contains(clause, verb) }
		if says("grow") != c.grow || says("shrink") != c.shrink || says("stay") != c.stay {
			t.Errorf("%s: clause = %q", name, clause)
		}
	}
}

func TestExcessQuotasExplainOnlyTimeoutsThatOccur(t *testing.T) {
	for _, c := range []struct {
		exceeds  bool
		timeouts float64
		want     bool
	}{{true, 3, true}, {true, 0, false}, {false, 3, false}} {
		run := &metrics.Run{Metrics: metrics.Values{{Name: timeouts, Number: c.timeouts}}}
		if got := ExcessQuotaNotes(&hardware.QuotaChange{ExceedGPUs: c.exceeds}, nil, run).Has(notice.ExcessQuotas); got != c.want {
			t.Errorf("%+v: note = %t", c, got)
		}
	}
}
