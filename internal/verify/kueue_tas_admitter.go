package verify

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// checkAdmitter submits the workload to the gang-topology policy in the engine, which searches
// the capacity index instead of a list of leaves, and compares the leaf of every pod.
func (w *tasWorld) checkAdmitter(c *tasCluster, requests []tasRequest, recorded *tasAnswer) (Outcome, error) {
	job := workloads.Job{ID: c.ID, Submit: 1, Duration: int64(forever)}
	for i := range requests {
		set, err := requests[i].podSet()
		if err != nil {
			return Outcome{}, err
		}
		job.PodSets = append(job.PodSets, set)
	}
	cfg := unlimitedConfig(w.cluster)
	cfg.Jobs, cfg.Until = []workloads.Job{job}, 1
	for n, down := range w.down {
		if down {
			cfg.Actions = append(cfg.Actions, sim.Action{Do: sim.DoDown, Node: int32(n), Job: -1})
		}
	}
	params := map[string]string{"version": w.preset.Name, "leaf": w.cluster.Levels[w.leaf],
		"gates": fmt.Sprintf("TASMultiLayerTopology=%t,TASBalancedPlacement=%t,TASProfileMixed=%t",
			w.preset.MultiLayer, w.preset.Balanced, w.preset.Mixed)}
	p := newPolicy("gang-topology", params)
	run := &tasRun{Admitter: p.Admitter, world: w}
	p.Admitter, p.Binder = run, noBinder{}
	if _, err := runToEnd(cfg, p, nil); err != nil {
		return Outcome{}, err
	}
	want, note := recorded.leaves(), ""
	unplaced := func(set tasPodSet) bool { return len(set.Domains) == 0 }
	if recorded.Fits && (len(want) != int(job.Pods()) || slices.ContainsFunc(recorded.PodSets, unplaced)) {
		want, note = nil, "Kueue's assignment lacks pods; the search agrees, and simulations keep the job queued"
	}
	if !slices.Equal(want, run.leaves) {
		return Outcome{ID: c.ID, Verdict: Outside, Want: want, Got: run.leaves,
			Reason: "the Admitter assigns the pods to other leaves"}, nil
	}
	return Outcome{ID: c.ID, Verdict: Equal, Reason: note}, nil
}

// leaves lists the leaf of every pod, in rank order.
func (a *tasAnswer) leaves() (list []string) {
	for _, set := range a.PodSets {
		for _, d := range set.Domains {
			for range d.Count {
				list = append(list, strings.Join(d.Values, "/"))
			}
		}
	}
	return list
}

func (r *tasRequest) podSet() (workloads.PodSet, error) {
	filter, err := r.filter()
	if err != nil {
		return workloads.PodSet{}, err
	}
	request, err := r.topology()
	request.Group = r.Group
	return workloads.PodSet{Name: r.Name, Count: r.Count, Request: podOf(r), Topology: request,
		NodeSelector: filter.Selector, Tolerations: filter.Tolerations,
		NodeAffinity: filter.Affinity}, err
}

// tasRun gives the Admitter its cycles with the recorded usage on the leaves.
type tasRun struct {
	sim.Admitter
	world  *tasWorld
	leaves []string // by pod; nil if the job was not admitted
}

func (r *tasRun) Cycle(tx *sim.Tx) bool {
	if tx.Now() == 0 || tx.State(0) != sim.Queued {
		return false
	}
	r.occupy(tx, 1)
	defer r.occupy(tx, -1)
	if r.Admitter.Cycle(tx); tx.State(0) != sim.Admitted {
		return false
	}
	for pod := range int32(tx.Pods()) {
		leaf := tx.Pin(pod)
		if domain := tx.Within(pod); domain >= 0 {
			leaf = domain - tx.Cluster().LevelStart[r.world.leaf]
		}
		r.leaves = append(r.leaves, strings.Join(r.world.values(leaf), "/"))
	}
	return false
}

func (r *tasRun) occupy(tx *sim.Tx, sign int64) {
	w := r.world
	for n, free := range w.free {
		used := free.Times(-1)
		if !w.down[n] {
			used = used.Plus(w.cluster.Nodes[n].Allocatable)
		}
		tx.SimulateUsage(sim.Assigned, w.cluster.DomainOf(int32(n), w.leaf), used.Times(sign))
	}
}
