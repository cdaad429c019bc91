package sim

import (
	"errors"
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
)

// Owner selects the jobs for which nodes are reserved: those of a tenant, or else of a ClusterQueue.
// The pods of other jobs stay on the nodes, but no new ones go there.
type Owner struct {
	Tenant, Queue string
}

// A reservation works like a taint that the owner's jobs tolerate: it changes the node filters. The
// jobs of different owners therefore have different filters from the start.
type owners struct {
	list    []Owner // a set of owners is a bit set of positions
	filters []ownedFilter
	nodes   []reservedNode // nil without reservations
	free    []reservedGPUs
	ever    []int32 // nodes that are or were reserved
}

// ownedFilter holds the nodes that a filter excludes while none is reserved.
type ownedFilter struct {
	owners                uint64
	excluded, atAdmission []bool
}

type reservedNode struct {
	owners  uint64
	counts  []int32 // reservations by owner
	ending  int32   // those with an end
	version uint32
}

// reservedGPUs are the idle GPUs of a model on the nodes of a set of owners.
type reservedGPUs struct {
	owners uint64
	model  int32
	milli  int64
}

func (w *clusterState) buildOwners() error {
	o := &w.owners
	for i := range w.cfg.Calendar {
		entry := &w.cfg.Calendar[i]
		if entry.Do == DoReserve && !slices.Contains(o.list, entry.Owner) {
			o.list = append(o.list, entry.Owner)
		}
	}
	if len(o.list) > 64 {
		return errors.New("nodes are reserved for more than 64 tenants and queues")
	}
	if o.list != nil {
		o.nodes = make([]reservedNode, len(w.cfg.Cluster.Nodes))
	}
	return nil
}

func (w *clusterState) ownersOf(j int32) (set uint64) {
	for i, owner := range w.owners.list {
		queue := w.jobs[j].queue
		team := hardware.Of(w.cfg).TeamQueue(queue) // its queues for single GPU models are part of it
		owns := owner.Queue == w.cfg.Queues[queue].Name || owner.Queue == w.cfg.Queues[team].Name
		if owner.Tenant != "" {
			owns = owner.Tenant == w.template(j).Tenant
		}
		if owns {
			set |= 1 << i
		}
	}
	return set
}

// addFilter registers the nodes that a new filter excludes, and returns its number.
func (w *clusterState) addFilter(excluded, atAdmission []bool, owners uint64) int32 {
	ifEmpty := excluded
	if w.owners.nodes != nil {
		ifEmpty = slices.Clone(excluded)
		w.owners.filters = append(w.owners.filters, ownedFilter{owners, slices.Clone(excluded), slices.Clone(atAdmission)})
	}
	w.excluded = append(w.excluded, excluded)
	w.excludedAtAdmission = append(w.excludedAtAdmission, atAdmission)
	w.excludedIfEmpty = append(w.excludedIfEmpty, ifEmpty)
	return int32(len(w.excluded) - 1)
}

func (w *clusterState) reservedFor(node int32) uint64 {
	if w.owners.nodes == nil {
		return 0
	}
	return w.owners.nodes[node].owners
}

// countReservation begins a reservation of a node, or ends it if by is -1.
func (e *Engine) countReservation(node int32, entry *CalendarEntry, by int32) {
	o := &e.owners
	n, owner := &o.nodes[node], slices.Index(o.list, entry.Owner)
	if n.counts == nil {
		n.counts = make([]int32, len(o.list))
		o.ever = append(o.ever, node)
	}
	n.counts[owner] += by
	if entry.Ends {
		n.ending += by
	}
	n.owners &^= 1 << owner
	if n.counts[owner] > 0 {
		n.owners |= 1 << owner
	}
	n.version++
	for i, f := range o.filters { // filter 0 is not in use
		foreign := n.owners != 0 && n.owners&f.owners == 0
		e.excluded[i+1][node] = f.excluded[node] || foreign
		e.excludedAtAdmission[i+1][node] = f.atAdmission[node] || foreign
	}
	e.showReservation(node, true)
	e.applyStatus(node)
	e.signalUp(node)
}

// showReservation makes the plane Empty obey or ignore the reservations of a node.
func (e *Engine) showReservation(node int32, obey bool) {
	for i, f := range e.owners.filters {
		e.excludedIfEmpty[i+1][node] = f.excluded[node] || obey && e.excluded[i+1][node]
	}
	e.nodes.planes[Empty].index.Touch(node)
}

// atFullCapacity calls f while the quota is the largest that ever exists, and the plane Empty has
// no reservation that ends.
func (e *Engine) atFullCapacity(f func()) {
	show := func(obey bool) {
		for _, node := range e.owners.ever {
			if e.owners.nodes[node].ending > 0 {
				e.showReservation(node, obey)
			}
		}
	}
	current := e.quota
	if e.quotas.largest != nil {
		e.quota = e.quotas.largest
	}
	show(false)
	f()
	show(true)
	e.quota = current
}

func (o *owners) countFree(set uint64, model int32, milli int64) {
	for i := range o.free {
		if r := &o.free[i]; r.owners == set && r.model == model {
			r.milli += milli
			return
		}
	}
	o.free = append(o.free, reservedGPUs{set, model, milli})
}

// reservedForOthers returns the free milli-GPU of the accepted models that a job may not use.
func (w *clusterState) reservedForOthers(j int32, models uint64) (milli int64) {
	for _, r := range w.owners.free {
		accepted := models == 0 || models>>r.model&1 == 1
		if accepted && r.owners&w.sets[w.jobs[j].setBase].owners == 0 {
			milli += r.milli
		}
	}
	return milli
}

// FilterVersion grows whenever Excludes may have changed for a node. It is 0 until the node is
// first reserved.
func (v View) FilterVersion(node int32) uint32 {
	if v.e.owners.nodes == nil {
		return 0
	}
	return v.e.owners.nodes[node].version
}
