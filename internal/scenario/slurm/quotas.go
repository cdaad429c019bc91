package slurm

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// A limit of Slurm caps its jobs and guarantees them nothing. So all quota belongs to one root cohort, and
// a limit is the borrowing limit of a queue or cohort below it. A job is in one queue, so limits can be
// mapped only while their sets of jobs are nested or disjoint.

const rootCohort = "site"

// quotaResources are the resources on which both Slurm and Kueue have limits.
var quotaResources = [...]struct {
	slurm slurmsite.Resource
	kueue topology.Resource
}{{slurmsite.GPU, topology.GPU}, {slurmsite.CPU, topology.CPU}, {slurmsite.Memory, topology.Memory}}

// sharedLimit is a limit on the running jobs of some classes together.
type sharedLimit struct {
	name       string
	most       slurmsite.Amounts
	members    []*jobClass
	overridden bool // for some member, an earlier definition holds instead

	parent      *sharedLimit
	hasChildren bool
}

// sharedLimits lists the limits that apply to the classes, in the order in which they first do.
func (m *Mapping) sharedLimits() (all []*sharedLimit) {
	byName := map[string]*sharedLimit{}
	for _, c := range m.classes {
		defined := slurmsite.NoLimits() // by the QOS so far
		add := func(name string, limits *slurmsite.Limits, scope slurmsite.Scope) {
			m.lackOfCounts(&limits[scope])
			if !hasQuota(&limits[scope]) {
				return
			}
			if byName[name] == nil {
				byName[name] = &sharedLimit{name: name, most: limits[scope]}
				all = append(all, byName[name])
			}
			l := byName[name]
			l.members = append(l.members, c)
			for _, r := range quotaResources {
				l.overridden = l.overridden || l.most[r.slurm] != slurmsite.Unlimited && defined[scope][r.slurm] != slurmsite.Unlimited
			}
		}
		var qos *slurmsite.QOS
		if c.qos != slurmsite.None {
			qos = &m.site.QOS[c.qos]
		}
		for _, q := range m.site.QOSOrder(&m.site.Partitions[c.partitions[0]], qos) {
			add(joinName("qos", q.Name), &q.Limits, slurmsite.Group)
			add(joinName("qos", q.Name, "account", c.account), &q.Limits, slurmsite.PerAccount)
			add(joinName("qos", q.Name, "user", c.user), &q.Limits, slurmsite.PerUser)
			m.lackOfSizes(&q.Limits)
			m.lackOfFurther(q.Further)
			for scope := range defined {
				for r, most := range q.Limits[scope] {
					defined[scope][r] = max(defined[scope][r], most)
				}
			}
		}
		own := &m.site.Associations[c.association]
		m.lackOfCounts(&own.Limits[slurmsite.PerUser])
		m.lackOfSizes(&own.Limits)
		for i := c.association; i != slurmsite.None; i = m.site.Associations[i].Parent {
			a := &m.site.Associations[i]
			add(joinName("account", a.Account, a.User, a.Partition), &a.Limits, slurmsite.Group)
			m.lackOfFurther(a.Further)
		}
	}
	return all
}

func (m *Mapping) lackOfCounts(most *slurmsite.Amounts) {
	if most[slurmsite.Jobs] != slurmsite.Unlimited {
		m.lack("limits on the number of jobs")
	}
	if most[slurmsite.Nodes] != slurmsite.Unlimited {
		m.lack("limits on the number of nodes")
	}
}

func (m *Mapping) lackOfFurther(limits []slurmsite.Limit) {
	for _, l := range limits {
		if l.RunMinutes {
			m.lack("limits on run minutes")
		} else {
			m.lack("limits on GPU types")
		}
	}
}

func hasQuota(most *slurmsite.Amounts) (has bool) {
	for _, r := range quotaResources {
		has = has || most[r.slurm] != slurmsite.Unlimited
	}
	return has
}

func (m *Mapping) lackOfSizes(limits *slurmsite.Limits) {
	for r := range slurmsite.Wall {
		if limits[slurmsite.PerJob][r] != slurmsite.Unlimited || limits[slurmsite.PerNode][r] != slurmsite.Unlimited {
			m.lack("limits on the size of one job")
		}
	}
}

// nest arranges limits as a tree, and returns those that fit into it, parents first, with the innermost one
// of each class. The larger limits come first, so a limit fits if all its members have the same innermost one.
func (m *Mapping) nest(limits []*sharedLimit) (nested []*sharedLimit, innermost map[*jobClass]*sharedLimit) {
	slices.SortStableFunc(limits, func(a, b *sharedLimit) int { return cmp.Compare(len(b.members), len(a.members)) })
	innermost = map[*jobClass]*sharedLimit{}
	var crossing, overridden, split []string
	for _, l := range limits {
		l.parent = innermost[l.members[0]]
		switch {
		case l.overridden:
			overridden = append(overridden, l.name)
			continue
		case slices.ContainsFunc(l.members, func(c *jobClass) bool { return innermost[c] != l.parent }):
			crossing = append(crossing, l.name)
			continue
		case m.spansPools(l):
			split = append(split, l.name)
		}
		if l.parent != nil {
			l.parent.hasChildren = true
		}
		for _, c := range l.members {
			innermost[c] = l
		}
		nested = append(nested, l)
	}
	m.lackSome("limits that cut across others", crossing)
	m.lackSome("limits that a QOS overrides for some jobs", overridden)
	m.lackSome("limits across flavors", split)
	return nested, innermost
}

func (m *Mapping) lackSome(rule string, names []string) {
	if names != nil {
		m.lack(rule + " (" + text.Few(names, 3) + ")")
	}
}

// spansPools reports whether the jobs of a limit can run in several pools. Kueue then applies it in each.
func (m *Mapping) spansPools(l *sharedLimit) bool {
	pools := map[int]bool{}
	for _, c := range l.members {
		for _, i := range c.partitions {
			pools[m.poolOf[i]] = true
		}
	}
	return len(pools) > 1
}

// mapQuotas replaces the default queue. Queues of the scenario's own stay, in place of the limits.
func mapQuotas(m *Mapping, cluster *clusters.Cluster, queues quotas.Queues, r *stage.Report) quotas.Queues {
	limits := m.sharedLimits()
	if queues.Listed || len(m.pools) > quotas.MaxFlavors {
		if limits != nil {
			m.lack("limits on resources (the scenario's queues apply)")
		}
		if m.site.Preemption.Type != slurmsite.PreemptNone {
			m.lack("preemption")
		}
		return queues
	}

	capacity, service := quota.Group{}, cluster.Largest()
	for _, res := range quotaResources {
		capacity.Covers[res.kueue] = true
	}
	for i, p := range m.pools {
		if !m.coversCluster(cluster.Cluster) {
			queues.Flavors = append(queues.Flavors, topology.Flavor{Name: p.name, Labels: map[string]string{poolLabel: p.name}})
		}
		f := quota.FlavorQuota{Flavor: int32(i)}
		for _, node := range p.nodes {
			if !service.Has(node) {
				continue
			}
			for _, res := range quotaResources {
				f.Quota[res.kueue].Nominal += cluster.Nodes[node].Allocatable[res.kueue]
			}
		}
		capacity.Flavors = append(capacity.Flavors, f)
	}
	nested, innermost := m.nest(limits)
	preemption := m.preemption()
	if nested == nil {
		if queues.Flavors != nil {
			queues.Queues = []quota.Queue{{Name: file.DefaultQueue, Groups: []quota.Group{capacity}}}
			queues.Defaults = m.poolQuotas(file.DefaultQueue, false)
		}
		queues.Queues = slices.Clone(queues.Queues)
		queues.Queues[0].Preemption.Within = preemption.Within
		return queues
	}
	queues.Cohorts = []quota.Cohort{{Name: rootCohort, Groups: []quota.Group{capacity}}}
	queues.Queues, queues.Defaults = nil, m.poolQuotas(rootCohort, true)
	addQueue := func(name, cohort string, l *sharedLimit) {
		if !slices.ContainsFunc(queues.Queues, func(q quota.Queue) bool { return q.Name == name }) {
			queues.Queues = append(queues.Queues, quota.Queue{Name: name, Cohort: cohort, Groups: borrowing(capacity, l), Preemption: preemption})
		}
	}
	for _, l := range nested {
		if l.hasChildren {
			queues.Cohorts = append(queues.Cohorts, quota.Cohort{Name: l.name, Parent: cohortName(l.parent), Groups: borrowing(capacity, l)})
		}
	}
	for _, class := range m.classes {
		switch l := innermost[class]; {
		case l == nil:
			class.queue = file.DefaultQueue
			addQueue(class.queue, rootCohort, nil)
		case l.hasChildren:
			class.queue = l.name + "-rest"
			addQueue(class.queue, l.name, nil)
		default:
			class.queue = l.name
			addQueue(class.queue, cohortName(l.parent), l)
		}
	}
	r.Assumptions = r.Assumptions.Without(notice.WholeClusterQuota)
	var names []string
	for _, l := range nested {
		names = append(names, l.name)
	}
	r.Assume("slurm-limits-as-queues", "Slurm's limits are the borrowing limits of queues and cohorts: %s", text.Few(names, stage.MaxListed))
	return queues
}

// poolQuotas makes the quota of a queue or cohort in each pool's flavor follow the nodes of the pool.
func (m *Mapping) poolQuotas(name string, isCohort bool) (quotas []hardware.DefaultQuota) {
	for i, p := range m.pools {
		if len(p.nodes) > 0 {
			quotas = append(quotas, hardware.DefaultQuota{Name: name, Cohort: isCohort, Flavor: int32(i), Nodes: slices.Sorted(slices.Values(p.nodes))})
		}
	}
	return quotas
}

func cohortName(l *sharedLimit) string {
	if l == nil {
		return rootCohort
	}
	return l.name
}

// borrowing returns no quota of its own in the flavors of capacity, and a limit, which may be nil, in each.
func borrowing(capacity quota.Group, l *sharedLimit) []quota.Group {
	g := quota.Group{Covers: capacity.Covers}
	for _, whole := range capacity.Flavors {
		f := quota.FlavorQuota{Flavor: whole.Flavor}
		for _, r := range quotaResources {
			if l != nil && l.most[r.slurm] != slurmsite.Unlimited {
				f.Quota[r.kueue].Borrowing = quota.Max(l.most[r.slurm])
			}
		}
		g.Flavors = append(g.Flavors, f)
	}
	return []quota.Group{g}
}

// preemption lets a job preempt all of lower priority, if those are exactly its victims in Slurm.
func (m *Mapping) preemption() quota.Preemption {
	if m.site.Preemption.Type == slurmsite.PreemptNone {
		return quota.Preemption{}
	}
	var kinds []*jobClass // one for each partition and QOS
	for _, c := range m.classes {
		same := func(o *jobClass) bool { return o.partitions[0] == c.partitions[0] && o.qos == c.qos }
		if !slices.ContainsFunc(kinds, same) {
			kinds = append(kinds, c)
		}
	}
	for _, a := range kinds {
		for _, b := range kinds {
			if m.poolOf[a.partitions[0]] != m.poolOf[b.partitions[0]] {
				continue
			}
			mode, delay := m.victimOf(a, b)
			if (mode != slurmsite.ModeOff) != (a.priority > b.priority) {
				m.lack("preemption (its victims are not all jobs of lower priority)")
				return quota.Preemption{}
			}
			if mode == slurmsite.ModeCancel || mode == slurmsite.ModeRequeue && !m.site.Preemption.JobRequeue {
				m.lack("cancellation of victims")
			}
			if mode != slurmsite.ModeOff && delay > 0 {
				m.lack("grace and exempt times of victims")
			}
		}
	}
	return quota.Preemption{Within: quota.LowerPriority, Reclaim: quota.LowerPriority, WhileBorrow: true}
}

// victimOf returns what Slurm does to a job of class b for one of class a, and the ns that protect it.
func (m *Mapping) victimOf(a, b *jobClass) (mode slurmsite.PreemptMode, delay int64) {
	site := m.site
	if site.Preemption.Type == slurmsite.PreemptByPartition {
		if p := &site.Partitions[b.partitions[0]]; p.Tier < site.Partitions[a.partitions[0]].Tier {
			return p.PreemptMode, p.GraceTime + site.Preemption.ExemptTime
		}
	} else if a.qos != slurmsite.None && slices.Contains(site.QOS[a.qos].Preempts, b.qos) {
		q := &site.QOS[b.qos]
		return q.PreemptMode, q.GraceTime + q.ExemptTime
	}
	return slurmsite.ModeOff, 0
}
