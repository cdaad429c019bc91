package advise

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// KubeScheduler is the policy of a KubeFit.
const KubeScheduler = "per-pod"

// FilesAreForBatch stands in a brief whose table is for kube-scheduler.
const FilesAreForBatch = "Other formats and any files are for backfill."

// A KubeFit has the runs of a log under kube-scheduler, as it is and with packing.
type KubeFit struct{ spread, packed *metrics.Run }

// FitKubeScheduler serves a small log whose scheduler nobody has named, and whose waits the assumed one lacks. If kube-scheduler has
// them, what looks like a hold may be its spreading of pods. Otherwise the result is nil. The error is that of a run.
func FitKubeScheduler(ctx context.Context, logged *scenario.Scenario) (*KubeFit, error) {
	isAssumed := logged.Warnings.Has(notice.UsualPolicy) && !HasQuotas(logged)
	if !isAssumed || !record.HasWaits(logged.Config) || logged.Config.NumJobs() > fewJobs || record.LacksMainCause(logged) {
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
	return &KubeFit{spread, packed}, nil
}

// Sentence advises packing. The waits choose no scheduler, so it has a condition.
func (k *KubeFit) Sentence() string {
	before, _ := k.spread.Metrics.Get(metrics.WorkDelay)
	after, _ := k.packed.Metrics.Get(metrics.WorkDelay)
	return "If you run kube-scheduler, which fits the log, first pack pods: work finishes " + tableprint.Rounded(after) + " late instead of " + tableprint.Rounded(before) + "."
}

// notes returns nil for nil.
func (k *KubeFit) notes() notice.List {
	if k == nil {
		return nil
	}
	return notice.List{notice.Doubt(notice.FittingScheduler, "%s", k.Sentence())}
}

// OfKubeScheduler returns the Sentence of the log's KubeFit, or "".
func (a *Answer) OfKubeScheduler() string {
	if a.fitting == nil {
		return ""
	}
	return a.fitting.Sentence()
}

// kubeSchedulerBrief shows the runs of which the headline speaks. The doubts about the assumed scheduler's match are none about them.
func (a *Answer) kubeSchedulerBrief() (*answer.Brief, notice.Findings) {
	b := &answer.Brief{Subject: "Tried packing under kube-scheduler.", Headline: []string{a.fitting.Sentence()}, KeepsLeadShort: true}
	if a.Log != nil {
		b.Subject = a.Log.String() + "."
	}
	rowOf := func(name string, run *metrics.Run) ranking.Row {
		return ranking.Row{Labels: []string{name}, Candidate: &ranking.Candidate{Name: name, Runs: []*metrics.Run{run}}}
	}
	b.Table, b.Legend = ranking.BriefTable([]string{""}, []ranking.Row{rowOf("kube-scheduler", a.fitting.spread), rowOf("+ packing", a.fitting.packed)})
	b.Reasons = []string{"If you run Slurm instead, the answer is: " + a.shortVerdict(), FilesAreForBatch}
	return b, notice.Findings(notice.List(a.Findings).Without(realCause, notice.PoorMatch, notice.UnexplainedWaits, notice.UsualPolicy))
}
