package plots

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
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

func TestTheTitlesOfAPlanNameTheWhatIfThatItsSizesHave(t *testing.T) {
	for _, whatIf := range []*plan.WhatIf{nil, {Changes: []string{"twice the demand"}}} {
		p := purchase()
		p.WhatIf = whatIf
		p.Today.Teams = &size.Teams{Nodes: 32, Teams: []metrics.Team{{Name: "a", P95: new(3600.0)}, {Name: "b", P95: new(60.0)}}}
		p.TeamsAfter = &size.Teams{Nodes: 48, Teams: []metrics.Team{{Name: "a", P95: new(36000.0)}, {Name: "b", P95: new(60.0)}}}

		title := PlanTeams(p).Finding()
		if isNamed := strings.HasPrefix(title, "With twice the demand"); isNamed != (whatIf != nil) {
			t.Errorf("with the what-if %v, the title is %q", whatIf, title)
		}
	}
}
