package ranking

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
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
		note = notice.Doubt(notice.OtherStart, "If %s, the changes do not clearly pay: %s.", premise, effect(today, changed))
	case other.Changed != nil:
		note = notice.Doubt(notice.OtherStart, "If %s, the changes pay too: %s.", premise, effect(today, changed))
	case other.AdvisesOtherwise || other.IsHarmed:
		note = notice.Doubt(notice.OtherStart, "If %s, the recommendation differs, and today %s.", premise, delaysClause(today))
	default:
		note = notice.Doubt(notice.OtherStart, "If %s, %s.", premise, delaysClause(today))
	}
	return notice.List{note.WithShort("%s", note.Text).WithRemedy(". ", "The real mean wait (--recorded mean=TIME) or a longer log can settle what ran before this one")}
}

// StartPremise is a clause on what a start assumes. Every real cluster was busy, so that word alone would pass for a fact.
func StartPremise(isWarm bool) string {
	if isWarm {
		return "earlier weeks were as busy"
	}
	return "the cluster started empty"
}

func startNoun(isWarm bool) string {
	if isWarm {
		return "a busy"
	}
	return "an empty"
}

// StartSpan ends a clause on the delays of both starts, in seconds, and names the start that the rest of an answer has.
func StartSpan(delays []float64, otherIsWarm bool) string {
	return text.Span(delays, tableprint.Rounded) + " late, depending on what ran before the log. The rest assumes " + startNoun(!otherIsWarm) + " start"
}
