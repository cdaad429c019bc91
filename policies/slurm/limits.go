package slurm

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/topology"
)

// limits holds the limits of an option.
type limits struct {
	counters []*counter // against which a running job counts
	tallies  []*tally   // likewise
	checks   []check    // on what those hold

	refusal    string // the reason for which no job of the option ever starts, or ""
	maxTime    int64  // the longest time that a job may request; 0 means any
	timeReason string
}

// check is one limit on running jobs.
type check struct {
	used    *int64
	most    int64 // that others may use while a job of the option starts
	reason  string
	nodesOf *counter // nil unless the limit is one on nodes
}

// exceeded returns the reason of the first limit that one more job would exceed wherever it starts, or "".
func (a *admitter) exceeded(o *option) string {
	for i := range o.checks {
		c := &o.checks[i]
		excess := *c.used - c.most
		if excess > 0 && c.nodesOf != nil {
			excess -= int64(min(o.nodeCount, a.sharableNodes(o.demand, c.nodesOf)))
		}
		if excess > 0 {
			return c.reason
		}
	}
	return ""
}

// count adds a job on some nodes to the counters of its option, or removes it if jobs is -1.
func (o *option) count(jobs int64, parts []part) {
	for _, c := range o.counters {
		for r, amount := range o.amounts {
			c.Amounts[r] += jobs * amount
		}
		if c.held != nil {
			c.countNodes(jobs, parts)
		}
	}
}

func amountsOf(d *demand) slurmsite.Amounts {
	total := slurmsite.Amounts{slurmsite.Jobs: 1, slurmsite.Nodes: int64(d.nodeCount)}
	for i := range d.sets {
		s := &d.sets[i]
		total[slurmsite.CPU] += int64(s.Count) * s.Request[topology.CPU]
		total[slurmsite.Memory] += int64(s.Count) * s.Request[topology.Memory]
		total[slurmsite.GPU] += int64(s.Count) * s.Request[topology.GPU]
	}
	return total
}

// counterKey names the running jobs of a QOS, or those of one of its users or accounts.
type counterKey struct {
	qos   *slurmsite.QOS
	scope slurmsite.Scope
	name  string
}

func (a *admitter) counter(key counterKey) *counter {
	if a.counters[key] == nil {
		a.counters[key] = &counter{}
	}
	return a.counters[key]
}

// limitsOf applies Slurm's hierarchy: for each limit the first definition holds, even if a later one
// is stricter. The order is the partition's QOS, the job's QOS, the user, and then its accounts.
func (a *admitter) limitsOf(o *option, requested int64) limits {
	b := limitBuilder{option: o}
	a.addLimits(&b, requested)
	return b.limits
}

func (a *admitter) addLimits(b *limitBuilder, requested int64) {
	o := b.option
	b.nodeWords = len(a.nodes.up)
	for _, q := range a.site.QOSOrder(o.partition.Partition, o.qos) {
		b.source = source{qos: q}
		owners := [...]string{slurmsite.Group: "", slurmsite.PerAccount: o.association.Account, slurmsite.PerUser: o.association.User}
		for scope, name := range owners {
			used := a.counter(counterKey{q, slurmsite.Scope(scope), name})
			b.countIn(used, &q.Limits[scope])
			b.add("QOS", &q.Limits, slurmsite.Scope(scope), used)
		}
		b.add("QOS", &q.Limits, slurmsite.PerJob, nil)
		b.add("QOS", &q.Limits, slurmsite.PerNode, nil)
		b.markDefined(&q.Limits)
	}

	// The group limits of all accounts above a user bind together.
	for at := o.association; at != nil; at = at.parent {
		b.source = source{association: at}
		b.countIn(&at.used, &at.Limits[slurmsite.Group])
		b.add("Assoc", &at.Limits, slurmsite.Group, &at.used)
	}
	b.source = source{association: o.association}
	if !b.defined[slurmsite.PerAccount][slurmsite.Jobs] {
		b.add("Assoc", &o.association.Limits, slurmsite.PerUser, &o.association.used)
	}
	b.add("Assoc", &o.association.Limits, slurmsite.PerJob, nil)
	b.add("Assoc", &o.association.Limits, slurmsite.PerNode, nil)
	b.addPartition()
	a.addFurtherLimits(b, requested)
}

// KeepsUserLimits tells the engine that addUserLimit applies them.
func (*admitter) KeepsUserLimits() {}

// addUserLimit applies the scenario's userLimits, which hold beside the limits of any QOS.
func (a *admitter) addUserLimit(o *option, user string) {
	used := a.counter(counterKey{scope: slurmsite.PerUser, name: user})
	most := hardware.SpecOf(a.view).UserLimits.Of(user) - o.amounts[slurmsite.GPU]
	o.counters = append(o.counters, used)
	o.checks = append(o.checks, check{&used.Amounts[slurmsite.GPU], most, reasonName("QOS", slurmsite.PerUser, slurmsite.GPU), nil})
}

type limitBuilder struct {
	limits
	option  *option
	defined [slurmsite.NumScopes][slurmsite.NumResources]bool // by an earlier QOS

	nodeWords int     // the length of a nodeSet
	source    source  // of the limits that are being added
	report    *report // nil unless the obstacles of a job are asked for
}

// countIn lets the option's jobs count in a counter. Only one with a limit on nodes needs to know which they hold.
func (b *limitBuilder) countIn(c *counter, most *slurmsite.Amounts) {
	b.counters = append(b.counters, c)
	if most[slurmsite.Nodes] != slurmsite.Unlimited && c.held == nil {
		c.held, c.partsOn = make(nodeSet, b.nodeWords), map[int32]int64{}
	}
}

func (b *limitBuilder) markDefined(l *slurmsite.Limits) {
	for scope := range l {
		for r, most := range l[scope] {
			b.defined[scope][r] = b.defined[scope][r] || most != slurmsite.Unlimited
		}
	}
}

// add applies the limits of one scope. used is nil for a scope within one job.
func (b *limitBuilder) add(owner string, l *slurmsite.Limits, scope slurmsite.Scope, used *counter) {
	for r := range slurmsite.NumResources {
		most, need := l[scope][r], b.option.amounts[r]
		if most == slurmsite.Unlimited || b.defined[scope][r] {
			continue
		}
		if scope == slurmsite.PerNode {
			need /= int64(max(1, b.option.nodeCount))
		}
		reason := reasonName(owner, scope, r)
		if b.report != nil {
			b.note(reason, slurmsite.Limit{Scope: scope, Resource: r, Most: most}, cmp.Or(used, &counter{}).Amounts[r], need)
		}
		switch {
		case r == slurmsite.Wall:
			b.limitTime(most, reason)
		case need > most:
			b.refuse(reason)
		case used != nil && r == slurmsite.Nodes:
			b.checks = append(b.checks, check{&used.Amounts[r], most - need, reason, used})
		case used != nil:
			b.checks = append(b.checks, check{&used.Amounts[r], most - need, reason, nil})
		}
	}
}

func (b *limitBuilder) refuse(reason string) {
	if b.refusal == "" {
		b.refusal = reason
	}
}

func (b *limitBuilder) limitTime(most int64, reason string) {
	if most > 0 && (b.maxTime == 0 || most < b.maxTime) {
		b.maxTime, b.timeReason = most, reason
	}
}

func (b *limitBuilder) addPartition() {
	o, p := b.option, b.option.partition
	qos := o.qos
	if qos == nil {
		qos = &slurmsite.QOS{}
	}
	if !qos.PartitionTimeLimit {
		b.limitTime(p.MaxTime, "PartitionTimeLimit")
		b.notePartition("PartitionTimeLimit", slurmsite.Wall, p.MaxTime)
	}
	nodes := o.amounts[slurmsite.Nodes]
	tooMany := p.MaxNodes > 0 && nodes > p.MaxNodes && !qos.PartitionMaxNodes
	if tooMany {
		b.notePartition("PartitionNodeLimit", slurmsite.Nodes, p.MaxNodes)
	}
	tooFew := nodes < p.MinNodes && !qos.PartitionMinNodes
	switch {
	case p.Down:
		b.refuse("PartitionDown")
	case tooMany || tooFew:
		b.refuse("PartitionNodeLimit")
	case p.AllowAccounts != nil && !o.association.below(p.AllowAccounts), o.association.below(p.DenyAccounts):
		b.refuse("AccountNotAllowed")
	case p.AllowQOS != nil && !slices.Contains(p.AllowQOS, qos.Name), slices.Contains(p.DenyQOS, qos.Name):
		b.refuse("QOSNotAllowed")
	case !o.fitsEmpty:
		b.refuse(reasonConfig)
	}
}

// reasonNames has what squeue shows for each limit, without the owner at the front.
var reasonNames = [slurmsite.NumScopes][slurmsite.NumResources]string{
	slurmsite.Group:      {"GrpJobsLimit", "GrpCpuLimit", "GrpMemLimit", "GrpNodeLimit", "GrpGRES"},
	slurmsite.PerAccount: {"MaxJobsPerAccount", "MaxCpuPerAccount", "MaxMemoryPerAccount", "MaxNodePerAccount", "MaxGRESPerAccount"},
	slurmsite.PerUser:    {"MaxJobsPerUserLimit", "MaxCpuPerUserLimit", "MaxMemoryPerUser", "MaxNodePerUserLimit", "MaxGRESPerUser"},
	slurmsite.PerJob:     {"", "MaxCpuPerJobLimit", "MaxMemoryPerJob", "MaxNodePerJobLimit", "MaxGRESPerJob", "MaxWallDurationPerJobLimit"},
	slurmsite.PerNode:    {"", "MaxCpuPerNode", "MaxMemoryPerNode", "MaxNodePerJobLimit", "MaxGRESPerNode"},
}

func reasonName(owner string, scope slurmsite.Scope, r slurmsite.Resource) string {
	switch {
	case scope == slurmsite.PerAccount:
		return reasonNames[scope][r]
	case owner == "Assoc" && scope == slurmsite.PerUser:
		return "AssocMaxJobsLimit"
	case owner == "Assoc" && scope == slurmsite.PerJob && r == slurmsite.Memory:
		return "AssocMaxMemPerJob"
	case owner == "Assoc" && scope == slurmsite.PerNode && r == slurmsite.Memory:
		return "AssocMaxMemPerNode"
	}
	return owner + reasonNames[scope][r]
}
