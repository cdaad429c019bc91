package sweep

import (
	"slices"
	"strconv"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/decide"
)

func reviewOf(s *Sweep) *Review { return s.Review(s.AllCells()) }

func oneHour(map[string]string) float64 { return 1 }

// countTo returns the values 1 to n.
func countTo(n int) (values []string) {
	for i := range n {
		values = append(values, strconv.Itoa(i+1))
	}
	return values
}

func namesOfAxes(axes ...*Dimension) []string {
	known := lists.Filter(axes, func(d *Dimension) bool { return d != nil })
	return lists.Map(known, func(d *Dimension) string { return d.Name })
}

func TestOnlySeveralAxesWithManyCellsGetAGrid(t *testing.T) {
	for name, c := range map[string]struct {
		axes []Axis
		want bool
	}{
		"one long axis":      {[]Axis{axisOn("nodes", countTo(20)...)}, false},
		"seeds are none":     {[]Axis{axisOn("nodes", countTo(20)...), axisOn("seed", "1", "2")}, false},
		"twelve cells":       {[]Axis{axisOn("nodes", countTo(6)...), axisOn("scale.demand", "1", "2")}, false},
		"fourteen cells":     {[]Axis{axisOn("nodes", countTo(7)...), axisOn("scale.demand", "1", "2")}, true},
		"rows that are wide": {[]Axis{axisOn("nodes", "1", "2"), axisOn("ties", "first", "a value so long that no figure has room beside it")}, false},
	} {
		if got := reviewOf(madeUpSweep(c.axes, oneHour)).HasGrid(); got != c.want {
			t.Errorf("%s: has a grid = %v, want %v", name, got, c.want)
		}
	}
}

func TestEachOfTwelveCellsHasARowEvenBesideTheRecommendedOnes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct {
		nodes             string
		hasGrid, hasCells bool
	}{{"nodes=2,3,4", false, true}, {"nodes=2..7", true, true}, {"nodes=2..8", true, false}} {
		r := reviewOf(storedSweep(t, spreadPods, c.nodes, "scale.load=1,2"))
		cells := len(lists.Filter(r.Setups, r.Policy().IsToday))
		b := briefing{r}.brief()
		if (b.Grid != nil) != c.hasGrid || (len(b.Table.Rows) >= cells) != c.hasCells {
			t.Errorf("%s: has a grid = %v, with %d rows for %d cells", c.nodes, b.Grid != nil, len(b.Table.Rows), cells)
		}
	}
}

func TestTheLayoutOfAGrid(t *testing.T) {
	policies := axisOn("policy", "gang", "per-pod", "gang-topology")
	for name, c := range map[string]struct {
		axes                []Axis
		columns, rows, held []string
	}{
		"the sizes are the columns": {
			axes:    []Axis{axisOn("scale.demand", countTo(5)...), policies, axisOn("nodes", "8", "9")},
			columns: []string{"nodes"}, rows: []string{"policy", "demand"},
		},
		"or else the longest axis": {
			axes:    []Axis{axisOn("scale.demand", countTo(5)...), axisOn(uplinks, "2", "4", "8")},
			columns: []string{"demand"}, rows: []string{"oversubscription"},
		},
		"too many columns become rows": {
			axes:    []Axis{axisOn("scale.demand", "1", "2"), axisOn("nodes", countTo(20)...)},
			columns: []string{"demand"}, rows: []string{"nodes"},
		},
		"above 60 cells an axis is held, but not the policy": {
			axes:    []Axis{axisOn("scale.demand", countTo(5)...), policies, axisOn("nodes", countTo(5)...)},
			columns: []string{"nodes"}, rows: []string{"policy"}, held: []string{"demand"},
		},
		"two axes stay": {
			axes:    []Axis{axisOn("scale.demand", countTo(9)...), axisOn("nodes", countTo(9)...)},
			columns: []string{"nodes"}, rows: []string{"demand"},
		},
	} {
		layout := reviewOf(madeUpSweep(c.axes, oneHour)).Layout()
		columns, rows, held := namesOfAxes(layout.Columns), namesOfAxes(layout.Rows...), namesOfAxes(layout.Held...)
		if !slices.Equal(columns, c.columns) || !slices.Equal(rows, c.rows) || !slices.Equal(held, c.held) {
			t.Errorf("%s: columns %v, rows %v, held %v; want %v, %v, %v", name, columns, rows, held, c.columns, c.rows, c.held)
		}
	}
}

func TestAGridHasEachCellInItsPlace(t *testing.T) {
	axes := []Axis{axisOn("scale.demand", "3", "1", "2"), axisOn("nodes", "8", "4", "5", "6", "7")}
	s := madeUpSweep(axes, func(v map[string]string) float64 {
		hours, _ := strconv.ParseFloat(v["demand"]+v["nodes"], 64)
		return hours
	})
	s.Today = &Today{At: []int{1, 1}}
	s.Cells = s.Cells[1:] // the study excludes 8 nodes with 3 times the demand

	grid := briefing{reviewOf(s)}.gridOfBrief()
	texts := lists.Map(grid.Rows, func(row answer.GridRow) []string {
		return lists.Map(row.Cells, func(c answer.GridCell) string { return c.Text })
	})
	want := [][]string{{"14h", "15h", "16h", "17h", "18h"}, {"24h", "25h", "26h", "27h", "28h"}, {"34h", "35h", "36h", "37h", ""}}
	if !slices.EqualFunc(texts, want, slices.Equal) {
		t.Errorf("cells = %q, want %q", texts, want)
	}
	if !grid.Rows[0].Cells[0].IsToday {
		t.Error("the cell of 4 nodes with today's demand is not today's")
	}
}

func TestTheGridHasTheFigureByWhichTheHeadlineJudges(t *testing.T) {
	ofSizes := twoKinds(func(a100, h100 int) float64 { return 1 })
	if m := reviewOf(ofSizes).GridMeasure(); !m.IsReal {
		t.Errorf("sizes alone show the %s, want the expected wait", m.Title)
	}

	ofSizes.Shown = []string{metrics.JobDelay}
	if m := reviewOf(ofSizes).GridMeasure(); m.Title != jobDelay.Title {
		t.Errorf("with a named metric, the grid shows the %s", m.Title)
	}

	withDemands := withWaits(madeUpSweep([]Axis{axisOn("nodes", "8", "9"), axisOn("scale.demand", "1", "2")}, oneHour))
	if m := reviewOf(withDemands).GridMeasure(); m != WorkDelay {
		t.Errorf("sizes and demands show the %s, want the work delay", m.Title)
	}

	withDemands.Targets = []string{twoHours}
	if m := reviewOf(withDemands).GridMeasure(); !m.IsReal {
		t.Errorf("with a target, the grid shows the %s", m.Title)
	}
}

func TestTheGridMarksTheSizeThatEachCombinationOfDemandsNeeds(t *testing.T) {
	axes := []Axis{axisOn("nodes", countTo(4)...), axisOn("scale.demand", "1", "2"), axisOn("scale.load", "1", "2")}
	s := madeUpSweep(axes, func(v map[string]string) float64 {
		number := func(axis string) int {
			n, _ := strconv.Atoi(v[axis])
			return n
		}
		return hoursIf(number("nodes") >= number("demand")*number("load"))
	})
	s.Today = &Today{At: []int{0, 0, 0}}

	r := reviewOf(s)
	marked, want := r.sizeMark().setups, setupsWith(r, "2 2 1", "2 1 2", "4 2 2")
	if len(marked) != len(want) || slices.ContainsFunc(want, func(s *Setup) bool { return !slices.Contains(marked, s) }) {
		t.Errorf("the marks are on %q", lists.Map(marked, func(s *Setup) string { return s.Name }))
	}
	if second := r.replies()[1]; slices.Contains(briefing{r}.shownByGrid(), second.String()) {
		t.Errorf("the brief leaves out the needs of the second demand: %s", second)
	}
}

func TestACellThatMissesTheTargetShowsNoFigureWithinIt(t *testing.T) {
	s := twoKinds(func(a100, h100 int) float64 { return 1 })
	s.Targets = []string{twoHours}
	for i := range 3 {
		s.Estimates[i].Verdict = decide.Misses
	}
	s.Estimates[0].Verdict = decide.Overloaded
	s.Estimates[1].Verdict = decide.Unsupported

	r := reviewOf(s)
	for i, want := range []string{overloadWord, unsureWord, missesWord, "60m"} {
		setup := r.SetupOf(&r.grid.points[i].Candidate)
		if got := r.GridText(r.GridMeasure(), setup); got != want {
			t.Errorf("cell %d shows %q, want %q", i, got, want)
		}
	}
}

func TestTheShortTableCallsNoOtherPolicyToday(t *testing.T) {
	s := madeUpSweep([]Axis{axisOn("policy", "gang", "per-pod"), axisOn("scale.demand", countTo(7)...)}, oneHour)
	s.Today = &Today{Policy: "gang", At: []int{-1, 0}}

	r := reviewOf(s)
	rows := setupsWith(r, "gang 1", "per-pod 1")
	got := lists.Map(rows, func(s *Setup) []string { return r.shortRow(s, rows).With(nil).MarkedLabels() })
	want := [][]string{{"today's setting", "gang (today)"}, {"today's setting", "per-pod"}}
	if !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("labels = %q, want %q", got, want)
	}
}

func TestAnAskedMetricIsQuotedForTodayAndTheCellThatDiffersMost(t *testing.T) {
	hours := map[string]float64{"1": 5, "2": 6, "3": 1, "4": 4}
	s := madeUpSweep([]Axis{axisOn("a", countTo(4)...), axisOn("nodes", countTo(4)...)}, func(v map[string]string) float64 { return hours[v["a"]] })
	s.Today = &Today{At: []int{0, 0}}
	s.Shown = []string{metrics.JobDelay}
	wantInBrief(t, briefing{reviewOf(s)}.askedSentences()[0].Text, "is 5.0h with a 1 and 60m with a 3.")
}
