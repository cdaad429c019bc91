package slurm

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// With slurm.mapToQueues, the site's partitions become node labels and flavors, its tiers become
// priorities, and its limits become queues (quotas.go). docs/guides/slurm.md has the rules.

const (
	poolLabel            = "gangplan/pool"
	partitionLabelPrefix = "partition.gangplan/"
)

// Mapping gives jobs the queues, priorities and node selectors that stand for the site's rules.
type Mapping struct {
	site    *slurmsite.Site
	pools   []pool
	poolOf  []int // by partition
	classes []*jobClass
	byKey   map[classKey]*jobClass
	lacks   []string // rules that Kueue cannot express
}

// pool is the nodes of partitions that overlap. Pools are disjoint, so each can be a flavor with its
// own quota.
type pool struct {
	name  string
	nodes []int32
}

type classKey struct{ partitions, qos, account, user string }

// jobClass is the jobs to which the same rules apply.
type jobClass struct {
	classKey
	partitions  []int // indexes; the first decides the tier and the partition's QOS
	qos         int   // index, or slurmsite.None
	association int   // the user's, or else the nearest account's

	queue    string // "" keeps the job's own
	priority int32
	selector []topology.Requirement
	affinity []topology.Term
}

func keyOf(j *workloads.Job) classKey { return classKey{j.Partition, j.QOS, j.Account, j.User} }

// Map returns the queues that stand for the site's rules, and the mapping that gives further jobs their
// place in them. It labels the nodes, and assigns the sources and the jobs that were assembled from them.
// Without mapToQueues it changes nothing, and the mapping is nil.
func Map(given *file.Slurm, site *slurmsite.Site, sources []*joblist.List, jobs *joblist.List,
	cluster *clusters.Cluster, queues quotas.Queues, r *stage.Report) (*Mapping, quotas.Queues) {
	if given == nil || !given.MapToQueues {
		warnOfPooledPartitions(given, sources, queues, r)
		return nil, queues
	}
	if len(site.Partitions) == 0 {
		r.Fail(decode.At("slurm", "mapToQueues"), "expected slurm.partitions beside it")
	}
	if r.Errors.Len() > 0 {
		return nil, queues
	}
	m := &Mapping{site: site, byKey: map[classKey]*jobClass{}}
	m.findPools()
	for _, source := range sources {
		for i := range source.Len() {
			m.addClass(source.Template(i))
		}
	}
	m.selectNodes(cluster.Cluster)
	m.rankClasses()
	queues = mapQuotas(m, cluster, queues, r)
	run := sim.Config{Source: jobs}
	for refusal := range refusals(given, run.Templates()) {
		m.lack(refusal.Setting + " (it refuses some jobs)")
	}
	site.Mapping = &slurmsite.Mapping{Lacks: m.lacks}
	for _, source := range sources {
		m.Assign(source)
	}
	if !slices.Contains(sources, jobs) {
		m.Assign(jobs)
	}
	return m, queues
}

// PartitionsPooled is the code of the note that the partitions of a log share all nodes.
const PartitionsPooled notice.Code = "partitions-pooled"

// warnOfPooledPartitions warns of a log whose partitions the scenario knows nothing of.
func warnOfPooledPartitions(given *file.Slurm, sources []*joblist.List, queues quotas.Queues, r *stage.Report) {
	hasPartitions := given != nil && len(given.Partitions) > 0
	if hasPartitions || queues.Listed || len(sources) == 0 {
		return
	}
	names := map[string]bool{}
	for i := range sources[0].Len() {
		if job := sources[0].Template(i); !hardware.KeepsToCPUNodes(job) {
			names[job.Partition] = true
		}
	}
	delete(names, "")
	if len(names) > 1 {
		r.Warn(PartitionsPooled, "jobs name several partitions (%s), but share all nodes here, so they may wait less than recorded: "+
			"give the scenario slurm.partitions, or queues and columns: {queue: partition}", text.Few(slices.Sorted(maps.Keys(names)), stage.MaxListed))
	}
}

func (m *Mapping) lack(rule string) {
	m.lacks = lists.AppendNew(m.lacks, rule)
}

// findPools joins the partitions that share a node. A pool has the name of its largest partition.
func (m *Mapping) findPools() {
	partitions := m.site.Partitions
	leader := make([]int, len(partitions))
	firstWith := map[int32]int{}
	for i := range partitions {
		leader[i] = i
		for _, node := range partitions[i].Nodes {
			other, shared := firstWith[node]
			if !shared {
				firstWith[node] = i
			} else if leader[other] != leader[i] {
				from, to := max(leader[other], leader[i]), min(leader[other], leader[i])
				for k := range i + 1 {
					if leader[k] == from {
						leader[k] = to
					}
				}
			}
		}
	}
	m.poolOf = make([]int, len(partitions))
	var largest []int // nodes of the partition that names a pool
	for i := range partitions {
		m.poolOf[i] = m.poolOf[leader[i]]
		if leader[i] == i {
			m.poolOf[i], m.pools, largest = len(m.pools), append(m.pools, pool{}), append(largest, -1)
		}
		p := &m.pools[m.poolOf[i]]
		p.nodes = slices.Compact(slices.Sorted(slices.Values(slices.Concat(p.nodes, partitions[i].Nodes))))
		if n := len(partitions[i].Nodes); n > largest[m.poolOf[i]] {
			p.name, largest[m.poolOf[i]] = partitions[i].Name, n
		}
	}
}

func (m *Mapping) addClass(j *workloads.Job) {
	if m.byKey[keyOf(j)] != nil {
		return
	}
	site := m.site
	c := &jobClass{classKey: keyOf(j)}
	for _, name := range j.Partitions() {
		if i := slices.IndexFunc(site.Partitions, func(p slurmsite.Partition) bool { return p.Name == name }); i >= 0 {
			c.partitions = append(c.partitions, i)
		}
	}
	if c.partitions == nil {
		c.partitions = []int{slices.IndexFunc(site.Partitions, func(p slurmsite.Partition) bool { return p.Default })}
	}
	c.association = site.AssociationOf(j.Account, j.User, site.Partitions[c.partitions[0]].Name)
	c.qos = site.Associations[c.association].DefaultQOS
	if j.QOS != "" || c.qos == slurmsite.None {
		c.qos = slices.IndexFunc(site.QOS, func(q slurmsite.QOS) bool { return q.Name == cmp.Or(j.QOS, "normal") })
	}
	m.byKey[c.classKey], m.classes = c, append(m.classes, c)
}

// coversCluster reports whether one pool has all nodes, so that neither its label nor a flavor is needed.
func (m *Mapping) coversCluster(c *topology.Cluster) bool {
	return len(m.pools) == 1 && len(m.pools[0].nodes) == len(c.Nodes)
}

// selectNodes labels the nodes, and lets each class select its pool and, within it, its partition.
func (m *Mapping) selectNodes(c *topology.Cluster) {
	label := func(nodes []int32, key, value string) topology.Requirement {
		for _, node := range nodes {
			c.Nodes[node].Labels = lists.Merged(map[string]string{key: value}, c.Nodes[node].Labels) // nodes may share their map
		}
		return topology.Requirement{Key: key, Operator: topology.In, Values: []string{value}}
	}
	terms := make([]topology.Term, len(m.site.Partitions))
	for i := range m.site.Partitions {
		p, pool := &m.site.Partitions[i], &m.pools[m.poolOf[i]]
		if !m.coversCluster(c) {
			terms[i] = append(terms[i], label(p.Nodes, poolLabel, pool.name))
		}
		if len(p.Nodes) < len(pool.nodes) {
			terms[i] = append(terms[i], label(p.Nodes, partitionLabelPrefix+p.Name, "true"))
		}
	}
	for _, class := range m.classes {
		for _, i := range class.partitions {
			class.affinity = append(class.affinity, terms[i])
			m.lackOfPartition(&m.site.Partitions[i])
		}
		switch {
		case len(class.affinity) == 1:
			class.selector, class.affinity = class.affinity[0], nil
		case slices.ContainsFunc(class.affinity, func(t topology.Term) bool { return len(t) == 0 }):
			class.affinity = nil // one of its partitions has all nodes
		}
	}
}

func (m *Mapping) lackOfPartition(p *slurmsite.Partition) {
	if p.Down {
		m.lack("partitions that are down")
	}
	if p.MinNodes > 1 || p.MaxNodes > 0 {
		m.lack("limits on the size of one job")
	}
}

// rank orders classes as Slurm's queue does, as far as it does not depend on time or usage.
func (m *Mapping) rank(c *jobClass) (rank [3]int64) {
	rank[1] = m.site.Partitions[c.partitions[0]].Tier
	if c.qos == slurmsite.None {
		return rank
	}
	if m.site.Preemption.Type == slurmsite.PreemptByQOS {
		rank[0] = int64(len(m.site.QOS[c.qos].Preempts))
	}
	if m.site.Priority.QOS > 0 {
		rank[2] = m.site.QOS[c.qos].Priority
	}
	return rank
}

// rankClasses numbers the distinct ranks from 0, as priorities.
func (m *Mapping) rankClasses() {
	var ranks [][3]int64
	for _, c := range m.classes {
		ranks = append(ranks, m.rank(c))
		differs := func(i int) bool {
			p, first := &m.site.Partitions[i], &m.site.Partitions[c.partitions[0]]
			return p.Tier != first.Tier || p.QOS != first.QOS
		}
		if slices.ContainsFunc(c.partitions, differs) {
			m.lack("tier and QOS of a job's further partitions")
		}
	}
	slices.SortFunc(ranks, func(a, b [3]int64) int { return slices.Compare(a[:], b[:]) })
	ranks = slices.Compact(ranks)
	for _, c := range m.classes {
		c.priority = int32(slices.Index(ranks, m.rank(c)))
	}
}

// Assign gives jobs their queues, priorities and nodes. It leaves a priority that the scenario has given to a
// job. A nil mapping changes nothing.
func (m *Mapping) Assign(jobs *joblist.List) {
	if m == nil {
		return
	}
	for _, j := range jobs.Edit() {
		c := m.byKey[keyOf(j)]
		j.Queue, j.Priority = cmp.Or(c.queue, j.Queue), cmp.Or(j.Priority, c.priority)
		if c.selector == nil && c.affinity == nil {
			continue
		}
		j.PodSets = slices.Clone(j.PodSets) // jobs share them
		for i := range j.PodSets {
			s := &j.PodSets[i]
			s.NodeSelector = slices.Concat(s.NodeSelector, c.selector)
			s.NodeAffinity.Required = allOf(s.NodeAffinity.Required, c.affinity)
		}
	}
}

// allOf returns the terms of which one holds if one of a and one of b do.
func allOf(a, b []topology.Term) (terms []topology.Term) {
	if a == nil || b == nil {
		return file.FirstNonNil(a, b)
	}
	for _, x := range a {
		for _, y := range b {
			terms = append(terms, slices.Concat(x, y))
		}
	}
	return terms
}

func joinName(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "-")
}
