package plan

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/audit"
)

func TestTheHeadlineFeaturesNoOverloadedOption(t *testing.T) {
	for keepsUpFrom, want := range map[int]string{22: "With 25% more", 30: "With 50% more", 31: "Even 50% more nodes would be overloaded"} {
		p := &Plan{Kind: Options, Metric: "wait.p95_seconds", Nodes: Nodes{Today: 20}}
		for _, nodes := range []int{20, 22, 25, 30} {
			wait := float64(3600 * (31 - nodes))
			p.Sizes = append(p.Sizes, Option{Nodes: nodes, Wait: audit.Range{Low: wait, Expected: wait, High: wait}, Overloaded: nodes < keepsUpFrom})
		}
		p.Options = p.Sizes[1:]
		if got := p.optionsDecision(); !strings.HasPrefix(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestTheHeadlineFeaturesNoNodesThatBuyNothing(t *testing.T) {
	p := &Plan{Kind: Options, Metric: "wait.p95_seconds", Nodes: Nodes{Today: 20}}
	for i, wait := range []float64{36000, 3700, 3600, 3600} {
		p.Sizes = append(p.Sizes, Option{Nodes: 20 + 2*i, Wait: audit.Range{Low: wait, Expected: wait, High: wait}})
	}
	p.Options = p.Sizes[1:]
	if got := p.Featured().Nodes; got != 22 {
		t.Errorf("%d nodes, want 22", got)
	}
}
