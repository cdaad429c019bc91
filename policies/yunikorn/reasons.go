package yunikorn

import "github.com/gangplan/gangplan/sim"

func (b *binder) Why(_ sim.View, job int32) sim.Reason {
	groups := b.groupsOf(job)
	for i := range groups {
		switch g := &groups[i]; {
		case g.asks == 0:
		case b.awaitsVictims(g):
			return sim.ReasonPreemption
		default:
			if why := b.whyUnplaced(g); why != sim.ReasonLatency {
				return why
			}
		}
	}
	return sim.ReasonLatency
}

func (b *binder) groupsOf(job int32) []group {
	if a := *b.apps.At(job); a != nil {
		return a.groups
	}
	return nil
}

func (b *binder) awaitsVictims(g *group) bool { return g.awaited > 0 }

// whyUnplaced returns the reason that all groups of a class share.
func (b *binder) whyUnplaced(g *group) sim.Reason {
	switch {
	case g.app.queue.limiting(g.request) != nil:
		return sim.ReasonQuota
	case b.v.Total(sim.Physical, b.v.Shape(g.set)) == 0 || b.settled && g.restricted:
		return sim.ReasonShape
	case b.settled: // it fits only on nodes that others have reserved
		return sim.ReasonOrder
	}
	return sim.ReasonLatency
}

// ReasonClass implements sim.ReasonClassifier. Class 0 holds the jobs with reasons of their own.
func (b *binder) ReasonClass(_ sim.View, job int32) int32 {
	id, groups := int32(-1), b.groupsOf(job)
	for i := range groups {
		switch g := &groups[i]; {
		case g.asks == 0:
		case b.awaitsVictims(g) || id >= 0 && id != g.class.id:
			return 0
		default:
			id = g.class.id
		}
	}
	return id
}

// ClassReason implements sim.ReasonClassifier.
func (b *binder) ClassReason(_ sim.View, id int32) (sim.Reason, bool) {
	for list := 0; id > 0 && list < numLists; list++ {
		if groups := &b.classes[id].groups[list]; groups.Len() > 0 {
			return b.whyUnplaced(groups.First()), true
		}
	}
	return sim.ReasonNone, false
}

// ReasonScope tells the engine that a class at a max stays there until usage falls in its branch of the queues, or a max changes.
func (b *binder) ReasonScope(id int32, why sim.Reason) (int32, bool) {
	if why != sim.ReasonQuota {
		return 0, false
	}
	return b.changes.Watch(b.classes[id].scope), true
}

// ChangedScopes returns the branches in which that has happened.
func (b *binder) ChangedScopes([]sim.Signal) []int32 { return b.changes.Take() }
