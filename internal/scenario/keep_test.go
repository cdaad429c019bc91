package scenario

import (
	"fmt"
	"testing"
	"testing/fstest"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/topology"
)

// onExport resolves some fields on eight nodes, with a log.csv whose period begins after ten hours.
func onExport(t *testing.T, fields string) *Scenario {
	t.Helper()
	const log = "# gangplan complete from: 10h\nsubmit_hours,duration_hours,gpus,recorded_wait_hours\n0,30,8,0\n10,1,8,0\n40,1,8,0\n"
	f, err := file.Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 8, gpus: 8}}, "+fields+"}"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := ResolveFS(f, fstest.MapFS{"log.csv": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestFewerNodesCutNoHardQuota(t *testing.T) {
	for name, c := range map[string]struct {
		keeps  bool
		cohort string
		factor float64
		gpus   int64
		change hardware.QuotaChange
	}{
		"it stays":          {true, "", 0.75, 32, hardware.QuotaChange{Stay: true, ExceedGPUs: true}},
		"up to the cluster": {true, "", 0.25, 16, hardware.QuotaChange{Shrink: true, Stay: true, ExceedGPUs: true}},
		"it still grows":    {true, "", 1.5, 48, hardware.QuotaChange{Grow: true}},
		"in a cohort":       {true, ", cohort: all", 0.75, 24, hardware.QuotaChange{Shrink: true}},
		"a stored scenario": {false, "", 0.75, 24, hardware.QuotaChange{Shrink: true}},
	} {
		s := onExport(t, fmt.Sprintf(`workload: {trace: log.csv}, keepHardQuotas: %t, scale: {cluster: %g, quotas: proportional},
  queues: [{name: a, quota: {gpu: 32}%[3]s}, {name: b, quota: {gpu: 32}%[3]s}]`, c.keeps, c.factor, c.cohort))
		gpus := quotas.GPUsOf(&s.Config.Queues[0]) / topology.Milli
		if gpus != c.gpus || *s.QuotaChange != c.change {
			t.Errorf("%s: quota = %d with %+v, want %d with %+v", name, gpus, *s.QuotaChange, c.gpus, c.change)
		}
	}
}

func TestAnAddedJobKeepsThePeriod(t *testing.T) {
	for keeps, want := range map[bool]time.Duration{true: 10 * time.Hour, false: 0} {
		s := onExport(t, fmt.Sprintf("workload: {trace: {file: log.csv, keepPeriod: %t}, jobs: [{id: new, gpus: 1, duration: 1m}]}", keeps))
		first := s.Config.Job(0)
		if time.Duration(first.Submit) != want || first.Carried != keeps {
			t.Errorf("keepPeriod %t: job %s is first, at %v; want %v", keeps, first.ID, time.Duration(first.Submit), want)
		}
	}
}

func TestANameThatIsNoTeamSelectsAUser(t *testing.T) {
	const jobs = `workload: {jobs: [{id: a, tenant: lab, user: u1, gpus: 1, duration: 1h}, {id: b, tenant: lab, user: u2, gpus: 1, duration: 1h},
  {id: c, tenant: prod, user: lab, gpus: 1, duration: 1h}]}`
	for factors, want := range map[string]int{"u1: 2": 2 + 1 + 1, "lab: 3": 3 + 3 + 1, "u1: 2, lab: 3": 6 + 3 + 1} {
		if got := onExport(t, jobs+", scale: {tenantDemand: {"+factors+"}}").Config.NumJobs(); got != want {
			t.Errorf("%s: %d jobs, want %d", factors, got, want)
		}
	}
}

func TestAnEventSaysWhereItFallsInThePeriod(t *testing.T) {
	for fields, want := range map[string]notice.Code{
		"outage: 1@8h+4h":  eventBeforePeriod,
		"outage: 1@12h+4h": earlyTimeZero,
		"events: [{at: 12h, do: down, node: host-0}]": earlyTimeZero,
		"events: [{at: 0, do: down, node: host-0}]":   "",
	} {
		notes := onExport(t, "workload: {trace: {file: log.csv}}, "+fields).Warnings.Only(eventBeforePeriod, earlyTimeZero)

		var got notice.Code
		if len(notes) > 0 {
			got = notes[0].Code
		}
		if got != want {
			t.Errorf("%s: note = %q, want %q", fields, got, want)
		}
	}
}
