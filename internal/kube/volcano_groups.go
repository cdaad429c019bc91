package kube

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/workloads"
)

// Volcano schedules pods by their PodGroup, whichever controller owns them. An operator usually creates that PodGroup
// itself and writes its name only into the pods, so the job's own manifest does not name it.

const volcanoSchedulingGroup = "scheduling.volcano.sh"

// noteOwnersOfGroup records which objects own a PodGroup of Volcano. It leaves out those that Volcano generates, since
// they only repeat what the pods state.
func (d *Dump) noteOwnersOfGroup(group *Object) {
	if group.group() != volcanoSchedulingGroup || generatedGroup.MatchString(group.Name) {
		return
	}
	if d.ownedGroups == nil {
		d.ownedGroups = map[string]string{}
	}

	// A LeaderWorkerSet owns one PodGroup for each replica, all with the same settings. The lowest name stands for them.
	for _, owner := range ownersOf(group) {
		d.ownedGroups[owner] = min(group.Name, cmp.Or(d.ownedGroups[owner], group.Name))
	}
}

// groupNameOf returns the group that the pods of a part name, or else the PodGroup of Volcano that their job owns, or "".
func (d *Dump) groupNameOf(job *Object, p *part) string {
	if len(d.ownedGroups) == 0 {
		return groupName(&p.template)
	}
	return cmp.Or(groupName(&p.template), d.ownedGroups[job.key()], d.ownedGroups[cmp.Or(p.in, job).key()])
}

func (d *Dump) isVolcanoGroup(namespace, name string) bool {
	group := d.auxiliaryObject("PodGroup", namespace, name)
	return group != nil && group.group() == volcanoSchedulingGroup
}

// applyVolcanoGroup gives a part of an operator's job the settings of its PodGroup, which win over the job's own.
func applyVolcanoGroup(s *podGroupSpec, g *gang, p *part) {
	g.queue = cmp.Or(s.Queue, g.queue)
	g.class = cmp.Or(s.PriorityClass, g.class)
	if s.Network != nil {
		p.setNetwork(s.Network)
	}
}

// setNetwork gives a part the network topology of its job, which may be nil.
func (p *part) setNetwork(n *networkTopology) {
	p.topology = n.request()
	p.sharesDomain = p.topology.Mode == workloads.TopologyRequired
}

// markSharedDomain labels a job whose PodSets must all lie in one domain, as under Volcano's mode hard. The request of
// a PodSet cannot say that, and Kueue would give each its own domain.
func markSharedDomain(j *workloads.Job) {
	if len(j.PodSets) < 2 {
		return
	}
	for i := range j.PodSets {
		terms := j.PodSets[i].Terms
		terms.Labels = lists.Merged(terms.Labels, map[string]string{podsets.SharedDomainLabel: "on"})
	}
}

func (g *gang) sharesDomain() bool {
	return slices.ContainsFunc(g.parts, func(p part) bool { return p.sharesDomain })
}
