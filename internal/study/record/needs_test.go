package record

import (
	"fmt"
	"maps"
	"math"
	"strings"
	"testing"
)

// Each day, a job of 32 GPUs holds the H100s for 12 hours, and another the A100s for 6.
func TestBusySharesAreThoseOfTheModelsOnWhichJobsRan(t *testing.T) {
	log := "JobID|State|Submit|Start|End|ReqTRES|AllocTRES\n"
	for day := 10; day <= 20; day++ {
		for i, model := range []string{"a100", "h100"} {
			log += fmt.Sprintf("%d%d|COMPLETED|2026-03-%[1]dT00:00:00|2026-03-%[1]dT00:00:00|2026-03-%[1]dT%02[3]d:00:00|"+
				"node=4,gres/gpu=32|node=4,gres/gpu=32,gres/gpu:%s=32\n", day, i, 6*(i+1), model)
		}
	}

	want := map[string]float64{"h100": 0.5, "a100": 0.25}
	isNear := func(a, b float64) bool { return math.Abs(a-b) < 1e-9 }
	if got := HistoryOf(resolved(t, onTwoModels(t, log, ""))).BusyByModel; !maps.EqualFunc(got, want, isNear) {
		t.Errorf("busy shares = %v, want %v", got, want)
	}

	withOneUnknown := strings.Replace(log, ",gres/gpu:a100=32", "", 1)
	if got := HistoryOf(resolved(t, onTwoModels(t, withOneUnknown, ""))).BusyByModel; got != nil {
		t.Errorf("busy shares beside a job of unknown model = %v, want none", got)
	}
}

func TestTheAuditFindsTheModelOfAPartition(t *testing.T) {
	const atOnce = "0,0,,new"
	log := strings.Replace(dailyOnModels(atOnce, atOnce, atOnce, atOnce, "0,2,,new"), "gpu_model", "partition", 1)
	s := resolved(t, onTwoModels(t, log, "slurm: {partitions: [{name: old, nodes: a}, {name: new, nodes: h}]}"))
	if waiting := Audit(s).Waiting; waiting.Nodes < 0.99 {
		t.Errorf("waiting = %+v, want all for lack of nodes", waiting)
	}
}
