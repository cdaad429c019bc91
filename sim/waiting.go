package sim

import (
	"cmp"
	"iter"

	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/topology"
)

// allModels is the bit set of a pod that accepts any GPU model.
const allModels = ^uint64(0)

// waitList holds jobs that claim free GPUs, in one list for each set of accepted models. A backlog
// for a model without free GPUs then costs a walk nothing.
type waitList struct {
	arena *order.Arena
	lanes []waitLane
	size  int
}

type waitLane struct {
	order.List
	models uint64
	at     int32 // position of the current walk
}

func (l *waitList) lane(models uint64) *waitLane {
	for i := range l.lanes {
		if l.lanes[i].models == models {
			return &l.lanes[i]
		}
	}
	l.lanes = append(l.lanes, waitLane{List: order.NewList(l.arena), models: models})
	return &l.lanes[len(l.lanes)-1]
}

// accepting yields, in order, the jobs that accept one of *models, which the caller may narrow.
func (l *waitList) accepting(models *uint64) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		for i := range l.lanes {
			l.lanes[i].at = l.lanes[i].First()
		}
		for j := l.next(*models); j != order.None && yield(j); j = l.next(*models) {
		}
	}
}

func (l *waitList) next(models uint64) (j int32) {
	var first *waitLane
	for i := range l.lanes {
		c := &l.lanes[i]
		if c.at != order.None && c.models&models != 0 && (first == nil || l.arena.Key(c.at).Less(l.arena.Key(first.at))) {
			first = c
		}
	}
	if first == nil {
		return order.None
	}
	j, first.at = first.at, first.Next(first.at)
	return j
}

// acceptedModels returns the GPU models that any pod of a job accepts.
func (e *Engine) acceptedModels(j int32) (models uint64) {
	for i := range e.jobs[j].ownSets {
		if s := &e.jobs[j].ownSets[i]; s.request[topology.GPU] > 0 {
			models |= cmp.Or(s.models, allModels)
		}
	}
	return models
}

// joinWaiting lets a job claim free GPUs, unless it requests none or never fits.
func (e *Engine) joinWaiting(j int32, l *waitList) {
	if !e.jobs[j].neverFits && e.jobs[j].request[topology.GPU] > 0 && !e.waitArena.Contains(j) {
		lane := l.lane(e.acceptedModels(j))
		lane.Insert(j, e.waitKey(j))
		l.size++
		if l == &e.unbound {
			e.leaveRun(lane.Next(j))
			e.joinUnbound(j)
		}
	}
}

func (e *Engine) waitKey(j int32) order.Key {
	return order.Key{Priority: e.template(j).Priority, Time: e.jobs[j].queueTime, Seq: e.serial(j)}
}

func (e *Engine) leaveWaiting(j int32, l *waitList) {
	if e.waitArena.Contains(j) {
		l.lane(e.acceptedModels(j)).Remove(j)
		l.size--
		if l == &e.unbound {
			e.leaveRun(j)
			e.leaveUnbound(j)
		}
	}
}
