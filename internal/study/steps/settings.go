package steps

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// trySettings looks for a setting of today's scheduler, such as fair share, with a quarter less of one delay than
// the proposed row. Each runs once, and the best gets a row if it keeps that lead in all replays and wins. Where nothing is
// proposed, a trade-off is enough.
//
// A large log is worth those runs only if the answer would otherwise point to another scheduler.
func trySettings(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, owner *study.Outcome, opts study.Options) error {
	if !s.Today().IsKnown() {
		return nil
	}
	compared := ranking.StepsOf(lists.Map(outcomes, candidateOf))
	if compared == nil || s.Config.NumJobs() > quickJobs && len(compared.FasterWhatIfs()) == 0 {
		return nil
	}
	rows, err := settingRows(s, firstStepOf(owner).Label)
	if err != nil || len(rows) == 0 {
		return err
	}

	once, err := study.Run(ctx, s.Config, choicesOf(rows), study.Options{Replays: 1, Parallel: opts.Parallel})
	if err != nil {
		return err
	}
	rival := compared.Proposed()
	best := ranking.FarthestAhead(lists.Map(once, candidateOf), rival)
	if best < 0 {
		return nil
	}

	study.Keep(ctx, once[best]) // for its first replay
	leads := func(o *study.Outcome) bool {
		replayed := candidateOf(*o)
		isAhead := ranking.FarthestAhead([]*ranking.Candidate{replayed}, rival) == 0
		return isAhead && (rival == compared.All[0] || replayed.Beats(rival) && replayed.Beats(compared.All[0]))
	}
	return addRow(ctx, rows[best], owner, opts, leads)
}

func settingRows(s *scenario.Scenario, label string) ([]row, error) {
	today, err := only(s, label)
	if err != nil {
		return nil, err
	}
	settings, err := advise.Settings(today)
	return lists.Map(settings, func(setting advise.Setting) row {
		r := newRow(setting.Scenario, metrics.SettingRow, metrics.AtToday)
		r.Setup.Step.Setting, r.Setup.Step.Action = setting.Name, setting.Action
		return r
	}), err
}
