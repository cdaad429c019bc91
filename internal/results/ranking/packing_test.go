package ranking

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// placedRun has both delays in minutes.
func placedRun(policy, placement string, minutes float64) metrics.Run {
	r := rowOf(policy, "", "", minutes)
	r.Setup.Placement = placement
	return r
}

func setMetric(r *metrics.Run, name string, value float64) {
	r.Metrics = slices.DeleteFunc(r.Metrics, func(v metrics.Value) bool { return v.Name == name })
	r.Metrics = append(r.Metrics, metrics.Value{Name: name, Number: value})
}

func TestThePackingCheckHasTheBestPackedRowOfALoser(t *testing.T) {
	for name, c := range map[string]struct {
		minutes []float64 // of c with packing
		of      string
		asMuch  bool
	}{
		"it leads":          {[]float64{5, 5}, "c", true},
		"it is level":       {[]float64{21, 21}, "c", true},
		"it is undecided":   {[]float64{10, 60}, "c", false},
		"it is behind":      {[]float64{30, 30}, "c", false},
		"another is better": {[]float64{45, 45}, "b", false},
	} {
		f := rankRows(replayedRow("a", 20, 20), packedAt(replayedRow("b", 50, 50), 40, 40), packedAt(replayedRow("c", 90, 90), c.minutes...))
		if f.Packing.Of != c.of || f.Packing.DoesAsMuch != c.asMuch {
			t.Errorf("%s: check = %+v, want that of %s with DoesAsMuch %v", name, f.Packing, c.of, c.asMuch)
		}
		if !slices.Equal(f.Best, []string{"a"}) || !slices.Equal(f.Beaten, []string{"b", "c"}) || len(f.Standings) != 5 {
			t.Errorf("%s: best = %q and beaten = %q of %d rows, want the asked ones of 5", name, f.Best, f.Beaten, len(f.Standings))
		}
	}
}

func TestPackingStaysACaveatUntilEachRowHasRunWithIt(t *testing.T) {
	runs := []metrics.Run{placedRun("a", "packs", 20), placedRun("b", "spreads", 50), placedRun("c", "spreads", 90)}
	for i, want := range []bool{true, true, false} {
		if i > 0 {
			runs[i].Packed = new(placedRun(runs[i].Policy, "packs", 40))
		}
		if got := Rank(ByPolicy(runs)).notes.Has(packing); got != want {
			t.Errorf("with %d packed rows: caveat = %v, want %v", i, got, want)
		}
	}
}

func TestThePackedRunsOfOnePolicyAreNoRows(t *testing.T) {
	before, after := packedAt(replayedRow("a", 50), 20), replayedRow("a", 20)
	after.Name, after.Scenario = "after", "with a larger quota"
	after.Runs[0].Setup.Placement = "spreads"
	if f := rankRows(before, after); len(f.Standings) != 2 {
		t.Errorf("standings = %+v, want those of the two sides", f.Standings)
	}
}

func TestOnlyTheAdvisedRowIsBold(t *testing.T) {
	for minutes, want := range map[float64][]int{5: {2}, 20: {0}, 40: {0}} {
		f := rankRows(replayedRow("a", 20), packedAt(replayedRow("b", 50), minutes), replayedRow("c", 90))
		if got := Brief(f).Table.Grid().Recommended; !slices.Equal(got, want) {
			t.Errorf("%g minutes with packing: bold rows = %v, want %v", minutes, got, want)
		}
	}
}

func TestAllRowsOfATieAreBold(t *testing.T) {
	f := rankRows(replayedRow("a", 20), replayedRow("b", 20))
	if got, want := Brief(f).Table.Grid().Recommended, []int{0, 1}; !slices.Equal(got, want) {
		t.Errorf("bold rows = %v, want %v", got, want)
	}
}
