package ranking

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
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

func TestWhichLosersRunWithPacking(t *testing.T) {
	for name, c := range map[string]struct {
		edit func(winner, second *metrics.Run)
		want []string
	}{
		"each, against a winner that packs":   {func(_, _ *metrics.Run) {}, []string{"b", "c"}},
		"the best, against one that spreads":  {func(w, _ *metrics.Run) { w.Setup.Placement = "spreads" }, []string{"b"}},
		"none that packs":                     {func(_, s *metrics.Run) { s.Setup.Placement = "packs" }, []string{"c"}},
		"none that ties":                      {func(w, s *metrics.Run) { s.Metrics = w.Metrics }, []string{"c"}},
		"none that ignores the quotas":        {func(_, s *metrics.Run) { s.Setup.Ignores = []string{"queue quotas"} }, []string{"c"}},
		"none on a larger cluster":            {func(_, s *metrics.Run) { setMetric(s, "gpus.capacity", 128) }, []string{"c"}},
		"none whose policy has a packing row": {func(w, s *metrics.Run) { w.Policy = s.Policy }, []string{"c"}},
	} {
		all := ByPolicy([]metrics.Run{placedRun("c", "spreads", 90), placedRun("b", "spreads", 50), placedRun("a", "packs", 20)})
		c.edit(all[2].Runs[0], all[1].Runs[0])
		if got := names(RivalsToPack(Rank(all))); !slices.Equal(got, c.want) {
			t.Errorf("%s: rivals = %q, want %q", name, got, c.want)
		}
	}
}

func TestPackingDoesAsMuchUnlessTheWinnerStaysAhead(t *testing.T) {
	for name, c := range map[string]struct {
		metric            string
		value             float64
		asMuch, isBlocked bool
	}{
		"a tie":                {metrics.WorkDelay, 22 * 60, true, false},
		"a win":                {metrics.WorkDelay, 10 * 60, true, false},
		"a longer work delay":  {metrics.WorkDelay, 23 * 60, false, false},
		"a longer job delay":   {metrics.JobDelay, 23 * 60, false, false},
		"undone work":          {metrics.UndoneWork, 5, false, false},
		"a tie by an operator": {metrics.Interventions, 2, true, true},
	} {
		runs := []metrics.Run{placedRun("a", "packs", 20), placedRun("b", "spreads", 50)}
		runs[1].Packed = new(placedRun("b", "packs", 20))
		setMetric(runs[1].Packed, c.metric, c.value)

		f := Rank(ByPolicy(runs))
		if f.Packing.DoesAsMuch != c.asMuch || f.notes.Has(BlockedGangs) != c.isBlocked || f.notes.Has(packing) {
			t.Errorf("%s: check = %+v with the notes %v, want DoesAsMuch %v", name, f.Packing, f.notes, c.asMuch)
		}
		b := Brief(f)
		if leads := slices.Equal(b.Headline, f.Packing.Sentences()); leads != c.asMuch {
			t.Errorf("%s: the check leads = %v, want %v", name, leads, c.asMuch)
		}
		labels := lists.Map(b.Table.Rows, func(row []string) string { return row[0] })
		if want := []string{"a", "b", "b" + PackingMark}; !slices.Equal(labels, want) {
			t.Errorf("%s: rows = %q, want %q", name, labels, want)
		}
	}
}

func TestALaterLoserCanTieByPacking(t *testing.T) {
	runs := []metrics.Run{placedRun("a", "packs", 20), placedRun("b", "spreads", 50), placedRun("c", "spreads", 90)}
	if f := Rank(ByPolicy(runs)); f.Packing != nil || !f.notes.Has(packing) {
		t.Errorf("without further runs: check = %+v with the notes %v, want only the caveat", f.Packing, f.notes)
	}

	runs[1].Packed = new(placedRun("b", "packs", 40))
	runs[2].Packed = new(placedRun("c", "packs", 20))
	if check := Rank(ByPolicy(runs)).Packing; check.Of != "c" || !check.DoesAsMuch {
		t.Errorf("check = %+v, want a tie of c", check)
	}
}

func TestATieByPackingMakesBothRowsBold(t *testing.T) {
	for packedMinutes, want := range map[float64][]int{5: {2}, 20: {0, 2}, 40: {0}} {
		runs := []metrics.Run{placedRun("a", "packs", 20), placedRun("b", "spreads", 50)}
		runs[1].Packed = new(placedRun("b", "packs", packedMinutes))
		if got := Brief(Rank(ByPolicy(runs))).Table.Recommended; !slices.Equal(got, want) {
			t.Errorf("%g minutes with packing: bold rows = %v, want %v", packedMinutes, got, want)
		}
	}
}
