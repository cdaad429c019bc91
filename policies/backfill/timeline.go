package backfill

import (
	"iter"
	"slices"

	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// timelines holds the planned use of each node as its changes over time, and knows which nodes were
// edited last.
type timelines struct {
	steps [][]step // by node, in order of time

	edits   int64
	history []edit // by node, and then the head of the list

	logged [len(followedPlanes)]int // positions in the engine's logs
}

// step is a change of a node's use. It is never zero, so a job that follows an equal one makes none.
type step struct {
	at   int64
	rise topology.Resources
}

// edit is a node's place in a circular list of all nodes by their last edits.
type edit struct {
	number       int64
	older, newer int32
}

// followedPlanes log the nodes that become unschedulable or suit other pods. The engine signals
// neither a cordon nor a change of filters.
var followedPlanes = [...]sim.Plane{sim.Vacant, sim.Empty}

func newTimelines(nodes int) timelines {
	t := timelines{steps: make([][]step, nodes), history: make([]edit, nodes+1), edits: 1, logged: [...]int{-1, -1}}
	for i := range nodes + 1 {
		t.history[i] = edit{number: 1, older: int32((i + nodes) % (nodes + 1)), newer: int32((i + 1) % (nodes + 1))}
	}
	return t
}

// record adds an allocation, or removes it if sign is -1.
func (t *timelines) record(a *allocation, sign int64) {
	for _, pt := range a.parts {
		request, pods := &a.class.sets[pt.set].Request, sign*int64(pt.pods)
		t.addStep(pt.node, a.from, request, pods)
		t.addStep(pt.node, a.to, request, -pods)
		t.touch(pt.node)
	}
}

// addStep raises the use of a node by some pods from a time on.
func (t *timelines) addStep(node int32, at int64, request *topology.Resources, pods int64) {
	steps, i := t.steps[node], 0
	for i < len(steps) && steps[i].at < at {
		i++
	}
	if i == len(steps) || steps[i].at > at {
		steps = slices.Insert(steps, i, step{at: at})
	}
	rise, isZero := &steps[i].rise, true
	for r := range rise {
		rise[r] += pods * request[r]
		isZero = isZero && rise[r] == 0
	}
	if isZero {
		steps = slices.Delete(steps, i, i+1)
	}
	t.steps[node] = steps
}

// followEngine counts a node as edited if the engine has changed which pods it takes.
func (t *timelines) followEngine(v sim.View) {
	for i, plane := range followedPlanes {
		batch.EachChanged(v, plane, &t.logged[i], t.touch)
	}
}

// touch makes a node the last one edited.
func (t *timelines) touch(node int32) {
	h, head := t.history, int32(len(t.steps))
	h[h[node].older].newer = h[node].newer
	h[h[node].newer].older = h[node].older
	t.edits++
	h[node] = edit{number: t.edits, older: h[head].older, newer: head}
	h[h[head].older].newer = node
	h[head].older = node
}

// editedAfter yields each node once that has an edit after the given number of edits. With 0 it
// yields all nodes.
func (t *timelines) editedAfter(edits int64) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		head := int32(len(t.steps))
		for node := t.history[head].older; node != head && t.history[node].number > edits; node = t.history[node].older {
			if !yield(node) {
				return
			}
		}
	}
}
