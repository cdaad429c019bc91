package plan

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestAPlanSaysIfItsChangesRequeueMoreJobs(t *testing.T) {
	for after, want := range map[float64]bool{159: true, 87: false, 1: false} {
		p := &Plan{Kind: answer.MakeChanges, Requeues: &Requeues{Before: 86, After: after}}
		if got := p.review().Requeues; (got != "") != want {
			t.Errorf("with %g requeues, the review says %q, want a sentence: %t", after, got, want)
		}
	}
}

func TestTheBillOfAMixIsNotThePriceOfItsNewNodes(t *testing.T) {
	for mix, want := range map[*size.Mix]bool{nil: true, {}: false} {
		p := &Plan{IsWhole: true, Mix: mix, Cost: &Cost{Amount: 9}}
		if got := p.review().Cost; (got != nil) != want {
			t.Errorf("with the mix %v, the cost is %v, want one: %t", mix, got, want)
		}
	}
}

// Three jobs come together. The third waits 19 minutes on two nodes, unless it rents one at a far higher price.
func TestTheAdvisedRowOfAMixHasTheDecidedCluster(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, owned := range []string{"1", "2"} {
		p := planOf(t, `cluster: {synthetic: {hosts: `+owned+`, gpus: 8}}
rented: [{name: cloud, max: 4, gpus: 8, nodeHour: 300}]
prices: {nodeHour: {default: 10}}
workload: {start: empty, jobs: [{id: a, count: 60, submitEvery: 8h, gpus: 8, duration: 2h}, {id: b, count: 60, submitEvery: 8h, gpus: 8, duration: 20m},
  {id: c, count: 60, submit: 1m, submitEvery: 8h, gpus: 8, duration: 4h}]}`)
		if p.Mix == nil || p.Mix.Cheapest == nil || p.Mix.Cheapest.Rents {
			t.Fatalf("from %s nodes: %s, want a mix that rents nothing", owned, p.Decision)
		}
		result := p.Answer().Result()
		row := answer.AdvisedRow(result.Rows, result.Ruling)
		saved := (p.Mix.Cheapest.CostPerHour - p.Mix.Today.CostPerHour) * metrics.HoursOfMonth
		if row.ExpectedWait.Expected != *p.After.Wait || math.Abs(*row.AddedCost-saved) > 1 {
			t.Errorf("from %s nodes: the row has a wait of %g s and adds %g, want %g s and %g", owned, row.ExpectedWait.Expected, *row.AddedCost, *p.After.Wait, saved)
		}
		if steps := p.Answer().Steps(); steps != nil && strings.Contains(steps.Title, "rent") {
			t.Errorf("from %s nodes: the steps have the title %q, want none that rents", owned, steps.Title)
		}
		if points := p.Answer().Summary().Points; !slices.ContainsFunc(points, func(p answer.Point) bool { return p.Label == answer.CostPoint }) {
			t.Errorf("from %s nodes: points = %v, want one on the cost", owned, points)
		}
	}
}

func TestTheNetworkOfAWhatIfStaysOutOfItsName(t *testing.T) {
	const demand, fabric, uplinks = "scale.demand=1.3", "fabric=h100-roce", "fabric.levels.rack.oversubscription=2"
	for want, changes := range map[string][]string{
		"1.3 times the demand":  {fabric, demand, uplinks},
		"the network h100-roce": {fabric},
		"":                      {demand, "queues[llm].quota.gpu=8"},
	} {
		if got := (&WhatIf{Changes: changes}).name(); got != want {
			t.Errorf("the changes %q have the name %q, want %q", changes, got, want)
		}
	}
}
