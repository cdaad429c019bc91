package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// OneQueue is the assumption that a generated scenario states while it has no queues.
const OneQueue = "one queue for all jobs, without quotas for tenants"

// resolveQueues reads the queues. Without any there is one that covers the cluster.
func (r *resolver) resolveQueues() {
	r.resolveFlavors()
	if r.Queues == nil && len(r.Flavors) > 0 {
		r.fail(decode.At("flavors"), "expected queues that give quota for them")
	}
	if r.Queues == nil {
		r.out.Config.Queues = []quota.Queue{r.wholeCluster(file.DefaultQueue)}
		r.scalesQuotas() // only checks the field, since this quota always follows the cluster
		return
	}
	if len(r.Queues) == 0 {
		r.fail(decode.At("queues"), "the list is empty: expected queues, or leave the field out for one that covers the cluster")
	}
	for i := range r.Queues {
		p := decode.At("queues", i)
		if slices.ContainsFunc(r.Queues[:i], func(q file.Queue) bool { return q.Name == r.Queues[i].Name }) {
			r.fail(p.To("name"), "%s is the name of another queue too", decode.Quote(r.Queues[i].Name))
		}
		r.out.Config.Queues = append(r.out.Config.Queues, r.resolveQueue(p, &r.Queues[i]))
	}
	r.resolveCohorts()
	r.scaleQuotas()
	r.resolveLocalQueues()
}

func (r *resolver) resolveQueue(p decode.Path, given *file.Queue) quota.Queue {
	q := quota.Queue{Name: given.Name}
	switch {
	case given.ResourceGroups != nil:
		r.noShortForm(p, "resourceGroups", given.Quota, given.BorrowingLimit, given.LendingLimit)
		q.Groups = r.resolveGroups(p.To("resourceGroups"), given.ResourceGroups, quotaOwner{given.Cohort == "", true})
	case len(r.Flavors) > 0:
		r.fail(p.To("resourceGroups"), "missing: the scenario has flavors, and quota is given for each of them")
	case given.Quota != nil:
		q.Nominal, q.Covers = r.resolveQuota(p.To("quota"), given.Quota)
	case len(r.Queues) == 1:
		q = r.wholeCluster(given.Name)
	default:
		r.fail(p.To("quota"), "missing: each queue needs a quota when there are several")
	}
	r.resolveSharing(p, given, &q)
	q.Stopped = r.stopped(p, given.StopPolicy)
	q.UsageBased = enum(r, p.To("admissionMode"), given.AdmissionMode, []string{"NoAdmissionFairSharing", usageBased}, false, true)
	if q.UsageBased && r.AdmissionFairSharing == nil {
		r.fail(p.To("admissionMode"), "expected admissionFairSharing in the scenario, which defines how usage is counted")
	}
	q.Fungibility = r.fungibility(p.To("flavorFungibility"), given.FlavorFungibility)
	q.Strategy = enum(r, p.To("strategy"), given.Strategy, []string{"BestEffortFIFO", "StrictFIFO"}, quota.BestEffortFIFO, quota.StrictFIFO)
	return q
}

// noShortForm rejects quota and its limits next to resourceGroups.
func (r *resolver) noShortForm(p decode.Path, long string, given ...*file.Quota) {
	for i, name := range []string{"quota", "borrowingLimit", "lendingLimit"} {
		if given[i] != nil {
			r.fail(p.To(name), "expected it in each flavor of %s", long)
		}
	}
}

func (r *resolver) resolveQuota(p decode.Path, given *file.Quota) (nominal quota.Amounts, covers [4]bool) {
	set := func(resource topology.Resource, n *int64) {
		if n != nil {
			nominal[resource], covers[resource] = *n, true
		}
	}
	set(topology.GPU, (*int64)(given.GPU))
	set(topology.CPU, (*int64)(given.CPU))
	set(topology.Memory, (*int64)(given.Memory))
	set(topology.Pods, given.Pods)
	if covers == [4]bool{} && len(given.Resources) == 0 {
		r.fail(p, "the quota is empty: expected some of gpu, cpu, memory, pods")
	}
	return nominal, covers
}

// wholeCluster returns a queue whose quota is the cluster's capacity.
func (r *resolver) wholeCluster(name string) quota.Queue {
	r.assume(notice.WholeClusterQuota, "queue %s: the quota is all GPUs, CPU and memory of the cluster", name)
	q := quota.Queue{Name: name, Nominal: quota.Amounts(r.cluster.Capacity())}
	var units int64 // slices of a GPU each take one unit of quota
	for i := range r.cluster.Nodes {
		units += r.cluster.Nodes[i].Extended[r.gpuResource()]
	}
	for _, pool := range r.out.Config.Spares { // they add nothing to what can run at once
		for _, spare := range pool.Spares {
			q.Nominal = topology.Resources(q.Nominal).Minus(r.cluster.Nodes[spare].Allocatable)
			units -= r.cluster.Nodes[spare].Extended[r.gpuResource()]
		}
	}
	q.Nominal[topology.Pods] = 0
	q.Nominal[topology.GPU] = max(q.Nominal[topology.GPU], units)
	q.Covers = [4]bool{topology.GPU: true, topology.CPU: true, topology.Memory: true}
	return q
}
