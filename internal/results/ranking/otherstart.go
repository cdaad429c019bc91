package ranking

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file serves the steps whose answer depends on what ran before the log.

// StartNotes says what the other start gives. It returns nil for nil.
func StartNotes(other *metrics.OtherStart) notice.List {
	if other == nil {
		return nil
	}

	premise := StartPremise(other.IsWarm)
	today := metrics.Delays{WorkSeconds: other.WorkDelaySeconds, JobSeconds: other.JobDelaySeconds}
	var changed metrics.Delays
	if other.Changed != nil {
		changed = metrics.Delays{WorkSeconds: other.Changed.WorkDelaySeconds, JobSeconds: other.Changed.JobDelaySeconds}
	}

	var note notice.Note
	switch {
	case other.Changed != nil && other.AdvisesOtherwise:
		note = notice.Doubt(notice.OtherStart, "If %s, the changes do not clearly pay, as %s.", premise, effect(today, changed))
	case other.Changed != nil:
		note = notice.Doubt(notice.OtherStart, "The recommendation also holds if %s. In that case, %s.", premise, effect(today, changed))
	case other.AdvisesOtherwise || other.IsHarmed:
		note = notice.Doubt(notice.OtherStart, "If %s, the recommendation differs, and today %s.", premise, delaysClause(today))
	default:
		note = notice.Doubt(notice.OtherStart, "If %s, %s.", premise, delaysClause(today))
	}
	return notice.List{note.WithShort("%s", note.Text).WithRemedy(". ", "To settle what ran before this log, give the real mean wait with --recorded mean=TIME, or use a longer log")}
}

// StartPremise is a clause on what a start assumes.
func StartPremise(isWarm bool) string {
	if isWarm {
		return "the cluster was already as busy when the log began"
	}
	return "the cluster started empty"
}
