package sim

import (
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// extendedState counts the extended resources that some pod requests. They are kept apart from
// topology.Resources, so that a run without them pays one nil check per pod.
type extendedState struct {
	names    []string
	free     [numPlanes][]int64 // by domain and resource; above the host, the negated usage
	requests map[string]*extendedRequest
}

// extendedRequest is interned, so that equal requests share a pod shape.
type extendedRequest struct {
	amounts []int64 // by resource
	sliced  bool
}

func (w *clusterState) buildExtended() {
	x, c := &w.extended, w.cfg.Cluster
	requested := map[string]int64{}
	for job := range w.cfg.DistinctTemplates() {
		for s := range job.PodSets {
			if e := job.PodSets[s].Extended; e != nil {
				maps.Copy(requested, e)
			}
		}
	}
	if len(requested) == 0 {
		return
	}
	x.names, x.requests = slices.Sorted(maps.Keys(requested)), map[string]*extendedRequest{}
	for p := range numPlanes {
		x.free[p] = make([]int64, len(c.Domains)*len(x.names))
		for n := range c.Nodes {
			for r, name := range x.names {
				x.at(p, c.HostDomain(int32(n)))[r] = c.Nodes[n].Extended[name]
			}
		}
	}
}

func (x *extendedState) at(p Plane, domain int32) []int64 {
	return x.free[p][int(domain)*len(x.names):][:len(x.names)]
}

func (x *extendedState) intern(ps *workloads.PodSet) *extendedRequest {
	if len(ps.Extended) == 0 {
		return nil
	}
	r := &extendedRequest{sliced: ps.Sliced}
	for _, name := range x.names {
		r.amounts = append(r.amounts, ps.Extended[name])
	}
	key := fmt.Sprint(*r)
	if x.requests[key] == nil {
		x.requests[key] = r
	}
	return x.requests[key]
}

// extendedRoom returns how often a request, which may be nil, fits a node's extended resources.
func (w *clusterState) extendedRoom(p Plane, node int32, r *extendedRequest) int64 {
	if r == nil {
		return topology.NoLimit
	}
	return topology.Vector(r.amounts).CountIn(w.extended.at(p, w.cfg.Cluster.HostDomain(node)))
}

func (w *clusterState) takeExtended(p Plane, domain int32, st *set, pods int64) {
	if st.extended != nil {
		topology.Vector(w.extended.at(p, domain)).Add(st.extended.amounts, -pods)
	}
}

// takePod adds one pod of a PodSet to a node's usage in a plane, or removes them if by is -1.
func (w *clusterState) takePod(p Plane, node, set int32, by int64) {
	st := &w.sets[set]
	if st.extended != nil {
		w.takeExtended(p, w.cfg.Cluster.HostDomain(node), st, by)
	}
	w.take(p, node, &st.request, by)
	w.rented.notePod(w, p, st.job, node)
	if st.outsideTAS && p == Physical { // Kueue's snapshot subtracts such pods from their nodes
		w.takePod(Assigned, node, set, by)
	}
}

// ExtendedResources names the entries of the vectors of Extended and FreeExtended. Counts, Total
// and Room include these resources; Free, Used and PodRequest do not.
func (v View) ExtendedResources() []string { return v.e.extended.names }

// Extended returns the extended resources that one pod of a PodSet requests, or nil.
func (v View) Extended(set int32) topology.Vector {
	if r := v.e.sets[set].extended; r != nil {
		return r.amounts
	}
	return nil
}

// FreeExtended returns the unused extended resources of a host domain, even if its node is down.
// For a higher domain it returns the negated amounts that are assigned to the domain itself.
func (v View) FreeExtended(p Plane, domain int32) topology.Vector { return v.e.extended.at(p, domain) }

// ExtendedRoom returns how many pods of a PodSet a node has free extended resources for.
func (v View) ExtendedRoom(p Plane, node, set int32) int64 {
	return v.e.extendedRoom(p, node, v.e.sets[set].extended)
}

// SimulateExtended is SimulateUsage for the extended resources of some pods of a PodSet.
func (tx *Tx) SimulateExtended(p Plane, domain, set int32, pods int64) {
	if st := &tx.e.sets[set]; st.extended != nil {
		tx.e.takeExtended(p, domain, st, pods)
		tx.SimulateUsage(p, domain, topology.Resources{}) // reports the change to the index
	}
}

// ExtendedWeight returns the weight of an extended resource in admission fair sharing.
func (v View) ExtendedWeight(name string) float64 {
	if w, ok := v.e.cfg.ExtendedWeights[name]; ok {
		return w
	}
	return 1
}
