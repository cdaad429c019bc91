package gangplan_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan"
	"github.com/gangplan/gangplan/internal/base/notice"
)

func Example() {
	s, err := gangplan.Load("testdata/scenarios/four-racks.yaml")
	if err != nil {
		panic(err)
	}
	result, err := gangplan.Run(context.Background(), s, "per-pod", "gang")
	if err != nil {
		panic(err)
	}
	for _, run := range result.Runs {
		wasted, _ := run.Metrics.Get("window.wasted_gpu_hours")
		fmt.Printf("%s wastes %.0f GPU-hours\n", run.Policy, wasted)
	}
	// Output:
	// per-pod wastes 5067 GPU-hours
	// gang wastes 1989 GPU-hours
}

func TestErrorsLeaveTheScenarioUsable(t *testing.T) {
	if _, err := gangplan.Load("missing.yaml"); err == nil || !strings.Contains(err.Error(), "missing.yaml") {
		t.Errorf("Load of a missing file: %v", err)
	}
	s, err := gangplan.Load("testdata/scenarios/four-racks.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := gangplan.Run(t.Context(), s, "gnag"); err == nil || !strings.Contains(err.Error(), "unknown policy") {
		t.Errorf("Run with an unknown policy: %v", err)
	}
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := gangplan.Run(cancelled, s, "gang"); !errors.Is(err, context.Canceled) {
		t.Errorf("cancelled Run: %v", err)
	}
	if result, err := gangplan.Run(t.Context(), s); err != nil || len(result.Runs) != 3 {
		t.Errorf("Run without names: %v, want the scenario's three policies", err)
	}
}

// The sample's queues have waited at their quotas, which only its recorded starts show.
func TestRunSettlesTheSiteOfALog(t *testing.T) {
	log, err := filepath.Abs("docs/guides/month.csv")
	if err != nil {
		t.Fatal(err)
	}
	const format = "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {racks: 3, hosts: 4, gpus: 8}}, workload: {trace: %q}, infer: %t}"
	for _, infers := range []bool{true, false} {
		path := filepath.Join(t.TempDir(), "s.yaml")
		if err := os.WriteFile(path, fmt.Appendf(nil, format, log, infers), 0o666); err != nil {
			t.Fatal(err)
		}
		s, err := gangplan.Load(path)
		if err != nil {
			t.Fatal(err)
		}
		result, err := gangplan.Run(t.Context(), s, "gang")
		if err != nil {
			t.Fatal(err)
		}
		if got := result.Assumptions.Facts().Has(notice.FactQuotas, notice.FactWaitedAt); got != infers {
			t.Errorf("with infer: %t, the run has the quotas of the log: %t", infers, got)
		}
	}
}
