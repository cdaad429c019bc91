package plots

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/plan"
)

func TestAllThatAnAnswerCallsUnexplainedIsOneLayer(t *testing.T) {
	for name, c := range map[string]struct {
		causes     []metrics.Cause
		quotaShare float64
		want       []int
	}{
		"no cause":      {want: []int{0, 4, 4, 4, 4}},
		"only quotas":   {quotaShare: 0.1, want: []int{0, 1, 4, 4, 4}},
		"a named cause": {causes: []metrics.Cause{{Kind: metrics.CauseOutage}}, want: []int{0, 1, 2, 3, 4}},
	} {
		p := &plan.Plan{Opening: &answer.Opening{}}
		p.Waiting = &audit.Causes{Nodes: 0.3, Limits: 0.1, Outages: 0.1, Held: 0.4, Unclear: 0.1}
		p.Causes, p.QuotaShare, p.Unexplained = c.causes, c.quotaShare, &metrics.Cause{}
		if _, got := causeLayers(p); !slices.Equal(got, c.want) {
			t.Errorf("%s: the parts are in the layers %v, want %v", name, got, c.want)
		}
	}
}
