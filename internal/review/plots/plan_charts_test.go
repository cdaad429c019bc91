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
		for _, at := range []*plan.Point{p.AsIs.At(32), p.After} {
			at.Held, at.Free = new(0.0), new(100.0)
		}

		for _, c := range []*Chart{PlanTeams(p), PlanIdle(p)} {
			if isNamed := strings.HasPrefix(c.Finding(), "With twice the demand"); isNamed != (whatIf != nil) {
				t.Errorf("with the what-if %v, the title is %q", whatIf, c.Finding())
			}
		}
	}
}

func TestTheIdleHoursOfAWhatIfStandBesideTodays(t *testing.T) {
	p := purchase()
	p.WhatIf = &plan.WhatIf{Changes: []string{"twice the demand"}, Today: plan.Point{Nodes: 32}}
	for hours, at := range map[float64]*plan.Point{100: &p.WhatIf.Today, 300: p.AsIs.At(32), 200: p.After} {
		at.Held, at.Free = new(0.0), new(hours)
	}
	if got := PlanIdle(p).Panels[0].Bars.Layers[0].Values; !slices.Equal(got, []float64{100, 300, 200}) {
		t.Errorf("bars = %v, want today's, the what-if's and the plan's", got)
	}
}
