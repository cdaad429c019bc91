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

// Every twelve hours, five jobs of an hour arrive for four nodes. The last one really waited as long as in the replay, or three times as long.
func TestMoreNodesGetTheRangeOfAPlanAfterAPoorMatch(t *testing.T) {
	for wait, hasRange := range map[int]bool{3600: false, 10800: true} {
		log := "submit_seconds,duration_seconds,gpus,recorded_wait_seconds\n"
		for i := range 100 {
			log += fmt.Sprintf("%d,3600,8,%d\n", i/5*12*3600, wait*(i%5/4))
		}
		d := compared(t, `{apiVersion: gangplan/v1alpha1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}}, steps: true, today: backfill,
  workload: {trace: log, start: empty}}`, log)

		p95 := ranking.StepsIn(d.Finding).All[0].Runs[0].Setup.Step.MoreNodes.RealP95
		if (p95 != nil) != hasRange || hasRange && (p95.RecordedSeconds != 10800 || p95.HighSeconds < 7200) {
			t.Errorf("after waits of %d s: %+v", wait, p95)
		}
	}
}
