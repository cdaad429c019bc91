package sweep

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

const onTwoModels = `{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill],
  cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: a, count: 2, gpus: 8, gpuModel: a100}]},
  workload: {jobs: [{id: h, count: 8, gpus: 8, duration: 1h, gpuModels: [h100]}, {id: a, gpus: 8, duration: 1h, gpuModels: [a100]}]}}`

func reviewOfTwoModels(t *testing.T, axes ...string) *Review {
	t.Helper()
	for i := range axes {
		axes[i] = file.SpellOut(axes[i])
	}
	s := storedSweep(t, onTwoModels, axes...)
	return s.Review(s.AllCells())
}

func TestAnAxisOfOneModelCountsItsNodesFromTodays(t *testing.T) {
	r := reviewOfTwoModels(t, "nodes.h100=2,4")
	d := r.WithRole(SizeRole)[0]
	if d.size(r.Setups[1]) != 4 || !d.IsToday(r.Setups[0]) || r.Baseline != nil {
		t.Errorf("sizes = %v with today's at %d, want 2 and 4 with today's first", d.Numbers, d.today)
	}
	if r.scenario.Scale.Nodes != nil {
		t.Errorf("today's cell has scale.nodes = %v, want none", r.scenario.Scale.Nodes)
	}
	if got := r.resizedModel(); got != "h100" {
		t.Errorf("resized model = %q, want h100", got)
	}
}

func TestAReplacementOfAsManyGPUsIsAWhatIfAndNotTodaysSize(t *testing.T) {
	r := reviewOfTwoModels(t, "nodes.h100=3,4", "nodes.a100=1")
	if d := r.WithRole(SizeRole)[0]; d.today >= 0 {
		t.Errorf("today's size is at %d, want none", d.today)
	}
	if r.Effect == nil {
		t.Error("the replacement has no effect")
	}
}
