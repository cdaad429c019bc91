package watch

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// orphans tracks pods on lost nodes. No kubelet reports their termination, so they stay bound until
// the node returns or, if the Node is deleted, until pod garbage collection.
type orphans struct {
	next  int            // index of the next action
	nodes map[int32]bool // lost
	ends  []collection   // sorted by time
}

// collection is the removal of a job's n orphaned pods from a node.
type collection struct {
	at      int64
	job     int
	node, n int32
}

// advance applies the actions and collections up to a time.
func (o *observer) advance(to int64) {
	for {
		act, end := int64(sim.Never), int64(sim.Never)
		if o.lost.next < len(o.cfg.Actions) {
			act = o.cfg.Actions[o.lost.next].Time
		}
		if len(o.lost.ends) > 0 {
			end = o.lost.ends[0].at
		}
		switch {
		case min(act, end) > to:
			o.now = max(o.now, to)
			return
		case end < act:
			o.collect(o.lost.ends[0])
			o.lost.ends = o.lost.ends[1:]
		default:
			o.act(&o.cfg.Actions[o.lost.next])
			o.lost.next++
		}
	}
}

func (o *observer) collect(c collection) {
	jb := &o.jobs[c.job]
	jb.on[c.node] -= c.n
	for range c.n {
		jb.step(c.at, -1)
	}
}

// act tracks node losses and user deactivations.
func (o *observer) act(a *sim.Action) {
	switch a.Do {
	case sim.DoDeactivate:
		if jb := &o.jobs[a.Job]; !jb.deactivated {
			jb.byUser = true
		}
		return
	case sim.DoActivate:
		if jb := &o.jobs[a.Job]; jb.byUser { // a job that Kueue deactivated stays inactive
			jb.byUser, jb.deactivated = false, false
		}
		return
	}
	node := a.Node
	if node < 0 && a.Job >= 0 {
		node = o.lastNode(a.Job, a.Rank)
	}
	if node < 0 {
		return
	}
	switch a.Do {
	case sim.DoDown, sim.DoUnreachable, sim.DoDelete, sim.DoRetire:
		if a.Do == sim.DoDelete || a.Do == sim.DoRetire {
			o.collectLater(node, a.Time+o.cfg.Timing.PodGC)
		}
		if o.lost.nodes == nil {
			o.lost.nodes = map[int32]bool{}
		}
		o.lost.nodes[node] = true
	case sim.DoUp, sim.DoAdd:
		if o.lost.nodes[node] {
			delete(o.lost.nodes, node)
			o.lost.ends = slices.DeleteFunc(o.lost.ends, func(c collection) bool { return c.node == node })
			for j := range o.jobs {
				o.collect(collection{a.Time, j, node, o.jobs[j].on[node]})
			}
		}
	}
}

// collectLater schedules garbage collection of the pods on a deleted node.
func (o *observer) collectLater(node int32, at int64) {
	for j := range o.jobs {
		if n := o.jobs[j].on[node]; n > 0 {
			o.lost.ends = append(o.lost.ends, collection{at, j, node, n})
		}
	}
}

// lastNode returns the node to which a pod was last bound, or -1.
func (o *observer) lastNode(j, rank int32) int32 {
	if node, ok := o.jobs[j].place[rank]; ok {
		return node
	}
	return -1
}
