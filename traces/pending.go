package traces

import (
	"cmp"
	"errors"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// A job that was pending when its log was taken has no run time, and is left out. On an overloaded cluster those are many,
// and mostly large.

// countPending takes the outcome of the current row. A later export in the same log can show that a job has run.
func (r *reading) countPending(outcome error) {
	switch {
	case outcome == nil && len(r.pending) > 0:
		delete(r.pending, r.cell(roleID))
	case errors.Is(outcome, neverStarted) && r.has(roleState) && r.phase() == phaseWaiting:
		if r.pending == nil {
			r.pending = map[string]bool{}
		}
		r.pending[cmp.Or(r.cell(roleID), strconv.FormatInt(r.trace.Rows, 10))] = true
	}
}

// notePending warns if those are more than any busy cluster has.
func (r *reading) notePending() {
	const fewest, oneIn = 20, 50
	if n := len(r.pending); n >= fewest && int64(oneIn*n) >= int64(r.jobs) {
		r.warn(notice.PendingJobs, "%d jobs were still pending when the log ended, and are left out, so the real demand was higher", n)
	}
}
