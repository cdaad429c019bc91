package backtest

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// shortAdvice says what a scenario with a match is good for.
var shortAdvice = map[record.Match]string{
	record.Good: "Use this scenario to compare settings and to size the cluster.",
	record.Fair: "Use this scenario to compare settings; size corrects its waits by the record.",
	record.Poor: "Compare settings with it at most. Do not buy or give up nodes on it alone.",
}

// brief presents the report on one screen.
func (r *Report) brief() *answer.Brief {
	s := r.variant.scenario
	b := &answer.Brief{
		Subject:  fmt.Sprintf("Simulated a log on %s under %s, against its real waits.", text.Count(s.Nodes(), "node"), r.Policy),
		Headline: r.shortHeadline(),
		Table:    tableprint.Grid{Header: []string{"", "recorded", "simulated"}, Words: 1},
		Covers:   record.Covers(true),
	}
	for _, row := range r.Rows {
		if row.Size == file.AllSizes {
			b.Table.Rows = append(b.Table.Rows, []string{row.Statistic + " wait", tableprint.Rounded(row.Recorded), tableprint.Rounded(row.Raw)})
		}
	}
	b.Legend = []string{"These are the last " + text.Count(r.Scored, "job") + " of the log, to which nothing was fitted."}
	if r.Stated {
		b.Legend = []string{"These are all " + text.Count(r.Scored, "job") + ", against the figures that you stated."}
	}
	if r.UserLimit > 0 && r.Match == record.Good { // otherwise it is named as a cause
		b.Caveats = append(b.Caveats, fmt.Sprintf("Users seem to be limited to %g GPUs each, which is simulated only if you state it.", r.UserLimit))
	}
	if r.Learned < fewestInClass && r.Scored >= fewestInClass && !r.Stated {
		b.Caveats = append(b.Caveats, "With "+text.Count(r.Learned, "job")+" to learn from, the correction is mostly chance.")
	}
	return b
}

func (r *Report) shortHeadline() []string {
	s, overall := r.variant.scenario, r.overall()
	verdict := fmt.Sprintf("%s: simulated waits are off by a factor of %.2f", r.Match.Opening(), r.Error.Raw)
	var cause []string
	switch {
	case r.Match == record.Good:
	case overall.TooShort():
		verdict, cause = verdict+", mostly too short", []string{r.record.ShortCause()}
	case overall.TooLong():
		verdict, cause = verdict+", mostly too long", []string{"Check the nodes and the policy."}
	}

	// A match that proves nothing takes the place of the advice.
	var doubts []string
	if mean := &r.Rows[0]; mean.Recorded < record.Slack && mean.Raw < record.Slack && !r.Stated {
		doubts = append(doubts, "But jobs hardly wait in this log, so it does not test a busy cluster.")
	}
	if r.Scored < fewestInClass && !r.Stated {
		doubts = append(doubts, "With "+text.Count(r.Scored, "job")+" scored, that is mostly chance: use a longer log.")
	}
	if r.Unstarted > 0 {
		doubts = append(doubts, "It leaves out "+text.Count(r.Unstarted, "job")+" that really ran but never start here: check the nodes.")
	}
	if load := record.LoadDoubts(s); load != nil {
		doubts = append(doubts, "This load can hardly be the cluster's: "+load[0]+".")
	}
	if doubts == nil || r.Match == record.Poor {
		doubts = slices.Insert(doubts, 0, shortAdvice[r.Match])
	}
	sentences := slices.Concat([]string{verdict + "."}, doubts, cause)
	if row := r.poorTail(); row != nil {
		sentences = append(sentences, fmt.Sprintf("The p95 wait matches poorly all the same: it was %s, and is %s here.",
			tableprint.Rounded(row.Recorded), tableprint.Rounded(row.Raw)))
	}
	limits, _ := record.LimitsOf(s)
	return append(sentences, limits.Short()...)
}
