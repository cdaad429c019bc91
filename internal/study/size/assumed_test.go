package size

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestASizeNamesKueuesLackOfFlavors(t *testing.T) {
	for _, lacksFlavors := range []bool{false, true} {
		seeds := []Seed{{partial: partialGangs{lacksPoolFlavors: lacksFlavors}}}
		a := Answer{Policies: []PolicyResult{{Curve: []Point{{}}, Today: &Today{point: &Point{Seeds: seeds}}}}}

		if got := a.AssumedClauses(); slices.Contains(got, ranking.NoPoolFlavors) != lacksFlavors {
			t.Errorf("lacks flavors = %t, but assumed = %v", lacksFlavors, got)
		}
	}
}
