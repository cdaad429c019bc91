package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
)

// uncalledInAll takes the notes on uncalled hooks of each cell, and keeps those that all cells of their policy have.
// An axis may well switch off what a hook acts on.
func uncalledInAll(cells []Cell, uncalled []notice.List) (notes notice.List) {
	positions := lists.Order(len(cells), func(i int) int { return i })
	for _, ofPolicy := range lists.GroupBy(positions, func(i int) string { return cells[i].Policy }) {
		for _, n := range uncalled[ofPolicy[0]] {
			isCalled := func(i int) bool { return !slices.Contains(uncalled[i].Strings(), n.String()) }
			if !slices.ContainsFunc(ofPolicy, isCalled) {
				notes.Add(n)
			}
		}
	}
	return notes
}
