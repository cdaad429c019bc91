package policytest

import (
	"fmt"
	"testing"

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
//   - the policy panics or misuses its transaction.
//
// Every instant costs a pass over all pods, so keep the configurations small.
func Check(t testing.TB, newPolicy func() sim.Policy, configs ...*sim.Config) {
	t.Helper()
	if len(configs) == 0 {
		for seed := range uint64(50) {
			configs = append(configs, randomConfig(seed))
		}
	}
	for i, cfg := range configs {
		if err := check(cfg, newPolicy); err != nil {
			t.Errorf("policytest: configuration %d: %v", i, err)
			return
		}
	}
}

func check(cfg *sim.Config, newPolicy func() sim.Policy) error {
	first, err := run(cfg, newPolicy())
	if err != nil {
		return err
	}
	second, err := run(cfg, newPolicy())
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

// viewer is a Binder that keeps the View of its run.
type viewer struct {
	sim.Binder
	view sim.View
}

func (b *viewer) Reset(v sim.View) {
	b.view = v
	b.Binder.Reset(v)
}

func run(cfg *sim.Config, p sim.Policy) (_ *sim.Result, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic: %v", r)
		}
	}()
	binder := &viewer{Binder: p.Binder}
	p.Binder = binder
	e, err := sim.New(cfg, p, nil)
	for err == nil && e.Step() {
		err = checkNodes(binder.view)
	}
	if err != nil {
		return nil, err
	}
	return e.Finish(), nil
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
			return fmt.Errorf("node %s is oversubscribed at %d ns: pods request %v of %v",
				nodes[n].Name, v.Now(), used[n], nodes[n].Allocatable)
		}
	}
	return nil
}
