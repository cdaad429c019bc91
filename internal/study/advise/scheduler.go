package advise

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// KubeScheduler is the policy of which a note with the code notice.FittingScheduler speaks.
const KubeScheduler = "per-pod"

// SchedulerNotes serves a small log whose scheduler nobody has named, and whose waits the assumed one lacks. If kube-scheduler has
// them, what looks like a hold may be its spreading of pods. The waits choose no scheduler, so the note is a condition.
// The error is that of a run.
func SchedulerNotes(ctx context.Context, logged *scenario.Scenario) (notice.List, error) {
	isAssumed := logged.Warnings.Has(notice.UsualPolicy) && !HasQuotas(logged)
	if !isAssumed || !record.HasWaits(logged.Config) || logged.Config.NumJobs() > fewJobs || record.PeaksOf(logged) != nil {
		return nil, nil
	}
	assumed, err := record.FitOf(ctx, logged)
	if err != nil || !assumed.LacksWaiting() {
		return nil, err
	}
	runOf := func(s *scenario.Scenario) (*metrics.Run, error) {
		outcomes, err := study.Run(ctx, s.Config, study.Choices(s), study.Options{})
		if err != nil {
			return nil, err
		}
		return outcomes[0].Measure(), nil
	}

	// 1. kube-scheduler must be near the recorded waits, and clearly nearer.
	kube := *logged
	if err := kube.Select([]string{KubeScheduler}); err != nil {
		return nil, err
	}
	spread, err := runOf(&kube)
	if err != nil {
		return nil, err
	}
	if fit := record.FitOfRun(logged, spread); !fit.Matches() && !fit.IsNear() || !fit.IsCloserThan(assumed) {
		return nil, nil
	}

	// 2. Packing must then be a large lever. Where it is none, a wrong scheduler has only matched by chance.
	withPacking, err := Changed(&kube, metrics.PackingStep)
	if withPacking == nil {
		return nil, err
	}
	packed, err := runOf(withPacking)
	if err != nil {
		return nil, err
	}
	before, _ := spread.Metrics.Get(metrics.WorkDelay)
	after, _ := packed.Metrics.Get(metrics.WorkDelay)
	if after >= 0.75*before {
		return nil, nil
	}
	return notice.List{notice.Doubt(notice.FittingScheduler, "if you run kube-scheduler, which fits the log, first pack pods: work finishes %s late instead of %s",
		tableprint.Rounded(after), tableprint.Rounded(before))}, nil
}

// OfKubeScheduler returns the sentence of SchedulerNotes, or "".
func (a *Answer) OfKubeScheduler() string {
	if a.fitting == nil {
		return ""
	}
	return a.fitting.Sentences()[0]
}
