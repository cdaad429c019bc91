package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// This file gives the key answer its decisions and its rows.

// rulingOn returns what the sentence of a verdict decides.
func (r *Review) rulingOn(v Verdict) answer.Ruling {
	choice := lists.Find(r.choices, func(c *judgedChoice) bool { return c.axes[0].Name == v.Axis })
	namesPurchase := r.named != nil && (len(r.targets) == 0 || r.named.meetsTargets())
	switch {
	case v.Role == SizeRole && namesPurchase:
		ruling := r.purchaseOf(r.named)
		ruling.SetChances(r.oddsOf(r.named))
		return ruling
	case r.refuses(r.dimensionOf(v)), v.isOpen, v.Role == SizeRole && r.cannotTellSizes():
		return answer.Ruling{Kind: answer.CannotTell}
	case v.Role == SizeRole && len(r.targets) > 0:
		return answer.Ruling{Kind: answer.OutOfReach}
	case choice != nil && choice.headline.Choice() != nil:
		ruling := choice.headline.Choice().ToUse()
		ruling.Values = valuesOn(choice.axes, r.SetupOf(choice.headline.Choice()))
		return ruling
	case choice == nil && v.Chosen != "":
		return answer.Ruling{Kind: answer.Use, Values: map[string]string{v.Axis: v.Chosen}}
	}
	return answer.Ruling{}
}

// buysAfterChanges reports whether the first reply adds nodes, and the headline asks for the recommended changes before those.
func (r *Review) buysAfterChanges(first reply) bool {
	addsNodes := first.Ruling.NodesToBuy != nil && r.addsNodes(r.named)
	return addsNodes && r.weighsChangesAgainst(first) && !r.sizeNeedsChanges() && r.lengthened() == nil
}

// decidedSetup returns the setup to recommend if the headline decides on a number of nodes, and otherwise nil.
//
// That is the named size. If the named size is today's, the setup also has the recommended changes.
func (r *Review) decidedSetup() *Setup {
	replies := r.replies()
	if len(replies) == 0 || replies[0].Ruling.Nodes == nil {
		return nil
	}
	changed := r.changed(r.Chosen)
	if changed == nil || r.sizeNeedsChanges() || r.lengthened() != nil {
		return r.named
	}
	if changed.Cells[0].Nodes == r.named.Cells[0].Nodes {
		return changed
	}
	return r.named
}

// purchaseOf returns the ruling to have the nodes of a setup.
func (sp *Space) purchaseOf(s *Setup) answer.Ruling {
	policy, changes := s.Label(), sp.changesOf(s)
	if sp.IsRecommended(s) && changes != nil {
		policy = sp.recommendation().Policy
	}
	today, nodes := sp.grid.Today, s.Cells[0].Nodes
	buys := today == nil || sp.scenario.IsNewCluster() || float64(s.gpus()) > today.GPUs

	ruling := answer.ToDo(policy, changes, buys)
	if sp.scenario.IsNewCluster() && !sp.IsRecommended(s) { // it has no settings yet that could change
		ruling.Kind = answer.Buy
	}
	ruling.Values = valuesOn(sp.sizeAxes(), s)
	if nodes > 0 {
		ruling.Nodes, ruling.NodesToBuy = &nodes, &nodes
	}
	if nodes > 0 && today != nil && !sp.scenario.IsNewCluster() {
		ruling.NodesToBuy = new(max(0, nodes-today.Nodes))
	}
	if nodes > 0 && !buys && nodes < today.Nodes && changes == nil { // which is not to keep today's
		ruling.Kind = answer.Use
	}
	if ruling.Kind == answer.Buy && len(sp.targets) == 0 { // the sentence only says what the nodes would give
		ruling.Kind = answer.Options
	}
	return ruling
}

func (sp *Space) changesOf(s *Setup) []string {
	switch {
	case sp.IsRecommended(s):
		return sp.recommendation().Changes
	case sp.scenario.IsNewCluster():
		return s.Changes()
	}
	return nil
}

func valuesOn(axes []*Dimension, s *Setup) map[string]string {
	values := map[string]string{}
	for _, d := range axes {
		values[d.Name] = d.value(s)
	}
	return values
}

// rows has one for each setup, which no table of a large sweep has.
func (r briefing) rows() (rows []answer.Row) {
	quoted := r.shortRows()
	for _, s := range slices.Concat(r.Setups, r.Packed) {
		row := s.AsRow(s.Name, r.recommends(s))
		row.IsDetail = !slices.Contains(quoted, s)
		row.Values, row.Changes, row.Nodes = valuesOn(r.Dimensions, s), r.changesOf(s), s.Cells[0].Nodes
		if s.Estimate != nil && len(r.targets) > 0 {
			if wait, isKnown := s.Estimate.Times[r.targets[0].Metric]; isKnown {
				row.ExpectedWait = answer.Range(wait.Range).Finite()
			}
		}
		rows = append(rows, row)
	}
	if r.Baseline != nil {
		rows = append(rows, r.Baseline.AsRow("today", false))
		answer.SetAgainst(rows, rows[len(rows)-1])
	} else if today := slices.IndexFunc(r.Setups, r.isTodaysRow); today >= 0 {
		answer.SetAgainst(rows, rows[today])
	}
	return rows
}
