package sweep

import (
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
