package sweep

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestOnlyTheScenarioAsWrittenMustMatchItsLog(t *testing.T) {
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
