package record

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/study/audit"
)

// Opening returns the first words of a sentence on a match, such as "Poor match".
func (m Match) Opening() string {
	return map[Match]string{Good: "Good match", Fair: "Fair match", Poor: "Poor match"}[m]
}

// worst returns the compared statistic that the simulation misses by most.
func (r *Record) worst() string {
	scored := r.Compared()
	worst := scored[0]
	for _, statistic := range scored {
		if Error([]Pair{r.Pair(statistic)}) > Error([]Pair{r.Pair(worst)}) {
			worst = statistic
		}
	}
	return worst
}

// UnderstatesWaits reports whether the match is poor because real waits were longer.
func (r *Record) UnderstatesWaits() bool {
	if t := r.missedTier; t != nil { // a highest tier that waits too long may leave all jobs with too short waits
		return t.ReplaySeconds < t.RecordedSeconds || r.Pair("mean").TooShort()
	}
	return r.Match == Poor && r.Pair(r.worst()).TooShort()
}

// OverstatesWaits reports whether the match is poor because real waits were shorter. r may be nil.
func (r *Record) OverstatesWaits() bool { return r != nil && r.Match == Poor && !r.UnderstatesWaits() }

// Code returns that of the note on a match: good-match, fair-match or notice.PoorMatch.
func (m Match) Code() notice.Code { return notice.Code(m + "-match") }

// Note gives a sentence on a match its code and weight. A poor match could reverse an answer, and a fair one change it.
func (m Match) Note(format string, args ...any) notice.Note {
	weights := map[Match]notice.Weight{Good: notice.Background, Fair: notice.MayChange, Poor: notice.MayReverse}
	return notice.Warning(m.Code(), format, args...).Weighing(weights[m])
}

// Note states the match, with the figure that differs most. The short text names a figure that matches poorly as
// an exception to a better match.
func (r *Record) Note() notice.Note {
	never := r.NeverRun()
	if never != nil {
		return r.Match.Note("%s with the log: %s.", r.Match.Opening(), never.Clause())
	}

	statistic := r.worst()
	p := r.Pair(statistic)
	opening := r.Match.Opening() + ":"
	if r.Match != Poor && MatchOf(Error([]Pair{p})) == Poor {
		opening = r.Match.Opening() + " overall, but"
	}
	wait := statistic + " wait"
	if r.fewestGPUs > 0 {
		wait += " of GPU jobs"
	}
	if t := r.missedTier; t != nil {
		wait, p = t.Title(), Pair{t.RecordedSeconds, t.ReplaySeconds}
	}

	ofBacktest := ""
	if r.Match != Poor && MatchOf(r.Error) == Poor {
		ofBacktest = " The last jobs alone match poorly."
	}
	return r.Match.Note("%s with the log: simulated waits are off by a factor of %.2f. On %s the %s was %s, and is %s in the simulation.%s",
		r.Match.Opening(), r.wholeError(), text.Count(r.Nodes, "node"), wait, tableprint.Duration(p.Recorded), tableprint.Duration(p.Predicted), ofBacktest).
		WithShort("%s the real %s was %s, and the simulated one %s.",
			opening, wait, tableprint.Rounded(p.Recorded), tableprint.Rounded(p.Predicted))
}

// MonthsDiffer qualifies a corrected wait. docs/validation.md has the evidence.
const MonthsDiffer = "Another month's waits often differ from these by a factor of two or more."

// BusierMonthNote goes with every size that is found for a log. The range of a wait is the doubt about those jobs, and no forecast.
func BusierMonthNote() notice.Note {
	return notice.Warning(notice.FitsLoggedJobs, "These sizes fit the jobs of this log, and a busier month needs more nodes.")
}

// UncheckedNote says that a log has no recorded waits.
func UncheckedNote() notice.Note {
	return notice.Warning(notice.NoRecord, "The log has no start times, so gangplan could not check these simulated waits.")
}

// Cause says why the recorded jobs waited, for an answer whose simulated waits are too short.
func (r *Record) Cause() notice.Note {
	var found audit.Summary
	if r.audit != nil {
		found = r.audit.Summary
	}
	return notice.Doubt(notice.UnexplainedWaits, "%s", found.Shares())
}
