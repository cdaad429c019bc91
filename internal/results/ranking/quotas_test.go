package ranking

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestOnlyARowThatIgnoresTheQuotasIsMarked(t *testing.T) {
	ignoring, obeying := rowOf("coscheduling", "", "", 5), rowOf("gang", "", "", 50)
	ignoring.Setup.Ignores = []string{"queue quotas"}
	all := Ordered(Rank(ByPolicy([]metrics.Run{ignoring, obeying})))

	var got []string
	for _, c := range all {
		got = append(got, MarksOf(c, all), MarkedInChart("", c, all))
	}
	if want := []string{"", "", noQuotasMark, noQuotasWords}; !slices.Equal(got, want) {
		t.Errorf("marks = %q, want %q", got, want)
	}
}

func TestKubeSchedulerHasARowAndAnAssumptionIfItKeepsTheQuotas(t *testing.T) {
	for _, quotas := range []*metrics.ResourceQuotas{nil, {OperatorSeconds: 3600}} {
		today, perPod := fromToday("backfill", metrics.DefaultStep, 50), rowOf("per-pod", "", "", 60)
		today.Setup.Step.HasQuotas = true
		perPod.Setup.ResourceQuotas = quotas
		steps := NewSteps([]*Candidate{{Runs: []*metrics.Run{&today}}, {Runs: []*metrics.Run{&perPod}}}, nil)

		hasRow := len(steps.Rows()) == 2
		namesOperator := AssumedOperators(steps.withAssumptions()) != nil
		if want := quotas != nil; hasRow != want || namesOperator != want {
			t.Errorf("with %+v: has a row = %v, names the operator = %v", quotas, hasRow, namesOperator)
		}
	}
}

func TestAComparisonNamesKueuesLackOfFlavors(t *testing.T) {
	for _, lacksFlavors := range []bool{false, true} {
		kueue := rowOf("gang", "", "", 60)
		kueue.Setup.LacksPoolFlavors = lacksFlavors

		today := fromToday("backfill", metrics.DefaultStep, 50)
		steps := NewSteps([]*Candidate{{Runs: []*metrics.Run{&today}}, {Runs: []*metrics.Run{&kueue}}}, nil)
		ranked := Rank(ByPolicy([]metrics.Run{rowOf("backfill", "", "", 50), kueue}))

		for _, assumed := range [][]answer.Sentence{AssumedIn(steps.withAssumptions(), ""), Brief(ranked).Assumed} {
			if slices.Contains(assumed, NoPoolFlavors) != lacksFlavors {
				t.Errorf("lacks flavors = %t, but assumed = %v", lacksFlavors, assumed)
			}
		}
	}
}

func TestNoRowWinsByALimitThatItDrops(t *testing.T) {
	const reservations, types = "Slurm's reservations", "Slurm's limits on GPU types"
	for _, c := range []struct {
		ofFast, ofSlow string
		isSetAside     bool
	}{
		{reservations, "", true},
		{types, "", true},
		{"Slurm's fair share", "", false},
		{types, types, false},
		{types, reservations, false},
		{types, "queue quotas", false},
		{notice.RequiredTopology, "", true},
		{notice.RequiredTopology, notice.RequiredTopology, false},
		{notice.RequiredTopology, notice.SharedDomain, true},
		{notice.SharedDomain, "", true},
		{"preferred topology", "", false},
	} {
		fast, slow := rowOf("gang", "", "", 5), rowOf("slurm", "", "", 50)
		fast.Setup.Ignores, slow.Setup.Ignores = []string{c.ofFast}, []string{c.ofSlow}
		f := Rank(ByPolicy([]metrics.Run{fast, slow}))

		aside := SetAside(Ordered(f))
		isMarked := len(aside) == 1 && aside[0].Label() == "gang" && MarksOf(aside[0], Ordered(f)) == noQuotasMark
		if slices.Contains(f.Best, "gang") == c.isSetAside || isMarked != c.isSetAside {
			t.Errorf("%+v: best = %q, set aside and marked = %t", c, f.Best, isMarked)
		}
	}
}

func TestAMarkedRowThatLosesIsNoBaseline(t *testing.T) {
	marked := rowOf("per-pod", "", "", 500)
	marked.Setup.Ignores = []string{"queue quotas"}
	rows := Ordered(Rank(ByPolicy([]metrics.Run{rowOf("gang-topology", "", "", 5), rowOf("gang", "", "", 50), marked})))

	baseline := NewContest([]Point{{Rows: rows}}, NoRow).Headline().baseline
	if baseline == NoRow || rows[baseline].Label() != "gang" {
		t.Errorf("the baseline is row %d of %q, want gang", baseline, names(rows))
	}
}
