package run

import (
	"context"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// A table of jobs does not show its scheduler, so the steps are those of Kubernetes, and their headline is conditional. Most
// such tables come from batch sites, which must get an answer too. The recorded waits choose neither, because a wrong scheduler
// can match them.

// AddBatchAnswer gives s and its outcomes a note with the headline that the log would have under the assumed batch scheduler.
// It does nothing unless their own headline ranking.Steps.DependsOnScheduler. whatIf is as for Complete. The error is that of a run.
func AddBatchAnswer(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, whatIf *record.WhatIf, opts study.Options) error {
	today, assumed := s.Today(), outcomeOf(outcomes, scenario.Batch)
	if today.IsKnown() || today.Policy != scenario.Batch || assumed == nil {
		return nil
	}
	supposed := ranking.StepsIn(Complete(s, slices.Clone(outcomes), whatIf).Finding)
	if supposed == nil || !supposed.DependsOnScheduler() {
		return nil
	}

	study.Keep(ctx, append(slices.Clone(outcomes), *assumed)...) // the three policies are its what-ifs
	once := opts                                                 // gives the figures of the table's row, but no change must rest on one replay
	once.Replays, once.AddsReplays = 1, false
	batch, err := stepsAsIf(ctx, s, assumed.Label, whatIf, once)
	if batch != nil && (batch.NeedsChange() || batch.OffersOnlyATradeOff()) && !steps.IsLarge(s) {
		batch, err = stepsAsIf(ctx, s, assumed.Label, whatIf, opts)
	}
	if batch == nil {
		return err
	}

	log := record.ReferenceOf(s)
	fits := func(compared *ranking.Steps) bool {
		return whatIf != nil || log.Mismatch([]record.Waits{record.WaitsOf(compared.All[0].Runs[0])}) == nil
	}
	code, condition := notice.BatchAnswer, "you run "+ranking.BatchScheduler
	if !fits(supposed) {
		code = notice.FittingScheduler
	}
	if !fits(supposed) && fits(batch) {
		condition += ", which fits the log"
	}
	s.Warnings.Add(notice.Doubt(code, "%s", batch.HeadlineIf(condition)))
	renewNotes(s, outcomes)
	return nil
}

// stepsAsIf returns the steps that run would show if a policy were known to be today's, or nil if they cannot be ranked.
func stepsAsIf(ctx context.Context, s *scenario.Scenario, label string, whatIf *record.WhatIf, opts study.Options) (*ranking.Steps, error) {
	own := *s
	own.Warnings = slices.Clone(s.Warnings)
	own.NameToday(label)

	opts.Progress = nil
	outcomes, err := steps.Run(ctx, &own, opts)
	if err != nil {
		return nil, err
	}
	if err := steps.SettleDoubts(ctx, &own, outcomes, opts); err != nil {
		return nil, err
	}
	return ranking.StepsIn(Complete(&own, outcomes, whatIf).Finding), nil
}

// leadWithBatchAnswer puts the note of AddBatchAnswer right after the conditional headline, before any reason or doubt. To keep both
// above the table, they share a paragraph, and the headline then gives up its figures, which the table has too.
func leadWithBatchAnswer(b *answer.Brief, compared *ranking.Steps, findings notice.List) {
	batch := findings.Only(notice.BatchAnswer, notice.FittingScheduler).Sentences()
	if batch == nil || compared == nil {
		return
	}

	whole := slices.Concat(b.Headline, batch)
	leads := [][]string{whole, {strings.Join(whole, " ")}, {compared.BareHeadline() + " " + batch[0]}}
	if at := slices.IndexFunc(leads, answer.FitsLead); at >= 0 {
		b.Headline = leads[at]
	}
}
