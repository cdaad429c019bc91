package record

import (
	"fmt"
	"os"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
)

// The jobs of one day end with some that last most of the next.
func TestTheOtherStartIsTestedOnlyIfNothingSettlesIt(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		start, recordedWait string
		want                string
	}{
		{"empty", "", "warm"},
		{"warm", "", "empty"},
		{"empty", "0", ""},
	} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for hour := range 24 {
			log += fmt.Sprintf("%d,0.5,8,%s\n", hour, c.recordedWait)
		}
		log += fmt.Sprintf("23.9,20,4,%s\n", c.recordedWait)
		file := "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}}, workload: {trace: jobs.csv, start: " + c.start + "}}"
		for name, text := range map[string]string{"jobs.csv": log, "s.yaml": file} {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		s, err := scenario.Load("s.yaml")
		if err != nil {
			t.Fatal(err)
		}

		if got := OtherStart(s, false); got != c.want {
			t.Errorf("%+v: other start = %q", c, got)
		}
	}
}

func TestMadeUpJobsHaveNoOtherStart(t *testing.T) {
	t.Chdir(t.TempDir())
	const file = "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 16, gpus: 8}}, " +
		"workload: {synthetic: {mix: deep-learning, load: 0.9, jobs: 1500}, start: warm}}"
	if err := os.WriteFile("s.yaml", []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Load("s.yaml")
	if err != nil {
		t.Fatal(err)
	}

	if other := OtherStart(s, false); other != "" {
		t.Errorf("other start = %q, want none", other)
	}
}
