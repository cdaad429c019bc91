package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// gatedFigures are what both check and run say of one policy.
type gatedFigures struct{ JobDelay, WorkDelay, Held, Free, Slowdown, Requeues float64 }

// askCheckAndRun compares both sides of a gate with runs of the scenario before and after an edit.
func askCheckAndRun(t *testing.T) {
	log := textOf(t, "testdata/gate/mixed.csv")
	t.Chdir(t.TempDir())
	write(t, "jobs.csv", log)
	const scenario = "corpus/a/scenario.yaml"
	gangplan(t, exitOK, words("init --trace jobs.csv --nodes 2x4x8 --set policies=[gang] --set replays=5 --out corpus/a")...)
	gangplan(t, exitOK, "check", "corpus", "--update")
	before := figuresOfRun(t, "-f", scenario)

	write(t, scenario, strings.Replace(textOf(t, scenario), "[gang]", "[per-pod]", 1))
	after := figuresOfRun(t, "-f", scenario)
	out, _ := gangplan(t, exitOK, words("check corpus --by outcome --exit-zero -o json")...)
	var report gate.Report
	if err := json.Unmarshal([]byte(out), &report); err != nil {
		t.Fatal(err)
	}

	o := report.Scenarios[0].Policies[0].Outcome
	side := func(of func(gate.Measure) *float64) gatedFigures {
		return gatedFigures{*of(o.JobDelay), *of(o.WorkDelay), *of(o.Held), *of(o.Free), *of(o.Slowdown), *of(o.Requeues)}
	}
	expectOneAnswer(t,
		way[gatedFigures]{"run before the edit", before},
		way[gatedFigures]{"the baseline of check", side(func(m gate.Measure) *float64 { return m.Before })})
	expectOneAnswer(t,
		way[gatedFigures]{"run after the edit", after},
		way[gatedFigures]{"check", side(func(m gate.Measure) *float64 { return m.After })})
}

func figuresOfRun(t *testing.T, input ...string) gatedFigures {
	out, _ := gangplan(t, exitOK, append([]string{"run", "-o", "json"}, input...)...)
	var result struct{ Runs []*metrics.Run }
	if err := json.Unmarshal([]byte(out), &result); err != nil {
		t.Fatal(err)
	}

	run := result.Runs[0]
	figure := func(f *ranking.Figure) float64 {
		mean, _ := f.Of(&ranking.Candidate{Runs: []*metrics.Run{run}})
		return mean
	}
	jobDelay, _ := run.Metrics.Get(metrics.JobDelay)
	workDelay, _ := run.Metrics.Get(metrics.WorkDelay)
	return gatedFigures{jobDelay, workDelay, figure(ranking.Held), figure(ranking.Free), figure(ranking.Slowdown), figure(ranking.Requeues)}
}
