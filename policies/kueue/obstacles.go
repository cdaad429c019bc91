package kueue

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// Obstacles names the quota and the domain that a pending job lacks, and the rule that spares their holder, or else the
// job that goes first.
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
	if len(found) > 0 && found[0].IsLimit() {
		noteBooked(v, found[0].Limit)
	}
	if k.placer != nil {
		found = k.withTopology(v, j, found)
	}

	if why != sim.ReasonOrder {
		return found
	}
	// Behind a head, the job never reaches the search for victims.
	found = slices.DeleteFunc(found, func(o obstacle.Obstacle) bool { return o.Holder != "" })
	return append(found, headBlocks(v, j, name(k.head(v, own))))
}

// noteBooked adds to a limit the quota that admitted jobs have for pods without a node.
func noteBooked(v sim.View, limit *obstacle.Limit) {
	for _, j := range slices.Sorted(slices.Values(v.Active())) {
		node := v.Queue(j)
		for node != quota.None && node != limit.QuotaNode {
			node = v.Quota().Parent(node)
		}
		if node == quota.None || !v.Charged(j) {
			continue
		}

		first, last := v.SetsOf(j)
		for set := first; set < last; set++ {
			hasFlavor := v.Flavors() == 0 || v.AssignedFlavors(set)>>limit.FlavorIndex&1 == 1
			if pods := int64(v.Unbound(set)); hasFlavor && pods > 0 {
				charge := v.Template(j).PodSets[set-first].Charged()
				extended := map[string]int64{limit.Resource: pods * charge.Extended[limit.Resource]}
				limit.Book(v.Job(j).ID, charge.Request.Times(pods), extended)
			}
		}
	}
}

// withTopology adds, before the rule that spares a holder, the domain that the first PodSet or group of a job lacks.
// If the victims free enough quota, it also tests whether they free enough of the nodes.
func (k *admitter) withTopology(v sim.View, j int32, found []obstacle.Obstacle) []obstacle.Obstacle {
	limits := lists.Filter(found, func(o obstacle.Obstacle) bool { return o.Holder == "" })
	rules := found[len(limits):]

	for _, gang := range k.gangsOf(v, j) {
		if len(rules) > 0 && rules[0].Rule == obstacle.Unexplained {
			rules[0].Rule = gang.Shortfall(v, func(other int32) bool { return mayEverEvict(v, j, other) })
		}
		if gang.Level < 0 {
			continue
		}

		name := func(level int32) string { return v.Cluster().Levels[level] }
		preferred := obstacle.Change{Field: "podset-preferred-topology", Value: name(gang.Level), Level: name(gang.Level)}
		if domain := gang.LacksDomain(v, holders.Spelling{Field: "podset-required-topology", Value: name, Relaxed: preferred}); domain != nil {
			return slices.Concat(limits, domain, rules)
		}
	}
	return found
}

// gangsOf returns what findAssignment places in one search each: a PodSet, or one with its leader.
func (k *admitter) gangsOf(v sim.View, j int32) (gangs []holders.Gang) {
	for s, last := v.SetsOf(j); s < last; s++ {
		workers, leader := k.placer.group(v, j, s)
		if workers < 0 || v.OutsideTAS(workers) {
			continue
		}
		gang := holders.Gang{Job: j, Level: -1, Pods: func(set int32) int32 {
			if set != workers && set != leader {
				return 0
			}
			return k.fewestAdmitted(v, set)
		}}
		if r, err := k.placer.request(v, j, workers); err == nil && r.Mode == workloads.TopologyRequired {
			gang.Level = r.Level
		}
		gangs = append(gangs, gang)
	}
	return gangs
}

// mayEverEvict is false only if no search of a job takes another as a victim, whatever the usage of their queues.
func mayEverEvict(v sim.View, j, other int32) bool {
	preemption := v.Quota().Queue(v.Queue(j)).Preemption
	policy := preemption.Reclaim
	if v.Queue(other) == v.Queue(j) {
		policy = preemption.Within
	}
	if policy == quota.LowerPriority {
		return v.Template(other).Priority < v.Template(j).Priority
	}
	return policy != quota.Never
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
