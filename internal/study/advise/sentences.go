package advise

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// refuseLoad ends a search whose load can hardly be the cluster's.
func (a *Answer) refuseLoad(doubts notice.List) {
	a.Verdict, a.Doubts = Doubtful, lists.Map(doubts, notice.Note.Subject)
	a.Sentences, a.notes = record.Refusal("No advice is given", doubts)
	a.Headline = len(a.Sentences)
	a.Findings = record.Findings(a.notes, a.Assumptions, a.Warnings, false)
}

// quote returns the sentences of the notes with some codes.
func (a *Answer) quote(codes ...notice.Code) []string { return a.notes.Only(codes...).Sentences() }

// noteOwnCode warns of the quotas that a user's policy ignores in today's run, and of the hooks that no step has called.
func (a *Answer) noteOwnCode() {
	if len(a.steps) == 0 {
		return
	}
	ofRuns := lists.Map(a.steps, func(t *trial) notice.List { return t.ownNotes })
	others := notice.Join(a.Warnings, ofRuns[0]).Without(notice.UncalledHook)
	a.Warnings = append(notice.List{}, notice.Join(others, study.UncalledInAll(ofRuns))...)
}

// conclude decides the notes, and writes the sentences.
func (a *Answer) conclude() {
	a.notes = a.check(a.notes)
	a.noteOwnCode()
	a.Findings = record.Findings(a.notes, a.Assumptions, a.Warnings, a.Record != nil || a.otherStart != nil)
	switch a.Verdict {
	case Change:
		a.Sentences = a.changeSentences()
	case Nothing:
		a.Sentences = a.nothingSentences()
	case TooShort:
		a.Sentences = append(a.tooShortSentences(), a.quote(notice.UndoneWork)...)
	case Unranked:
		a.Sentences = []string{"No advice is possible. " + a.whyUnranked}
	}
	a.Sentences = slices.Concat(a.quote(notice.Deadlocks, realCause), a.withRecord(a.Sentences), a.quote(TradeOffNote, smallGain, notice.Untried))
	a.Sentences = append(a.Sentences, a.notes.Where(notice.Note.InHeadline).NotIn(a.Sentences...).Sentences()...)
	a.Headline = len(a.Sentences)
	a.Sentences = append(a.Sentences, a.scriptSentences()...)
	a.Sentences = append(a.Sentences, a.commit().sentences()...)
	a.Sentences = append(a.Sentences, a.details()...)
}

// withRecord adds what the site's record says to the sentences of a verdict. Limits that nobody has given
// come first if the search has found nothing, because most advice is about limits.
func (a *Answer) withRecord(sentences []string) []string {
	var caveats []string
	if a.Record != nil {
		caveats = []string{strings.Join(a.quote(a.Match.Code(), notice.UnexplainedWaits), " ")}
	}
	limits := a.quote(notice.GuessedQuotas, notice.QueuesPooled)
	if limits == nil || a.Verdict != Nothing {
		return slices.Insert(sentences, 1, append(limits, caveats...)...)
	}
	opening := "gangplan cannot judge this cluster without the limits of its queues. " + limits[0]
	if a.Limits == record.LimitsGuessed {
		opening += " Lifting them is tried only once you state them."
	}
	return slices.Concat([]string{opening}, caveats, []string{"In this simulation no other change helps. " + a.todaysDelays()})
}

func (a *Answer) todaysDelays() string {
	today := fmt.Sprintf("On %s, the work delay is %s and the job delay %s.", a.measuredJobs(), hours(a.Before.WorkDelay), hours(a.Before.JobDelay))
	return strings.Join(append([]string{today}, a.quote(notice.UndoneWork)...), " ")
}

func hours(h float64) string { return tableprint.Duration(h * secondsPerHour) }

func gpuHours(h float64) string { return text.Number(h, 0) + " GPU-hours" }

// label names a candidate with those that it includes.
func label(name string, includes []string) string {
	return strings.Join(append(slices.Clone(includes), name), " + ")
}

func (a *Answer) measuredJobs() string {
	if !a.MeasuresLastJobs() {
		return "these " + text.Count(a.FirstJobs+a.HeldOutJobs, "job")
	}
	return "the " + text.Count(a.HeldOutJobs, "later job")
}

// movement describes how a delay in hours changes.
func movement(before, after float64) string {
	switch {
	case hours(before) == hours(after):
		return "stays at " + hours(after)
	case after < before:
		return fmt.Sprintf("falls from %s to %s", hours(before), hours(after))
	}
	return fmt.Sprintf("rises from %s to %s", hours(before), hours(after))
}

func (a *Answer) changeSentences() []string {
	var steps []string
	for i, c := range a.Changes {
		parts := append([]string{fmt.Sprintf("(%d) %s", i+1, c.Text)}, c.Caveats...)
		for _, r := range c.Risks {
			parts = append(parts, r.Text)
		}
		groups := slices.DeleteFunc(slices.Clone(c.Losers), func(l Loser) bool { return l.Kind == metrics.ByTenant })
		if len(a.Changes) > 1 && len(groups) > 0 {
			parts = append(parts, "This step raises the job delay of "+losersText(groups)+".")
		}
		steps = append(steps, strings.Join(parts, " "))
	}
	effect := a.advisedSentence() + " " + a.effect()
	cost := strings.Join(a.quote(nobodyLoses, notice.GroupsLose, discardedWork), " ")
	return slices.Concat([]string{effect}, steps, []string{cost}, a.quote(notice.ShortLog))
}

// effect says what the advice gains. Undone work comes first, because delays leave out the jobs that
// never finish, and so can rise with a change that lets those run.
func (a *Answer) effect() string {
	delays := fmt.Sprintf("the work delay %s, and the job delay %s",
		movement(a.Before.WorkDelay, a.After.WorkDelay), movement(a.Before.JobDelay, a.After.JobDelay))
	if a.After.Undone >= a.Before.Undone {
		return "On " + a.measuredJobs() + ", " + delays + "."
	}
	undone := fmt.Sprintf("On %s, undone work falls from %s to %s.", a.measuredJobs(), text.Number(a.Before.Undone, 0), gpuHours(a.After.Undone))
	if a.Before.Deadlock && !a.After.Deadlock {
		return fmt.Sprintf("Today's setup deadlocks. %s The work delay is then %s, and the job delay %s.",
			undone, hours(a.After.WorkDelay), hours(a.After.JobDelay))
	}
	return undone + " Delays cover only the jobs that finish: " + delays + "."
}

// losersText names every queue and size class, and a few tenants, of which a log can have hundreds.
func losersText(losers []Loser) string {
	const shownTenants = 3
	var groups []string
	shown := shownTenants
	for _, l := range losers {
		groups = append(groups, fmt.Sprintf("%s (%s to %s)", l.Label(), hours(l.Before), hours(l.After)))
		if l.Kind != metrics.ByTenant {
			shown++
		}
	}
	return text.Few(groups, shown)
}

func (a *Answer) nothingSentences() []string {
	today := a.todaysDelays()
	if a.LeadsWithRealCause() {
		return []string{"No setting helps in the simulation, which lacks that cause. " + today}
	}
	if !a.Before.hasDelay() && len(a.Tried) == 0 {
		return []string{"Change nothing: jobs are hardly delayed under " + a.Policy + ". " + today}
	}
	why := "no candidate that was tried wins"
	switch failed := a.names(func(t *Tried) bool { return t.Stage == Confirming }); {
	case failed != nil:
		why = strings.Join(failed, " and ") + " won on the first part, but not on the later jobs"
	case len(a.Tried) == 0:
		why = "there is no candidate to try for " + a.Policy + " on this scenario"
	}
	sentences := []string{fmt.Sprintf("Change nothing: %s. %s", why, today)}
	if a.Before.hasDelay() && len(a.Untried) == 0 {
		sentences = append(sentences, "What remains may need more nodes (size) or another scheduler (run --policy all).")
	}
	return append(sentences, a.quote(notice.ShortLog)...)
}

func (m Measures) hasDelay() bool {
	return ranking.FarApart(max(m.JobDelay, m.WorkDelay)*secondsPerHour, 0) || m.Undone > 0
}

func (a *Answer) tooShortSentences() []string {
	const opening = tooShort + " "
	switch {
	case a.HeldOutJobs == 0:
		sentence := fmt.Sprintf("It has %s. Choosing a change and confirming it take %d each, submitted over some hours at least.",
			text.Count(a.FirstJobs, "job"), demand.JobsPerPart)
		if len(a.Tried) > 0 {
			sentence += " The trials on all its jobs are no evidence for other jobs."
		}
		return []string{opening + sentence}
	case a.Before.hasDelay():
		return []string{opening + fmt.Sprintf("Its first part has hardly any delay to choose a change by, although the later jobs "+
			"have a work delay of %s. Use a log with several busy periods.", hours(a.Before.WorkDelay))}
	}
	winners := a.names(func(t *Tried) bool { return t.Stage == Confirming })
	return []string{opening + fmt.Sprintf("On its first part %s lowered a work delay of %s, but the later jobs have hardly any "+
		"delay to confirm that by. Use a log with several busy periods.", strings.Join(winners, " and "), hours(a.first.WorkDelay))}
}

// names returns the labels of some trials, each once.
func (a *Answer) names(selects func(t *Tried) bool) (names []string) {
	for i := range a.Tried {
		t := &a.Tried[i]
		if selects(t) {
			names = lists.AppendNew(names, label(t.Name, t.Includes))
		}
	}
	return names
}

// details returns the sentences that follow the headline.
func (a *Answer) details() (sentences []string) {
	unconfirmed := a.names(func(t *Tried) bool { return t.Stage == Confirming && t.Result != Wins && !a.advises(t.Name) })
	if a.Verdict == Change && !a.replaysWholeLog() && unconfirmed != nil {
		sentences = append(sentences, strings.Join(unconfirmed, " and ")+" won on the first part too, but not on the later jobs.")
	}
	method := fmt.Sprintf("The search took %d of %d runs.", a.Runs, a.Budget)
	switch {
	case a.replaysWholeLog():
		method += fmt.Sprintf(" It measured the changes with %d replays of the whole log.", len(a.steps[0].run.Replays))
	case a.HeldOutJobs > 0 && a.Verdict != Unranked:
		method += fmt.Sprintf(" It chose on the %s before %s, and confirmed with %d replays of the whole log.",
			text.Count(a.FirstJobs, "job"), tableprint.Duration(a.Cut), replays)
	}
	return append(sentences, method)
}

// advises reports whether some change makes a candidate.
func (a *Answer) advises(name string) bool { return slices.Contains(NamesOf(a.Changes), name) }

func (a *Answer) advisedSentence() string {
	return "Advised: " + strings.Join(lists.Map(a.Changes, Advice.Label), ", then ") + "."
}
