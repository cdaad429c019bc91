package kueue

import (
	"fmt"
	"math"

	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/sim"
)

// hooks calls the user's functions, and tells the log of the run about each call.
type hooks struct {
	Options
	log *extension.Log
}

func (h *hooks) hasDomain() bool { return h.Topology != nil && h.Topology.Domain != nil }

// resetHooks follows the reset of the scheduler.
func (k *admitter) resetHooks(v sim.View) {
	h := &k.hooks
	if h.QueueOrder != nil {
		h.log.Set(extension.QueueOrder, h.QueueOrder)
	}
	if h.HoldUntil != nil {
		h.log.Set(extension.HoldUntil, h.HoldUntil)
	}
	if h.VictimCost != nil {
		h.log.Set(extension.VictimCost, h.VictimCost)
		k.scheduler.OrderVictims(func(w int32) int64 { return h.victimCost(v, k.work[w].job) })
	}
	if h.hasDomain() {
		h.log.Set(extension.Domain, h.Topology.Domain)
	}

	// These hooks may tell equal jobs apart, so no head can stand for those of other queues.
	if h.HoldUntil != nil || h.VictimCost != nil || h.hasDomain() {
		k.groupsAbove = math.MaxInt
	}
	k.nominates = k.nominates || h.hasDomain() // a nomination calls the hook even if the head lacks quota
	k.ages = nil
	k.aside = asideJobs{next: sim.Never}
}

func (h *hooks) queueOrder(v sim.View, j int32) (priority int32, key int64) {
	h.log.Enter(extension.QueueOrder, j)
	priority, key = h.QueueOrder(v, j)
	h.log.Leave()
	return priority, key
}

func (h *hooks) holdUntil(v sim.View, j int32) int64 {
	h.log.Enter(extension.HoldUntil, j)
	until := h.HoldUntil(v, j)
	h.log.Leave()
	return until
}

func (h *hooks) victimCost(v sim.View, j int32) int64 {
	h.log.Enter(extension.VictimCost, j)
	cost := h.VictimCost(v, j)
	h.log.Leave()
	return cost
}

// domain returns an index of room, or -1. It panics if the hook does not.
func (h *hooks) domain(v sim.View, j, set int32, room []int32) int32 {
	h.log.Enter(extension.Domain, j)
	d := h.Topology.Domain(v, set, room)
	if d < -1 || int(d) >= len(room) {
		panic(fmt.Sprintf("Domain returned %d: expected -1, or an index of room from 0 to %d", d, len(room)-1))
	}
	h.log.Leave()
	return d
}
