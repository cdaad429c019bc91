package advise

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/record"
)

// The codes of the notes on an advice, beside those that package notice has.
const (
	nobodyLoses    notice.Code = "nobody-loses"
	discardedWork  notice.Code = "discarded-work"
	managedObjects notice.Code = "managed-objects"
	makeTogether   notice.Code = "make-together"
	noPatches      notice.Code = "no-patches"
	unranked       notice.Code = "unranked"
)

// check decides the notes of a search that has ended. limits are those of record.LimitsOf.
func (a *Answer) check(limits notice.List) notice.List {
	if a.Limits == record.LimitsUnknown && a.Record.ShowsNoLimits() {
		limits = notice.List{limits[0].Weighing(notice.MayChange).WithShort("The log shows no quotas. If your queues have quotas, give --quotas.")}
	}
	return slices.Concat(a.changeNotes(), a.runNotes(), limits, a.SpareQuotaNotes(), a.fitting.notes(), a.realCauseNotes(), a.recordNotes(), a.evidenceNotes(),
		a.purchaseNotes(), ranking.DeclinedNotes(a.Recommendation), a.untriedNotes())
}

// changeNotes says what the advised changes risk and cost.
func (a *Answer) changeNotes() (notes notice.List) {
	if a.Verdict != Change {
		return nil
	}
	for _, c := range a.Changes {
		for _, r := range c.Risks {
			notes.Add(notice.Doubt(notice.ChangeRisk, "%s", r.Text).WithShort("%s", a.shortRisks()))
		}
		for _, caveat := range c.Caveats {
			note := notice.Warning(notice.ChangeCaveat, "%s", caveat)
			switch {
			case caveat == levers.AssumedSpread && a.Made().MayPack: // the headline has that premise
				note.Weight = notice.Background
			case c.Name != "packing": // whose caveats name their subject
				note = note.WithShort("On %s: %s", ranking.ChangeNoun(c.Name), caveat)
			}
			notes.Add(note)
		}
	}
	if a.withholdsPatches {
		notes.Add(notice.Doubt(noPatches, "gangplan wrote no patch, because the gain rests on guessed network traffic.").
			WithRemedy("; ", "--forbid topology,locality gives the best changes without it, and --require %s writes these", a.topologyChange()))
	}
	if a.harmsOnTheWay() {
		notes.Add(notice.Doubt(makeTogether, "Make these changes together, because a delay rises if you make only the first changes."))
	}
	notes.Add(a.FirstKueueNotes()...)
	notes.Add(a.OwnerNotes()...)
	notes.Add(a.lossNote())
	if more := a.After.Discarded - a.Before.Discarded; more >= 0.5 {
		notes.Add(notice.Doubt(discardedWork, "Evictions discard %s more of work.", gpuHours(more)))
	}
	return notes
}

// harmsOnTheWay reports whether a setup before the advised one has a drawback against today's that the advised one lacks.
func (a *Answer) harmsOnTheWay() bool {
	steps := a.steps
	hasDrawback := func(t *trial) bool { return t.against(steps[0]).Harms() }
	last := len(steps) - 1
	return last > 1 && slices.ContainsFunc(steps[1:last], hasDrawback) && !hasDrawback(steps[last])
}

// shortRisks names the changes with each kind of risk.
func (a *Answer) shortRisks() string {
	var parts []string
	for _, risk := range []struct {
		kind  levers.RiskKind
		words string
	}{{levers.Irreversible, "cannot be fully undone"}, {levers.Evicts, "can evict running jobs"}, {levers.Restarts, "needs a restart of the scheduler, also to undo it"},
		{levers.Halts, "can stop all scheduling"}} {
		var names []string
		for _, c := range a.Changes {
			if slices.ContainsFunc(c.Risks, func(r levers.Risk) bool { return r.Kind == risk.kind }) {
				names = append(names, c.Label())
			}
		}
		if names != nil {
			parts = append(parts, text.List(names)+" "+risk.words)
		}
	}
	return "Take care: " + strings.Join(parts, ", and ") + ". Read -o table first."
}

// lossNote names the losers among the jobs whose gain the headline gives.
func (a *Answer) lossNote() notice.Note {
	losers, opening := a.Losers, "Against "+a.baseline()
	if len(losers) == 0 {
		return notice.Assumption(nobodyLoses, "%s, no queue, size class or tenant loses.", opening)
	}

	short := ranking.WorstLoser(losers)
	return notice.Doubt(notice.GroupsLose, "%s, the job delay rises for %s.", opening, losersText(losers)).WithShort("%s", short)
}

// remainingNotes says what stays wrong in the last setup, which matters more than its delays.
func (a *Answer) remainingNotes() notice.List {
	notes := a.lastStep().notes().Without(notice.ExcessQuotas)
	if failed := a.steps[0].run.PreemptionFailures; failed != nil && !notes.Has(ranking.FailedByPreemption) {
		notes.Add(ranking.PreemptionFailureNote("without the changes, ", failed, !a.steps[0].run.RanOnce()))
	}

	const leftOut = "can never finish, and the delays leave them out."
	var undone notice.Note
	switch hours := gpuHours(a.After.Undone); {
	case a.After.Deadlock:
		setup := "Today's setup"
		if a.Verdict == Change {
			setup = "Even the recommended setup"
		}
		undone = notice.Doubt(notice.Deadlocks, "%s deadlocks: jobs of %s "+leftOut, setup, hours).
			WithRemedy(". ", "Compare other schedulers with run --policy all")
	case a.After.Undone > 0:
		undone = notice.Doubt(notice.UndoneWork, "Jobs of %s "+leftOut, hours).WithRemedy(". ", "The command run says why")
		undone.Short = strings.Join(notes.Only(notice.UndoneWork).Sentences(), " ")
	default:
		return notes
	}
	return append(notice.List{undone}, notes.Without(notice.UndoneWork)...)
}

// runNotes has what the runs of today's setup and of the advised one show.
func (a *Answer) runNotes() notice.List {
	if len(a.steps) == 0 {
		return nil
	}

	return slices.Concat(a.loopNotes(), a.remainingNotes(), a.blockingNotes(), a.holdNotes(), a.excessQuotaNotes())
}

// loopNotes names a loop of evictions in the last setup, or else in today's.
func (a *Answer) loopNotes() notice.List {
	today, last := a.steps[0].run.Loop, a.lastStep().run.Loop
	if today.IsLasting() && !last.IsLasting() {
		return append(ranking.EndedLoopNotes(today, "if you "+a.Made().Action), ranking.SkippedRoundNotes(today)...)
	}

	// The remedy is for the recommended setup, and the user may have required other changes.
	var remedy *metrics.LoopRemedy
	if a.lastStep().run.Digest == a.choice.best.replayed.run.Digest {
		remedy = a.Recommendation.LoopRemedy
	}
	return append(ranking.LoopNotes("", last, remedy), ranking.SkippedRoundNotes(today, last)...)
}

func (a *Answer) blockingNotes() notice.List {
	return ranking.BlockingNotes(a.steps[0].shown(false), a.lastStep().shown(false))
}

// purchaseNotes qualifies an answer that points to more nodes.
func (a *Answer) purchaseNotes() notice.List {
	if a.Verdict != Nothing || a.MoreNodes == nil {
		return nil
	}
	return a.beforeBuying
}

// holdNotes names a gang that holds GPUs for days in today's setup, whose delays the advice is measured against.
func (a *Answer) holdNotes() notice.List {
	today := a.steps[0].shown(true)
	today.Name = ranking.SchedulerOf(a.Policy)
	return ranking.HoldNotes([]*ranking.Candidate{today}, today)
}

// excessQuotaNotes gives the cause of the timeouts in today's setup, or else in the advised one.
func (a *Answer) excessQuotaNotes() notice.List {
	for _, setup := range []*trial{a.steps[0], a.lastStep()} {
		if notes := setup.notes().Only(notice.ExcessQuotas); len(notes) > 0 {
			return notes
		}
	}
	return nil
}

// realCauseNotes names the cause of real waiting that leads the answer.
func (a *Answer) realCauseNotes() notice.List {
	cause := answer.LeadingCause(a.Check)
	if cause == nil {
		return nil
	}
	return notice.List{notice.Doubt(notice.RealCause, "%s", cause.Sentence())}
}

// LeadsWithRealCause reports whether the headline is about real waiting that the search cannot simulate.
func (a *Answer) LeadsWithRealCause() bool { return a.notes.Has(notice.RealCause) }

// LacksLimits reports whether those of the queues are guessed, or are unknown and may matter. They hardly do if one pool matches the
// log well, if the log shows none, or if nearly all its waiting was on a full cluster.
func (a *Answer) LacksLimits() bool {
	if a.Limits != record.LimitsUnknown || a.Record == nil {
		return a.Limits != ""
	}
	waiting := a.Record.Waiting()
	wasFull := waiting != nil && waiting.NodesShare > 0.9
	return !wasFull && !a.Record.ShowsNoLimits() && (a.Match != record.Good || a.MatchesPoorly())
}

// MatchesPoorly reports whether today's setup does so in the last part of the log, or lacks waiting that the whole log shows.
func (a *Answer) MatchesPoorly() bool { return a.Match == record.Poor || a.Check.Missed() != nil }

// Peaks returns those at which the queues or accounts of the log waited, if the search lacks that waiting. Otherwise it is nil.
func (a *Answer) Peaks() *metrics.Peaks {
	if a.Check.Missed() == nil {
		return nil
	}
	return a.Check.Missed().Peaks
}

func (a *Answer) recordNotes() notice.List {
	if a.Record == nil {
		return nil
	}
	match := a.Record.Note()
	if a.Match == record.Poor && a.Verdict != Unranked && a.realCauseNotes() == nil { // that cause explains the match
		match.Text += " The advice and its figures may therefore not hold for the cluster."
		match.Short += " This may not hold for the cluster."
	}
	if !a.Record.UnderstatesWaits() {
		return notice.List{match}
	}
	return notice.List{match, a.Record.Cause().Weighing(a.weightOfOmission())}
}

// weightOfOmission is that of a note on something that the search has not simulated. If the search has found
// nothing, that may be the setting to change.
func (a *Answer) weightOfOmission() notice.Weight {
	if a.Verdict == Nothing {
		return notice.MayReverse
	}
	return notice.MayChange
}

// evidenceNotes says where a verdict rests on few jobs.
func (a *Answer) evidenceNotes() notice.List {
	n := notice.Doubt(notice.ShortLog, "Only a few later jobs confirm this advice, and they may do so by chance.").WithRemedy(". ", "Check the advice on a longer log")
	switch {
	case a.Verdict == TooShort:
		return notice.Each(notice.ShortLog, notice.StopsAnswer, tooShort)
	case a.Verdict == Unranked:
		return notice.Each(unranked, notice.StopsAnswer, a.unranked.Sentences[0])
	case a.FromSteps != nil:
		return notice.List{notice.Doubt(notice.ShortLog, "The last %s of the log do not gain by %s.", text.Count(a.HeldOutJobs, "job"), text.List(a.FromSteps))}
	case a.HeldOutJobs >= demand.JobsToValidate:
		return nil
	case a.HeldOutJobs == 0:
		n = notice.Doubt(notice.ShortLog, "The jobs are too few, or too close in time, to hold some out, so the scenario is too short "+
			"to tell whether this holds for other jobs.")
	}
	return notice.List{n.WithShort("With so few jobs, this may be chance. Check the advice on a longer log.")}
}

const tooShort = "This log is too short to tell which settings to change."

func (a *Answer) untriedNotes() (notes notice.List) {
	note := func(format string, args ...any) notice.Note {
		return notice.Warning(notice.Untried, format, args...).Weighing(a.weightOfOmission())
	}
	var skipped, ruledOut []string
	for _, u := range a.Untried {
		switch u.Reason {
		case overBudget:
			skipped = append(skipped, u.Name)
		case forbidden:
			ruledOut = append(ruledOut, u.Name)
		case string(fairShareSeemsOn):
			notes.Add(notice.Warning(notice.HasFairShare, notice.FairShareSeemsOn))
		case file.Or(a.Recommendation, metrics.Recommendation{}).WithoutKueue: // ranking.DeclinedNotes has it
		default:
			notes.Add(note("The search left out %s, because %s.", u.Name, u.Reason))
		}
	}
	if ruledOut != nil {
		notes.Add(note("The search was told to leave out %s (--forbid).", strings.Join(ruledOut, ", ")))
	}
	if skipped != nil {
		notes.Add(note("The budget of %d runs ended the search before its last round had tried %s.", a.Budget, strings.Join(skipped, ", ")).
			WithShort("The search stopped at its limit of %d runs. With a larger --runs, it may find further changes.", a.Budget).
			WithRemedy(". ", "With a larger --runs, it may find further changes"))
	}
	return notes
}

// topologyChange returns the name of the first change that places jobs by topology. The advice must have one.
func (a *Answer) topologyChange() string {
	return lists.Find(a.Changes, func(c *Advice) bool { return stepWith(c.Name) == metrics.TopologyStep }).Name
}

// restsOnGuessedNetwork reports whether the advice has topology only for a guessed network. A required change can remove that topology.
func (a *Answer) restsOnGuessedNetwork() bool {
	return a.Recommendation != nil && a.Recommendation.NeedsGuessedNetwork && (a.advises(levers.Topology) || a.advises(levers.Locality))
}

// WithholdsPatches reports whether the advice has topology only for a guessed network, and so writes no patch.
func (a *Answer) WithholdsPatches() bool { return a.withholdsPatches }
