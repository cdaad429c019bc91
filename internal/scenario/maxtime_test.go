package scenario

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

const oneLongJob = "cluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {jobs: [{id: j, gpus: 8, duration: 3d, requestedTime: 4d}]}\n"

func TestACapMustLeaveTimeToWork(t *testing.T) {
	for fields, want := range map[string]string{
		"maxTime: 20m":                  "over twice the restartTime of 10m",
		"maxTime: 2h\nrestartTime: 1h":  "over twice the restartTime of 1h",
		"maxTime: 24\nrestartTime: 0s":  "a number without a unit is seconds",
		"maxTime: -1h":                  "maxTime",
		"maxTime: soon":                 "maxTime",
		"maxTime: 2h\nrestartTime: -1m": "restartTime",
	} {
		if _, err := resolveText(oneLongJob + fields); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error = %v, want one with %q", fields, err, want)
		}
	}
}

func TestOnlyACapChangesTheScenario(t *testing.T) {
	plain := mustResolve(t, oneLongJob)
	capped := mustResolve(t, oneLongJob+"maxTime: 21m")
	if capped.Hash() == plain.Hash() || !capped.Assumptions.Has(notice.WhatIfTerms) {
		t.Errorf("a cap keeps the hash, or its terms are not among the assumptions %v", capped.Assumptions)
	}
	if mustResolve(t, oneLongJob+"restartTime: 1h").Hash() != plain.Hash() {
		t.Error("a restartTime without a cap changes the hash")
	}
}

func TestAPartitionThatRefusesLongJobsPointsToTheCap(t *testing.T) {
	for limit, want := range map[string]bool{"1d": true, "5d": false} {
		s := mustResolve(t, oneLongJob+"policies: [slurm]\nslurm: {partitions: [{name: p, default: true, maxTime: "+limit+"}]}")
		if got := strings.Contains(strings.Join(s.Warnings.Strings(), " "), "--set maxTime=TIME, and lift"); got != want {
			t.Errorf("with a limit of %s, the warnings are %v", limit, s.Warnings)
		}
	}
}
