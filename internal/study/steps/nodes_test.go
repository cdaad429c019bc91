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
		d := compared(t, `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}}, steps: true, today: backfill,
  workload: {trace: log, start: empty}}`, log)

		p95 := ranking.StepsIn(d.Finding).Facts().MoreNodes.RealP95
		if (p95 != nil) != hasRange || hasRange && (p95.RecordedSeconds != 10800 || p95.HighSeconds < 7200) {
			t.Errorf("after waits of %d s: %+v", wait, p95)
		}
	}
}

// Every twelve hours, six jobs of two hours arrive for the four nodes of one partition. The other partition has as many, and no waits.
func TestMoreNodesGoToThePartitionThatWaits(t *testing.T) {
	log := "submit_seconds,duration_seconds,gpus,partition\n"
	for i := range 140 {
		partition := "busy"
		if i%7 == 6 {
			partition = "idle"
		}
		log += fmt.Sprintf("%d,7200,8,%s\n", i/7*12*3600, partition)
	}
	d := compared(t, `{apiVersion: gangplan/v1, kind: Scenario, steps: true, today: slurm, workload: {trace: log, start: empty},
  cluster: {nodes: [{name: p, count: 4, gpus: 8}, {name: o, count: 4, gpus: 8}]},
  slurm: {partitions: [{name: busy, nodes: p}, {name: idle, nodes: o}]}}`, log)

	more := ranking.StepsIn(d.Finding).Facts().MoreNodes
	if more == nil || more.Added != 2 || more.IsMix || more.WorkDelaySeconds > 60 {
		t.Errorf("more nodes = %+v, want 2 that end the waiting", more)
	}
}
