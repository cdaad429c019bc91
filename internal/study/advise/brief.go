package advise

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/sim"
)

// brief presents the advice on one screen. It needs the trials, which a stored answer lacks.
func (a *Answer) brief() *answer.Brief {
	scheduler := ranking.SchedulerOf(a.Policy)
	b := &answer.Brief{Subject: "Searched the settings of " + scheduler + " for lower delays.", KeepsLeadShort: true}
	switch a.Verdict {
	case Doubtful:
		b.Headline = a.Sentences
		return b
	case Unranked:
		b.Headline = []string{a.verdict()}
		return b
	}

	b.Subject = fmt.Sprintf("Searched the settings of %s for lower delays, on %s.", scheduler, text.Count(a.FirstJobs+a.HeldOutJobs, "job"))
	if a.Log != nil {
		b.Subject = a.Log.String() + ", under " + scheduler + "."
	}

	rows := []ranking.Row{{Labels: []string{answer.BaseLabel(a.isWhatIf)}, Candidate: a.steps[0].inTable()}}
	for i, c := range a.Changes {
		rows = append(rows, ranking.Row{Labels: []string{"+ " + c.Label()}, Candidate: a.steps[i+1].inTable()})
		b.Remarks = append(b.Remarks, c.Label()+": "+c.Text)
	}
	b.Table, b.Legend = ranking.BriefTable([]string{""}, rows)
	b.Legend = append(b.Legend, lists.Map(a.notes.Only(record.Good.Code()), notice.Note.Brief)...)

	b.Headline = a.quote(notice.Deadlocks, realCause)
	if a.LeadsWithRealCause() {
		b.Reasons = []string{ranking.InReplay(a.advice())}
		return b
	}
	b.Headline = append(b.Headline, a.verdict())
	if a.leavesOnlyNodes() {
		b.Reasons = append([]string{"Jobs wait mainly for lack of GPUs."}, a.beforeBuying.Sentences()...)
	}
	return b
}

// verdict is the sentence that states the Verdict of a search.
func (a *Answer) verdict() string {
	switch {
	case a.Verdict == Unranked:
		return "No advice is possible. " + a.unranked.Sentences[0]
	case a.Verdict == TooShort:
		return tooShort + " Use one with several busy periods."
	case a.Verdict == Nothing && a.Limits == record.LimitsUnknown:
		return "If the queues share one pool, " + ranking.Recommend(a.advice()) + "."
	case a.Verdict == Nothing && a.Limits != "":
		return "gangplan cannot judge this cluster without the limits of its queues."
	}
	return text.Sentence(ranking.Recommend(a.advice()))
}

// advice is the recommendation with the changes that the answer makes, which include the required ones.
func (a *Answer) advice() *metrics.Recommendation {
	r := *a.Recommendation
	if made := NamesOf(a.Changes); !slices.Equal(made, r.Changes) {
		r.Changes = made
		r.Action = text.List(lists.Map(a.Changes, func(c Advice) string { return cmp.Or(c.Action, Action(c.Name, c.TurnsOn)) }))
		r.After = a.lastStep().delays()
	}
	return &r
}

// leavesOnlyNodes reports whether no change helps jobs that wait long for GPUs, and no doubt about the log stands against that.
func (a *Answer) leavesOnlyNodes() bool {
	isInDoubt := a.LacksLimits() || a.premises != nil || a.MatchesPoorly() || a.Record.Waiting().LeadingOrRest() != nil
	return a.Verdict == Nothing && !isInDoubt && a.steps[0].shown(false).LacksGPUs()
}

func (t *trial) inTable() *ranking.Candidate { return t.shown(t.deadlocks) }

// shown returns a trial for a brief. The engine also reports a deadlock where a pod is never ready, which no
// setting cures, and a true one has a sentence of its own.
func (t *trial) shown(withDeadlock bool) *ranking.Candidate {
	run := t.run
	run.Verdicts = slices.DeleteFunc(slices.Clone(run.Verdicts), func(v metrics.Verdict) bool {
		return v.Kind == sim.Deadlock.String() && !withDeadlock
	})
	return &ranking.Candidate{Runs: []*metrics.Run{&run}}
}

func rounded(h float64) string { return tableprint.Rounded(h * secondsPerHour) }

// baseline names the setup without the advice, which under a what-if is not today's.
func (a *Answer) baseline() string {
	if a.isWhatIf {
		return "before the change"
	}
	return "today"
}
