package volcano_test

import (
	"fmt"
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies/volcano"
	"github.com/gangplan/gangplan/sim"
)

func TestRememberingFullQueuesChangesNoResult(t *testing.T) {
	const site = `apiVersion: gangplan/v1
kind: Scenario
seed: %d
cluster: {synthetic: {racks: 1, hosts: 4, gpus: 8}}
queues: [{name: a, cohort: ab, quota: {gpu: 8}}, {name: b, cohort: ab, quota: {gpu: 8}}, {name: c, quota: {gpu: 12}}]
failures: {meanUptime: 10h, meanRepair: 2h}
events: [{at: 150m, do: setQuota, queue: c, quota: {gpu: 24}}]
policies: [{name: volcano, %s}]
workload:
  jobs:
  - {id: a, queue: a, count: 20, gpus: 8, submitEvery: 17m, duration: 2h}
  - {id: b, queue: b, count: 20, gpus: 4, submitEvery: 23m, duration: 3h}
  - {id: c, queue: c, count: 20, gpus: 8, submitEvery: 29m, duration: 4h}
`
	for _, settings := range []string{"", "tiers: 'priority, gang; predicates, capacity(enableHierarchy=true)'"} {
		for seed := range 5 {
			f, err := file.Parse("case.yaml", fmt.Appendf(nil, site, seed+1, settings))
			if err != nil {
				t.Fatal(err)
			}
			s, err := scenario.Resolve(f, ".")
			if err != nil {
				t.Fatal(err)
			}
			got, want := runForgetting(t, s, false), runForgetting(t, s, true)
			if got.Digest != want.Digest || !reflect.DeepEqual(got.Books, want.Books) {
				t.Errorf("seed %d with {%s}: the digest or the ledger is not that of testing every queue", seed+1, settings)
			}
		}
	}
}

func runForgetting(t *testing.T, s *scenario.Scenario, forgets bool) *sim.Result {
	policy := s.Policies[0].Declaration.New(s.Policies[0].Params)
	e, err := sim.New(s.Config, policy, nil)
	if err != nil {
		t.Fatal(err)
	}
	for e.Step() {
		if forgets {
			volcano.ForgetFullQueues(policy.Binder)
		}
	}
	return e.Run()
}
