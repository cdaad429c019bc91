package sweep

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study"
)

// uncalledInAll takes the notes on uncalled hooks of each cell, and keeps those that all cells of their policy have.
// An axis may well switch off what a hook acts on.
func uncalledInAll(cells []Cell, uncalled []notice.List) (notes notice.List) {
	positions := lists.Order(len(cells), func(i int) int { return i })
	for _, ofPolicy := range lists.GroupBy(positions, func(i int) string { return cells[i].Policy }) {
		ofCells := lists.Map(ofPolicy, func(i int) notice.List { return uncalled[i] })
		notes.Add(study.UncalledInAll(ofCells)...)
	}
	return notes
}
