package htmlreport

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestIdleHoursOfAPlanLeaveOutThoseWithoutDemand(t *testing.T) {
	p := &plan.Plan{AsIs: &plan.Sizing{Curve: []plan.Point{{Unused: new(900.0), Held: new(10.0), Free: new(40.0)}}}}
	if row := idleTable(p).Rows[0]; !slices.Equal(row, []string{"idle while jobs wait", "50"}) {
		t.Error(row)
	}
}

func TestTheFigureOfAPurchaseSaysWhatItIsFor(t *testing.T) {
	p := &plan.Plan{Kind: answer.Buy, DefaultTarget: true, Nodes: plan.Nodes{Today: 6, ToBuy: new(51)}, After: &plan.Point{Nodes: 57}, Burst: &size.Burst{ToBuy: 1}}
	if got := keyFigures(p, answer.Ruling{NodesToBuy: p.Nodes.ToBuy})[2]; got.Label != "nodes to buy for the default target" || got.Value != "51 or 1" {
		t.Error(got)
	}

	p.Burst, p.SlowClass = nil, &plan.SlowClass{Name: "QOS low"}
	if got := keyFigures(p, answer.Ruling{NodesToBuy: p.Nodes.ToBuy})[2]; got.Value != "51 or 0" {
		t.Error(got)
	}
}

func TestTheSecondFigureOfAWhatIfThatSufficesIsItsOwnWait(t *testing.T) {
	whatIf := &plan.WhatIf{Today: plan.Point{Nodes: 8, Wait: new(72000.0)}}
	p := &plan.Plan{Kind: answer.Keep, Nodes: plan.Nodes{Today: 8, ToBuy: new(0)}, WhatIf: whatIf, After: &plan.Point{Nodes: 8, Wait: new(1800.0)}}
	if got := keyFigures(p, answer.Ruling{NodesToBuy: p.Nodes.ToBuy}); got[0].Value != "20h" || got[1].Value != "30m" {
		t.Errorf("figures = %v, want 20h today and 30m with the what-if", got)
	}
}

func TestTheSecondFigureOfAPlanWithARemedyIsItsWait(t *testing.T) {
	options := []plan.Option{{Nodes: 8}, {Nodes: 12}}
	p := &plan.Plan{Kind: answer.OutOfReach, Nodes: plan.Nodes{Today: 8}, Sizes: options, Options: options[1:], AfterRemedy: &plan.AfterRemedy{Nodes: 9, Wait: 1800}}
	if got := keyFigures(p, answer.Ruling{NodesToBuy: p.Nodes.ToBuy}); got[1].Value != "about 30m" || got[1].Note != "expected on 9 nodes" || got[2].Note != "if the cause stays" {
		t.Error(got)
	}
}

func TestNoTileBuysNodesUnderAHeadlineThatCannotTell(t *testing.T) {
	p := &plan.Plan{Kind: answer.Buy, Nodes: plan.Nodes{Today: 6, ToBuy: new(4)}, After: &plan.Point{Nodes: 10}}
	if got := keyFigures(p, answer.Ruling{Kind: answer.CannotTell})[2]; got.Value != "unknown" {
		t.Errorf("tile = %v, want no number of nodes", got)
	}
}
