package steps

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/ranking"
)

// onRacks compares a drawn log of jobs from one GPU to four nodes under backfill, on three racks of three nodes.
func onRacks(t *testing.T, seed uint64, uplinks int) *ranking.Steps {
	t.Helper()
	random, log := rand.New(rand.NewPCG(seed, 0)), "submit_seconds,duration_seconds,gpus\n"
	for submit := 0; submit < 4*24*3600; submit += int(random.ExpFloat64() * 2400) {
		log += fmt.Sprintf("%d,%d,%d\n", submit, 60+random.IntN(6*3600), 1<<random.IntN(6))
	}
	d := compared(t, fmt.Sprintf(`{apiVersion: gangplan/v1alpha1, kind: Scenario, cluster: {synthetic: {racks: 3, hosts: 3, gpus: 8}}, steps: true,
  today: backfill, fabric: {profile: h100-ndr, levels: {rack: {oversubscription: %d}}}, workload: {trace: log, start: empty, models: llm}}`, uplinks), log)
	return ranking.StepsIn(d.Finding)
}

func TestTopologyMustGainOnNearbySizesUnlessItAvoidsStalls(t *testing.T) {
	for _, c := range []struct {
		seed    uint64
		uplinks int
		want    string
	}{{17, 2, "The gain of topology is chance"}, {31, 32, "Place jobs by topology"}} {
		if got := onRacks(t, c.seed, c.uplinks).Verdict(); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
