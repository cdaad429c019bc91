package kueue

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// Obstacles names the quota that a pending job lacks and the rule that spares its holder, or else the job that goes first.
func (k *admitter) Obstacles(v sim.View, j int32) (found []obstacle.Obstacle) {
	if k.passThrough {
		return nil
	}
	if v.Stopped(j) {
		return []obstacle.Obstacle{stopped(v, j)}
	}
	w, why := k.workloadOf(j), k.Why(v, j)
	switch {
	case !k.waits(w) || len(k.changes) > 0 || why == sim.ReasonPreemption:
		return nil
	case why == sim.ReasonLatency && (!k.stale.idle || !k.queueOf(w).tree.untimed()): // an attempt is due
		return nil
	case len(k.block.held) > 0:
		return k.unreadyJob(v)
	}

	name := func(w int32) string { return v.Job(k.work[w].job).ID }
	own := k.queueOf(w)
	var otherHeads []int32
	for i := range k.queues {
		if q := &k.queues[i]; q != own && q.strict && q.waiting.head() != order.None {
			otherHeads = append(otherHeads, q.waiting.head())
		}
	}
	v.DryRun(func(tx *sim.Tx) {
		k.snapshot.begin(tx, false)
		found = k.scheduler.Obstacles(w, otherHeads, name, func(flavor int32) bool { return hasRoomIn(v, j, flavor) })
	})

	if why != sim.ReasonOrder {
		return found
	}
	// Behind a head, the job never reaches the search for victims.
	found = slices.DeleteFunc(found, func(o obstacle.Obstacle) bool { return o.Holder != "" })
	return append(found, headBlocks(v, j, name(k.head(v, own))))
}

// hasRoomIn reports whether the nodes of a flavor have room for each PodSet of a job that may take it.
func hasRoomIn(v sim.View, j, flavor int32) bool {
	for set, last := v.SetsOf(j); set < last; set++ {
		takesIt := func(flavors uint64) bool { return flavors == 0 || flavors>>flavor&1 == 1 }
		fits := func(flavors uint64) bool {
			return takesIt(flavors) && v.Total(sim.Physical, v.Shape(set)) >= int64(v.BarrierPods(set))
		}
		if v.AnyChoice(set, takesIt) && !v.AnyChoice(set, fits) {
			return false
		}
	}
	return true
}

func headBlocks(v sim.View, j int32, head string) obstacle.Obstacle {
	const field = "queueingStrategy"
	q := v.Queue(j)
	object := "ClusterQueue " + v.Quota().Name(q)
	change := &obstacle.Change{Object: object, Field: field, Value: quota.BestEffortFIFO.String(),
		Apply: func(s *obstacle.Setup) { s.Queues[q].Strategy = quota.BestEffortFIFO }}
	return obstacle.Obstacle{Rule: obstacle.HeadBlocks, Object: object, Field: field, Value: quota.StrictFIFO.String(), Holder: head, Change: change}
}

// stopped suggests no change, since someone has stopped the queue on purpose.
func stopped(v sim.View, j int32) obstacle.Obstacle {
	object := "ClusterQueue " + v.Quota().Name(v.Queue(j))
	if local := v.LocalQueue(j); local >= 0 && v.LocalQueues()[local].Stopped {
		object = "LocalQueue " + v.LocalQueues()[local].Name
	}
	return obstacle.Obstacle{Rule: obstacle.Closed, Object: object, Field: "stopPolicy", Value: "Hold or HoldAndDrain"}
}

func (k *admitter) unreadyJob(v sim.View) []obstacle.Obstacle {
	w := slices.IndexFunc(k.work, func(wl workload) bool { return wl.unready })
	if w < 0 {
		return nil
	}
	return []obstacle.Obstacle{{Rule: obstacle.AdmissionBlocks, Field: "waitForPodsReady.blockAdmission", Value: "true", Holder: v.Job(k.work[w].job).ID}}
}
