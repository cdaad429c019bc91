package size

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
)

func TestOnlyASmallerClusterAlsoRunsWithFeedback(t *testing.T) {
	const todaysNodes = 4
	log := "submit_hours,duration_hours,gpus,user,recorded_wait_hours\n" + daily(2, "1,8,ann,0") + daily(2, "1,8,bob,0")
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	site := parse(t, fmt.Sprintf("cluster: {synthetic: {hosts: %d, gpus: 8}}\npolicies: [backfill]\nworkload: {trace: {file: jobs.csv}}", todaysNodes))
	targets, err := ParseTargets([]string{"p95<=1m"})
	if err != nil {
		t.Fatal(err)
	}
	q, err := Ask(nil, &study.Evaluator{Base: site, Dir: dir}, targets)
	if err != nil {
		t.Fatal(err)
	}
	q.AcceptLoad = true
	a, _ := findAnswer(t, q)

	s := a.resume(t.Context())
	for _, nodes := range []int{todaysNodes - 1, todaysNodes, todaysNodes + 1} {
		p, err := s.aside(s.q, nodes)
		if err != nil {
			t.Fatal(err)
		}
		if got, want := p.Seeds[0].reacting != nil, nodes < todaysNodes; got != want {
			t.Errorf("%d nodes: has a run with feedback = %t, want %t", nodes, got, want)
		}
	}
}
