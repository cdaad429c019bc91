package sim

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// Interval is a reservation of a node for a job, from a time to a time.
type Interval struct {
	Job, Node int32
	Pods      int32
	Set       int32
	From, To  int64
}

// reservations indexes the intervals by job and by node, so that an instant costs only its changes.
type reservations struct {
	byJob      map[int32][]reservation
	spare      []reservation // the last dropped list, because a job often reserves again at once
	made       int64
	validUntil int64   // when an interval begins or ends
	wanted     []int64 // milli-GPU of current intervals, by node
	counted    []int64 // the part of wanted that is free
	byModel    []int64 // sums of counted
	seen       int     // position in the log of the Physical plane
}

type reservation struct {
	Interval
	serial  int64
	current bool
}

// Reserve reserves room for pods on a node. During the interval the ledger counts its free GPUs as
// blocked_reserved. The engine does not enforce it: policies read View.Reservations.
func (tx *Tx) Reserve(iv Interval) {
	r, c := &tx.e.reservations, tx.Cluster()
	if r.byJob == nil {
		*r = reservations{byJob: map[int32][]reservation{}, validUntil: Never, byModel: make([]int64, len(c.Models)),
			wanted: make([]int64, len(c.Nodes)), counted: make([]int64, len(c.Nodes))}
	}
	r.made++
	added := reservation{Interval: iv, serial: r.made}
	tx.e.updateReservation(&added)
	list := r.byJob[iv.Job]
	if list == nil {
		list, r.spare = r.spare[:0], nil
	}
	r.byJob[iv.Job] = append(list, added)
}

// Unreserve drops every reservation of a job.
func (tx *Tx) Unreserve(j int32) {
	r := &tx.e.reservations
	r.spare = r.byJob[j]
	for i := range r.spare {
		tx.e.setCurrent(&r.spare[i], false)
	}
	delete(r.byJob, j)
}

// Reservations returns every interval reserved, in the order of reserving.
func (v View) Reservations() (list []Interval) {
	var all []reservation
	for _, j := range slices.Sorted(maps.Keys(v.e.reservations.byJob)) {
		all = append(all, v.e.reservations.byJob[j]...)
	}
	slices.SortStableFunc(all, func(a, b reservation) int { return cmp.Compare(a.serial, b.serial) })
	for _, x := range all {
		list = append(list, x.Interval)
	}
	return list
}

func (e *Engine) updateReservation(x *reservation) {
	e.setCurrent(x, x.From <= e.now && e.now < x.To)
	for _, edge := range [...]int64{x.From, x.To} {
		if edge > e.now {
			e.reservations.validUntil = min(e.reservations.validUntil, edge)
		}
	}
}

func (e *Engine) setCurrent(x *reservation, current bool) {
	if x.current == current {
		return
	}
	milli := int64(x.Pods) * e.sets[x.Set].request[topology.GPU]
	if x.current = current; !current {
		milli = -milli
	}
	e.reservations.wanted[x.Node] += milli
	if e.idle != nil {
		e.idle.setReserved(x, max(0, milli))
	}
	e.countReserved(x.Node)
}

func (e *Engine) countReserved(n int32) {
	if e.idle != nil {
		e.idle.divideNode(e.clusterState, n)
	}
	r := &e.reservations
	if milli := min(r.wanted[n], e.claimable(n)); milli != r.counted[n] {
		r.byModel[e.nodes.model[n]] += milli - r.counted[n]
		r.counted[n] = milli
	}
}

// currentReservations adds the reserved milli-GPU per model, capped at what each node has free.
func (e *Engine) currentReservations(reserved []int64) {
	r := &e.reservations
	if r.byJob == nil {
		return
	}
	if e.now >= r.validUntil {
		r.validUntil = Never
		//det:ok the sums do not depend on the order
		for _, list := range r.byJob {
			for i := range list {
				e.updateReservation(&list[i])
			}
		}
	}
	changed, now, logged := e.nodes.planes[Physical].index.Since(r.seen)
	for n := int32(0); !logged && int(n) < len(r.wanted); n++ {
		e.countReserved(n)
	}
	for _, n := range changed {
		e.countReserved(n)
	}
	r.seen, e.claimsUntil = now, r.validUntil
	for m, milli := range r.byModel {
		reserved[m] += milli
	}
}
