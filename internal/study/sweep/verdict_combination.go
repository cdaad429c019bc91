package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file judges several axes of settings as one choice. The best quota of one team depends on that of another, so the best
// values of the single axes need not make the best cell.

// isCombinable reports whether an axis is a setting of which the runs under the chosen policy can recommend a value.
func (r judging) isCombinable(d *Dimension) bool {
	if d.Role != ChoiceRole || d.IsPolicy() || !r.hasDelays() {
		return false
	}
	lacksStartUp := d.isTimeout() && !r.knowsStartUp()
	isIgnored := slices.Contains(r.grid.inert, d.Index) || r.lineThatDiffers(d, r.line(r.Chosen, d)) != nil
	return !lacksStartUp && !isIgnored
}

// canRankCombinations reports whether the combinations of some axes have the same jobs, so that they can be ranked. A
// ranking compares all pairs, so of very many it takes a sample.
func (r judging) canRankCombinations(axes []*Dimension) bool {
	all := r.line(r.Chosen, axes...)
	return len(all) > 1 && rank(evenlySpaced(all, mostRanked), axes...).Outcome != ranking.Unranked
}

// decideCombination judges some setups that differ on several settings, and returns the best unless today's is among those.
func (r judging) decideCombination(v *Verdict, axes []*Dimension, setups []*Setup) *Setup {
	rivals := lists.Filter(setups, (*Setup).isRankable)
	asked, whole := r.contestsOf(rivals, axes...)

	// The caveats set the choice against today's settings, or else against the next best. Nobody would take most of the others.
	row, _ := asked.Choice()
	pair := []*Setup{rivals[row], rivals[asked.Rival(row)]}
	f := rankNamed(pair, axes, func(s *Setup) string { return r.combinationOf(s, axes) })
	r.rankings = append(r.rankings, f)

	chosen := r.choose(v, f, rivals, asked, whole, "", axes...).chosen
	if r.steps == nil { // the recommendation of the steps is for the scenario as it is
		r.Chosen = chosen
	}
	return chosen
}
