package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestANodeIsSavedOnlyByAClearlyShorterWait(t *testing.T) {
	const metric = "wait.p95_seconds"
	on12 := func(wait float64) size.Point {
		return size.Point{Values: []string{"12"}, Metrics: metrics.Values{{Name: metric, Number: wait}}}
	}
	needing := func(nodes int, p size.Point) *sizing {
		result := &size.PolicyResult{Today: &size.Today{Nodes: 6}, Choice: &size.Choice{}, Curve: []size.Point{p}}
		return &sizing{Outlook: size.Outlook{Point: &p, Needed: nodes}, result: result}
	}
	overloaded := on12(6200)
	overloaded.Overloaded = true

	s := &steps{targets: []size.Target{{Metric: metric, Op: "<=", Value: 6100}}}
	for name, c := range map[string]struct {
		without  *sizing
		byChance bool
	}{
		"nearly the same wait": {needing(13, on12(6200)), true},
		"a much longer wait":   {needing(13, on12(9000)), false},
		"an overload":          {needing(13, overloaded), false},
		"no node saved":        {needing(12, on12(6050)), false},
	} {
		got, err := s.savesByChance(t.Context(), needing(12, on12(6000)), c.without)
		if err != nil || got != c.byChance {
			t.Errorf("%s: %v, %v", name, got, err)
		}
	}
}

func TestBuyingAloneNamesFewerNodesThatAreExpectedToDo(t *testing.T) {
	at := func(nodes int, expected float64) Point {
		return Point{Nodes: nodes, Range: &audit.Range{Expected: expected}}
	}
	for want, curve := range map[string][]Point{
		", although 60 in all may do": {at(55, 1700), at(59, 2600), at(60, 1400), at(64, 1200), at(65, 0)},
		"":                            {at(60, 1400), at(64, 1900), at(65, 0)},
	} {
		p := Plan{Bound: 1800, Nodes: Nodes{AsIs: new(65)}, AsIs: &Sizing{Curve: curve}}
		if got := p.fewerAsIs(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAChangeThatHarmsTodayMustSaveMuch(t *testing.T) {
	const metric = "wait.p95_seconds"
	at := func(nodes string, wait float64) size.Point {
		return size.Point{Values: []string{nodes}, Metrics: metrics.Values{{Name: metric, Number: wait}}}
	}
	needing := func(nodes int, today, on37 float64) *sizing {
		result := &size.PolicyResult{Today: &size.Today{Nodes: 24}, Choice: &size.Choice{}, Curve: []size.Point{at("24", today), at("37", on37)}}
		return &sizing{Outlook: size.Outlook{Point: &result.Curve[1], Needed: nodes}, result: result}
	}

	s := &steps{targets: []size.Target{{Metric: metric, Op: "<=", Value: 100}}}
	for nodes, want := range map[int]bool{38: true, 44: false} {
		got, err := s.savesByChance(t.Context(), needing(37, 2000, 90), needing(nodes, 1000, 150))
		if err != nil || got != want {
			t.Errorf("against %d nodes: %v, %v", nodes, got, err)
		}
	}
}
