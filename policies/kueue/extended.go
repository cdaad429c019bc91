package kueue

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// extendedOf finds the resource groups of a queue that cover a pod's extended resources.
func extendedOf(t *quota.Tree, queue int32, amounts map[string]int64) *admission.Extended {
	if len(amounts) == 0 {
		return nil
	}
	x, groups := &admission.Extended{}, t.Groups(queue)
	for _, name := range slices.Sorted(maps.Keys(amounts)) {
		switch g := slices.IndexFunc(groups, func(g quota.Group) bool { return g.CoversExtended(name) }); {
		case amounts[name] == 0:
		case g < 0:
			x.Undeclared = true
		default:
			x.Requests = append(x.Requests, admission.ExtendedRequest{
				Resource: quota.Resources + slices.Index(t.Extended(), name), Group: &groups[g], Amount: amounts[name]})
		}
	}
	return x
}

// usageOf returns the quota that some pods of a PodSet use with a choice of flavors.
func usageOf(t *quota.Tree, queue int32, set *admission.PodSet, pods int64, flavors uint64) []quota.Item {
	items := t.AppendWith(nil, queue, topology.Resources(set.Request).Times(pods), flavors)
	if set.Extended == nil {
		return items
	}
	for _, r := range set.Extended.Requests {
		for _, f := range r.Group.Flavors {
			if flavors>>f.Flavor&1 == 1 {
				items = append(items, quota.Item{FR: t.Of(f.Flavor, r.Resource), Amount: r.Amount * pods})
			}
		}
	}
	return items
}

// extendedRoom returns how many pods of a PodSet fit the extended resources of a host or a higher
// leaf beside a leader (-1 for none), or -1 if the leader does not fit.
func (p *placer) extendedRoom(v sim.View, plane sim.Plane, domain, set, leader int32, flavors uint64) int32 {
	const unlimited = topology.NoLimit / 2
	if len(v.ExtendedResources()) == 0 {
		return unlimited
	}
	c := v.Cluster()
	p.extended = append(p.extended[:0], v.FreeExtended(plane, domain)...)
	if d := &c.Domains[domain]; d.Level < c.HostLevel() {
		for n := d.First; n < d.Last; n++ {
			if v.Offers(n, set, flavors) && (plane == sim.Empty || !v.Unschedulable(n)) {
				p.extended.Add(v.FreeExtended(plane, c.HostDomain(n)), 1)
			}
		}
	}
	if leader >= 0 {
		if v.Extended(leader).CountIn(p.extended) == 0 {
			return -1
		}
		p.extended.Add(v.Extended(leader), -1)
	}
	return int32(min(v.Extended(set).CountIn(p.extended), unlimited))
}
