package record

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// withProject adds one job to a log of two, which are in the queues a and second.
func withProject(t *testing.T, second, rules string) *study.Evaluator {
	t.Helper()
	dir, log := t.TempDir(), "id,submit_seconds,duration_seconds,gpus,queue\n1,0,60,1,a\n2,9,60,1,"+second+"\n"
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o666); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("project", []byte(`apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
workload:
  trace: jobs.csv
  jobs: [{id: project, queue: a, gpus: 8, duration: 1h}]
  `+rules))
	if err != nil {
		t.Fatal(err)
	}
	return &study.Evaluator{Base: f, Dir: dir}
}

func TestTheRecordIsThatOfTheLogWithoutAProject(t *testing.T) {
	for rules, wantJobs := range map[string]int{"": 2, "rules: [{when: {minGPUs: 8}, set: {priority: 1}}]": 3} {
		e := withProject(t, "b", rules)
		s, _, err := AsLogged(e)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Config.NumJobs(); got != wantJobs {
			t.Errorf("%q: %d jobs, want %d", rules, got, wantJobs)
		}
		if DifferenceOf(e.Base).Allows(ForToday) {
			t.Errorf("%q: the recorded waits count as those with the project", rules)
		}
	}
}

func TestALogKeepsItsQueuesBesideAProject(t *testing.T) {
	e := withProject(t, "b", "")
	s, _, err := e.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	if limits, _ := LimitsOf(s); limits != LimitsUnknown {
		t.Errorf("the limits are %q", limits)
	}
	if err := StateQuotas(e, "a=8,b=8"); err != nil || len(e.Base.Queues) != 2 {
		t.Errorf("%+v, %v", e.Base.Queues, err)
	}
}

func TestALogOfOneQueueCanHaveNoQuotas(t *testing.T) {
	if err := StateQuotas(withProject(t, "a", ""), "none"); err != nil {
		t.Error(err)
	}
}

func TestALogOfOneQueueCanHaveAQuota(t *testing.T) {
	e := withProject(t, "a", "")
	if err := StateQuotas(e, "a=8"); err != nil {
		t.Fatal(err)
	}
	s, _, err := AsLogged(e)
	if err != nil {
		t.Fatal(err)
	}
	if quota := e.Base.Queues[0].Quota.GPU; s.Config.Job(0).Queue != "a" || *quota != 8000 {
		t.Errorf("the job is in %q, and the queues are %+v", s.Config.Job(0).Queue, e.Base.Queues)
	}

	err = StateQuotas(withProject(t, "a", ""), "b=8")
	if err == nil || !strings.Contains(err.Error(), "also has the queue a") {
		t.Errorf("a quota for another queue gives %v", err)
	}
}
