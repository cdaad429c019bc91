package plan

import (
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
)

// Each day brings four jobs of 3 hours for the two H100 nodes, and one for the two A100 nodes.
func TestAPurchaseOfOneModelHasThatModelsFigures(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,gpu_models\n"
	for day := range 14 {
		log += strings.Repeat(fmt.Sprintf("%d,3,8,h100\n", 24*day), 4) + fmt.Sprintf("%d,3,8,a100\n", 24*day)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("jobs.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	p := planOf(t, "cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: a, count: 2, gpus: 8, gpuModel: a100}]}\n"+
		"workload: {start: empty, trace: {file: jobs.csv}}\n")
	if *p.Nodes.ToBuy != 2 || p.boughtModel() != "h100" {
		t.Errorf("the plan buys %d nodes of %q, want 2 of h100", *p.Nodes.ToBuy, p.boughtModel())
	}
	if today := p.Opening.Models.Loads.Named("h100"); today == nil || today.GPUs != 16 {
		t.Errorf("today's h100 = %+v, want 16 GPUs", today)
	}

	want := []ModelWeeks{{"a100", 16, []float64{1, 1}}, {"h100", 16, []float64{4, 4}}}
	if !reflect.DeepEqual(p.WeeklyByModel, want) {
		t.Errorf("weeks = %v, want %v", p.WeeklyByModel, want)
	}
}
