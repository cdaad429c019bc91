package sim

import "github.com/gangplan/gangplan/workloads"

// This file finds room for a job whose policy keeps all its PodSets, and the pods that it has, in one domain.

// groupingBinder is a Binder that applies a topology request to a whole job, as to a PodGroup.
type groupingBinder interface {
	// GroupLevel returns the level of the domain that must have room for the job's whole barrier, gated or not. It is
	// -1 for the cluster.
	GroupLevel(v View, job int32) (level int32, ok bool)
}

func (e *Engine) groupLevel(j int32) (level int32, ok bool) {
	b, groups := e.policy.Binder.(groupingBinder)
	if !groups {
		return 0, false
	}
	return b.GroupLevel(e.tx.View, j)
}

// someNodeOf returns the node of a bound pod of a job, or -1.
func (e *Engine) someNodeOf(j int32) int32 {
	jb := &e.jobs[j]
	for id := jb.podBase; jb.state == Admitted && id < jb.podBase+jb.slots; id++ {
		if pd := e.pods.At(id); pd.node >= 0 && !pd.done {
			return pd.node
		}
	}
	return -1
}

// placeGroup is place within one domain of a level.
func (p *rentalPlan) placeGroup(e *Engine, j, level int32, whole bool) (complete bool) {
	c, jb, node := e.cfg.Cluster, &e.jobs[j], e.someNodeOf(j)
	isWorkDone := jb.roles != nil && jb.roles.workDone
	search := roomSearch{e: e, whole: whole, ahead: node < 0 && !isWorkDone}
	isPlain := node < 0 && jb.sets == 1 && e.spec(jb.setBase).Topology.Mode == workloads.TopologyRequired
	if level < 0 || isPlain { // placeByTopology is faster, and serves a job node by node
		return search.placeJob(j)
	}
	search.confined = true
	if node >= 0 {
		search.domain = c.DomainOf(node, level)
		return search.placeJob(j)
	}

	// Take the first domain that needs the fewest further nodes, so that the next plan finds the same one.
	p.needsRack = p.needsRack || level == c.HostLevel()-1
	best, fewestLaunched, fewestComing := int32(-1), 0, 0
	_, comingBefore := e.rented.plannedNodes()
	for d, last := c.DomainsAt(level); d < last; d++ {
		search.domain = d
		fits := search.placeJob(j)
		launched, coming := e.rented.plannedNodes()
		if fits && coming == comingBefore {
			return true
		}
		needsFewer := launched < fewestLaunched || launched == fewestLaunched && coming < fewestComing
		if fits && (best < 0 || needsFewer) {
			best, fewestLaunched, fewestComing = d, launched, coming
		}
		p.unbook(0)
	}
	search.domain = best
	return best >= 0 && search.placeJob(j)
}

// plannedNodes counts the nodes that the plan launches, and the booked ones that have yet to boot, which include them.
func (r *rentedPools) plannedNodes() (launched, coming int) {
	for i := range r.pools {
		launched += len(r.pools[i].toLaunch)
		coming += r.pools[i].taken
	}
	return launched, coming
}

// placeInDomain returns the number of pods for which the domain of a confined search has no room.
func (s *roomSearch) placeInDomain(pods int64) int64 {
	if d := &s.e.cfg.Cluster.Domains[s.domain]; s.e.rented.isRented(d.First) {
		return s.onRented(nodeRange{d.First, d.Last}, pods)
	}
	for shape := range s.e.shapesOf(s.set) {
		pods = s.onOwned(shape, s.domain, s.domain+1, pods)
	}
	return pods
}
