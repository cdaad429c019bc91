package size

import (
	"testing"

	"github.com/gangplan/gangplan/internal/study"
)

func TestAnEstimatorRunsTodayWithoutAHopelessTimeout(t *testing.T) {
	const site = `cluster: {synthetic: {hosts: 4, gpus: 8}}
policies: [gang]
timing: {start: {median: 4m, p99: 12m}}
workload: {jobs: [{id: gang, count: 120, submitEvery: 2h, gpus: 16, duration: 1h}]}
`
	for timeout, isKept := range map[string]bool{"1m": false, "30m": true} {
		f := parse(t, site+"waitForPodsReady: {timeout: "+timeout+"}")
		e, err := NewEstimator(t.Context(), &study.Evaluator{Base: f}, "gang", Terms{})
		if err != nil {
			t.Fatal(err)
		}
		if got := e.search.q.given.Config.PodsReady.Enabled; got != isKept {
			t.Errorf("%s: today's cluster has a timeout = %v, want %v", timeout, got, isKept)
		}

		judged, err := e.Resolve(nil)
		if err != nil || !judged.Config.PodsReady.Enabled {
			t.Errorf("%s: the judged scenario has lost its timeout, or has the error %v", timeout, err)
		}
	}
}
