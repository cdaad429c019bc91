package advise

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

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
		b.Headline = []string{"No advice is possible. " + a.whyUnranked}
		return b
	}
	b.Subject = fmt.Sprintf("Searched the settings of %s for lower delays, on %s.", scheduler, text.Count(a.FirstJobs+a.HeldOutJobs, "job"))
	if a.Log != nil {
		b.Subject = a.Log.String() + ", under " + scheduler + "."
	}

	shown := a.steps
	showsWholeLog := a.citesWholeLog() || a.Verdict != Change && a.hasBothViews()
	if showsWholeLog {
		shown = a.whole.steps
	}
	var rows []ranking.Row
	for i, t := range shown {
		name := answer.BaseLabel(a.isWhatIf)
		if i > 0 {
			name = "+ " + a.Changes[i-1].Label()
		} else if a.LeadsWithRealCause() && a.missedWaiting != nil && a.missedWaiting.InOrder {
			name = "if jobs pass"
		}
		rows = append(rows, ranking.Row{Labels: []string{name}, Candidate: t.inTable()})
	}
	b.Table, b.Legend = ranking.BriefTable([]string{""}, rows)
	lastJobs := "the last " + text.Count(a.HeldOutJobs, "job") + ", which did not guide the search"
	switch {
	case a.citesWholeLog():
		b.Reasons = append(b.Reasons, "For "+lastJobs+", "+a.gain()+".")
	case showsWholeLog:
		b.Reasons = append(b.Reasons, "For "+lastJobs+", work finishes "+rounded(a.Before.WorkDelay)+" late.")
	case a.MeasuresLastJobs():
		b.Legend = append(b.Legend, "Delays are those of "+lastJobs+".")
	}

	b.Headline = append(a.notes.Only(notice.Deadlocks).Sentences(), a.verdictWithRealLever()) // a deadlock matters more than any delay
	if a.LeadsWithRealCause() {
		a.putRealCauseFirst(b)
	}
	if a.startDecides() {
		b.Headline = slices.Insert(b.Headline, 0, "Do not act yet: this depends on what ran before the log.")
	}
	if conditions := record.PurchaseConditions(a.beforeBuying); conditions != nil && a.leavesOnlyNodes() {
		b.Headline = slices.Concat(a.notes.Only(notice.Deadlocks).Sentences(), conditions, []string{"None of the settings tried is clearly better, as jobs mainly lacked GPUs."})
	} else if a.leavesOnlyNodes() {
		lever := append([]string{"Jobs wait mainly for lack of GPUs, so more nodes are the lever that is left."}, a.beforeBuying.Sentences()...)
		b.Headline = withLever(b.Headline, strings.Join(lever, " "))
	}
	if waiting := a.realWaiting(); a.Verdict != Change && waiting.IsUnclear() && !a.LeadsWithRealCause() {
		b.Headline = withLever(b.Headline, leverOfUnclear(waiting))
	}
	if dropped := a.droppedSteps(); dropped != "" { // before the notes, which could push it under the table
		b.Headline = append(b.Headline, dropped)
	}
	if a.leavesOverload() {
		b.Headline = slices.Insert(b.Headline, 0, "The cluster is overloaded, so more nodes are the largest lever.")
	}
	if a.OnlyChangesWhoWaits() {
		b.Headline = slices.Insert(b.Headline, 0, "More nodes are the largest lever, and a setting only changes who waits.")
	}
	if a.Verdict == Change && a.refuted != nil && a.refuted.after.shown(false).HasFarLowerMean(a.refuted.before.shown(false)) { // it may be the larger lever
		b.Headline = append(b.Headline, a.refuted.sentence())
	}
	if a.leavesOutModels() {
		b.Reasons = append(b.Reasons, "No job stalls on the network here, as its model is unknown; run shows what topology may gain.")
	}
	for _, c := range a.Changes {
		b.Remarks = append(b.Remarks, c.Label()+": "+c.Text)
		if slices.Contains(settings, c.Name) || c.Name == "locality" { // a full screen drops the remarks
			b.Legend = slices.Concat(ranking.ExplainSetting(c.Name, cmp.Or(c.Action, Action(c.Name, c.TurnsOn))), b.Legend)
		}
	}
	if a.MeasuresLastJobs() && !showsWholeLog && slices.ContainsFunc(a.steps, func(t *trial) bool { return t.value("requeues") > 0 }) {
		b.Remarks = append(b.Remarks, "Idle GPU-hours cover the period of those last jobs, and requeues the whole log.")
	}
	b.Legend = append(b.Legend, lists.Map(a.notes.Only(record.Good.Code()), notice.Note.Brief)...)
	return b
}

// realWaiting returns nil unless the log shows why its jobs waited.
func (a *Answer) realWaiting() *metrics.RecordedWaiting {
	return cmp.Or(a.missedWaiting, a.Record.Waiting())
}

// verdictWithRealLever keeps a change of who waits from passing for the largest lever.
func (a *Answer) verdictWithRealLever() string {
	if a.Verdict != Change || a.whole == nil || a.leavesOverload() {
		return a.shortVerdict()
	}

	lever, leads := ranking.LeverBeside(a.whole.today().shown(false), a.whole.advised().shown(false), a.realWaiting())
	if leads {
		return lever + " " + a.shortVerdict()
	}
	return strings.TrimSpace(a.shortVerdict() + " " + lever)
}

// withLever adds a sentence to a headline that advises no change. It precedes the verdict if it would otherwise stand under the table.
func withLever(headline []string, lever string) []string {
	if both := append(slices.Clone(headline), lever); answer.FitsLead(both) {
		return both
	}
	return slices.Insert(headline, len(headline)-1, "Change no setting; "+strings.ToLower(lever[:1])+lever[1:])
}

// leverOfUnclear is a sentence on real waiting that has no main cause.
func leverOfUnclear(waiting *metrics.RecordedWaiting) string {
	if !waiting.NodesLead() || waiting.Detail == nil {
		return text.Sentence(ranking.BeforeYou("buy", waiting))
	}
	lever := "Nodes are the largest lever that the log shows" + ranking.ShareForNodes(waiting) + "."
	if waiting.OtherShare > waiting.NodesShare {
		lever += " Also " + waiting.BriefRemedy() + "."
	}
	return lever
}

// putRealCauseFirst rewrites the headline of an answer that LeadsWithRealCause. "Change nothing" would contradict that cause, and a change
// is known to help only once it is gone, as it is in the replay.
func (a *Answer) putRealCauseFirst(b *answer.Brief) {
	b.Headline = slices.Concat(a.notes.Only(notice.Deadlocks).Sentences(), a.notes.Only(realCause).Sentences())
	if a.Verdict == Change {
		b.Reasons = slices.Insert(b.Reasons, 0, "The replay lacks that cause, so this holds only once it is gone. "+a.shortVerdict())
	}
}

// leavesOverload reports whether jobs ask for more than the cluster has, and the advice only changes who waits.
func (a *Answer) leavesOverload() bool {
	if a.Verdict != Change || a.LeadsWithRealCause() || a.LacksLimits() || a.otherStart != nil || a.whole == nil {
		return false
	}
	isOverloaded := ranking.RunNotes([]*ranking.Candidate{a.whole.today().shown(false)}).Only(notice.Overloaded).OfWeight(notice.MayReverse) != nil
	isOverloaded = isOverloaded || a.Warnings.Has(notice.PendingJobs) && ranking.HidesOverload(a.whole.today().value(metrics.WorkDelay))
	return isOverloaded && a.whole.advised().value(metrics.WorkDelay) > 0.9*a.whole.today().value(metrics.WorkDelay)
}

// OnlyChangesWhoWaits reports whether the advice trades work delay for job delay, while the real jobs mainly lacked nodes.
func (a *Answer) OnlyChangesWhoWaits() bool {
	if a.Verdict != Change || a.LeadsWithRealCause() || a.LacksLimits() || a.otherStart != nil || a.whole == nil || a.leavesOverload() {
		return false
	}
	return a.whole.advised().tradesWorkForJobs(a.whole.today()) && a.Record.Waiting().IsMostlyForNodes()
}

// leavesOnlyNodes reports whether no setting helps jobs that wait long for GPUs, and no doubt about the log stands against that.
func (a *Answer) leavesOnlyNodes() bool {
	isInDoubt := a.LacksLimits() || a.otherStart != nil || a.LeadsWithRealCause()
	switch {
	case a.Verdict != Nothing || isInDoubt:
		return false
	case a.MatchesPoorly():
		return a.missedWaiting.IsMostlyForNodes()
	case a.Record.Waiting().IsUnclear():
		return false
	}
	if a.compared == nil || !a.compared.LeavesLackOfGPUs() {
		return false
	}
	onlyChangesWhoWaits := a.compared.OffersOnlyATradeOff() && a.Record.Waiting().IsMostlyForNodes()
	return !a.compared.HasLever() || onlyChangesWhoWaits
}

// leavesOutModels reports whether an answer without a change rests on jobs that cannot stall.
func (a *Answer) leavesOutModels() bool {
	excluded := a.steps[0].setup.Excluded
	isLeftOut := func(n notice.Note) bool { return strings.HasPrefix(n.Text, "guessed training models are left out") }
	return a.Verdict != Change && !slices.Contains(excluded, metrics.OneRack) && slices.ContainsFunc(a.Assumptions, isLeftOut)
}

// inTable lets a table explain the figures that the scenario rules out. Without training models it stays silent,
// because its remedy would be to guess them, and advice on a log leaves guessed models out.
func (t *trial) inTable() *ranking.Candidate {
	c := t.shown(t.deadlocks)
	if _, hasModels := ranking.Slowdown.Of(c); hasModels {
		c.Runs[0].Setup = &metrics.Setup{Excluded: t.setup.Excluded}
	}
	return c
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
	mayBeChosen := func(t Tried) bool {
		doublesNoDelay := t.After.WorkDelay < 2*t.Before.WorkDelay && t.After.JobDelay < 2*t.Before.JobDelay
		gainsAQuarter := t.After.WorkDelay < 0.75*t.Before.WorkDelay || t.After.JobDelay < 0.75*t.Before.JobDelay
		return doublesNoDelay && gainsAQuarter
	}
	tradeOffs := lists.Filter(a.lastTrials(TradeOff), mayBeChosen)
	changes := strings.Join(lists.Map(a.Changes, briefLabel), ", then ")
	switch {
	case a.OnlyChangesWhoWaits(), a.advisesTradeOffOfRun(), a.sparesOnlyMinutes():
		return "Optional: " + changes + ". " + a.shortEffect()
	case a.Verdict == Change && a.startDecides(): // the brief says not to act yet
		return "Candidate: " + changes + ". " + a.shortEffect()
	case a.Verdict == Change:
		return "Advised: " + changes + ". " + a.shortEffect()
	case a.citesTradeOff():
		return "No setting is clearly better in the whole log. " + a.compared.Verdict()
	case a.Verdict == TooShort:
		return tooShort + " Use one with several busy periods."
	case a.Limits == record.LimitsUnknown && !a.LacksLimits():
		return "If the queues share one pool, as the recorded waits suggest, no setting is clearly better."
	case a.Limits == record.LimitsUnknown:
		return "If the queues share one pool, no setting is clearly better. But gangplan cannot judge this cluster without the limits of its queues."
	case a.Limits != "":
		return "gangplan cannot judge this cluster without the limits of its queues."
	case !a.Before.hasDelay() && a.earlierJobsFareWorse() && a.first.hasDelay():
		return "Change nothing: the last jobs are hardly delayed, and no setting clearly helps the earlier ones."
	case !a.Before.hasDelay(), a.hasLittleAtStake():
		return "Change nothing: jobs are hardly delayed."
	case a.refuted != nil:
		return a.refuted.sentence()
	case len(a.Tried) == 0:
		return "Keep the settings: none that gangplan can try is left for this scheduler."
	case len(tradeOffs) > 0 && !a.leavesOnlyNodes(): // a rejected setting would crowd out that lever
		return "Keep the settings. " + a.tradeOffSentence(tradeOffs[0])
	case a.names(func(t *Tried) bool { return t.Stage == Confirming }) != nil:
		return "Change nothing: what helped early in the log did not help later."
	}
	return "Change nothing: none of the settings tried is clearly better."
}

// sparesOnlyMinutes reports whether the advice is for a log whose jobs are hardly late, with either start.
func (a *Answer) sparesOnlyMinutes() bool {
	startMatters := a.startNotes().OfWeight(notice.MayReverse) != nil
	return a.Verdict == Change && a.Log != nil && a.hasLittleAtStake() && !startMatters
}

// advisesTradeOffOfRun reports whether the advice trades work delay for job delay, and run does not recommend that.
func (a *Answer) advisesTradeOffOfRun() bool {
	return a.Verdict == Change && a.citesTradeOff() && a.whole.advised().tradesWorkForJobs(a.whole.today())
}

// briefLabel spells out the one name that does not say what to change.
func briefLabel(change Advice) string {
	if change.Name == "strategy" && change.Action != "" {
		return change.Action
	}
	return change.Label()
}

// citesTradeOff reports whether an answer without a change gives the trade-off that run has found. A part of the log may
// show only one side of it.
func (a *Answer) citesTradeOff() bool {
	return a.Limits == "" && a.whole != nil && a.compared != nil && a.compared.OffersOnlyATradeOff()
}

// baseline names the setup without the advice, which under a what-if is not today's.
func (a *Answer) baseline() string {
	if a.isWhatIf {
		return "before the change"
	}
	return "today"
}

// shortEffect gives the gain in the one measure that matters most.
func (a *Answer) shortEffect() string {
	before, after := a.Before, a.After
	switch {
	case before.Deadlock && !after.Deadlock:
		return "That ends today's deadlock."
	case after.Undone < before.Undone:
		return fmt.Sprintf("Undone work falls from %s to %s.", text.Number(before.Undone, 0), gpuHours(after.Undone))
	}

	switch {
	case a.citesWholeLog():
		gain := ranking.Gain
		if a.compared != nil { // it cites the same delay as run
			gain = a.compared.Gain
		}
		today, advised := a.whole.today().shown(false), a.whole.advised().shown(false)
		return text.Sentence("in the whole log, " + gain(today, advised) + ranking.UnnamedCost(today, advised) + ranking.LongerTail(today, advised))
	case a.earlierJobsFareWorse():
		return text.Sentence("for the last " + text.Count(a.HeldOutJobs, "job") + ", " + a.gain())
	}
	return text.Sentence(a.gain() + ranking.LongerTail(a.steps[0].shown(false), a.steps[len(a.steps)-1].shown(false)))
}

// gain is a clause on the jobs that the answer measures.
func (a *Answer) gain() string {
	return ranking.Gain(a.steps[0].shown(false), a.steps[len(a.steps)-1].shown(false))
}

func (a *Answer) earlierJobsFareWorse() bool {
	return a.MeasuresLastJobs() && a.first.WorkDelay > 2*a.Before.WorkDelay
}

// citesWholeLog reports whether the brief gives the gain in the whole log, in place of that of the last jobs.
func (a *Answer) citesWholeLog() bool {
	if !a.hasBothViews() {
		return false
	}
	today, advised := a.whole.today(), a.whole.advised()
	if advised.tradesWorkForJobs(today) { // the last jobs alone can hide that cost
		return true
	}
	return advised.against(today) == Wins && advised.shown(false).Beats(today.shown(false)) // the end of blocking has no such figure
}

// tradesWorkForJobs reports whether a trial has a clearly lower job delay than another, and a longer work delay.
func (t *trial) tradesWorkForJobs(before *trial) bool {
	own, other := t.shown(false), before.shown(false)
	jobDelay, otherJobDelay := own.Amount(metrics.JobDelay), other.Amount(metrics.JobDelay)
	return jobDelay < otherJobDelay && ranking.FarApart(jobDelay, otherJobDelay) && own.Amount(metrics.WorkDelay) > other.Amount(metrics.WorkDelay)
}

// hasBothViews reports whether the answer measures the last jobs, and has the figures of the whole log too, as run does.
func (a *Answer) hasBothViews() bool { return a.whole != nil && a.MeasuresLastJobs() }

// droppedSteps says what the changes do that run proposes and the advice lacks, or is "".
func (a *Answer) droppedSteps() string {
	made := NamesOf(a.Changes)
	if a.refuted != nil {
		made = append(made, a.refuted.names...)
	}
	for _, c := range a.Changes {
		made = append(made, c.Includes...)
	}
	dropped := lists.Filter(a.proposed, func(name string) bool { return !slices.Contains(made, name) })
	if a.Verdict != Change || a.whole == nil || len(dropped) == 0 {
		return ""
	}

	advised, proposed, names := a.whole.advised(), a.whole.proposed, text.List(dropped)
	switch result := proposed.against(advised); {
	case proposed.endsBlocking(advised):
		return "Without " + names + ", " + advised.shown(false).Blocking() + "."
	case result == TradeOff || result == Wins:
		return "With " + names + ", " + ranking.Gain(advised.shown(false), proposed.shown(false)) + "."
	}
	return "What run proposes, with " + names + ", does no better."
}
