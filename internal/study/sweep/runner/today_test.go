package runner

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
)

func TestOnlyTheScenarioAsWrittenMustMatchItsLog(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	// These are the waits of one node. On two, no job waits.
	const rows = "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds\na,0,36000,8,1\nb,0,36000,8,36001\n"
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	const text = `apiVersion: gangplan/v1
kind: Study
scenario:
  cluster: {synthetic: {hosts: %d, gpus: 8}}
  workload: {trace: %q}
  policies: [gang]
matrix:
  cluster.synthetic.hosts: [1, 2]
`
	for hosts, want := range map[int]bool{1: false, 2: true, 3: false} {
		p, err := tryPlan(fmt.Sprintf(text, hosts, log), "v1.0.0")
		if err != nil {
			t.Fatal(err)
		}
		s := finish(t, p, finished(t, p, 1))
		if got := s.Warnings.Has(notice.PoorMatch); got != want {
			t.Errorf("written with %d nodes: poor match is %v, want %v", hosts, got, want)
		}
	}
}

func TestADefaultThatIsSpelledOutIsToday(t *testing.T) {
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte("submit_seconds,duration_seconds,gpus\n0,600,16\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	p, err := tryPlan(`apiVersion: gangplan/v1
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
	const study = `apiVersion: gangplan/v1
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

// restLeadsOnIdleCluster sweeps a log whose jobs really waited for five hours on two idle nodes, and reports whether that leads.
func restLeadsOnIdleCluster(t *testing.T, scale, axis string, targets ...string) bool {
	t.Helper()
	rows := "submit_hours,duration_hours,gpus,recorded_wait_hours\n0,250,8,0\n"
	for i := range 80 {
		rows += fmt.Sprintf("%d,1,1,5\n", 3*i)
	}
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte(rows+"264,1,16,0\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	p, err := tryPlan(fmt.Sprintf(`{apiVersion: gangplan/v1, kind: Study, keep: summary, matrix: {%s},
  scenario: {cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {trace: %q}, policies: [backfill], scale: {%s}}}`, axis, log, scale), "v1.0.0")
	if err == nil {
		err = p.SetTargets(t.Context(), targets)
	}
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	run(t, p, Options{Dir: dir})
	check := finish(t, p, dir).Today.Check
	if check == nil {
		t.Fatalf("%s with the scale {%s} has no check", axis, scale)
	}
	return answer.RestLeads(check)
}

func TestTheLogIsCheckedWhicheverCellsAreSwept(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct{ scale, axis string }{
		{"", "nodes: [2, 3]"}, {"", "nodes: [3, 4]"}, {"demand: 1.3", "nodes: [2, 3]"}, {"", "scale.demand: [1.3, 1.5]"},
	} {
		if !restLeadsOnIdleCluster(t, c.scale, c.axis) {
			t.Errorf("%+v: the unexplained waiting does not lead", c)
		}
	}
}

func TestNoCauseLeadsIfTheRecordMeetsTheTarget(t *testing.T) {
	for target, want := range map[string]bool{"p95<=6h": false, "p95<=4h": true} {
		if got := restLeadsOnIdleCluster(t, "", "nodes: [3, 4]", target); got != want {
			t.Errorf("%s: the unexplained waiting leads = %t, want %t", target, got, want)
		}
	}
}

func TestAPolicyThatOnlyAnAxisDefinesIsKnownByItsLabel(t *testing.T) {
	p := planOf(t, "matrix: {policy: [gang, {name: gang-topology, as: tas}]}")
	if got := p.policyOf("tas"); got.Root() != "gang-topology" {
		t.Errorf("policy = %s, want gang-topology, whose advice must be checked at 1:1 uplinks", got.Root())
	}
}
