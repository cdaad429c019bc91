package scenario

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

const queuesAndJob = `queues: [{name: a, quota: {gpu: 64}}, {name: b, unlimited: true}]
workload: {jobs: [{id: j, queue: a, gpus: 8, submit: 2d, duration: 9d}]}
`

func TestAShortNameEqualsItsLongForm(t *testing.T) {
	const jobs = "workload:\n  jobs: [{id: j, queue: a, gpus: 8, submit: 2d, duration: 9d}]\n"
	const sharing = "queues: [{name: a, cohort: shared, quota: {gpu: 64}}, {name: b, cohort: shared, unlimited: true, quota: {gpu: 192}}]\n"
	const costly = "  rules:\n  - set: {checkpoint: {interval: 9h, cost: 5m}}\n"
	for _, c := range []struct {
		short, long string
		assumes     bool
	}{
		{jobs + "outage: rack-0@3d+1d", jobs + "events: [{at: 3d, do: down, domain: rack-0, for: 1d}]", false},
		{jobs + "outage: 32@3d+1d", jobs + "outage: rack-0@3d+1d", false},
		{jobs + "mtbf: 50d", jobs + "failures: {meanUptime: 50d, meanRepair: 1d}", true},
		{jobs + "mtbf: 50d\nmttr: 2h", jobs + "failures: {meanUptime: 50d, meanRepair: 2h}", false},
		{jobs + "mtbf: 50d\nfailures: {meanUptime: 9d, meanRepair: 3h}", jobs + "failures: {meanUptime: 50d, meanRepair: 3h}", false},
		{jobs + "mttr: 2h", jobs, false},
		{jobs + "checkpoint: 1h", jobs + "  rules: [{set: {checkpoint: {interval: 1h, cost: 1m}}}]", true},
		{jobs + costly + "checkpoint: 1h", jobs + costly + "  - set: {checkpoint: {interval: 1h, cost: 5m}}", false},
		{queuesAndJob + "borrowing: true", sharing + jobs, false},
		{sharing + jobs + "borrowing: false", queuesAndJob, false},
	} {
		short := resolveWorkload(t, c.short)
		if short.Hash() != resolveWorkload(t, c.long).Hash() {
			t.Errorf("%s\nis not\n%s", c.short, c.long)
		}
		if got := short.Assumptions.Has(notice.WhatIfTerms); got != c.assumes {
			t.Errorf("%s\nnames an assumption: %v, want %v", c.short, got, c.assumes)
		}
	}
}

func TestAnImpossibleOutageIsRefused(t *testing.T) {
	s := resolveWorkload(t, queuesAndJob)
	for _, outage := range []string{"rack-0", "rack-0@3d", "rack-0@3d+0", "rack-0@x+1d", "rack-7@3d+1d", "33@3d+1d", "0@3d+1d", "4@12d+1d", "4@0d+1d"} {
		f := new(*s.Parsed())
		f.Outage = outage
		_, err := s.WithFile(f)
		refusals, _ := errors.AsType[decode.Errors](err)
		if len(refusals) != 1 || !strings.HasPrefix(refusals[0].Field, "outage") {
			t.Errorf("%s: error = %v, want one of the field outage", outage, err)
		}
	}
}

func TestOnlyStartsDuringAnOutageContradictIt(t *testing.T) {
	// 16 of 24 GPUs start at hour 10 and run for 10 hours.
	dir := t.TempDir()
	const log = "submit_seconds,recorded_wait_seconds,duration_seconds,gpus\n0,36000,36000,8\n0,36000,36000,8\n90000,0,60,1\n"
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	const site = "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {racks: 3, hosts: 1, gpus: 8}}, workload: {trace: jobs.csv}, " +
		"events: [{at: 1h, do: retire, domain: rack-2}, %s]}"

	for events, want := range map[string]bool{
		"": false,
		"{at: 9h, do: down, domain: rack-0, for: 2h}":                          true,
		"{at: 9h, do: down, domain: rack-2, for: 2h}":                          false,
		"{at: 11h, do: cordon, domain: rack-0, for: 2h}":                       false,
		"{at: 9h, do: down, domain: rack-0, for: 1h}":                          false,
		"{at: 2h, do: down, domain: rack-0}":                                   true,
		"{at: 2h, do: down, domain: rack-0}, {at: 3h, do: up, domain: rack-0}": false,
		"{at: 2h, do: down, domain: rack-0, for: 1h, every: 4h}":               true,
		"{at: 2h, do: down, domain: rack-0, for: 1h, every: 4h, times: 2}":     false,
	} {
		f, err := file.Parse("test", fmt.Appendf(nil, site, events))
		if err != nil {
			t.Fatal(err)
		}
		s, err := Resolve(f, dir)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.LogContradictsEvents(); got != want {
			t.Errorf("%s: contradicted = %v, want %v", events, got, want)
		}
	}
}
