package policytest

import (
	"cmp"
	"fmt"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// Check runs a new policy twice on each configuration, or on 50 small seeded ones if none is given.
// These have racks, two queues in a cohort, priorities, node failures, warm starts and both
// timings. The test fails at the first configuration on which
//   - the ledger does not sum to capacity x time,
//   - the pods of a node request more than it has,
//   - the two runs differ in their digests or ledgers, or
//   - the policy panics, misuses its transaction or never ends its cycles.
//
// It also fails if the policy starts no job on any of them.
//
// Every instant costs a pass over all pods, so keep the configurations small.
func Check(t testing.TB, newPolicy func() sim.Policy, configs ...*sim.Config) {
	t.Helper()
	if len(configs) == 0 {
		for seed := range uint64(50) {
			configs = append(configs, randomConfig(seed))
		}
	}
	started := false
	for i, cfg := range configs {
		first, err := run(cfg, newPolicy)
		if err == nil {
			err = check(cfg, newPolicy, first)
		}
		if err != nil {
			t.Errorf("policytest: configuration %d: %v", i, err)
			return
		}
		started = started || startsJob(first)
	}
	if !started {
		t.Errorf("policytest: the policy starts no job on any of the %d configurations", len(configs))
	}
}

// startsJob leaves out the running jobs of a warm start, which no hook can hold.
func startsJob(r *sim.Result) bool {
	for j := range r.NumJobs() {
		if row := r.Row(j); row.FirstStart >= 0 && !row.Carried {
			return true
		}
	}
	return false
}

func check(cfg *sim.Config, newPolicy func() sim.Policy, first *sim.Result) error {
	second, err := run(cfg, newPolicy)
	if err != nil {
		return err
	}
	if first.Digest != second.Digest || first.Window != second.Window {
		return fmt.Errorf("not deterministic: two runs differ (digests %016x and %016x)", first.Digest, second.Digest)
	}
	for m, milli := range cfg.Cluster.GPUsByModel() {
		var got, want ledger.Uint128
		want.AddProduct(uint64(milli), uint64(first.End))
		for a := range ledger.Account(ledger.Slots) {
			got.Add(first.Books.Sum(m, a))
		}
		if got != want {
			return fmt.Errorf("the ledger of GPU model %q does not sum to capacity x time", cfg.Cluster.Models[m])
		}
	}
	return nil
}

func run(cfg *sim.Config, newPolicy func() sim.Policy) (_ *sim.Result, err error) {
	var view *sim.View
	defer func() {
		if r := recover(); r != nil {
			err = describePanic(r, view)
		}
	}()
	e, err := sim.New(cfg, newPolicy(), nil)
	if err != nil {
		return nil, err
	}
	v, _ := e.Inspect()
	view = &v
	for e.Step() {
		if err := checkNodes(v); err != nil {
			return nil, err
		}
	}
	return e.Finish(), nil
}

// describePanic must be called during the panic. The view is nil if the run has not begun.
func describePanic(panicked any, view *sim.View) error {
	var running extension.Call
	var at time.Duration
	if view != nil {
		running = extension.LogOf(*view).Running
		at = time.Duration(view.Now())
	}
	return fmt.Errorf("%s: panic, %v into the run: %v", cmp.Or(extension.Blame(panicked, running), "gangplan"), at, panicked)
}

// checkNodes sums the pods of each node, and so does not rely on the engine's free resources.
func checkNodes(v sim.View) error {
	nodes := v.Cluster().Nodes
	used := make([]topology.Resources, len(nodes))
	v.EachTerminating(func(p *sim.TerminatingPod) { used[p.Node] = used[p.Node].Plus(p.Request) })
	for pod := range int32(v.Pods()) {
		if n := v.NodeOf(pod); n >= 0 {
			used[n] = used[n].Plus(*v.PodRequest(v.SetOf(pod)))
		}
	}
	for n := range nodes {
		if !used[n].FitsIn(&nodes[n].Allocatable) {
			return fmt.Errorf("node %s is oversubscribed at %v: pods request %v of %v",
				nodes[n].Name, time.Duration(v.Now()), used[n], nodes[n].Allocatable)
		}
	}
	return nil
}
