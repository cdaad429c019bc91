package traces

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// Without -P, sacct prints columns of fixed widths, and cuts a longer value. That does harm only in some fields.
var (
	nameFields = strings.Fields("tenant user account partition qos slurm_reservation recorded_queue queue cluster")
	// optionColumns are those that the reader of sacct does without, unless they are bound to a field.
	optionColumns = strings.Fields("ReqTRES SubmitLine Constraints")

	// noJobID matches the id of a step, or that of the tasks of an array that still wait.
	noJobID = regexp.MustCompile(`^\d+([_+]\d+)?\.|^\d+_\[`)
)

// isStepInColumns reports whether the current row is one that sacct prints in columns for a part of a job.
func (r *reading) isStepInColumns() bool {
	return r.table.IsAligned() && r.hasSlurmID() && noJobID.MatchString(r.cell(roleID))
}

func (r *reading) hasSlurmID() bool {
	column := r.roles[roleID].column
	return column >= 0 && strings.HasPrefix(tableread.Key(r.header[column]), "jobid")
}

// checkCutCells returns an error if the current row lacks a part of a needed value. It keeps cut names, and empties
// the cells that a job can do without.
func (r *reading) checkCutCells() error {
	if !r.table.IsAligned() || r.isStepInColumns() {
		return nil
	}
	for column, cell := range r.cells {
		if !r.table.IsCut(column, cell) {
			continue
		}
		title := r.header[column]
		holds := func(field string) bool {
			b, isBound := r.bound[field]
			return isBound && b.column == column
		}
		isJobName := holds("id") && !r.hasSlurmID()
		isOptional := holds("requested_time") || holds("duration") && r.has(roleStart) && r.has(roleEnd)
		isTRES := holds("gpus") && strings.HasSuffix(tableread.Key(title), "tres")
		whole, hasGPUs := slurm.WholeTRES(cell)
		switch {
		case isTRES && hasGPUs && r.has(roleNodes):
			r.warn("cut-tres", "sacct has cut lists in the column %s behind their GPUs, so those jobs may lack their memory", quoteName(title))
			r.cells[column] = whole
		case isTRES:
			return r.table.CellError(column, title, "sacct has cut the value %s to fit its column: use %s, "+
				"or state the GPUs of each node as in --format csv --columns gpus_per_pod=4", decode.Quote(cell), sacctCommand)
		case slices.ContainsFunc(nameFields, holds):
			r.warn("cut-names", "sacct has cut names in the column %s, so different ones may have become one", quoteName(title))
		case isOptional, !r.uses(column) && tableread.Column(optionColumns, title) >= 0:
			r.warn("cut-values", "sacct has cut values in the column %s, so those were left out", quoteName(title))
			r.cells[column] = ""
		case r.uses(column) && !isJobName:
			return r.table.CellError(column, title, "sacct has cut the value %s to fit its column: use %s", decode.Quote(cell), sacctCommand)
		}
	}
	return nil
}
