package verify

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// binderProfiles are the policy's names of the recorded profiles.
var binderProfiles = map[string]string{"default": "spread", "most-allocated-gpu": "pack"}

// inspectedBinder is the Binder of the policies; see policies/kubescheduler.
type inspectedBinder interface {
	sim.Binder
	Scores(v sim.View, pod int32) []plugins.Candidate
}

// checkBinder gives the pod to the per-pod policy in the engine. The two ways to break ties
// search the nodes differently, so both are run.
func (c *kubeCase) checkBinder() (Outcome, error) {
	cfg, err := c.config()
	if err != nil {
		return Outcome{}, err
	}
	want := c.Expected.totals()
	for _, ties := range []string{"first", "random"} {
		p := newPolicy("per-pod",
			map[string]string{"profile": binderProfiles[c.Profile], "ties": ties, "sampling": "off"})
		run := &binderRun{inspectedBinder: p.Binder.(inspectedBinder), nodes: c.Nodes}
		p.Binder = run
		if _, err := runToEnd(cfg, p, nil); err != nil {
			return Outcome{}, err
		}
		if run.totals == nil || !maps.Equal(want, run.totals) {
			return Outcome{ID: c.ID, Verdict: Outside, Want: want, Got: run.totals,
				Reason: "the Binder has other feasible nodes or totals"}, nil
		}
		best := c.Expected.Best
		if !run.overcommitted && !slices.Contains(best, run.bound) && (len(best) > 0 || run.bound != "") {
			return Outcome{ID: c.ID, Verdict: Outside, Want: best, Got: run.bound,
				Reason: "the pod is not bound to one of the best nodes"}, nil
		}
	}
	return Outcome{ID: c.ID, Verdict: Equal}, nil
}

// totals are the scores of the feasible nodes, without TaintToleration if all have the same.
func (a *kubeAnswer) totals() map[string]int64 {
	plugin := plugins.TaintToleration.String()
	distinct, totals := map[int64]bool{}, map[string]int64{}
	for _, s := range a.Scores {
		distinct[s.Plugins[plugin]] = true
	}
	for name, s := range a.Scores {
		if totals[name] = s.Total; len(distinct) == 1 {
			totals[name] -= s.Plugins[plugin]
		}
	}
	return totals
}

// config is a run in which the pod arrives after the unschedulable nodes were cordoned.
func (c *kubeCase) config() (*sim.Config, error) {
	var nodes []topology.Node
	var cordons []sim.Action
	for i, n := range c.Nodes {
		nodes = append(nodes, topology.Node{Name: n.Name, Allocatable: n.load().Offers, Taints: n.taints()})
		if n.Unschedulable {
			cordons = append(cordons, sim.Action{Do: sim.DoCordon, Node: int32(i), Job: -1})
		}
	}
	cluster, err := topology.Build([]string{"host"}, nodes)
	if err != nil {
		return nil, err
	}
	cfg := unlimitedConfig(cluster)
	cfg.Actions, cfg.Until = cordons, 1
	cfg.Jobs = []workloads.Job{{ID: "pod", Submit: 1, Duration: int64(forever),
		PodSets: []workloads.PodSet{{Count: 1, Request: c.Pod.resources(1)}}}}
	return cfg, nil
}

// binderRun gives the Binder one cycle, with the recorded pods on the nodes.
type binderRun struct {
	inspectedBinder
	nodes  []kubeNode
	totals map[string]int64
	bound  string
	// overcommitted says that a feasible node holds more than it has of another resource. No
	// simulation gets there and the engine refuses to bind, so only the totals are compared.
	overcommitted bool
}

func (r *binderRun) Cycle(tx *sim.Tx) bool {
	if tx.State(0) != sim.Admitted || r.totals != nil {
		return false
	}
	r.occupy(tx, 1)
	defer r.occupy(tx, -1)
	r.totals = map[string]int64{}
	for _, c := range r.Scores(tx.View, 0) {
		r.totals[r.nodes[c.Node].Name] = c.Rating
		load := r.nodes[c.Node].load()
		r.overcommitted = r.overcommitted || !load.Real.FitsIn(&load.Offers)
	}
	return !r.overcommitted && r.inspectedBinder.Cycle(tx)
}

func (r *binderRun) Signals(batch []sim.Signal) {
	for _, s := range batch {
		if s.Kind == sim.PodBound {
			r.bound = r.nodes[s.Place].Name
		}
	}
	r.inspectedBinder.Signals(batch)
}

func (r *binderRun) occupy(tx *sim.Tx, sign int64) {
	for i := range r.nodes {
		for _, pod := range r.nodes[i].Existing {
			tx.SimulateUsage(sim.Physical, tx.Cluster().HostDomain(int32(i)), pod.resources(1).Times(sign))
		}
	}
}
