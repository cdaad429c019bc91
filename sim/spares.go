package sim

import (
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// SparePool keeps as many nodes in service as Nodes has, for as long as enough of Nodes and Spares
// are up. The others stand by and take no pods. A repaired node stands by until it is needed or the
// spare in its place is empty, so no job is moved. A node may be in one pool only.
type SparePool struct {
	Nodes, Spares []int32
}

// noPool is the position in Engine.pools of the nodes that have no spares.
const noPool = 0

type pool struct {
	spares  []int32
	standby []int32
	owed    int32 // regular nodes that are present, less the nodes in service
}

// nodeTally is what a node adds to its pool and to the count of nodes that are down.
type nodeTally struct{ down, owed int32 }

func (e *Engine) startSpares() {
	e.pools = make([]pool, 1, 1+len(e.cfg.Spares))
	for _, given := range e.cfg.Spares {
		id := int32(len(e.pools))
		e.pools = append(e.pools, pool{spares: given.Spares})
		for _, node := range slices.Concat(given.Nodes, given.Spares) {
			e.nodes.status[node].pool = id
		}
		for _, node := range given.Spares {
			e.nodes.status[node].spare = true
			e.setStandby(node, true)
		}
	}
}

func (e *Engine) updateTally(node int32) {
	s := &e.nodes.status[node]
	var now nodeTally
	if e.nodes.down[node] && !s.absent {
		now.down = 1
	}
	if !s.spare && !s.absent {
		now.owed++
	}
	if !e.nodes.down[node] && !s.standby {
		now.owed--
	}
	p, counts := &e.pools[s.pool], &e.availability.now
	counts.missing -= max(0, p.owed)
	p.owed += now.owed - s.tally.owed
	counts.missing += max(0, p.owed)
	counts.down += now.down - s.tally.down
	s.tally = now
}

func (e *Engine) setStandby(node int32, standby bool) {
	s := &e.nodes.status[node]
	if s.standby == standby {
		return
	}
	s.standby = standby
	e.applyStatus(node)
	p := &e.pools[s.pool]
	if standby {
		p.standby = append(p.standby, node)
		return
	}
	p.standby = slices.DeleteFunc(p.standby, func(n int32) bool { return n == node })
	e.signalUp(node)
}

// balance puts nodes into service until the pool is whole. It then exchanges empty spares for
// repaired nodes, which restores the shape of the cluster.
func (e *Engine) balance(p *pool) {
	for p.owed > 0 && len(p.standby) > 0 {
		e.setStandby(e.bestStandby(p), false)
	}
	for _, spare := range p.spares {
		if e.nodes.unschedulable(spare) || !e.isEmpty(spare) {
			continue
		}
		if p.owed < 0 { // a node was retired while this spare replaced it
			e.setStandby(spare, true)
			continue
		}
		if len(p.standby) == 0 {
			return
		}
		if best := e.bestStandby(p); e.standbyRank(best) == 0 {
			e.setStandby(best, false)
			e.setStandby(spare, true)
		}
	}
}

// releaseSpare lets a spare that has lost a pod or an assignment change back, before it gets others.
func (e *Engine) releaseSpare(node int32) {
	if len(e.cfg.Spares) == 0 {
		return
	}
	if s := &e.nodes.status[node]; s.spare && len(e.pools[s.pool].standby) > 0 {
		e.events.push(e.now, evSpareReleased, node, 0)
	}
}

// releaseAssignedSpares precedes the end of a job's topology assignment.
func (e *Engine) releaseAssignedSpares(j int32) {
	for p, end := e.tx.PodsOf(j); len(e.cfg.Spares) > 0 && p < end; p++ {
		if pd := e.pods.At(p); pd.assigned && pd.pin >= 0 {
			e.releaseSpare(pd.pin)
		}
	}
}

func (e *Engine) bestStandby(p *pool) int32 {
	return slices.MinFunc(p.standby, func(a, b int32) int { return e.standbyRank(a) - e.standbyRank(b) })
}

// standbyRank prefers a regular node to a spare, and either to a cordoned node.
func (e *Engine) standbyRank(node int32) int {
	switch s := &e.nodes.status[node]; {
	case s.cordoned || s.cordons > 0:
		return 2
	case s.spare:
		return 1
	}
	return 0
}

// isEmpty reports whether no pod is on a node or assigned to it.
func (e *Engine) isEmpty(node int32) bool {
	var none topology.Resources
	return e.nodes.planes[Physical].used[node] == none && e.nodes.planes[Assigned].used[node] == none
}
