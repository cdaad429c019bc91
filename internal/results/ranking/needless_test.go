package ranking

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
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
		want := lists.Map(c.want, func(f *Figure) string { return f.Heading })
		if got := NeedlessIn(c.rows, c.wanted...).Columns; !slices.Equal(got, want) {
			t.Errorf("%s: needless columns = %q, want %q", name, got, want)
		}
	}
}

func TestOtherSchedulersStayInABriefOnlyIfAMoveIsAdvised(t *testing.T) {
	for minutes, want := range map[float64]string{20: WhatIfHeading, 600: ""} {
		b := Brief(besideKubernetes(fromToday("backfill", metrics.DefaultStep, minutes)))
		if got := b.OtherSchedulers.FromRow; got != want {
			t.Errorf("at %g minutes today: rows are omitted from %q, want %q", minutes, got, want)
		}
	}
}

func TestTheSizeOfAHeadlineHasARow(t *testing.T) {
	today := fromToday("backfill", metrics.DefaultStep, 20)
	today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, WorkDelaySeconds: 300, JobDelaySeconds: 300}
	b := Brief(besideKubernetes(today))
	if !slices.Equal(b.AddedRows, []int{1}) || b.Table.Rows[1][1] != tableprint.Rounded(300) {
		t.Errorf("rows = %q with the added ones %v, want the larger cluster under today's", b.Table.Rows, b.AddedRows)
	}
	if b.AddedHeading != stayHeading {
		t.Errorf("heading behind the other schedulers = %q, want %q", b.AddedHeading, stayHeading)
	}

	underKueue := fromToday("gang", metrics.DefaultStep, 20)
	underKueue.Setup.Step.MoreNodes = today.Setup.Step.MoreNodes
	b = Brief(besideKubernetes(underKueue))
	if len(b.AddedRows) != 1 || b.AddedHeading != "" {
		t.Errorf("rows = %q with the heading %q, want an added row without one", b.Table.Rows, b.AddedHeading)
	}
}

func TestRequeuesAreCalledTimeoutsIfTheyOutnumberTheInterruptions(t *testing.T) {
	for _, c := range []struct {
		timeouts, interruptions, downHours float64
		want                               bool
	}{{90, 10, 5, true}, {90, 0, 0, false}, {60, 40, 5, false}, {30, 10, 5, false}} {
		row := having(having(replayedRow("gang", 10), metrics.Requeues, 100), timeouts, c.timeouts)
		having(having(row, metrics.Interruptions, c.interruptions), "window.gpu_hours.down", c.downHours)
		if got := RunNotes([]*Candidate{row}).Has(notice.EngineVerdict); got != c.want {
			t.Errorf("%+v: has a note: %v", c, got)
		}
	}
}

func spreadRow(policy string) *Candidate {
	row := replayedRow(policy, 10)
	row.Runs[0].Setup.Placement = "spreads"
	return row
}

func TestTheDoubtOnPackingIsNeedlessUnlessPackingIsCompared(t *testing.T) {
	for name, c := range map[string]struct {
		rows []*Candidate
		want bool
	}{
		"spread":     {[]*Candidate{spreadRow("gang")}, true},
		"packed too": {[]*Candidate{spreadRow("gang"), replayedRow("gang", 10)}, false},
		"compared":   {[]*Candidate{spreadRow("gang"), spreadRow("volcano")}, false},
	} {
		if got := slices.Contains(NeedlessIn(c.rows).Findings, notice.MayPack); got != c.want {
			t.Errorf("%s: the doubt is needless: %v, want %v", name, got, c.want)
		}
	}
}

func TestAdviceToTryPackingKeepsTheDoubtOnPacking(t *testing.T) {
	for fragmentedHours, want := range map[float64]bool{0: true, 100: false} {
		row := having(spreadRow("gang"), "window.gpu_hours.blocked_shape", fragmentedHours)
		b := Brief(Rank([]Candidate{*row}))
		if got := slices.Contains(b.Needless.Findings, notice.MayPack); got != want {
			t.Errorf("with %g fragmented GPU-hours, the doubt is needless: %v, want %v", fragmentedHours, got, want)
		}
	}
}

func TestTheEffectOfMoreGPUsKeepsTheDoubtOnPacking(t *testing.T) {
	today := having(spreadRow("gang"), "gpus.capacity", 16)
	for gpus, want := range map[float64]bool{8: true, 16: true, 24: false} {
		changed := having(spreadRow("gang"), "gpus.capacity", gpus)
		b := BriefWithEffect(Rank([]Candidate{*changed}), NewEffect("other nodes", today, changed))
		if got := slices.Contains(b.Needless.Findings, notice.MayPack); got != want {
			t.Errorf("on %g GPUs, the doubt is needless: %v, want %v", gpus, got, want)
		}
	}
}
