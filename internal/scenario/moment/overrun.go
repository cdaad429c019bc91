package moment

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// A cluster may run jobs that its scheduler would no longer admit, because a limit was lowered or a queue stopped after
// they had started. Such a moment is restored in the same order: the limits come into force once the holders run.

// An overrun is what a run needs to restore those holders.
type overrun struct {
	queues map[int32]bool // whose quota is lifted until restoredAt
	twins  []quota.Queue  // of stopped queues; they follow the scenario's queues
}

// A limitSuspender is a Binder whose limits are not only those of the quota tree. It enforces none before a time in ns,
// at which it gets the signal QuotaChanged.
type limitSuspender interface{ SuspendLimits(until int64) }

// allowFor prepares the next runs for the holders that a trial has not restored.
func (q *Inquiry) allowFor(refused *trial) {
	queues := q.moment.Config.Queues
	o := &overrun{queues: map[int32]bool{}}
	twinOf := map[int32]int32{}
	for _, holder := range refused.unrestored {
		queue := refused.view.Queue(holder)
		switch {
		case queues[queue].Stopped:
			// Kueue leaves a stopped queue out of its cohort, with its quota and its usage.
			if _, exists := twinOf[queue]; !exists {
				twin := queues[queue]
				twin.Name, twin.Cohort, twin.Stopped = twin.Name+"-running", "", false
				twinOf[queue] = int32(len(queues) + len(o.twins))
				o.twins = append(o.twins, twin)
			}
			queue = twinOf[queue]
			q.holders[holder].Queue = o.twins[int(queue)-len(queues)].Name
		case refused.view.Stopped(holder): // only its LocalQueue is
			q.holders[holder].Queue = queues[queue].Name
		}
		o.queues[queue] = true
	}
	q.overrun = o
}

// apply does nothing if o is nil.
func (o *overrun) apply(c *sim.Config, policy sim.Policy) {
	if o == nil {
		return
	}
	if binder, hasLimits := policy.Binder.(limitSuspender); hasLimits {
		binder.SuspendLimits(restoredAt)
	}

	c.Queues = slices.Concat(c.Queues, o.twins)
	tree, capacity := quota.NewTree(c.Queues, c.Cohorts), c.Cluster.Capacity()
	for _, queue := range slices.Sorted(maps.Keys(o.queues)) {
		var lifted, actual []quota.Item
		for fr := range quota.FR(tree.FRs()) {
			enough := int64(1 << 30) // of an extended resource
			if r := tree.Resource(fr); r < int(topology.NumResources) {
				enough = capacity[r]
			}
			actual = append(actual, quota.Item{FR: fr, Amount: tree.Nominal(queue, fr)})
			lifted = append(lifted, quota.Item{FR: fr, Amount: tree.Nominal(queue, fr) + enough})
		}
		c.Calendar = append(c.Calendar, sim.CalendarEntry{Do: sim.DoSetQuota, Queue: queue, Quota: lifted},
			sim.CalendarEntry{Do: sim.DoSetQuota, At: restoredAt, Queue: queue, Quota: actual})
	}
}
