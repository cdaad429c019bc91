package traces

import (
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableread"
)

// pairDates finds the other half of each point in time that has a column for its date and one for
// its time of day, and returns those columns.
func (m *mapping) pairDates() (columns []int) {
	for f := range roleDuration {
		b := &m.roles[f]
		if !m.has(f) || b.unit == second {
			continue
		}
		b.utc = strings.HasSuffix(tableread.TitleKey(m.header[b.column]), "utc")
		if at := tableread.OtherHalf(m.header, b.column, f == roleSubmit, m.uses); at >= 0 {
			b.paired, b.half, columns = true, at, append(columns, at)
		}
	}
	return columns
}

// withOtherHalf completes a cell that is only a date or only a time of day.
func (r *reading) withOtherHalf(f role, cell string) string {
	b := r.roles[f]
	whole, joined := tableread.JoinHalves(cell, r.cells[b.half])
	if joined && r.set(roleNames[f]+" half", binding{column: b.half}) {
		r.forgetRenaming(f)
		r.renamed = append(r.renamed, renaming{roleNames[f], []string{r.header[b.column], r.header[b.half]}})
	}
	return whole
}
