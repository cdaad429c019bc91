package deck

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestTheFigureOfAPurchaseSaysWhatItIsFor(t *testing.T) {
	p := &plan.Plan{Kind: answer.Buy, DefaultTarget: true, Nodes: plan.Nodes{Today: 6, ToBuy: new(51)}, After: &plan.Point{Nodes: 57}, Burst: &size.Burst{ToBuy: 1}}
	if got := planFigures(p, answer.Ruling{NodesToBuy: p.Nodes.ToBuy})[2]; got.Label != "nodes to buy for the default target" || got.Value != "51 or 1" {
		t.Error(got)
	}

	p.Burst, p.SlowClass = nil, &plan.SlowClass{Name: "QOS low"}
	if got := planFigures(p, answer.Ruling{NodesToBuy: p.Nodes.ToBuy})[2]; got.Value != "51 or 0" {
		t.Error(got)
	}
}

func TestTheSecondFigureOfAWhatIfThatSufficesIsItsOwnWait(t *testing.T) {
	whatIf := &plan.WhatIf{Today: plan.Point{Nodes: 8, Wait: new(72000.0)}}
	p := &plan.Plan{Kind: answer.Keep, Nodes: plan.Nodes{Today: 8, ToBuy: new(0)}, WhatIf: whatIf, After: &plan.Point{Nodes: 8, Wait: new(1800.0)}}
	if got := planFigures(p, answer.Ruling{NodesToBuy: p.Nodes.ToBuy}); got[0].Value != "20h" || got[1].Value != "30m" {
		t.Errorf("figures = %v, want 20h today and 30m with the what-if", got)
	}
}

func TestTheSecondFigureOfAPlanWithARemedyIsItsWait(t *testing.T) {
	options := []plan.Option{{Nodes: 8}, {Nodes: 12}}
	p := &plan.Plan{Kind: answer.OutOfReach, Nodes: plan.Nodes{Today: 8}, Sizes: options, Options: options[1:], AfterRemedy: &plan.AfterRemedy{Nodes: 9, Wait: 1800}}
	if got := planFigures(p, answer.Ruling{NodesToBuy: p.Nodes.ToBuy}); got[1].Value != "about 30m" || got[1].Note != "for the same jobs on 9 nodes" || got[2].Note != "if the cause stays" {
		t.Error(got)
	}
}

func TestNoTileBuysNodesUnderAHeadlineThatCannotTell(t *testing.T) {
	p := &plan.Plan{Kind: answer.Buy, Nodes: plan.Nodes{Today: 6, ToBuy: new(4)}, After: &plan.Point{Nodes: 10}}
	if got := planFigures(p, answer.Ruling{Kind: answer.CannotTell})[2]; got.Value != unknown {
		t.Errorf("tile = %v, want no number of nodes", got)
	}
}

func TestTheSecondFigureOfChangesThatMayDoIsOnTodaysNodes(t *testing.T) {
	changed, bought := &audit.Range{Low: 3600, High: 4 * 3600}, &audit.Range{Low: 60, High: 600}
	p := &plan.Plan{Kind: answer.ChangeAndBuy, Nodes: plan.Nodes{Today: 18, ToBuy: new(1)}, After: &plan.Point{Nodes: 19, Range: bought}}
	p.WithChanges = &plan.Sizing{Curve: []plan.Point{{Nodes: 18, Range: changed}}}
	ruling := answer.Ruling{NodesToBuy: p.Nodes.ToBuy}
	if got := planFigures(p, ruling)[1].Value; got != bought.String() {
		t.Errorf("after a plain purchase, the wait is %s, want %s", got, bought)
	}

	p.Findings = notice.Findings{{Code: "rests-on-correction"}}
	if got := planFigures(p, ruling)[1].Value; got != changed.String() {
		t.Errorf("before a purchase that waits, the wait is %s, want %s", got, changed)
	}
}

func TestTheFiguresOfAScheduleEndWithItsLastPurchase(t *testing.T) {
	months := []answer.DatedPurchase{
		{By: "October", Nodes: new(33), NodesToBuy: new(8)},
		{By: "November", Nodes: new(37), NodesToBuy: new(4)},
		{By: "December", Nodes: new(37), NodesToBuy: new(0)},
	}
	if diff := cmp.Diff(scheduleFigures(months[:2], ""), scheduleFigures(months, "")); diff != "" {
		t.Errorf("a month that buys nothing changes the figures (-without +with):\n%s", diff)
	}
}

func TestAPurchaseForAWhatIfIsSetAgainstThatWhatIf(t *testing.T) {
	p := &plan.Plan{Kind: answer.Buy, Nodes: plan.Nodes{Today: 8, ToBuy: new(1)}, After: &plan.Point{Nodes: 9, Wait: new(1800.0)}}
	p.WhatIf = &plan.WhatIf{Today: plan.Point{Nodes: 8, Wait: new(0.0)}}
	p.AsIs = &plan.Sizing{Curve: []plan.Point{{Nodes: 8, Wait: new(72000.0)}}}
	if got := planFigures(p, answer.Ruling{NodesToBuy: p.Nodes.ToBuy}); got[0].Value != "20h" || got[1].Value != "30m" {
		t.Errorf("figures = %v, want 20h with the what-if and 30m after the purchase", got)
	}
}

func TestTheFirstFigureOfAScheduleIsItsFirstPurchase(t *testing.T) {
	months := []answer.DatedPurchase{
		{By: "month 1", Nodes: new(12), NodesToBuy: new(0)},
		{By: "month 2", Nodes: new(13), NodesToBuy: new(1), AddedCost: new(100.0), NodesWithHeadroom: new(16), AddedCostWithHeadroom: new(400.0)},
	}
	got := scheduleFigures(months, "")
	if diff := cmp.Diff(scheduleFigures(months[1:], ""), got); diff != "" || got[0].Value != "1" || !strings.Contains(got[1].Note, "400") {
		t.Errorf("figures = %v, want 1 node and the safer cost of 400:\n%s", got, diff)
	}
	if got := scheduleFigures(months[:1], "")[0].Value; got != "0" {
		t.Errorf("a schedule without purchases buys %s nodes", got)
	}
}
