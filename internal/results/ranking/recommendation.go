package ranking

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file words a metrics.Recommendation, for every command alike. Package advise makes the choice.

// Recommend is an imperative clause with the changes and what they give. It always has both delays, so that a trade-off
// needs no wording of its own.
func Recommend(r *metrics.Recommendation) string {
	if !r.HasChanges() {
		return "keep the scheduler: " + delaysClause(r.Before) + "; no change clearly pays"
	}

	clause := r.Action + ": " + effect(r.Before, r.After)
	if r.NeedsGuessedNetwork {
		clause += ", if the guessed training models and network are right"
	}
	return clause
}

// InReplay is the sentence of a recommendation that follows a cause of real waiting which the replay lacks.
func InReplay(r *metrics.Recommendation) string {
	if !r.HasChanges() {
		return "In the replay, no change of the scheduler clearly pays."
	}
	return "In the replay, it pays to " + Recommend(r) + "."
}

func delaysClause(d metrics.Delays) string {
	return fmt.Sprintf("work finishes %s late, and the average job %s", tableprint.Rounded(d.WorkSeconds), tableprint.Rounded(d.JobSeconds))
}

// effect names undone work first if that changes, since the delays before and after are then those of different jobs.
func effect(before, after metrics.Delays) string {
	delays := fmt.Sprintf("work finishes %s late instead of %s, and the average job %s instead of %s",
		tableprint.Rounded(after.WorkSeconds), tableprint.Rounded(before.WorkSeconds),
		tableprint.Rounded(after.JobSeconds), tableprint.Rounded(before.JobSeconds))
	if hours(after.UndoneGPUHours) == hours(before.UndoneGPUHours) {
		return delays
	}
	return fmt.Sprintf("%s GPU-hours stay undone instead of %s; %s", hours(after.UndoneGPUHours), hours(before.UndoneGPUHours), delaysClause(after))
}

const declinedSetup notice.Code = "declined-setup"

var declineReasons = map[metrics.DeclineReason]string{
	metrics.MayBeChance:  "the replays vary too much to rule out chance",
	metrics.LeavesUndone: "more work may never finish",
	metrics.StarvesGroup: "the delay of the worst queue or size class more than doubles",
}

// DeclinedNotes says why a setup with clearly shorter delays is not recommended. It accepts nil.
func DeclinedNotes(r *metrics.Recommendation) notice.List {
	if r == nil || r.Declined == nil {
		return nil
	}
	declined := r.Declined.After.MeanSeconds()
	recommended := r.After.MeanSeconds()
	if declined > recommended || !FarApart(declined, recommended) {
		return nil
	}

	d := r.Declined
	return notice.List{notice.Warning(declinedSetup, "If you %s, %s. That is not recommended, as %s.", d.Action, delaysClause(d.After), declineReasons[d.Reason])}
}

// FairShareSeemsOn says why the choice has not tried to turn it on.
const FairShareSeemsOn = "Fair share or a priority seems to be on already, as jobs passed those of other users."

// ExactLimitsNote takes the clause that Recommend gives with exact time limits, for a log that lacks them.
func ExactLimitsNote(instead string) notice.Note {
	return notice.Doubt(NoTimeLimits, "The log lacks time limits, which change this answer. With exact ones, %s.", instead)
}
