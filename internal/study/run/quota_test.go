package run

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// Each day, queue a has two jobs of one node. Queue b leaves the rest of the cluster idle.
func TestARankingOfPoliciesNamesBorrowing(t *testing.T) {
	for quota, isNamed := range map[int]bool{8: true, 16: false} {
		t.Chdir(t.TempDir())
		log := "submit_hours,duration_hours,gpus,queue\n"
		for day := range 20 {
			log += strings.Repeat(fmt.Sprintf("%d,4,8,a\n", 24*day), 2)
		}
		site := fmt.Sprintf("{apiVersion: gangplan/v1alpha1, kind: Scenario, cluster: {synthetic: {hosts: 3, gpus: 8}}, policies: [gang, volcano], "+
			"workload: {trace: jobs.csv, start: empty, logged: {}}, queues: [{name: a, quota: {gpu: %d}}, {name: b, quota: {gpu: 8}}]}", quota)
		for name, text := range map[string]string{"jobs.csv": log, "s.yaml": site} {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}

		s, err := scenario.Load("s.yaml")
		if err != nil {
			t.Fatal(err)
		}
		outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if err := AddBorrowing(t.Context(), s, outcomes, study.Options{}); err != nil {
			t.Fatal(err)
		}
		if findings := notice.List(Complete(s, outcomes, nil).Findings); findings.Has(notice.LeverToday) != isNamed {
			t.Errorf("with a quota of %d: %v", quota, findings)
		}
	}
}
