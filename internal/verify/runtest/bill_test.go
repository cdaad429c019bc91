package runtest

import (
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheCostOfAnHour(t *testing.T) {
	// Eleven jobs of two hours arrive in ten, on one rented node at 32 an hour.
	backlog := func() object {
		return rentedScenario(0, object{"max": 1}, with(with(gangOf("a", 1, "0s", "2h"), "count", 11), "submitEvery", "1h"))
	}
	owning := func() object {
		s := with(rentedScenario(2, nil), "prices", object{"nodeHour": object{"default": 4}})
		delete(s, "rented")
		return with(s, "workload", backlog()["workload"])
	}
	buying := func(model string) object {
		return with(owning(), "offers", []object{{"name": "more", "gpus": 8, "gpuModel": model, "nodeHour": 20, "buy": 6}})
	}
	for name, c := range map[string]struct {
		scenario object
		want     float64
	}{
		"the whole run is measured": {backlog(), 22 * 32 / 10.0},
		"the arrivals are measured": {with(backlog(), "window", "arrivals"), 22 * 32 / 10.0},
		"four hours are measured":   {with(backlog(), "window", object{"from": "2h", "to": "6h"}), 8 * 32 / 4.0},
		"more of today's model":     {buying(""), 2*4 + 6*20},
		"today's spare":             {with(buying(""), "spares", 1), 3*4 + 6*20},
		"the spare of a new model":  {with(buying("h100"), "spares", 1), 3*4 + 7*20},
		"a late delivery":           {with(buying(""), "events", []object{{"at": "5h", "do": "add", "node": "node1"}}), 1.5*4 + 6*20},
		"a retirement":              {with(owning(), "events", []object{{"at": "5h", "do": "retire", "node": "node1", "drain": "1h"}}), 1.5 * 4},
		"a recurring loan":          {with(owning(), "events", []object{{"at": "1h", "do": "add", "node": "node1", "for": "3h", "every": "5h"}}), 1.6 * 4},
	} {
		for policy, run := range runsOf(t, with(c.scenario, "policies", []string{"gang", "backfill"})) {
			if got, _ := run.Metrics.Get(metrics.CostPerHour); math.Abs(got-c.want) > 1e-9 {
				t.Errorf("%s, under %s: %v, want %v", name, policy, got, c.want)
			}
		}
	}
}
