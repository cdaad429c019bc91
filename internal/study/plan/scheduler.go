package plan

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// This file serves a log whose scheduler nobody has named, and whose waits kube-scheduler has. The sizes for the assumed
// batch scheduler are far off at such a site, since more nodes there also cure the waiting that spread pods cause.

// LeadsWithKubeScheduler reports whether that fits the log better than the assumed scheduler, under which today misses the target.
func (p *Plan) LeadsWithKubeScheduler() bool {
	return p.steps != nil && p.Kind != Keep && p.steps.fitting != nil
}

// addKubeScheduler makes the plan again under that scheduler, and keeps it if it has a table.
func (p *Plan) addKubeScheduler(ctx context.Context) error {
	q := *p.steps.Question
	q.Progress = nil
	q.Policy = func(s *scenario.Scenario) error { return s.Select([]string{advise.KubeScheduler}) }

	kube, err := Find(ctx, &q)
	if err == nil && len(kube.Table().Rows) > 0 {
		p.underKube = kube
	}
	return err
}

// kubeSchedulerBrief is the brief of that plan on its condition, with the decision for the assumed scheduler after it.
func (p *Plan) kubeSchedulerBrief() *answer.Brief {
	brief := p.underKube.brief()
	brief.Subject = p.subjectWithoutScheduler() + "."
	condition := "If you run kube-scheduler, which fits the log, "
	if notice.List(p.underKube.Findings).Has(notice.PoorMatch) {
		condition = "If you run kube-scheduler, which comes closer to the log, "
	}
	brief.Headline[0] = condition + asClause(brief.Headline[0])
	brief.Reasons = slices.Insert(slices.Clone(brief.Reasons), 0, "The table is for kube-scheduler. If you run Slurm, "+asClause(p.Decision))
	brief.Legend = slices.Insert(brief.Legend, 0, advise.FilesAreForBatch)
	brief.KeepsLeadShort = true
	return brief
}
