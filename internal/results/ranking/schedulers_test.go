package ranking

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestABriefNamesTheSchedulerAndScriptsGetTheLabel(t *testing.T) {
	for other, want := range map[string]string{"per-pod": "Kueue", "Kueue": "gang"} {
		f := Rank(ByPolicy([]metrics.Run{rowOf(other, "", "", 50), rowOf("gang", "", "", 20)}))
		if got := Brief(f).Table.Grid().Rows[1][0]; got != want {
			t.Errorf("beside %s, gang has the row %q, want %q", other, got, want)
		}
		if got := []string{f.Best[0], f.Beaten[0]}; !slices.Equal(got, []string{"gang", other}) {
			t.Errorf("beside %s, scripts get %q", other, got)
		}
	}
}

func TestPoliciesNameTheUplinksThatTheyShare(t *testing.T) {
	for ratios, want := range map[[2]float64]bool{{4, 4}: true, {4, 8}: false, {1, 1}: false} {
		runs := []metrics.Run{rowOf("per-pod", "", "", 50), rowOf("gang", "", "", 20)}
		for i := range runs {
			runs[i].Setup.Oversubscription = ratios[i]
		}
		if got := Brief(Rank(ByPolicy(runs))).Assumed; (len(got) > 0) != want {
			t.Errorf("%v: assumed %v", ratios, got)
		}
	}
}

func TestANewClusterIsToldToPackIfItsFiguresNeedThat(t *testing.T) {
	for _, needsPacking := range []bool{true, false} {
		runs := []metrics.Run{rowOf("per-pod", "", "", 300), rowOf("gang", "", "", 60)}
		runs[1].Setup.Placement, runs[1].Setup.NeedsPacking = "packs", needsPacking

		b := Brief(Rank(ByPolicy(runs)))
		hasChange := slices.Contains(b.Ruling.Changes, string(metrics.PackingStep))
		if isNamed := b.Rows[0].Name == WithPacking("Kueue"); hasChange != needsPacking || isNamed != needsPacking {
			t.Errorf("with NeedsPacking %t, the first row is %q, and the changes are %q", needsPacking, b.Rows[0].Name, b.Ruling.Changes)
		}
	}
}

func TestAComparisonUsesTheTypedNamesInTheTypedOrder(t *testing.T) {
	runs := []metrics.Run{rowOf("per-pod", "", "", 50), rowOf("gang", "", "", 30), rowOf("gang-topology", "", "", 10)}
	runs[0].Setup.NamedByLabel, runs[2].Setup.NamedByLabel = true, true // the user has typed kueue for gang

	b := Brief(Rank(ByPolicy(runs)))
	var labels []string
	for _, row := range b.Table.Rows {
		labels = append(labels, row.Label())
	}
	if want := []string{"per-pod", "Kueue", "gang-topology"}; !slices.Equal(labels, want) {
		t.Errorf("the table has the rows %q, want %q", labels, want)
	}
	if got := b.Rows[0].Name; got != "gang-topology" {
		t.Errorf("scripts get %q first, want the best row under its label in the table", got)
	}
}

func TestALabelNamesEveryChangeOfItsRow(t *testing.T) {
	for _, c := range []struct {
		policy  string
		changes []string
		want    string
	}{
		{"gang", nil, "Kueue"},
		{"gang", []string{"packing", "borrowing"}, "packing and borrowing"},
		{"per-pod", []string{"packing", "gang-admission", "borrowing"}, "Kueue with packing and borrowing"},
		{"volcano", []string{"gang-admission", "a-later-change"}, "gang admission and a-later-change"},
	} {
		if got := SetupName(c.policy, c.changes); got != c.want {
			t.Errorf("%s with %v is %q, want %q", c.policy, c.changes, got, c.want)
		}
	}
}
