package sim

import (
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
)

// fitsEmpty reports whether a job may fit the empty cluster. It returns false only if one PodSet or
// the total request does not fit, because packing PodSets together is too costly to decide at
// submission. Answers are cached by job shape.
func (e *Engine) fitsEmpty(j int32) bool {
	key := e.jobShape(j)
	fit, known := e.fitKnown[key]
	if !known {
		fit = e.mayFit(j)
		e.fitKnown[key] = fit
	}
	return fit
}

func (e *Engine) mayFit(j int32) bool {
	jb := &e.jobs[j]
	var need topology.Resources
	for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
		if !e.placeEmpty(s) {
			return false
		}
		need = need.Plus(e.sets[s].request.Times(int64(e.sets[s].min)))
	}
	capacity := e.capacityFor(j)
	return need.FitsIn(&capacity)
}

// capacityFor sums the nodes that are eligible for some pod of the job.
func (e *Engine) capacityFor(j int32) topology.Resources {
	jb := &e.jobs[j]
	first, last := int32(len(e.cfg.Cluster.Nodes)), int32(0)
	for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
		from, to := e.eligibleRange(s)
		first, last = min(first, from), max(last, to)
	}

	var sum topology.Resources
	for n := first; n < last; n++ {
		for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
			if e.eligible(s, n) {
				sum = sum.Plus(e.cfg.Cluster.Nodes[n].Allocatable)
				break
			}
		}
	}
	return sum
}

// eligible reports whether a node counts towards the room that a PodSet can ever have. A spare adds none.
func (e *Engine) eligible(s, node int32) bool {
	st := &e.sets[s]
	if e.nodes.status[node].spare && st.pinned != node {
		return false
	}
	m := e.cfg.Cluster.Nodes[node].Model
	return e.offered(st, node) && (st.pinned < 0 || st.pinned == node) && (st.models == 0 || m >= 0 && st.models>>m&1 == 1)
}

// placeEmpty reports whether the minimum count of a PodSet fits the empty cluster.
func (e *Engine) placeEmpty(s int32) bool {
	pods := e.fewestAtOnce(s)
	return e.emptyRoom(s, pods) >= pods
}

func (e *Engine) fewestAtOnce(s int32) int64 {
	st := &e.sets[s]
	if e.spec(s).Role.IsTask() {
		return int64(podsets.FewestAtOnce(e.template(st.job), int(s-e.jobs[st.job].setBase)))
	}
	return int64(st.min)
}

// emptyRoom counts the pods of a PodSet that fit the empty cluster, until it has found enough.
func (e *Engine) emptyRoom(s int32, enough int64) (room int64) {
	st := &e.sets[s]
	for n, last := e.eligibleRange(s); n < last && room < enough; n++ {
		if e.eligible(s, n) {
			room += min(enough, st.mostPerNode(), st.request.CountIn(&e.cfg.Cluster.Nodes[n].Allocatable), e.extendedRoom(Empty, n, st.extended))
		}
	}
	return room
}

// eligibleRange bounds the nodes that are eligible for a PodSet; last is excluded. A restored moment pins every running
// pod, so a search of all nodes for each would take quadratic time.
func (e *Engine) eligibleRange(s int32) (first, last int32) {
	if pinned := e.sets[s].pinned; pinned >= 0 {
		return pinned, pinned + 1
	}
	return 0, int32(len(e.cfg.Cluster.Nodes))
}

// jobShape hashes what decides whether a job fits: shapes, counts and pins of its
// PodSets.
func (e *Engine) jobShape(j int32) uint64 {
	jb := &e.jobs[j]
	h := uint64(jb.sets)
	if e.choices != nil {
		h = mix(h ^ uint64(jb.queue))
	}
	for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
		st := &e.sets[s]
		h = mix(h ^ uint64(st.shape))
		h = mix(h ^ uint64(st.count))
		h = mix(h ^ uint64(st.min))
		h = mix(h ^ uint64(st.pinned+1))
		if e.spec(s).Role.IsTask() {
			h = mix(h ^ uint64(e.fewestAtOnce(s)))
		}
		h = mix(h ^ st.tainted)
		h = mix(h ^ st.mismatched)
		for _, choice := range st.suited {
			h = mix(h ^ uint64(choice))
		}
	}
	return h
}
