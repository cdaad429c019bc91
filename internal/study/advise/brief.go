package advise

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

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
	b := &answer.Brief{Subject: "Searched the settings of " + a.Policy + " for lower delays.", Covers: a.Covers}
	switch a.Verdict {
	case Doubtful:
		b.Headline = record.DoubtSentences("No advice is given", a.Doubts)
		return b
	case Unranked:
		b.Headline = []string{"No advice is possible. " + a.whyUnranked}
		return b
	}
	b.Subject = fmt.Sprintf("Searched the settings of %s for lower delays, on %s.", a.Policy, text.Count(a.FirstJobs+a.HeldOutJobs, "job"))

	var rows []ranking.Row
	for i, t := range a.steps {
		name := "today"
		if i > 0 {
			name = "+ " + a.Changes[i-1].Label()
		}
		rows = append(rows, ranking.Row{Labels: []string{name}, Candidate: t.shown(t.deadlocks)})
	}
	b.Table, _ = ranking.BriefTable([]string{""}, rows)
	b.Legend = []string{ranking.DelayLegend}
	if a.HeldOutJobs > 0 {
		b.Legend = append(b.Legend, "Delays are those of the last "+text.Count(a.HeldOutJobs, "job")+", which did not guide the search.")
	}

	// What stays wrong in the last setup matters more than its delays.
	var hazards []string
	if len(rows) > 0 {
		hazards = ranking.Hazards([]*ranking.Candidate{a.steps[len(rows)-1].shown(false)})
	}
	b.Headline = slices.Concat(a.remainingDeadlockSentences(), []string{a.shortVerdict()}, a.shortRisks(), a.shortCosts(), hazards, a.Limits.Short())
	if a.Match == record.Poor {
		b.Headline = append(b.Headline, a.Record.Short()+" This may not hold for the cluster.")
	}
	if a.Verdict == Nothing && a.Record != nil && a.Record.UnderstatesWaits() { // the cause may be the setting to change
		b.Headline = append(b.Headline, a.Record.ShortCause())
	}
	if a.Verdict != TooShort && a.HeldOutJobs < fewHeldOut {
		b.Headline = append(b.Headline, "So few jobs can agree by chance: check this on a longer log.")
	}

	for _, c := range a.Changes {
		b.Remarks = append(b.Remarks, c.Label()+": "+c.Text)
		for _, caveat := range c.Caveats {
			b.Caveats = append(b.Caveats, c.Name+": "+caveat)
		}
	}
	b.Caveats = append(b.Caveats, a.shortTradeOffs()...)
	if a.Verdict == Nothing { // what was left out may be the change that helps
		b.Headline = append(b.Headline, a.untriedSentences()...)
	} else {
		b.LightCaveats = a.untriedSentences()
	}
	if a.Match == record.Good {
		b.Legend = append(b.Legend, a.Record.Short())
	}
	if a.Match == record.Fair {
		b.LightCaveats = append(b.LightCaveats, a.Record.Short())
	}
	return b
}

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

func (a *Answer) shortVerdict() string {
	switch {
	case a.Verdict == Change:
		return a.advisedSentence() + " " + a.shortEffect()
	case a.Verdict == TooShort:
		return "This log is too short to tell. Use one with several busy periods."
	case a.Limits != "":
		return "gangplan cannot judge this cluster without the limits of its queues."
	case !a.Before.hasDelay():
		return "Change nothing: jobs are hardly delayed."
	case len(a.Tried) == 0:
		return "Change nothing: there is no setting to try."
	case a.names(func(t *Tried) bool { return t.Stage == Confirming }) != nil:
		return "Change nothing: what helped early in the log did not help later."
	}
	return "Change nothing: no setting that was tried wins."
}

// shortEffect gives the gain in the one measure that matters most.
func (a *Answer) shortEffect() string {
	before, after := a.Before, a.After
	switch {
	case before.Deadlock && !after.Deadlock:
		return "That ends today's deadlock."
	case after.Undone < before.Undone:
		return fmt.Sprintf("Undone work falls from %s to %s.", text.Number(before.Undone, 0), gpuHours(after.Undone))
	case after.WorkDelay < before.WorkDelay && ranking.FarApart(before.WorkDelay*secondsPerHour, after.WorkDelay*secondsPerHour):
		return fmt.Sprintf("Work then finishes %s late, against %s today.", rounded(after.WorkDelay), rounded(before.WorkDelay))
	}
	return fmt.Sprintf("The average job then finishes %s late, against %s today.", rounded(after.JobDelay), rounded(before.JobDelay))
}

// shortRisks names the changes with each kind of risk.
func (a *Answer) shortRisks() (sentences []string) {
	var parts []string
	for _, risk := range []struct {
		kind  RiskKind
		words string
	}{{Irreversible, "cannot be fully undone"}, {Evicts, "can evict running jobs"}} {
		var names []string
		for _, c := range a.Changes {
			if slices.ContainsFunc(c.Risks, func(r Risk) bool { return r.Kind == risk.kind }) {
				names = append(names, c.Label())
			}
		}
		if names != nil {
			parts = append(parts, text.List(names)+" "+risk.words)
		}
	}
	if parts == nil {
		return nil
	}
	return []string{"Take care: " + strings.Join(parts, ", and ") + ". Read -o table first."}
}

// shortCosts says who loses, and what evictions discard.
func (a *Answer) shortCosts() (sentences []string) {
	if len(a.Losers) > 0 {
		l := slices.MaxFunc(a.Losers, func(x, y Loser) int { return cmp.Compare(x.After-x.Before, y.After-y.Before) })
		s := fmt.Sprintf("But %s finish %s late, against %s today", l.Label(), rounded(l.After), rounded(l.Before))
		if more := len(a.Losers) - 1; more > 0 {
			s += "; " + text.CountOf(more, "more group loses", "more groups lose")
		}
		sentences = append(sentences, s+".")
	}
	if more := a.After.Discarded - a.Before.Discarded; more >= 0.5 {
		sentences = append(sentences, "Evictions discard "+gpuHours(more)+" more of work.")
	}
	return sentences
}

func (a *Answer) shortTradeOffs() (sentences []string) {
	for _, t := range a.tradeOffs() {
		sentences = append(sentences, fmt.Sprintf("Adding %s is a trade-off: the work delay goes from %s to %s, and the job delay from %s to %s.",
			label(t.Name, t.Includes), rounded(t.Before.WorkDelay), rounded(t.After.WorkDelay), rounded(t.Before.JobDelay), rounded(t.After.JobDelay)))
	}
	return sentences
}

// Covers reports whether the advice has weighed a note itself, so that its headline need not repeat it.
func (a *Answer) Covers(n notice.Note) bool {
	if a.Verdict == Doubtful {
		return record.CoversDoubts(n)
	}
	return record.Covers(a.Record != nil)(n)
}
