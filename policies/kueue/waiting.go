package kueue

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim"
)

// waitingList holds the pending workloads of a ClusterQueue by class. Unlike queue.Classes, it
// keeps parked classes in order, so that parking one and waking all take constant time. Every
// release does both to every queue of its cohort tree.
type waitingList struct {
	heads   []classHead // of the classes that are not empty, in queue order
	active  int         // all heads before this one are parked
	round   int64       // counts calls of wakeAll, from 1
	classes []waitingClass
	arena   *order.Arena
}

type classHead struct{ class, workload int32 }

type waitingClass struct {
	parkedIn   int64      // the round in which it was last parked
	checkedAt  int64      // the epoch in which reason was last checked
	reason     sim.Reason // of its last refusal
	number     int32      // its ReasonClass, or 0 until the engine asks
	headNumber int32      // the same for its first job, under StrictFIFO
	isAsked    bool       // Why was asked about one of its jobs since it was last parked
	order.List
}

// grow makes room for n classes.
func (l *waitingList) grow(n int32) {
	for len(l.classes) < int(n) {
		l.classes = append(l.classes, waitingClass{List: order.NewList(l.arena)})
	}
}

func (l *waitingList) push(w, class int32, key order.Key) {
	c := &l.classes[class]
	first := c.First()
	if c.Insert(w, key); c.First() == w {
		l.removeHead(first)
		l.insertHead(class)
	}
}

func (l *waitingList) remove(w, class int32) {
	c := &l.classes[class]
	if c.First() != w {
		c.Remove(w)
		return
	}
	l.removeHead(w)
	c.Remove(w)
	l.insertHead(class)
}

func (l *waitingList) insertHead(class int32) {
	if w := l.classes[class].First(); w != order.None {
		i := l.position(w)
		l.heads, l.active = slices.Insert(l.heads, i, classHead{class, w}), min(l.active, i)
	}
}

func (l *waitingList) removeHead(w int32) {
	if w != order.None {
		i := l.position(w)
		l.heads, l.active = slices.Delete(l.heads, i, i+1), min(l.active, i)
	}
}

// position returns the number of heads before a workload.
func (l *waitingList) position(w int32) int {
	key := l.arena.Key(w)
	return sort.Search(len(l.heads), func(i int) bool { return !l.arena.Key(l.heads[i].workload).Less(key) })
}

// head returns the first workload that is not parked, or order.None.
func (l *waitingList) head() int32 {
	for ; l.active < len(l.heads); l.active++ {
		if h := l.heads[l.active]; !l.parked(h.class) {
			return h.workload
		}
	}
	return order.None
}

func (l *waitingList) parked(class int32) bool { return l.classes[class].parkedIn == l.round }
func (l *waitingList) size(class int32) int    { return l.classes[class].Len() }

func (l *waitingList) park(class int32, why sim.Reason) {
	l.classes[class].parkedIn, l.classes[class].reason = l.round, why
}

func (l *waitingList) wake(class int32) { l.classes[class].parkedIn, l.active = 0, 0 }
func (l *waitingList) wakeAll()         { l.round, l.active = l.round+1, 0 }
