package study

import (
	"math/rand/v2"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

const phillyScenario = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 120, gpus: 8}}
workload: {trace: philly_jobs_pollux_sia.csv.gz}
policies: [per-pod, gang]
`

// The trials draw from independent replays. The log as given, which every real ranking has on both
// sides, is left out, because it would make the ranges overlap.
func TestPolicyRarelyBeatsItselfOnPhilly(t *testing.T) {
	shared := fulltest.Shared(t)
	f, err := file.Parse("philly.yaml", []byte(phillyScenario))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, filepath.Join(shared, "traces", "philly-derived"))
	if err != nil {
		t.Fatal(err)
	}
	for _, run := range Compare(&scenario.Scenario{}, runScenario(t, s, Options{Replays: 21})).Runs {
		once, fiveTimes := selfWins(run, 1), selfWins(run, 5)
		t.Logf("%s beats itself in %.1f%% of trials with one replay, and in %.1f%% with five", run.Policy, 100*once, 100*fiveTimes)
		if fiveTimes >= 0.02 {
			t.Errorf("%s beats itself in %.1f%% of trials", run.Policy, 100*fiveTimes)
		}
	}
}

// selfWins returns the share of trials in which some of a run's replays beat as many others.
func selfWins(run metrics.Run, replays int) float64 {
	const trials = 4000
	pool, random, wins := run.Replays[1:], rand.New(rand.NewPCG(1, 2)), 0
	for range trials {
		order := random.Perm(len(pool))
		var sides [2]ranking.Candidate
		for k := range sides {
			var drawn []metrics.Replay
			for _, i := range order[k*replays:][:replays] {
				drawn = append(drawn, pool[i])
			}
			side := metrics.Run{Digest: drawn[0].Digest, Metrics: append(metrics.Values{}, drawn[0].Metrics...)}
			for _, name := range []string{"work.jobs", "work.submitted_gpu_hours"} {
				number, _ := run.Metrics.Get(name)
				side.Metrics = append(side.Metrics, metrics.Value{Name: name, Number: number})
			}
			metrics.AddReplays(&side, drawn[1:])
			sides[k].Runs = []*metrics.Run{&side}
		}
		if c, _ := ranking.Compare(&sides[0], &sides[1]); c.Winner != ranking.Neither {
			wins++
		}
	}
	return float64(wins) / trials
}
