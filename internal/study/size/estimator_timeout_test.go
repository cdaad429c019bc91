package size

import (
	"testing"

	"github.com/gangplan/gangplan/internal/study"
)

const slowToStart = `cluster: {synthetic: {hosts: 4, gpus: 8}}
policies: [gang]
timing: {start: {median: 4m, p99: 12m}}
workload: {jobs: [{id: gang, count: 120, submitEvery: 2h, gpus: 16, duration: 1h}]}
`

func TestAnEstimatorRunsTodayWithoutAHopelessTimeout(t *testing.T) {
	for timeout, isKept := range map[string]bool{"1m": false, "30m": true} {
		f := parse(t, slowToStart+"waitForPodsReady: {timeout: "+timeout+"}")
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

// Hardly any gang is ready within a minute. Without a limit on its attempts, the search would stall at that value.
func TestAHopelessTimeoutMissesEveryTarget(t *testing.T) {
	f := parse(t, slowToStart+"waitForPodsReady: {timeout: 30m}")
	q := askOf(t, f, []string{"waitForPodsReady.timeout=1m,30m"}, "wait.p95_seconds<=2h")

	_, found := findAnswer(t, q)
	if got := label(found.Answer); got != "30m" || !found.Met {
		t.Errorf("answer = %q and met = %v, want 30m and true", got, found.Met)
	}
}
