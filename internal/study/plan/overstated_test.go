package plan

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// Each day on two nodes, one job waits four hours for lack of nodes. Another waits nine hours if two small ones are spread.
func TestAPlanPacksPodsOnlyForASiteThatSpreadsThem(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct {
		recordedHours int
		target        string
		want          answer.Kind
	}{{0, "p95<=210m", answer.Buy}, {9, "p95<=6h", answer.MakeChanges}} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for day := range 40 {
			log += fmt.Sprintf("%d,10,4,0\n%[1]d,10,4,0\n%d,1,8,%d\n", 24*day, 24*day+1, c.recordedHours)
			log += fmt.Sprintf("%d,4,8,0\n%[1]d,4,8,0\n%[1]d,4,8,4\n", 24*day+12)
		}
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}},
workload: {trace: log.csv, start: empty}, policies: [per-pod]}`))
		if err != nil {
			t.Fatal(err)
		}

		keep := func(*scenario.Scenario) error { return nil }
		p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: f, Dir: dir}, Policy: keep, Targets: []string{c.target}})
		if err != nil {
			t.Fatal(err)
		}
		if p.Kind != c.want {
			t.Errorf("%+v: kind = %s, with the changes %+v", c, p.Kind, p.Changes)
		}
	}
}
