package kueue

import (
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

// countingAdmitter counts calls of Why, and hides sim.ReasonClassifier.
type countingAdmitter struct {
	sim.Admitter
	asked int
}

func (a *countingAdmitter) Why(v sim.View, j int32) sim.Reason {
	a.asked++
	return a.Admitter.Why(v, j)
}

func TestBacklogBehindQuotaGivesReasonsByClass(t *testing.T) {
	cfg := kueueLoad(t, 2, 2, 100)
	cfg.Cluster, cfg.Timing, cfg.Queues[0].Strategy = pool(t, 2000), sim.Kubernetes, quota.StrictFIFO
	run := func(version string, byClass bool) (*sim.Result, int) {
		p := NewPolicy("gang-topology", map[string]string{"version": version})
		counter := &countingAdmitter{Admitter: p.Admitter}
		if p.Admitter = counter; byClass {
			p.Admitter = struct {
				sim.Admitter
				sim.ReasonClassifier
			}{counter, counter.Admitter.(*admitter)}
		}
		e, err := sim.New(cfg, p, new(transitionCounts))
		if err != nil {
			t.Fatal(err)
		}
		result := e.Run()
		return result, counter.asked
	}
	for _, version := range []string{"0.17", "0.19"} {
		got, few := run(version, true)
		want, many := run(version, false)
		if !reflect.DeepEqual(got.Books, want.Books) || !reflect.DeepEqual(got.Jobs, want.Jobs) {
			t.Errorf("%s: the ledgers or the reasons differ", version)
		}
		if 5*few >= many {
			t.Errorf("%s: %d questions with classes, %d without", version, few, many)
		}
	}
}
