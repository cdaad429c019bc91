package runtest

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/testdata"
)

// The claims are those of docs/tutorial.md.
func TestDemoClaimsHoldOverSeeds(t *testing.T) {
	fulltest.Only(t, "it makes fifteen runs for published figures")
	wasteful, path := 0, filepath.Join(t.TempDir(), "demo.yaml")
	for seed := 1; seed <= 5; seed++ {
		text := bytes.Replace(testdata.Demo, []byte("seed: 1"), fmt.Append(nil, "seed: ", seed), 1)
		if err := os.WriteFile(path, text, 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := gangplan.Load(path)
		if err != nil {
			t.Fatal(err)
		}
		result, err := gangplan.Run(t.Context(), s, "per-pod", "gang", "gang-topology")
		if err != nil {
			t.Fatal(err)
		}
		get := func(run int, metric string) float64 { v, _ := result.Runs[run].Metrics.Get(metric); return v }
		if get(0, "window.wasted_gpu_hours") > 2.5*get(1, "window.wasted_gpu_hours") {
			wasteful++
		}
		gang, packed := get(1, "step_slowdown.mean"), get(2, "step_slowdown.mean")
		if gang < 1.05 || gang > 1.33 || packed > 1.001 || get(2, "requeues") > 0 {
			t.Errorf("seed %d: step slowdowns %v and %v, %v requeues", seed, gang, packed, get(2, "requeues"))
		}
	}
	if wasteful < 4 {
		t.Errorf("per-pod wastes several times as much as gang on %d of 5 seeds, want at least 4", wasteful)
	}
}
