package deck

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

const mostDoubts = 3

// trust sets the replay against the log, above the weightiest caveats. It is nil if there is neither.
func (r Result) trust() *Section {
	s := &Section{Title: trustTitle(r.Answer), Table: doubtsTable(r.Answer.ForSlides().Doubts())}
	for _, c := range r.charts() {
		if c.BesideLog != nil {
			s.Chart = c.BesideLog
			s.Foot = plots.JoinSentences(cmp.Or(c.BesideLog.Basis, c.Basis), plots.JoinSentences(c.BesideLog.Remarks...))
		}
	}
	if s.Chart == nil && s.Table == nil {
		return nil
	}
	if s.Chart == nil {
		s.Table.IsAiry = true
	}
	return s
}

var matchVerbs = map[record.Match]string{record.Good: "matches", record.Fair: "roughly matches", record.Poor: "does not match"}

func trustTitle(a *answer.Answer) string {
	check := a.Brief.Check
	switch isGraded := check != nil && check.Match != ""; {
	case !isGraded && plots.UncheckedWaits(a) != nil:
		return "No log has checked these waits."
	case !isGraded: // a backtest has its match in the headline
		return "These caveats weigh most."
	case check.NeverRun != nil:
		return "The replay does not match the log: " + text.Count(check.NeverRun.Jobs, "job") + " never run in it."
	}

	wait, recorded, replayed := check.Figures()
	if check.P95 != nil && check.MissedTier == nil {
		wait, recorded, replayed = "p95 wait", check.P95.RecordedSeconds, check.P95.ReplaySeconds
	}
	figures := fmt.Sprintf("%s against %s", tableprint.Rounded(replayed), tableprint.Rounded(recorded))
	if check.MissedTier != nil { // the name of that wait is too long for a title
		return "The replay does not match the highest tier's wait: " + figures + "."
	}
	return fmt.Sprintf("The replay %s the log: a %s of %s.", matchVerbs[record.Match(check.Match)], wait, figures)
}

// settlements says what would settle the usual doubts, for a reader who has no command line.
var settlements = map[notice.Code]string{
	notice.MayPack:                  "Look at the scheduler's configuration.",
	notice.FitsLoggedJobs:           "Plan again on the log of a busier month.",
	notice.GroupsMiss:               "Set a target for those jobs too.",
	notice.NoRecord:                 "Export a log with start times.",
	notice.ShortLog:                 "Export a longer log.",
	notice.GuessedQuotas:            "State the real quotas.",
	notice.QueuesPooled:             "State the real quotas.",
	notice.OtherStart:               "Export the log with its earlier jobs.",
	notice.UsualPolicy:              "Name the scheduler.",
	notice.Code(size.UnknownLimits): "State the real quotas.",
	size.UnknownSpeed:               "State how fast each GPU model is.",
}

// doubtsTable returns the table of the weightiest doubts, or nil if there are none. Of equal weight, those come first that a
// reader can settle.
func doubtsTable(doubts notice.List) *figure.Table {
	settlementOf := func(n notice.Note) string {
		if n.Remedy == "" {
			return settlements[n.Code]
		}
		return cmp.Or(settlements[n.Code], text.Sentence(n.Remedy))
	}
	var ordered notice.List
	for _, same := range lists.GroupBy(doubts, func(n notice.Note) notice.Weight { return n.Weight }) {
		ordered = append(ordered, lists.Filter(same, func(n notice.Note) bool { return settlementOf(n) != "" })...)
		ordered = append(ordered, lists.Filter(same, func(n notice.Note) bool { return settlementOf(n) == "" })...)
	}
	if ordered == nil {
		return nil
	}

	ordered = ordered[:min(len(ordered), mostDoubts)]
	t := &figure.Table{Header: []string{"caveat"}, Words: 2}
	for _, caveat := range plots.WithMarksOf(nil, lists.Map(ordered, notice.Note.ForPage)) {
		t.Rows = append(t.Rows, []string{caveat})
	}
	addColumn(t, "what would settle it", lists.Map(ordered, settlementOf))
	return t
}
