package htmlreport

import (
	"context"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// An advisedRow is that of a comparison which has changes, and so no run directory to replay.
type advisedRow struct {
	run     *metrics.Run
	policy  string // the label to which the changes apply
	changes []string
	name    string // in the table

	// The charts of the details read a run directory. So a replay that gives the figures of the table is stored in a temporary folder.
	folder string
	stored *rundir.Run // nil without such a replay
}

// advisedRowOf returns nil if the answer advises a stored run, or none.
func advisedRowOf(result answer.Result, rows []*ranking.Candidate) *advisedRow {
	ruling := result.Ruling
	at := slices.IndexFunc(result.Rows, func(row answer.Row) bool { return row.Advised })
	if ruling.Kind != answer.Use || len(ruling.Changes) == 0 || at < 0 {
		return nil
	}
	for _, row := range rows {
		if run := row.Runs[0]; run.Digest == result.Rows[at].Digest && run.Policy == ruling.Policy {
			return &advisedRow{run: run, policy: ruling.Policy, changes: ruling.Changes, name: row.Name}
		}
	}
	return nil
}

// asStored returns the row in the form that a timeline takes, given any stored run of its scenario.
func (a *advisedRow) asStored(like *rundir.Run) *rundir.Run {
	stored := &rundir.Run{Manifest: like.Manifest}
	stored.Manifest.Label = a.policy
	stored.Summary.Run = *a.run
	stored.Summary.EndNanos = int64(a.run.EndSeconds * float64(time.Second))
	return stored
}

// replay fills the panel of the row. It reports whether that shows the run of which the table has the figures.
func (a *advisedRow) replay(ctx context.Context, s *scenario.Scenario, own *panel) (isSame bool, err error) {
	alone := new(*s)
	if err := alone.Select([]string{a.policy}); err != nil {
		return false, err
	}
	changed, err := advise.With(ctx, alone, a.changes)
	if err != nil {
		return false, err
	}
	outcomes, err := study.Run(ctx, changed.Config, study.Choices(changed), study.Options{Watcher: own})
	if err != nil {
		return false, err
	}
	own.result = outcomes[0].Result
	if metrics.HexDigest(own.result.Digest) != a.run.Digest {
		return false, nil
	}

	if _, err := study.Save(a.folder, *study.Manifest("", changed), outcomes); err != nil {
		return false, err
	}
	runs, err := rundir.OpenAll(a.folder)
	if err != nil {
		return false, err
	}
	a.stored = runs[0]
	summary := &a.stored.Summary
	summary.Policy, summary.Setup, summary.Log, summary.Replays = a.name, a.run.Setup, a.run.Log, a.run.Replays
	return true, nil
}
