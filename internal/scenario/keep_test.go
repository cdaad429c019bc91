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
		cohort string
		factor float64
		gpus   int64
		change hardware.QuotaChange
	}{
		"it stays":          {"", 0.75, 32, hardware.QuotaChange{Stay: true, ExceedGPUs: true}},
		"up to the cluster": {"", 0.25, 16, hardware.QuotaChange{Shrink: true, Stay: true, ExceedGPUs: true}},
		"it still grows":    {"", 1.5, 48, hardware.QuotaChange{Grow: true}},
		"in a cohort":       {", cohort: all", 0.75, 24, hardware.QuotaChange{Shrink: true}},
	} {
		s := onExport(t, fmt.Sprintf(`workload: {trace: log.csv}, scale: {cluster: %g, quotas: proportional},
  queues: [{name: a, quota: {gpu: 32}%[2]s}, {name: b, quota: {gpu: 32}%[2]s}]`, c.factor, c.cohort))
		gpus := quotas.GPUsOf(&s.Config.Queues[0]) / topology.Milli
		if gpus != c.gpus || *s.QuotaChange != c.change {
			t.Errorf("%s: quota = %d with %+v, want %d with %+v", name, gpus, *s.QuotaChange, c.gpus, c.change)
		}
	}
}

func TestAnAddedJobKeepsThePeriod(t *testing.T) {
	s := onExport(t, "workload: {trace: log.csv, jobs: [{id: new, gpus: 1, duration: 1m}]}")
	if first := s.Config.Job(0); time.Duration(first.Submit) != 10*time.Hour || !first.Carried {
		t.Errorf("job %s is first, at %v; want the carried one at 10h", first.ID, time.Duration(first.Submit))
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

func TestTheQuotasOfANewClusterStayShares(t *testing.T) {
	s := onExport(t, `workload: {jobs: [{id: j, queue: a, gpus: 8, duration: 1h, submitEvery: 1h, arrivals: random}]},
  scale: {cluster: 0.5, quotas: proportional}, queues: [{name: a, quota: {gpu: 48}}, {name: b, quota: {gpu: 16}}]`)
	if gpus := quotas.GPUsOf(&s.Config.Queues[0]) / topology.Milli; gpus != 24 {
		t.Errorf("quota = %d, want 24", gpus)
	}
}
