package plots

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func skipWithoutParquet(t *testing.T) {
	t.Helper()
	if strconv.IntSize == 32 {
		t.Skip("32-bit builds write no Parquet")
	}
}

// A run has one utilisation and one number of idle GPU-hours: alone, beside other policies, in a
// sweep with other cluster sizes, and in every plot.
func TestHeadlineDoesNotDependOnOtherRuns(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	skipWithoutParquet(t)
	random := rand.New(rand.NewPCG(1, 2))
	for _, window := range []string{"window: auto", "window: own", "window: arrivals", "window: {from: 1h, to: 90d}", "until: 9h"} {
		body := fmt.Sprintf("cluster: {nodes: [{name: n, count: %d, gpus: 8}]}, timing: kubernetes, seed: %d, %s, "+
			"workload: {synthetic: {mix: llm, jobs: %d, load: 1.2}, start: empty}, policies: [per-pod, gang, gang-topology]",
			2+random.IntN(6), random.IntN(1000), window, 20+random.IntN(130))
		t.Run(window, func(t *testing.T) { checkHeadline(t, body) })
	}
}

func checkHeadline(t *testing.T, body string) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	f, err := file.Parse("s.yaml", []byte("{apiVersion: gangplan/v1, kind: Scenario, "+body+"}"))
	must(err)
	s, err := scenario.Resolve(f, "")
	must(err)
	outcomes, err := study.Run(testContext, s.Config, study.Choices(s), study.Options{})
	must(err)
	dir := t.TempDir()
	must(finish(dir, "{apiVersion: gangplan/v1, kind: Study, scenario: {"+body+"}, matrix: {scale.cluster: [1, 2]}}"))
	in, err := Open([]string{dir})
	must(err)
	cells := Options{Where: []string{"cluster=1"}}
	bars := drawn(t, "ledger", in, cells)

	for i, beside := range study.Compare(&scenario.Scenario{}, outcomes).Runs {
		alone := study.Compare(&scenario.Scenario{}, outcomes[i:i+1]).Runs[0].Metrics
		for _, name := range []string{"window.utilisation", "window.unused_gpu_hours"} {
			want, _ := alone.Get(name)
			got, _ := beside.Metrics.Get(name)
			swept := drawn(t, "sweep-curve", in, Options{Metric: name}).Panels[0].Lines[i].Points[0].Y
			if want == 0 || got != want || swept != want {
				t.Errorf("%s of %s: %v alone, %v beside others, %v in the sweep", name, beside.Policy, want, got, swept)
			}
		}
		utilisation, _ := alone.Get("window.utilisation")
		layers, capacity := bars.Panels[0].Bars.Layers, 0.0
		for _, l := range layers {
			capacity += l.Values[i]
		}
		if got := layers[0].Values[i] / capacity; math.Abs(got-utilisation) > 1e-12 {
			t.Errorf("the bar of %s is %v useful, want %v", beside.Policy, got, utilisation)
		}
	}
}

func TestPolicyKeepsItsColour(t *testing.T) {
	gang := styles([]string{"gang"})[0]
	for _, labels := range [][]string{{"gang", "per-pod"}, {"per-pod", "gang"}, {"a", "gang-topology", "gang"}} {
		got := styles(labels)
		if got[slices.Index(labels, "gang")] != gang || len(slices.Compact(slices.Sorted(slices.Values(got)))) != len(labels) {
			t.Errorf("styles(%q) = %v, want distinct styles and %d for gang", labels, got, gang)
		}
	}
}
