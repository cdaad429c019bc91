package ranking

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestABatchSiteNeedsNoColumnsOnPods(t *testing.T) {
	row := func(policy string, requeues float64) *Candidate {
		return having(replayedRow(policy, 10), metrics.Requeues, requeues)
	}
	for name, c := range map[string]struct {
		rows         []*Candidate
		wanted, want []*Figure
	}{
		"batch":         {[]*Candidate{row("backfill", 0)}, nil, []*Figure{Held, Idle, Requeues}},
		"with requeues": {[]*Candidate{row("slurm", 3)}, nil, []*Figure{Held, Idle}},
		"asked":         {[]*Candidate{row("backfill", 0)}, []*Figure{Idle, Requeues}, nil},
		"Kueue":         {[]*Candidate{row("gang", 0)}, nil, nil},
		"compared":      {[]*Candidate{row("backfill", 0), row("gang", 0)}, nil, nil},
	} {
		want := lists.Map(c.want, func(f *Figure) answer.ColumnID { return f.ID })
		if got := NeedlessIn(c.rows, c.wanted...).Columns; !slices.Equal(got, want) {
			t.Errorf("%s: needless columns = %q, want %q", name, got, want)
		}
	}
}

func TestOtherSchedulersStayInABriefOnlyIfAMoveIsAdvised(t *testing.T) {
	for minutes, want := range map[float64]bool{20: true, 600: false} {
		b := Brief(besideKubernetes(fromToday("backfill", metrics.DefaultStep, minutes)))
		if got := b.OtherSchedulers != nil; got != want {
			t.Errorf("at %g minutes today: rows are omitted = %t, want %t", minutes, got, want)
		}
	}
}

func TestTheSizeOfAHeadlineHasARow(t *testing.T) {
	today := fromToday("backfill", metrics.DefaultStep, 20)
	today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, WorkDelaySeconds: 300, JobDelaySeconds: 300}
	b := Brief(besideKubernetes(today))
	if b.Table.Grid().Rows[1][1] != tableprint.Rounded(300) {
		t.Errorf("rows = %v, want the larger cluster under today's", b.Table.Rows)
	}
}

func TestAPolicyHasTheNameOfItsRow(t *testing.T) {
	names := RowNames(besideKubernetes(fromToday("backfill", metrics.DefaultStep, 20)))
	if names["per-pod"] != "kube-scheduler" || names["gang"] != "Kueue" {
		t.Errorf("names = %q, want kube-scheduler and Kueue among them", names)
	}
}

func TestABriefHasNoColumnOfDashesAndSaysThatItLacksTheNetwork(t *testing.T) {
	for _, excluded := range [][]metrics.Exclusion{nil, {metrics.NoFabric}} {
		rows := []*Candidate{replayedRow("per-pod", 20), replayedRow("gang", 10)}
		for _, row := range rows {
			row.Runs[0].Setup = &metrics.Setup{Excluded: excluded}
		}
		want := excluded != nil
		if columns, clauses := NeedlessIn(rows).Columns, AssumedOfLog(rows); slices.Contains(columns, Slowdown.ID) != want || (clauses != nil) != want {
			t.Errorf("with the exclusions %v, the brief leaves out %q and assumes %q", excluded, columns, answer.Texts(clauses))
		}
	}
}
