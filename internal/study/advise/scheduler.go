package advise

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
)

// KubeScheduler is the policy of a KubeFit.
const KubeScheduler = "per-pod"

// A KubeFit is the choice for a log under kube-scheduler.
type KubeFit struct{ choice *Choice }

// FitKubeScheduler serves a log whose scheduler nobody has named, and whose waits the assumed one lacks. If kube-scheduler has
// them, what looks like a hold may be its spreading of pods. Otherwise the result is nil. The error is that of a run.
func FitKubeScheduler(ctx context.Context, logged *scenario.Scenario) (*KubeFit, error) {
	isAssumed := logged.Warnings.Has(notice.UsualPolicy) && !PerPodIgnoresQuotas(logged)
	isOfKubernetes := logged.Parsed().Cluster.Imported // the dump has the configuration of the assumed scheduler
	if !isAssumed || isOfKubernetes || !logged.Config.HasRecordedWaits() || record.LacksMainCause(logged) {
		return nil, nil
	}
	assumed, err := record.FitOf(ctx, logged)
	if err != nil || !assumed.LacksWaiting() {
		return nil, err
	}

	// 1. kube-scheduler must be near the recorded waits, and clearly nearer.
	kube := *logged
	if err := kube.Select([]string{KubeScheduler}); err != nil {
		return nil, err
	}
	q, today, err := questionOf(&kube)
	if err != nil {
		return nil, err
	}
	spread, err := q.measure(ctx, &kube, 1)
	if err != nil {
		return nil, err
	}
	if fit := record.FitOfRun(logged, &spread.run); !fit.Matches() && !fit.IsNear() || !fit.IsCloserThan(assumed) {
		return nil, nil
	}

	// 2. The choice for it must then pack pods. Where it does not, a wrong scheduler has only matched by chance.
	c, err := q.choice(ctx, today, KubeScheduler, ReplaysOf(logged))
	if err != nil || c.best.Policy().Placement() != "packs" {
		return nil, err
	}
	return &KubeFit{c}, nil
}

// Decision gives the recommendation. The waits choose no scheduler, so it has a condition.
func (k *KubeFit) Decision() ranking.Decision {
	return ranking.Decision{Recommendation: k.choice.Recommendation, Concerns: []string{"you run kube-scheduler, which fits the log"}}
}

// notes returns the doubt that names the fitting scheduler. k may be nil.
func (k *KubeFit) notes() notice.List {
	if k == nil {
		return nil
	}
	return notice.List{notice.Doubt(notice.FittingScheduler, "%s", k.Decision())}
}

// OfKubeScheduler words the Decision of the log's KubeFit, or "".
func (a *Answer) OfKubeScheduler() string {
	if a.fitting == nil {
		return ""
	}
	return a.fitting.Decision().String()
}
