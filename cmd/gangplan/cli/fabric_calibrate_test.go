package cli

import (
	"encoding/json"
	"fmt"
	"math"
	"path/filepath"
	"testing"
)

// On its reference, communication is free. The job's 1,000 steps thus take 1,000 s, and a further second for each ms of
// its all-reduce.
const timedAllReduce = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}}}
reference: {fabric: {profile: custom, domainBusGBps: 100000000, nics: 8, nicGBps: 100000000}}
workload:
  jobs: [{id: train, gpus: 32, duration: 1000s, model: {gradientGB: %f, compute: 1s, overlap: 0}}]
policies:
- {name: gang-topology, as: together}
- {name: gang-topology, as: apart, mode: unconstrained, placement: spread}
`

func TestASimulationOnTheCalibratedFabricGivesBothRuns(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const examples = "../../../docs/examples/"
	dir := t.TempDir()
	fabric, scenario := filepath.Join(dir, "fabric.yaml"), filepath.Join(dir, "scenario.yaml")
	fitted, _ := gangplan(t, exitOK, "fabric", "calibrate", examples+"one-rack.log", "--across", examples+"two-racks.log")
	write(t, fabric, fitted)

	for size, measuredMillis := range map[int64][2]float64{1 << 20: {0.1256, 0.1327}, 128 << 20: {0.8424, 1.7453}, 8 << 30: {46.3506, 104.1387}} {
		write(t, scenario, fmt.Sprintf(timedAllReduce, float64(size)/1e9))
		var result struct {
			Runs []struct {
				Policy  string
				Metrics map[string]float64
			}
		}
		out, _ := gangplan(t, exitOK, "run", "-f", scenario, "--set", "fabric="+fabric, "-o", "json")
		if err := json.Unmarshal([]byte(out), &result); err != nil {
			t.Fatal(err)
		}

		for i, want := range measuredMillis {
			run := result.Runs[i]
			got := run.Metrics["makespan_seconds"] - 1000
			t.Logf("%d bytes, %s: %.4f ms, measured %.4f", size, run.Policy, got, want)
			if math.Abs(got/want-1) > 0.05 {
				t.Errorf("%d bytes, %s: the error is over 5 %%", size, run.Policy)
			}
		}
	}
}
