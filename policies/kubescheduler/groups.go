package kubescheduler

import (
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim"
)

// Groups is the part of the Binder that places the jobs with a PodGroup. It gets every signal, and the Binder places the pods
// of all other jobs one by one. Each of the two may preempt the other's pods, and leaves room for the other's nominations.
type Groups interface {
	sim.Binder
	sim.ReasonClassifier

	// Start takes the place of Reset.
	Start(v sim.View, p *Placer)
	// Has reports whether a job is placed as a group, and HasAll whether every job is.
	Has(job int32) bool
	HasAll() bool
	// Next applies the signals, and returns the job that Cycle would try, or -1.
	Next(tx *sim.Tx) int32
	// Wake says that a node has lost a nomination.
	Wake()
	// EvictWhole evicts all pods of a job whose PodGroup is disrupted only as a whole. It reports whether the job has such a group.
	EvictWhole(tx *sim.Tx, job, preemptor int32) bool

	// The engine's further questions about a job.
	Obstacles(v sim.View, job int32) []obstacle.Obstacle
	WhyNeverBound(v sim.View, job int32) string
	GroupLevel(v sim.View, job int32) (level int32, ok bool)
}

func (k *binder) resetGroups(v sim.View) {
	k.groups = nil
	if k.Groups != nil {
		k.groups = k.Groups(v)
	}
	if k.groups == nil {
		return
	}
	p := newPlacer(v, k.Options)
	p.k.log, p.k.nominees, p.pods = k.log, k.nominees, k
	k.groups.Start(v, p)
}

func (k *binder) isGroup(j int32) bool { return k.groups != nil && k.groups.Has(j) }

// groupGoesFirst reports whether the next attempt is for a group, and not for a pod, which may be order.None. Both wait in one queue.
func (k *binder) groupGoesFirst(tx *sim.Tx, pod int32) bool {
	if pod == order.None {
		return true
	}
	keyOf := func(j int32) order.Key {
		return order.Key{Priority: tx.Template(j).PriorityOfPods(), Time: tx.Created(j), Seq: tx.Serial(j)}
	}
	group := k.groups.Next(tx)
	return group != order.None && keyOf(group).Less(keyOf(tx.JobOf(pod)))
}

// WhyNeverBound gives the engine the verdict on a group that cannot start even on the empty cluster.
func (k *binder) WhyNeverBound(v sim.View, j int32) string {
	if !k.isGroup(j) {
		return ""
	}
	return k.groups.WhyNeverBound(v, j)
}

// GroupLevel tells the rented pools the level of a group's domain.
func (k *binder) GroupLevel(v sim.View, j int32) (level int32, ok bool) {
	if !k.isGroup(j) {
		return 0, false
	}
	return k.groups.GroupLevel(v, j)
}
