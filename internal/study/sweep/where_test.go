package sweep

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func TestOnlyTheRealClusterIsTodayAmongSomeCells(t *testing.T) {
	s := storedSweep(t, twoTeams, "nodes=2,3", "demand.a=1,2")
	for _, c := range []struct {
		axis, value string
		wantChanges int
	}{
		{"nodes", "2", 0},
		{"nodes", "3", 1},
		{"scale.tenantDemand.a", "1", 0},
		{"scale.tenantDemand.a", "2", 1},
	} {
		axis := s.Axis(c.axis)
		r := s.Review(lists.Filter(s.AllCells(), func(cell *Cell) bool { return cell.Values[axis] == c.value }))
		if changes := r.whatIf().Changes; len(changes) != c.wantChanges {
			t.Errorf("%s=%s: the headline begins with the changes %q, want %d", c.axis, c.value, changes, c.wantChanges)
		}

		inChart := func(setup *Setup) bool { return r.CallsToday(setup, r.Dimensions...) }
		isRow, isCharted := slices.ContainsFunc(r.Setups, r.IsToday), slices.ContainsFunc(r.Setups, inChart)
		isSide := r.Effect != nil && r.Effect.Before.Name == "today"
		if want := c.wantChanges == 0; isRow != want || isCharted != want || isSide && !want {
			t.Errorf("%s=%s: today is a row: %t, in a chart: %t, a side: %t; want %t", c.axis, c.value, isRow, isCharted, isSide, want)
		}
	}
}
