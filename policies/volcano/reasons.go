package volcano

import (
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

func (a admitter) Why(v sim.View, id int32) sim.Reason {
	j := a.job(id)
	switch {
	case j == nil || j.class == nil:
		return sim.ReasonLatency
	case j.class.overQuota:
		return sim.ReasonQuota
	case v.FreeGPUs(0) < j.MinResources[topology.GPU]:
		return sim.ReasonInsufficient
	}
	return sim.ReasonOrder // overcommit counts the free GPUs towards jobs that are Inqueue
}

func (b binder) Why(v sim.View, id int32) sim.Reason {
	j := b.job(id)
	if j != nil && j.class != nil {
		return admitter(b).Why(v, id)
	}
	if j == nil || j.count[pending] == 0 {
		return sim.ReasonLatency
	}
	why := b.reasonOf(j)
	if why == sim.ReasonNone ||
		why == sim.ReasonShape && b.Undecided() && len(b.unsettled) == 0 && b.mayFit(j, b.root) {
		return sim.ReasonLatency
	}
	return why
}

// ReasonClass implements sim.ReasonClassifier.
func (a admitter) ReasonClass(_ sim.View, id int32) int32 {
	if j := a.job(id); j != nil && j.class != nil {
		return j.class.id
	}
	return -1
}

// ClassReason implements sim.ReasonClassifier.
func (a admitter) ClassReason(v sim.View, class int32) (sim.Reason, bool) {
	return a.Why(v, a.classes[class].jobs.First().id), true
}

// ReasonScope tells the engine that a class stays over its quota until enqueue finds otherwise. It is its own scope.
func (a admitter) ReasonScope(class int32, why sim.Reason) (int32, bool) {
	if why != sim.ReasonQuota {
		return 0, false
	}
	return a.leftQuota.Watch(class), true
}

// ChangedScopes returns the classes for which it has found so.
func (a admitter) ChangedScopes([]sim.Signal) []int32 { return a.leftQuota.Take() }

// ReasonClass implements sim.ReasonClassifier. Class 0 holds the jobs without peers.
func (b binder) ReasonClass(_ sim.View, id int32) int32 {
	switch j := b.job(id); {
	case j == nil || j.class == nil && j.count[pending] == 0:
		return -1
	case j.peers == nil:
		return 0
	default:
		return j.peers.id + 1
	}
}

// ClassReason implements sim.ReasonClassifier.
func (b binder) ClassReason(v sim.View, class int32) (sim.Reason, bool) {
	if class == 0 {
		return sim.ReasonNone, false
	}
	p := b.allPeers[class-1]
	return b.Why(v, p.jobs[0].id), !p.mixed
}
