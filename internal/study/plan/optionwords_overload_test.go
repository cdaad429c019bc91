package plan

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/audit"
)

func TestTheHeadlineFeaturesNoOverloadedOption(t *testing.T) {
	for keepsUpFrom, want := range map[int]string{22: "With 25% more", 30: "With 50% more", 31: "even 50% more nodes would be overloaded"} {
		p := &Plan{Kind: Options, Metric: "wait.p95_seconds", Nodes: Nodes{Today: 20}}
		for _, nodes := range []int{20, 22, 25, 30} {
			wait := float64(3600 * (31 - nodes))
			p.Sizes = append(p.Sizes, Option{Nodes: nodes, Wait: audit.Range{Low: wait, Expected: wait, High: wait}, Overloaded: nodes < keepsUpFrom})
		}
		p.Options = p.Sizes[1:]
		if got := p.optionsStatement().on(); !strings.Contains(got, want) {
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

func TestTheHeadlineFeaturesNoOptionThatMayNotHelp(t *testing.T) {
	for want, highs := range map[string][]float64{
		"With 25% more nodes": {9.5, 8.8, 8.5},
		"With 50% more nodes": {9.9, 9.5, 8},
		"The log cannot tell": {9.9, 9.8, 9.5},
	} {
		p := &Plan{Kind: Options, Metric: "wait.p95_seconds", Nodes: Nodes{Today: 20}}
		p.Sizes = []Option{{Nodes: 20, Wait: audit.Range{Low: 36000, Expected: 36000, High: 36000}}}
		for i, nodes := range []int{22, 25, 30} {
			p.Sizes = append(p.Sizes, Option{Nodes: nodes, Wait: audit.Range{Low: 3600, Expected: 7200, High: 3600 * highs[i]}})
		}
		p.Options = p.Sizes[1:]
		if got := p.optionsStatement().on(); !strings.Contains(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
