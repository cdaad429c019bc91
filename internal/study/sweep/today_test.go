package sweep

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestADefaultThatIsSpelledOutIsToday(t *testing.T) {
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte("submit_seconds,duration_seconds,gpus\n0,600,16\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	p, err := tryPlan(`apiVersion: gangplan/v1alpha1
kind: Study
scenario:
  cluster: {synthetic: {hosts: 2, gpus: 8}}
  workload: {trace: '`+log+`', models: llm, logged: {}}
  fabric: h100-ndr
  waitForPodsReady: {}
  policies: [gang]
matrix:
  waitForPodsReady.timeout: [5m, 30m, 2h]
`, "v1.0.0")
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(p.today.At, []int{-1, 1}) {
		t.Errorf("today is at %v, want the second value", p.today.At)
	}
}

func TestTheValueThatADefaultStandsForIsToday(t *testing.T) {
	const study = `apiVersion: gangplan/v1alpha1
kind: Study
scenario:
  cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
  workload: {jobs: [{id: j, queue: a, gpus: 16, duration: 1h}]}
  queues: [{name: a, cohort: c, quota: {gpu: 16}}, {name: b, cohort: c, quota: {gpu: 16}, %s}]
  policies: [{name: gang-topology, %s}]
matrix:
  %s
`
	second := []int{-1, 1}
	for _, c := range []struct {
		queue, policy, axis string
		want                []int
	}{
		{"", "", "policies[0].strategy: [StrictFIFO, BestEffortFIFO]", second},
		{"", "", "policies[0].strategy: [BestEffortFIFO, queue]", second},
		{"strategy: StrictFIFO", "", "policies[0].strategy: [StrictFIFO, BestEffortFIFO]", nil},
		{"", "", "policies[0].placement: [spread, BestFit]", second},
		{"", "mode: unconstrained", "policies[0].placement: [spread, BestFit]", nil},
		{"", "", "policies[0].level: [host, rack]", second},
		{"", "", "policies[0].leaf: [rack, host]", second},
		{"", "", "policies[0].replacement: [none, fail-fast]", second},
		{"", "", "policies[0].backoff: [late, early]", second},
		{"", "kubernetes: '1.36'", "policies[0].balance: [outcome, change]", second},
		{"", "", "queues[b].fairWeight: [4, 1]", second},
		{"", "", "queues[b].fairWeight: [1, null]", second},
		{"fairWeight: 2", "", "queues[b].fairWeight: [4, 1]", nil},
	} {
		p, err := tryPlan(fmt.Sprintf(study, c.queue, c.policy, c.axis), "v1.0.0")
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(p.today.At, c.want) {
			t.Errorf("%+v: today is at %v", c, p.today.At)
		}
	}
}

func TestTodaysUplinksAreFoundOnTheirAxis(t *testing.T) {
	p := planOf(t, "  fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}}}\nmatrix: {"+uplinks+": [2, 4, 8]}")
	if !slices.Equal(p.today.At, []int{-1, 1}) {
		t.Errorf("today is at %v, want the second value", p.today.At)
	}
}
