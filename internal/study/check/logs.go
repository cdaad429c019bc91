package check

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/progress"
	"github.com/gangplan/gangplan/sim"
)

// Logs are the scenarios of a corpus on which one change of manifests is judged. Their baselines have no part in that.
type Logs struct {
	All []*Log

	dir        string
	withoutLog []string // the names of the other scenarios
}

// Log is a scenario with a job log.
type Log struct {
	Name, File string
	Scenario   *file.File

	// The caller sets these, which the function Review takes too, before Logs.Review.
	Review        gate.Review
	Before, After *scenario.Scenario
}

// ReadLogs parses the named scenarios of a corpus, or all if none is named. It fails if none has a log.
func ReadLogs(dir string, names []string) (*Logs, error) {
	c, err := selectEntries(dir, &Options{Scenarios: names})
	if err != nil {
		return nil, err
	}

	logs := &Logs{dir: dir}
	for _, e := range c.entries {
		f, err := file.Load(e.file)
		if err != nil {
			return nil, err
		}
		if f.Workload.Trace == nil {
			logs.withoutLog = append(logs.withoutLog, e.name)
		} else {
			logs.All = append(logs.All, &Log{Name: e.name, File: filepath.ToSlash(e.file), Scenario: f})
		}
	}
	if logs.All == nil {
		return nil, fmt.Errorf("%s: no scenario has a job log: expected some with workload.trace, as `gangplan init --trace LOG` writes them", dir)
	}
	return logs, nil
}

// Review judges the change on each log, as the function Review does on one. A log whose replays spread widely gets more.
// An error names the scenario.
func (l *Logs) Review(ctx context.Context, o Options) (*gate.Report, error) {
	var configs []*sim.Config
	for _, log := range l.All {
		configs = append(configs, log.Before.Config, log.After.Config)
	}
	if err := checkProtected(o.Protected, configs...); err != nil {
		return nil, err
	}

	g := &gate.Report{Version: o.Version, Corpus: filepath.ToSlash(l.dir), ByOutcome: true, WithoutLog: l.withoutLog}
	for i, log := range l.All {
		progress.Count(ctx, progress.Tally{Done: i, All: len(l.All), Unit: "logs"})
		review := log.Review
		if err := judge(ctx, &review, log.Before, log.After, o, true); err != nil {
			return nil, fmt.Errorf("%s: %w", log.File, err)
		}
		review.Findings = append(review.Findings, poorMatchOf(log.Name, &review)...)
		g.Scenarios = append(g.Scenarios, gate.Scenario{Name: log.Name, File: log.File, Review: &review})
	}
	g.Finish()
	return g, nil
}

// poorMatchOf says that the replay of a log misses its recorded waits. The report on several logs has no line Match for each.
func poorMatchOf(name string, r *gate.Review) notice.List {
	if r.Match == nil || r.Match.Match != metrics.PoorMatch || notice.List(r.Findings).Has(gate.OverstatedWaits) {
		return nil
	}
	note := notice.Doubt(notice.PoorMatch, "before the change, the replay of %s matches its logged waits poorly, so its result may not hold for your cluster", name)
	return notice.List{note.WithRemedy(". ", "Check that the nodes and the manifests are the ones that ran the log")}
}
