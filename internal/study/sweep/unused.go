package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/ranking"
)

// differ reports whether some points have other runs, or other metrics, under any seed.
func differ(points []*Setup) bool {
	if ranking.LacksSpeeds(candidates(points)) { // their runs are equal only by assumption
		return true
	}
	for seed := range points[0].Cells {
		var cells []*Cell
		for _, p := range points {
			cells = append(cells, p.Cells[min(seed, len(p.Cells)-1)])
		}
		if !seedsChangeNothing(cells) {
			return true
		}
	}
	return false
}

// inertAxes returns the settings whose values all give the same runs.
func (g *pointGrid) inertAxes() (axes []int) {
	for _, a := range g.except(g.policyAxis()) {
		if !slices.ContainsFunc(g.along(a), differ) {
			axes = append(axes, a)
		}
	}
	return axes
}

func inertSentence(axes string) string {
	return "Varying " + axes + " changed no result, so the sweep cannot tell which value is better."
}
