package kubernetes

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// Beside a log, a service is no job: its nodes are smaller by its GPUs. This file makes the limits of its queue smaller too, or
// the logged jobs would get its quota.

// queuesOfJobs returns the queue of each job in the scenario of a dump.
func queuesOfJobs(f *file.File, dir string) map[string]string {
	if f.Queues == nil {
		return nil
	}
	s, invalid := scenario.Resolve(f, dir)
	if invalid != nil { // the jobs that are replaced need not exist any more
		return nil
	}
	queueOf := map[string]string{}
	for i := range s.Config.NumJobs() {
		j := s.Config.Job(i)
		queueOf[j.ID] = j.Queue
	}
	return queueOf
}

// queueOfPod returns the queue of a scenario that has the quota of a pod, or "".
func (s Services) queueOfPod(f *file.File, p file.ServicePod) string {
	return clusterQueueOf(f, cmp.Or(p.Queue, s.queueOf[p.Job]))
}

// clusterQueueOf returns the queue behind a LocalQueue, and any other name as it is.
func clusterQueueOf(f *file.File, name string) string {
	if local := lists.Find(f.LocalQueues, func(l *file.LocalQueue) bool { return l.Name == name }); local != nil {
		return local.ClusterQueue
	}
	return name
}

// charge adds the changes that lower the limits of a scenario, which other services may have lowered before.
func (s Services) charge(changes *quickstart.Changes, f *file.File) {
	own, invalid := f.With() // a copy
	if f.Queues == nil || invalid != nil {
		return
	}

	c := charger{File: own, inQueue: map[string]file.Milli{}, taken: map[string]file.Milli{}}
	for _, p := range s.pods {
		c.charge(p, s.queueOfPod(f, p))
	}
	if len(c.inQueue) == 0 {
		return
	}

	changes.Set("--trace", "queues", file.Block(c.Queues))
	changes.Set("--trace", "cohorts", file.BlockOrNull(c.Cohorts))
	c.lowerPolicies(changes)
	facts := slices.Clone(c.Facts)
	for _, limit := range sorted(c.taken) {
		gpus := text.Trimmed(f.HeldOfField(limit)+float64(c.taken[limit])/topology.Milli, 3)
		facts = slices.DeleteFunc(facts, func(old notice.Fact) bool { return old.Code == notice.FactServiceQuota && old.Field == limit })
		facts = facts.With(notice.Fact{Code: notice.FactServiceQuota, Field: limit, Value: gpus})
	}
	changes.Set("--trace", "facts", file.BlockOrNull(facts))
}

// A charger lowers the limits of its own copy of a scenario.
type charger struct {
	*file.File
	inQueue map[string]file.Milli // what the services of each queue hold
	taken   map[string]file.Milli // from each limit, by the field of its fact
}

// An ownedQuota is the quota of a queue or a cohort in one flavor.
type ownedQuota struct {
	file.FlavorQuota
	limit file.GPULimit
}

// charge takes the GPUs of a pod from a queue. What exceeds its quota is borrowed from its cohort.
func (c *charger) charge(p file.ServicePod, name string) {
	q := lists.Find(c.Queues, func(q *file.Queue) bool { return q.Name == name })
	node := lists.Find(c.Cluster.Nodes, func(n *file.Node) bool { return n.Name == p.Node })
	if q == nil || q.Unlimited || node == nil {
		return
	}
	gpus := gpusOf(p, node)
	if gpus == 0 {
		return
	}
	c.inQueue[name] += gpus

	borrowed := gpus
	own := c.quotasOfQueue(node, q)
	for _, quota := range own {
		borrowed = c.takeNominal(quota, borrowed)
	}
	if q.Cohort == "" || own == nil {
		return
	}

	borrowing := own[0].limit
	borrowing.Borrows = true
	c.take(own[0].BorrowingLimit, borrowing, borrowed)
	for _, quota := range c.lendersOn(node, q.Cohort) {
		borrowed = c.borrowFrom(quota, borrowed)
	}
}

// borrowFrom takes what a quota may lend, and returns the GPUs that it lacks. Kueue lends from the cohort as a whole, so the
// lender can still use as much as before, by borrowing it from the others.
func (c *charger) borrowFrom(lender ownedQuota, gpus file.Milli) (left file.Milli) {
	lendable, borrowable := gpusIn(lender.LendingLimit), gpusIn(lender.BorrowingLimit)
	asked := min(gpus, file.Or(lendable, gpus))
	lent := asked - c.take(lender.Quota, lender.limit, asked)
	if lendable != nil {
		*lendable -= lent
	}
	if borrowable != nil {
		*borrowable += lent
	}
	return gpus - lent
}

// gpusIn returns nil unless a quota, which may be nil, states GPUs.
func gpusIn(q *file.Quota) *file.Milli { return file.Or(q, file.Quota{}).GPU }

// lendersOn returns the quotas of a cohort itself, and then those of its queues, the largest first.
func (c *charger) lendersOn(node *file.Node, cohort string) (lenders []ownedQuota) {
	for i := range c.Queues {
		if q := &c.Queues[i]; q.Cohort == cohort {
			lenders = append(lenders, c.quotasOfQueue(node, q)...)
		}
	}
	slices.SortStableFunc(lenders, func(a, b ownedQuota) int { return cmp.Compare(*b.Quota.GPU, *a.Quota.GPU) })

	own := lists.Find(c.Cohorts, func(o *file.Cohort) bool { return o.Name == cohort })
	if own == nil {
		return lenders
	}
	owner := file.GPULimit{Owner: cohort, IsCohort: true}
	return append(c.quotasOn(node, owner, own.ResourceGroups, file.FlavorQuota{Quota: own.Quota}), lenders...)
}

func (c *charger) quotasOfQueue(node *file.Node, q *file.Queue) []ownedQuota {
	plain := file.FlavorQuota{Quota: q.Quota, BorrowingLimit: q.BorrowingLimit, LendingLimit: q.LendingLimit}
	return c.quotasOn(node, file.GPULimit{Owner: q.Name}, q.ResourceGroups, plain)
}

// quotasOn returns the quotas of GPUs whose flavors have a node. plain is that of an owner without flavors.
func (c *charger) quotasOn(node *file.Node, owner file.GPULimit, groups []file.ResourceGroup, plain file.FlavorQuota) (found []ownedQuota) {
	for _, fq := range append(flavorQuotas(groups), plain) {
		flavor := file.Or(lists.Find(c.Flavors, func(f *file.Flavor) bool { return f.Name == fq.Name }), file.Flavor{})
		selects := maps.Equal(lists.Merged(node.Labels, flavor.NodeLabels), node.Labels)
		if selects && fq.Quota != nil && fq.Quota.GPU != nil {
			owner.Flavor = fq.Name
			found = append(found, ownedQuota{fq, owner})
		}
	}
	return found
}

// takeNominal is take for the quota of a flavor, which must stay as large as its lendingLimit.
func (c *charger) takeNominal(quota ownedQuota, gpus file.Milli) (left file.Milli) {
	left = c.take(quota.Quota, quota.limit, gpus)
	if lendable := gpusIn(quota.LendingLimit); lendable != nil {
		*lendable = min(*lendable, *quota.Quota.GPU)
	}
	return left
}

// take lowers the GPUs of a quota, which may be nil, and returns those that it lacks.
func (c *charger) take(q *file.Quota, limit file.GPULimit, gpus file.Milli) (left file.Milli) {
	if gpusIn(q) == nil {
		return gpus
	}
	taken := min(gpus, *q.GPU)
	*q.GPU -= taken
	if taken > 0 {
		c.taken[c.FieldOf(limit)] += taken
	}
	return gpus - taken
}

// lowerPolicies does the same in the queues of Volcano and YuniKorn, and in their parents.
func (c *charger) lowerPolicies(changes *quickstart.Changes) {
	for i, policy := range c.Policies {
		entries, _ := clauses.Parse(policy.Params["queues"]) // the scenario has validated them
		if len(entries) == 0 || !hasQueues(policy.Name) {
			continue
		}
		for _, e := range entries {
			var gpus file.Milli
			for leaf, held := range c.inQueue {
				if isWithin(leaf, e.Name, entries) {
					gpus += held
				}
			}
			if lowerEntry(e, int64(gpus)) {
				c.taken[strings.TrimPrefix(e.Name, "root.")] = gpus
			}
		}
		changes.Set("--trace", "policies["+strconv.Itoa(i)+"].queues", strconv.Quote(clauses.Format(entries...)))
	}
}

// isWithin reports whether a leaf is the queue of an entry, or lies below it. YuniKorn has paths, and Volcano names parents.
func isWithin(leaf, name string, entries []*clauses.Clause) bool {
	if strings.HasPrefix("root."+leaf+".", name+".") {
		return true
	}
	for range entries { // a cycle of parents ends too
		own := slices.IndexFunc(entries, func(e *clauses.Clause) bool { return e.Name == leaf })
		if own < 0 || leaf == name {
			break
		}
		leaf = entries[own].Text("parent")
	}
	return leaf == name
}

// lowerEntry takes some milli-GPU from each amount of GPUs in an entry, and reports whether that has changed one.
func lowerEntry(e *clauses.Clause, gpus int64) (isLowered bool) {
	for _, key := range []string{"capability", "deserved", "guarantee", "max", "guaranteed"} {
		limits := e.Limits(key)
		if limit := &limits[topology.GPU]; limit.Set && gpus > 0 {
			limit.N = max(0, limit.N-gpus)
			e.SetLimits(key, limits)
			isLowered = true
		}
	}
	return isLowered
}
