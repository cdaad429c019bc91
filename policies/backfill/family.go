package backfill

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim"
)

// family holds the classes of one queue that have equal PodSets, and one user if that user has a limit. They lack room or quota together,
// so a pass skips them together, even if each job requests a time of its own.
type family struct {
	id         int32 // from 1
	queue      int32
	sets       []podSet          // in the order of placement
	heads      []cursor          // the first job of each class, in order
	hasUser    bool              // its jobs count towards the limit of one user
	ownCharges bool              // a job needed other quota than its requests
	charges    slurmcore.Charges // of each job, unless ownCharges; empty until hasQuota needs them
}

func (q *pendingQueue) familyOf(v sim.View, j int32, sets []podSet) *family {
	q.key = q.key[:0]
	q.key.Add32(v.Queue(j))
	ownCharges := false
	for i := range sets {
		s, spec := &sets[i], &v.Template(j).PodSets[sets[i].Index]
		q.key.Add32(s.Index, int32(s.Shape), s.Count, s.Pinned, s.Required, int32(spec.Topology.Mode))
		ownCharges = ownCharges || spec.Charge != nil
	}
	user := hardware.SpecOf(v).UserLimits.Limiting(v.Template(j))
	if user != "" {
		q.key.AddNames(user)
	}
	f := q.families[string(q.key)]
	if f == nil {
		f = &family{id: int32(len(q.byID)) + 1, queue: v.Queue(j), sets: slices.Clone(sets), hasUser: user != ""}
		q.families[string(q.key)], q.byID = f, append(q.byID, f)
	}
	f.ownCharges = f.ownCharges || ownCharges
	return f
}

// KeepsUserLimits tells the engine that hasQuota checks them.
func (*admitter) KeepsUserLimits() {}

func (a *admitter) hasQuota(v sim.View, j int32, c *class) bool {
	if c.hasUser && v.IsAtUserLimit(j) {
		return false
	}
	if c.ownCharges {
		return a.quotas.Allow(v, j)
	}
	if c.charges.Amounts == nil {
		c.charges = slurmcore.Charges{Queue: c.queue, Amounts: a.quotas.AppendCharges(nil, v, j)}
	}
	return a.quotas.AllowCharges(v, &c.charges)
}

// followFamily takes the first job of a class, and adds to the walk the next class of its family that
// may start or reserve.
func (a *admitter) followFamily(v sim.View, at cursor, mayReserve bool) {
	heads := at.class.heads
	if len(heads) == 0 || !at.before(heads[len(heads)-1].rank) {
		return
	}
	longest := a.longestViable(v, at, mayReserve)
	if longest < 0 {
		return
	}
	for i := firstAfter(heads, at.rank); i < len(heads); i++ {
		if heads[i].length <= longest {
			a.walk.push(heads[i])
			return
		}
	}
}

// longestViable bounds the requested time of the jobs of a family that the rest of a pass can
// serve. It is -1 if there are none. Room and quota only shrink during a pass.
func (a *admitter) longestViable(v sim.View, at cursor, mayReserve bool) int64 {
	c := at.class
	waiting := c.family.heads[0].job // the job of the cursor may have started, and then no longer is at its user's limit
	if !mayReserve && !c.mayFit(v) || !c.ownCharges && !a.hasQuota(v, waiting, c) {
		return -1
	}
	if !mayReserve && !a.hasRoom(v, c, slurmcore.Horizon) {
		return a.reserved[0].from - v.Now()
	}
	return sim.Never
}
