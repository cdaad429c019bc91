package cli

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestRunAndSweepGiveOneEffect(t *testing.T) {
	if testing.Short() {
		t.Skip("replays a month six times over")
	}
	site := []string{"../../../docs/guides/month.csv", "--nodes", "3x4x8", "--policy", "kueue", "--replays", "2", "-o", "json"}
	read := func(into any, args ...string) {
		out, _ := gangplan(t, 0, append(args, site...)...)
		if err := json.Unmarshal([]byte(out), into); err != nil {
			t.Fatal(err)
		}
	}
	figures := func(e *ranking.Effect) [4]float64 {
		return [4]float64{*e.Before.P95WaitSeconds, *e.After.P95WaitSeconds, *e.Before.WorkDelaySeconds, *e.After.WorkDelaySeconds}
	}

	for change, today := range map[string]string{"outage=rack-0@10d+3d": "none", "mtbf=20d": "none", "demand=1.3": "1"} {
		var ofRun struct{ Runs []metrics.Run }
		read(&ofRun, "run", "--set", change)
		var ofSweep struct {
			Finding struct{ Effect *ranking.Effect }
		}
		read(&ofSweep, "sweep", "--vary", change+","+today, "--plots=false", "--out", t.TempDir())

		got, want := figures(ranking.EffectIn(ranking.Rank(ranking.ByPolicy(ofRun.Runs)))), figures(ofSweep.Finding.Effect)
		if got != want || got[3] <= got[2] {
			t.Errorf("%s: run has %v and sweep %v, want equal figures and a longer delay", change, got, want)
		}
	}
}

func TestAnAxisCanCompleteTheFailuresOfSet(t *testing.T) {
	const repair, uptimes = "failures.meanRepair=1d", "failures.meanUptime=200d,50d"
	for _, c := range []struct{ set, wantAxes []string }{
		{[]string{repair, "seed=2"}, []string{uptimes, repair}},
		{[]string{repair, "failures.meanUptime=9d"}, []string{uptimes}},
	} {
		if _, axes := moveIncompleteFailures(c.set, []string{uptimes}); !slices.Equal(axes, c.wantAxes) {
			t.Errorf("%v: axes = %v, want %v", c.set, axes, c.wantAxes)
		}
	}
}
