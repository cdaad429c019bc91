package plan

import (
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// Each day brings four jobs of 3 hours for the two H100 nodes, and one for the two A100 nodes.
func TestAPurchaseOfOneModelHasThatModelsFigures(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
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

// Three jobs of 8 GPUs arrive each day, whose guessed pods fit only the two nodes of h100.
func TestAPlanForAModelThatOnlyGuessedPodsNeed(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_hours,duration_hours,gpus\n"
	for day := range 14 {
		log += strings.Repeat(fmt.Sprintf("%d,3,8\n", 24*day), 3)
	}
	dir := siteWithLog(t, log)
	planFor := func(model string) *Plan {
		f, err := record.With(siteFile(t, ""), "cluster", "{nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: l, gpus: 4, gpuModel: l40s}]}")
		if err != nil {
			t.Fatal(err)
		}
		p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: f, Dir: dir}, Policy: func(*scenario.Scenario) error { return nil },
			Targets: []string{"model." + model + ".wait.p95_seconds<=1m"}, Forbid: levers.Names()})
		if err != nil {
			t.Fatal(err)
		}
		return p
	}

	if p := planFor("h100"); p.Kind != answer.Buy || *p.Nodes.ToBuy != 1 || !reflect.DeepEqual(p.statement.premises, size.PodsPremise(8)) {
		t.Errorf("decision = %q, want 1 node with the pods as its premise", p.Decision)
	}
	if p := planFor("l40s"); p.Obstacle != size.NoJobs {
		t.Errorf("obstacle = %q, want %q", p.Obstacle, size.NoJobs)
	}
}
