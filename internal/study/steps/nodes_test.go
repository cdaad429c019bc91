package steps

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/results/ranking"
)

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
