package kubescheduler

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// freeExtended returns a copy of a node's free extended resources, less the nominations that
// count against the current pod.
func (k *binder) freeExtended(node int32) topology.Vector {
	v := k.view
	free := slices.Clone(v.FreeExtended(sim.Physical, v.Cluster().HostDomain(node)))
	for _, n := range k.nominees[node] {
		if k.nominatedAhead(n, node) {
			free.Add(v.Extended(n.set), -1)
		}
	}
	return free
}

// extendedTrial adds extended resources to a preemption dry run.
type extendedTrial struct {
	plugins.Node
	view       sim.View
	want, free topology.Vector
}

func (k *binder) withExtended(trial plugins.Node, pod, node int32) plugins.Node {
	if want := k.view.Extended(k.view.SetOf(pod)); want != nil {
		return &extendedTrial{trial, k.view, want, k.freeExtended(node)}
	}
	return trial
}

func (t *extendedTrial) Take(v *plugins.Victim) {
	t.Node.Take(v)
	t.free.Add(t.view.Extended(t.view.SetOf(v.Pod)), 1)
}

func (t *extendedTrial) Return(v *plugins.Victim) {
	t.Node.Return(v)
	t.free.Add(t.view.Extended(t.view.SetOf(v.Pod)), -1)
}

func (t *extendedTrial) Holds() bool { return t.Node.Holds() && t.want.CountIn(t.free) > 0 }
