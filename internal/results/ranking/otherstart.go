package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file serves the steps whose answer depends on what ran before the log.

func (s *Steps) otherStartNeedsChange() bool {
	return s.OtherStart() != nil && s.OtherStart().NeedsChange
}

// HelpsWithOtherStart reports whether the proposed change has run with the OtherStart, and is called for there too.
func (s *Steps) HelpsWithOtherStart() bool {
	other := s.OtherStart()
	hasRun := other != nil && other.Changed != nil && slices.Equal(other.Changed.Changes, s.Changes(s.Reached()))
	return hasRun && !other.AdvisesOtherwise && !other.IsHarmed
}

// DelaysAfter returns the delays of a row that repeats the headline's changes on another scenario, or nil if it has a drawback
// against today's row there, which two figures would hide. The row may be nil.
func (s *Steps) DelaysAfter(today, repeated *Candidate) *metrics.ChangedDelays {
	if repeated == nil || HasDrawback(today, repeated) {
		return nil
	}
	return &metrics.ChangedDelays{
		Changes:          s.Changes(s.Reached()),
		WorkDelaySeconds: repeated.amount(metrics.WorkDelay),
		JobDelaySeconds:  repeated.amount(metrics.JobDelay),
	}
}

// GivesBothStarts reports whether the Proposal has its delays for both starts of the log, which agree on the change.
func (s *Steps) GivesBothStarts() bool { return s.delayOfBothStarts() != "" }

// GivesOnlyRange reports whether no row helps with either start, so that the headline has the delays of both.
func (s *Steps) GivesOnlyRange() bool {
	return s.OtherStart() != nil && !s.OtherStart().AdvisesOtherwise && s.concern() == noConcern && s.verdict() == nothingHelps
}

// delayOfBothStarts returns the metric that the Proposal gives for both starts. It is "" if they disagree, or the gain needs
// more words than a figure.
func (s *Steps) delayOfBothStarts() string {
	if !s.HelpsWithOtherStart() || s.lengthenedDelay() != "" {
		return ""
	}
	first, reached := s.All[0], s.Reached()
	for _, metric := range []string{metrics.WorkDelay, metrics.JobDelay} {
		if s.Gain(first, reached) == changeOf(metric, first, reached) {
			return metric
		}
	}
	return ""
}

// startClause names the start on which the figures of the Proposal rest, and makes it conditional if the other calls for something else.
func (s *Steps) startClause() string {
	other := s.OtherStart()
	switch {
	case other == nil, s.GivesBothStarts():
		return ""
	case !other.AdvisesOtherwise:
		return ", after " + startNoun(!other.IsWarm) + " start"
	}
	return ", if " + StartPremise(!other.IsWarm)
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

// StartLegend names the start of a table whose delays differ with the other one. It is nil if that is.
func StartLegend(other *metrics.OtherStart) []string {
	if other == nil {
		return nil
	}
	return []string{"The table has " + startNoun(!other.IsWarm) + " start; the real mean wait (--recorded mean=TIME) or a longer log can settle it."}
}

// StartSpan ends a clause on the delays of both starts, in seconds, and names the start that the rest of an answer has.
func StartSpan(delays []float64, otherIsWarm bool) string {
	return text.Span(delays, tableprint.Rounded) + " late, depending on what ran before the log. The rest assumes " + startNoun(!otherIsWarm) + " start"
}
