package plan

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestAPlanThatKeepsTheClusterNamesStarvation(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	f, err := file.Parse("test", []byte(`apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
workload:
  jobs:
  - {id: small, count: 250, submitEvery: 1h, gpus: 4, duration: 150m}
  - {id: big, submit: 90m, gpus: 16, duration: 1h}
policies: [gang]
`))
	if err != nil {
		t.Fatal(err)
	}
	p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: f}, Policy: func(*scenario.Scenario) error { return nil }})
	if err != nil {
		t.Fatal(err)
	}
	heavy := notice.List(p.Findings).OfWeight(notice.MayReverse)
	if p.Kind != answer.Keep || !heavy.Has(notice.EngineVerdict) {
		t.Errorf("%s with %q, want %s with a verdict", p.Kind, heavy.Strings(), answer.Keep)
	}
}

// In the log, only low is ever preempted.
func TestAPlanForATierDoubtsUnshownVictims(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	rows := "submit_hours,duration_hours,gpus,priority_class,recorded_wait_hours,recorded_attempts\n"
	for day := range 30 {
		rows += fmt.Sprintf("%d,6,8,low,0,preempted:0+3600|completed:7200+21600\n", 24*day)
		rows += fmt.Sprintf("%d,1,8,high,0,\n%d,1,8,normal,0,\n", 24*day+1, 24*day+12)
	}
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}

	f, err := file.Parse("test", fmt.Appendf(nil, `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 1, gpus: 8}}
priorityClasses: {high: 3, normal: 2, low: 1}
workload: {trace: {file: %q, priorities: tiers}}
policies: [slurm]
`, log))
	if err != nil {
		t.Fatal(err)
	}

	for tier, want := range map[string]bool{"high": true, "normal": false} {
		p, err := Find(t.Context(), &Question{
			Evaluator: &study.Evaluator{Base: f},
			Targets:   []string{"tier." + tier + ".p95<=1h"},
			Policy:    func(*scenario.Scenario) error { return nil },
		})
		if err != nil {
			t.Fatal(err)
		}
		if got := notice.List(p.Findings).Has(size.UnshownVictims); got != want {
			t.Errorf("%s: doubt on the victims = %v, want %v", tier, got, want)
		}
	}
}
