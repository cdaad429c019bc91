package kubernetes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/topology"
)

// A log is often exported before the dump is taken. This file judges the services whose pods started in between, or during the log.

// LaterServices returns those that a scenario lists as having started after its log. Its nodes and limits still have their GPUs.
func LaterServices(f *file.File) Services {
	s := Services{queueOf: map[string]string{}}
	for _, p := range file.Or(f.Workload.Services, file.Services{}).Later {
		s.queueOf[p.Job], p.Queue = p.Queue, ""
		s.pods = append(s.pods, p)
	}
	return s
}

// list adds the change by which a scenario keeps the services for LaterServices, also once it is stored.
func (s Services) list(changes *quickstart.Changes) {
	pods := slices.Clone(s.pods)
	for i := range pods {
		pods[i].Queue, pods[i].NoJob = cmp.Or(pods[i].Queue, s.queueOf[pods[i].Job]), false // releaseNodes has given its node the GPUs back
	}
	if pods != nil {
		changes.Set("--trace", "workload.services", file.Block(file.Services{Later: pods}))
	}
}

// sinceLayout is that of ServicePod.Since, in UTC.
const sinceLayout = "2006-01-02T15:04"

// submissionsOf returns the first and the last of a log, or zero times if it has no dates.
func submissionsOf(log *scenario.Scenario) (first, last time.Time) {
	jobs := log.Config.NumJobs()
	if jobs == 0 || log.Start.IsZero() {
		return first, last
	}
	return log.Start.Add(time.Duration(log.Config.Job(0).Submit)), log.Start.Add(time.Duration(log.Config.Job(jobs - 1).Submit))
}

// splitAt sets apart the services whose pods all started after some time. None did if that time is zero.
func (s Services) splitAt(last time.Time) (earlier, later Services) {
	ranBefore := map[string]bool{}
	for _, p := range s.pods {
		since, err := time.Parse(sinceLayout, p.Since)
		areDated := err == nil && !last.IsZero()
		if isLater := areDated && since.After(last); !isLater {
			ranBefore[p.Job] = true
		}
	}
	return s.split(func(job string) bool { return ranBefore[job] })
}

// jobsByAge returns the services in the order in which their first pods started.
func (s Services) jobsByAge() []string {
	s.pods = slices.SortedFunc(slices.Values(s.pods), func(a, b file.ServicePod) int {
		return cmp.Or(strings.Compare(a.Since, b.Since), strings.Compare(a.Job, b.Job))
	})
	return s.jobs()
}

// splitOff returns the services of some jobs, and the others.
func (s Services) splitOff(jobs []string) (named, others Services) {
	return s.split(func(job string) bool { return slices.Contains(jobs, job) })
}

// releaseNodes returns the changes that give the nodes back what the import has taken for those absent pods that belong to no job.
// listed are the pods of all services in the dump.
func releaseNodes(f *file.File, listed, absent []file.ServicePod) *quickstart.Changes {
	changes := &quickstart.Changes{}
	absent = lists.Filter(absent, isSubtracted)
	if len(absent) == 0 {
		return changes
	}

	nodeOf := func(p file.ServicePod) string { return p.Node }
	_, subtractedFrom := lists.Keyed(lists.Filter(listed, isSubtracted), nodeOf)
	_, absentFrom := lists.Keyed(absent, nodeOf)
	nodes := slices.Clone(f.Cluster.Nodes)
	var ofAllNodes file.Milli
	for i := range nodes {
		n := &nodes[i]
		if absentFrom[n.Name] == nil {
			continue
		}
		n.Resources = maps.Clone(n.Resources)
		var held, released file.Milli
		for _, p := range subtractedFrom[n.Name] {
			held += gpusOf(p, n)
		}
		for _, p := range absentFrom[n.Name] {
			if n.CPU != 0 { // 0 stands for the default
				n.CPU += p.CPU
			}
			if n.Memory != 0 {
				n.Memory += p.Memory
			}
			for name, amount := range p.Resources {
				if _, isListed := n.Resources[name]; isListed {
					n.Resources[name] += amount
				}
			}
			released += gpusOf(p, n)
		}
		n.GPUs += int(released / topology.Milli)
		ofAllNodes += released / topology.Milli * topology.Milli
		n.HasServices = held-released >= topology.Milli
	}
	changes.Set("--trace", "cluster.nodes", file.Block(nodes))
	if quotasDivideNodes(f) {
		root := f.Cohorts[0]
		root.Quota = &file.Quota{GPU: new(file.Or(gpusIn(root.Quota), 0) + ofAllNodes)}
		changes.Set("--trace", "cohorts", file.Block([]file.Cohort{root}))
	}

	// The import has said that all such pods hold their GPUs throughout.
	assumed := slices.Clone(f.Assumed)
	if at := slices.IndexFunc(assumed, func(sentence string) bool { return strings.HasPrefix(sentence, foreignPods) }); at >= 0 {
		assumed[at] = fmt.Sprintf("%s keep their share of the nodes throughout, except for some that started after the log (%s)",
			foreignPods, Services{pods: absent}.names())
		changes.Set("--trace", "assumed", file.Block(assumed))
	}
	return changes
}

// splitNotebooks sets apart the services of at most one GPU that are no replicas. It sets none apart if those would fill a node
// together, since they may then be parts of one service.
func (s Services) splitNotebooks(nodes []file.Node) (notebooks, others Services) {
	gpusOfJob := map[string]file.Milli{}
	largestNode := 0
	_, podsOn := lists.Keyed(s.pods, func(p file.ServicePod) string { return p.Node })
	for i := range nodes {
		largestNode = max(largestNode, nodes[i].GPUs)
		for _, p := range podsOn[nodes[i].Name] {
			if !p.Replica {
				gpusOfJob[p.Job] += gpusOf(p, &nodes[i])
			}
		}
	}

	maps.DeleteFunc(gpusOfJob, func(_ string, gpus file.Milli) bool { return gpus > topology.Milli })
	var together file.Milli
	for _, gpus := range gpusOfJob {
		together += gpus
	}
	fillNode := together > topology.Milli && together >= file.Milli(largestNode)*topology.Milli
	return s.split(func(job string) bool {
		_, isSmall := gpusOfJob[job]
		return isSmall && !fillNode
	})
}

// fitBesideLog reports whether the logged jobs always kept to what the services leave of the nodes, and of the limits that they
// share with those jobs. f is the scenario from which the services have taken their GPUs. A log without starts rules out nothing.
func (s Services) fitBesideLog(f, withLog *file.File, dir string, cache *workload.Traces) bool {
	routed, invalid := f.With() // a copy
	if invalid != nil {
		return false
	}
	routed.Workload.Trace, routed.Encoding = withLog.Workload.Trace, withLog.Encoding
	log, invalid := scenario.ResolveSharing(routed, dir, cache)
	if invalid != nil {
		return false
	}

	stepsOf := map[string][]demand.Step{}
	for job, attempt := range log.Attempts() {
		queue := clusterQueueOf(f, job.Queue)
		stepsOf[queue] = attempt.AppendTo(stepsOf[queue])
	}
	exceeds := func(milliGPUs int64, holds func(queue string) bool) bool {
		if !slices.ContainsFunc(s.pods, func(p file.ServicePod) bool { return holds(s.queueOfPod(f, p)) }) {
			return false
		}
		var steps []demand.Step
		for _, queue := range sorted(stepsOf) {
			if holds(queue) {
				steps = append(steps, stepsOf[queue]...)
			}
		}
		return demand.Peak(steps) > milliGPUs
	}

	// 1. Test the nodes.
	if exceeds(log.Config.Cluster.Capacity()[topology.GPU], func(string) bool { return true }) {
		return false
	}

	// 2. Test the quotas. The queues of a cohort share theirs. Quotas that only divide the nodes were no limit of the cluster.
	groupOf, quotaOf := map[string]file.GPULimit{}, map[file.GPULimit]int64{}
	for i, q := range log.Config.Queues {
		group := file.GPULimit{Owner: q.Name}
		if q.Cohort != "" {
			group = file.GPULimit{Owner: q.Cohort, IsCohort: true}
		}
		groupOf[q.Name] = group
		quotaOf[group] += min(quotas.GPUsOf(&log.Config.Queues[i]), log.Config.Cluster.Capacity()[topology.GPU])
	}
	for _, cohort := range f.Cohorts {
		for _, own := range append(flavorQuotas(cohort.ResourceGroups), file.FlavorQuota{Quota: cohort.Quota}) {
			quotaOf[file.GPULimit{Owner: cohort.Name, IsCohort: true}] += int64(file.Or(gpusIn(own.Quota), 0))
		}
	}
	for group, gpus := range quotaOf {
		if !quotasDivideNodes(f) && exceeds(gpus, func(queue string) bool { return groupOf[queue] == group }) {
			return false
		}
	}

	// 3. Test the queues of Volcano and YuniKorn.
	for _, policy := range f.Policies {
		entries, _ := clauses.Parse(policy.Params["queues"]) // the scenario has validated them
		for _, e := range entries {
			for _, key := range []string{"capability", "max"} {
				limit := e.Limits(key)[topology.GPU]
				if limit.Set && exceeds(limit.N, func(queue string) bool { return isWithin(queue, e.Name, entries) }) {
					return false
				}
			}
		}
	}
	return true
}
