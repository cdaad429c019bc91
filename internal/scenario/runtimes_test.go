package scenario

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/workloads"
)

func TestARuleChangesOnlyTheRunTimesOfItsJobs(t *testing.T) {
	const jobs = `workload:
  jobs:
  - {id: long, tenant: a, gpus: 1, duration: 10h, timeLimit: 12h}
  - {id: short, tenant: a, gpus: 1, duration: 5h}
  - {id: other, tenant: b, gpus: 1, duration: 10h}
`
	for set, c := range map[string]struct {
		hours            []float64
		limit, requested float64 // of the long job
	}{
		"{durationFactor: 0.8}":                  {[]float64{8, 4, 10}, 12, 0},
		"{durationFactor: 1.5}":                  {[]float64{15, 7.5, 10}, 18, 0}, // it would fail at 12h
		"{maxDuration: 8h}":                      {[]float64{8, 5, 10}, 12, 8},
		"{durationFactor: 1.5, maxDuration: 8h}": {[]float64{8, 7.5, 10}, 18, 8},
	} {
		s := resolveWorkload(t, jobs+"  rules: [{when: {tenant: a}, set: "+set+"}]\n")
		var hours []float64
		for j := range s.Config.NumJobs() {
			hours = append(hours, time.Duration(s.Config.Job(j).Duration).Hours())
		}
		long := s.Config.Job(0)
		if !slices.Equal(hours, c.hours) || time.Duration(long.TimeLimit).Hours() != c.limit || time.Duration(long.RequestedTime).Hours() != c.requested {
			t.Errorf("%s: hours = %v, limit = %d and request = %d, want %+v", set, hours, long.TimeLimit, long.RequestedTime, c)
		}
		if hasNote := s.Warnings.Has(notice.CutOff); hasNote != strings.Contains(set, "maxDuration") {
			t.Errorf("%s: the note on cut work is there: %t", set, hasNote)
		}
	}
}

// The job runs for 10h on one GPU, so the GPU-hours that are cut off are its scaled hours less the limit.
func TestAJobGetsTheLastFactorAndThenTheLastLimit(t *testing.T) {
	for rules, c := range map[string]struct {
		hours float64
		cut   string
	}{
		"{set: {maxDuration: 8h}}, {set: {maxDuration: 4h}}":                         {4, "6"},
		"{set: {maxDuration: 4h}}, {set: {maxDuration: 8h}}":                         {8, "2"},
		"{set: {maxDuration: 4h}}, {set: {durationFactor: 2}}":                       {4, "16"},
		"{set: {durationFactor: 2, maxDuration: 12h}}, {set: {durationFactor: 1.5}}": {12, "3"},
	} {
		s := resolveWorkload(t, "workload: {jobs: [{id: a, gpus: 1, duration: 10h}], rules: ["+rules+"]}\n")
		hours, note := time.Duration(s.Config.Job(0).Duration).Hours(), s.Warnings.Only(notice.CutOff)[0].Text
		if hours != c.hours || !strings.Contains(note, " 1 job ") || !strings.Contains(note, " "+c.cut+" ") {
			t.Errorf("%s: the job runs for %gh, and the note is %q, want %+v", rules, hours, note, c)
		}
	}
}

func TestAJobWithoutAnEndKeepsItsRunTime(t *testing.T) {
	s := resolveWorkload(t, "until: 1d\nworkload: {jobs: [{id: a, gpus: 1, duration: 36500d}], rules: [{set: {durationFactor: 0.5, maxDuration: 8h}}]}\n")
	if got := s.Config.Job(0).Duration; got != workloads.MaxTime {
		t.Errorf("duration = %d, want no end", got)
	}
}

func TestARuleOnRunTimesSetsNothingElse(t *testing.T) {
	_, err := resolveText("cluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {jobs: [{id: a, gpus: 1, duration: 1h}], rules: [{set: {maxDuration: 8h, priority: 1}}]}\n")
	if err == nil {
		t.Error("a what-if is mixed with a fact")
	}
}

// The job has an attempt of 2h that is requeued, and one of 4h. Both lie within the period, so half the run time halves the use.
func TestTheRecordedUseShrinksWithEachAttempt(t *testing.T) {
	t.Chdir(t.TempDir())
	const log = `JobID|User|Submit|Start|End|State|AllocTRES
1|a|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T02:00:00|REQUEUED|gres/gpu=8,node=1
1|a|2026-03-02T02:00:00|2026-03-02T03:00:00|2026-03-02T07:00:00|COMPLETED|gres/gpu=8,node=1
2|a|2026-03-02T08:00:00|2026-03-02T08:00:00|2026-03-02T10:00:00|COMPLETED|gres/gpu=8,node=1
3|b|2026-03-02T20:00:00|2026-03-02T22:00:00|2026-03-02T23:00:00|COMPLETED|gres/gpu=1,node=1
`
	if err := os.WriteFile("log.txt", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	use := func(rules string) float64 {
		return hardware.Of(resolveWorkload(t, "workload: {trace: log.txt, rules: ["+rules+"]}\n").Config).Use.GPUs
	}

	half, whole := use("{set: {durationFactor: 0.5}}"), use("")
	if whole == 0 || math.Abs(half/whole-0.5) > 0.02 {
		t.Errorf("use = %g at half the run time, and %g as logged", half, whole)
	}
}
