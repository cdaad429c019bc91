package run

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

// Complete returns the document of a scenario's outcomes with all its notes. It adds a poor match with the log, and the notes on a
// purchase or a what-if, to the outcomes too, which store them for a page.
// whatIf is nil if the scenario is today's cluster.
func Complete(s *scenario.Scenario, outcomes []study.Outcome, whatIf *record.WhatIf) *report.Document {
	d := study.Compare(s, outcomes)
	steps := ranking.StepsIn(d.Finding)
	was, replayed, checked := asItWas(s, outcomes, d)
	mismatch := mismatchOf(was, replayed, checked)
	if mismatch == nil && steps != nil {
		mismatch = record.UnstatedLimits(was)
	}
	ofToday := checkOfToday(outcomes)
	matchesWithoutRow := ofToday != nil && ofToday.Match != string(record.Poor)
	if whatIf != nil || matchesWithoutRow {
		mismatch = record.ReferenceOf(s).Mismatch(nil) // other waits than the recorded ones are the point of these rows
	}
	if mismatch != nil && s.Record.Match == nil { // a tested scenario may since have been changed on purpose
		mismatch.Add(explainMissedWait(was, checked)...)
	}
	if ofToday == nil {
		storeCheck(was, checked, whatIf, mismatch != nil)
	}
	if len(d.Runs) > 1 && steps == nil { // the headline starts from the row that matches the log
		d.Finding = ranking.Rank(ranking.ByPolicy(d.Runs))
		d.Findings = ranking.Findings(ranking.Notes(d.Finding), s.Assumptions, d.Warnings)
	}
	isConfirmed := mismatch == nil && record.ReferenceOf(was).MeanWait() > 0
	if steps != nil && (steps.LeavesLongWaits() || !isConfirmed) {
		limits, _ := record.LimitsOf(s)
		steps.Facts().PoolsQueues = limits == record.LimitsUnknown
	}
	if steps != nil && whatIf == nil && steps.IsConditional() && steps.Recommended.Step() == metrics.PackingStep {
		steps.Facts().HardlyWaited = record.HardlyWaited(was)
	}
	if steps != nil && whatIf != nil && steps.Facts().MoreNodes != nil { // the recorded waits are those of another cluster
		steps.Facts().MoreNodes.RealP95 = nil
	}
	var onPurchase notice.List
	if steps != nil && steps.LeavesLongWaits() {
		onPurchase = record.PurchaseNotes(was, steps.Check().BearsOutLog())
	} else if steps != nil && whatIf == nil {
		onPurchase = record.CauseNotes(was, record.AuditBeside(was, steps.Check().BearsOutLog()))
	}
	if whatIf != nil {
		onPurchase = record.WithoutRecordedWaitOfOthers(onPurchase)
	}
	Warn(d, onPurchase)
	if steps != nil { // the notes of the finding depend on those facts
		d.Finding = ranking.Rank(ranking.ByPolicy(d.Runs))
		d.Findings = notice.Collect(notice.List(d.Findings), ranking.Notes(d.Finding).Only(notice.MayPack), nil, nil)
	}

	whatIf = whatIf.Beside(ranking.EffectIn(d.Finding))
	effect := append(effectNotes(whatIf, d), fixedQuotaNotes(s)...)
	for i := range outcomes {
		outcomes[i].Doubts.Add(slices.Concat(mismatch, onPurchase, effect, whatIf.Notes())...)
	}
	if whatIf == nil {
		Warn(d, checkLead(s, d))
	}
	Warn(d, effect)
	Warn(d, notice.Join(mismatch, whatIf.Notes()))
	if d.Finding != nil {
		ranking.Conclude(d.Finding, d.Findings)
	}
	return d
}

// checkOfToday returns what CheckToday has stored, or nil.
func checkOfToday(outcomes []study.Outcome) *metrics.LogCheck {
	if len(outcomes) == 0 || outcomes[0].Setup == nil {
		return nil
	}
	return outcomes[0].Setup.Check
}

// explainMissedWait stores the recorded mean wait with the first step, if a document has both. If the replay has too
// little of it, the log itself must say why jobs waited, and the note that it returns has that.
func explainMissedWait(s *scenario.Scenario, d *report.Document) (notes notice.List) {
	steps := ranking.StepsIn(d.Finding)
	if steps == nil {
		return nil
	}
	first := steps.All[0]
	facts := steps.Facts()
	if len(d.Backtest) == 0 { // the site may have stated its mean wait
		facts.MissedWaitSeconds = record.ReferenceOf(s).MeanWait()
		return nil
	}
	recorded := d.MatchedJobs().Recorded
	if recorded == nil || recorded.Mean == nil {
		return nil
	}

	facts.MissedWaitSeconds = *recorded.Mean
	facts.RecordedWaiting, notes = record.MissedWaiting(s, record.Pair{Recorded: *recorded.Mean, Predicted: first.Amount(record.MetricOf("mean"))}, record.WaitsOf(first.Runs[0]).P95())
	if w := facts.RecordedWaiting; w != nil && w.ProtectingLimit() != nil {
		w.ProtectingLimit().Raised = facts.RaisedLimit
	}
	return notes
}

// mismatchOf compares the recorded waits with those of the first step, of which the headline speaks. Without steps, any
// scheduler of the comparison may be the site's.
func mismatchOf(s *scenario.Scenario, outcomes []study.Outcome, d *report.Document) notice.List {
	steps := ranking.StepsIn(d.Finding)
	if steps == nil {
		return record.Mismatch(s, d)
	}
	ofPolicy := func(label string) notice.List {
		o := outcomeOf(outcomes, label)
		if o == nil {
			return record.Mismatch(s, d)
		}
		alone := &report.Document{Runs: []metrics.Run{*o.Measure()}}
		alone.AddGroups([]*sim.Result{o.Result})
		return record.Mismatch(s, alone)
	}

	mismatch := ofPolicy(steps.All[0].Label())
	if mismatch == nil {
		return nil
	}

	// The site may run another scheduler than the supposed one, or have made the change already.
	proposed, log := steps.Recommended, record.ReferenceOf(s)
	isComparable := !s.Parsed().Facts.Has(notice.FactAsToday) // the change has run only on today's cluster
	matchesWithChange := isComparable && log.MeanWait() > 0 && log.Mismatch([]record.Waits{record.WaitsOf(proposed.Runs[0])}) == nil
	switch {
	case steps.IsConditional() && ofPolicy(s.Today().Policy) == nil:
		mismatch.Add(notice.Doubt(notice.FittingScheduler, "The recorded waits fit %s, and not %s.", ranking.BatchScheduler, steps.All[0].Name))
	case matchesWithChange && steps.NeedsChange():
		mismatch.Add(notice.Doubt("may-be-in-place", "The logged waits match the recommended setup, so check first whether your cluster has that setup already."))
	}
	return mismatch
}

// outcomeOf returns that of a policy, or of today's scheduler if that is stored with one. It is nil if there is none.
func outcomeOf(outcomes []study.Outcome, label string) *study.Outcome {
	for i := range outcomes {
		if today := outcomes[i].Today; today != nil && today.Label == label {
			return today
		}
	}
	return lists.Find(outcomes, func(o *study.Outcome) bool { return o.Label == label })
}

// Warn adds warnings to a document.
func Warn(d *report.Document, warnings notice.List) {
	d.Warnings = slices.Concat(d.Warnings, warnings)
	d.Findings = notice.Collect(notice.List(d.Findings), warnings, nil, nil)
}

// KeepTypedNames lets a comparison without steps call its policies by the labels that the user has typed.
func KeepTypedNames(s *scenario.Scenario, outcomes []study.Outcome, typed []string) {
	if len(outcomes) < 2 || s.Parsed().Steps {
		return
	}
	for i, o := range outcomes {
		if slices.Contains(typed, o.Label) && ranking.HasOtherName(o.Label) {
			outcomes[i].Setup = new(*o.Setup)
			outcomes[i].Setup.NamedByLabel = true
		}
	}
}
