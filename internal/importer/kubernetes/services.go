package kubernetes

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// readServices ends the run if some jobs never do, and records where services hold GPUs, in a queue or outside.
func (im *importer) readServices() {
	im.file.Until = endOfRun(len(im.Jobs), func(i int) workloads.Job { return im.Jobs[i] })
	if im.file.Until != 0 {
		im.note("the run ends after %s, since services never do", im.file.Until)
	}
	if im.Present.LacksPods { // ForLog then places them
		return
	}

	ofKueue := im.dump.ServiceWorkloads()
	byID := map[string]int{}
	for i := range im.Jobs {
		if j := &im.Jobs[i]; (j.Duration >= workloads.MaxTime || ofKueue[j.ID]) && hasDevices(j) {
			byID[j.ID] = i
		}
	}
	services := &file.Services{Until: im.file.Until}
	for _, live := range im.Present.Jobs {
		for _, p := range boundPods(live) {
			i, isService := tracedAs(live, byID)
			if !isService { // each pod of a Deployment is a job, although they share a PodGroup
				i, isService = byID[plainName(liveNamespace(live)+"/"+p.Name)]
			}
			if !isService {
				continue
			}
			j := &im.Jobs[i]
			pod := servicePod(j, setOf(j, p), p.Node)
			pod.Name = j.Namespace + "/" + p.Name
			pod.Since, pod.Replica = startOfPod(p), p.IsReplica
			if !im.foreign[pod.Name] {
				services.Pods = append(services.Pods, pod)
			}
		}
	}
	slices.SortStableFunc(services.Pods, func(a, b file.ServicePod) int { return strings.Compare(a.Name, b.Name) })
	if services.Until != 0 || services.Pods != nil {
		im.file.Workload.Services = services
	}
}

// startOfPod returns the start of a pod as ServicePod.Since has it, or "" if the dump has no dates.
func startOfPod(p stuck.Pod) string {
	if p.Since.IsZero() {
		return ""
	}
	return p.Since.UTC().Format(sinceLayout)
}

func liveNamespace(j *stuck.Job) string {
	namespace, _, _ := strings.Cut(strings.TrimPrefix(j.Name, "pod "), "/")
	return namespace
}

// readForeignServices adds the pods that belong to no job, and yet hold GPUs. Some are in a queue: a ResourceQuota counts all pods
// of its namespace, and YuniKorn all that it schedules.
func (im *importer) readForeignServices() {
	_, nodesNamed := lists.Keyed(im.file.Cluster.Nodes, func(n file.Node) string { return n.Name })
	for _, live := range im.Present.Jobs {
		namespace := liveNamespace(live)
		var queue string
		switch policy := im.file.Policies[0].Name; {
		case im.file.ResourceQuotas != nil:
			queue = namespace
		case hasQueues(policy) && live.Scheduler == policy:
			queue, _ = queueUnder(policy, nil, live)
		}
		hasQueue := slices.ContainsFunc(im.file.Queues, func(q file.Queue) bool { return q.Name == queue })

		for _, p := range boundPods(live) {
			pod, holdsGPUs := im.subtracted[namespace+"/"+p.Name]
			if !holdsGPUs || nodesNamed[pod.Node] == nil {
				continue
			}
			pod.Since, pod.Replica = startOfPod(p), p.IsReplica
			if hasQueue && p.Requests[im.gpu] >= topology.Milli {
				pod.Queue = queue
			}
			services := cmp.Or(im.file.Workload.Services, &file.Services{})
			services.Pods = append(services.Pods, pod)
			im.file.Workload.Services = services
		}
	}
}

// endOfRun returns a day after the last of the jobs that end, or 0 if all of them do.
func endOfRun(jobs int, job func(int) workloads.Job) file.Duration {
	var end int64
	endless := false
	for i := range jobs {
		j := job(i)
		end = max(end, j.Submit)
		if j.Duration >= workloads.MaxTime {
			endless = true
		} else {
			end = max(end, j.Submit+j.Work())
		}
	}
	if !endless {
		return 0
	}
	return file.Duration(min(workloads.MaxTime, end+int64(24*time.Hour)))
}

func hasDevices(j *workloads.Job) bool {
	return slices.ContainsFunc(j.PodSets, func(s workloads.PodSet) bool {
		return s.Request[topology.GPU] > 0 || slices.ContainsFunc(slices.Collect(maps.Keys(s.Extended)), labels.IsAccelerator)
	})
}

func servicePod(j *workloads.Job, set int, node string) file.ServicePod {
	named := []workloads.PodSet{j.PodSets[set]}
	workload.NameNVIDIA(named)
	request := named[0].Request
	pod := file.ServicePod{Job: j.ID, Node: node, CPU: file.Milli(request[topology.CPU]), Memory: file.Bytes(request[topology.Memory])}
	for name, amount := range named[0].Extended {
		put(&pod.Resources, name, file.Amount(amount))
	}
	return pod
}

// servicesOfTrace adds the started services of a dump's jobs that its workload.services does not list. That field is nil for a dump
// without pods, and an older import has only the services outside the queues in it. Each added pod is taken to run on the first
// node that it can use and that has room. withoutPods names the services in queues that nothing shows to have started.
func servicesOfTrace(s *scenario.Scenario, listed *file.Services) (services *file.Services, withoutPods []string) {
	c := s.Config
	services = &file.Services{Until: endOfRun(c.NumJobs(), c.Job)}
	finder := needs.NewFinder(c.Site(), needs.InLog)
	used := make([]topology.Resources, len(c.Cluster.Nodes))

	isListed := map[string]bool{}
	if listed != nil {
		services.Until, services.Pods = listed.Until, slices.Clone(listed.Pods)
	}
	for _, p := range services.Pods {
		isListed[plainName(p.Job)] = true
		node := lists.Find(s.Parsed().Cluster.Nodes, func(n *file.Node) bool { return n.Name == p.Node })
		at := slices.IndexFunc(c.Cluster.Nodes, func(n topology.Node) bool { return n.Name == p.Node })
		if node != nil && at >= 0 && !isSubtracted(p) {
			used[at][topology.GPU] += int64(gpusOf(p, node))
		}
	}

	for i := range c.NumJobs() {
		j := c.Job(i)
		isOutside := s.Parsed().Queues == nil || j.Queue == workload.OutsideKueue
		isBound := slices.ContainsFunc(j.PodSets, func(set workloads.PodSet) bool { return set.Node != "" })
		hasStarted := isOutside || j.RecordedWait != 0 || isBound
		isKnown := listed != nil && isOutside || isListed[plainName(j.ID)]
		if isKnown || j.Duration < workloads.MaxTime || !hasDevices(&j) {
			continue
		}
		if !hasStarted {
			withoutPods = append(withoutPods, j.ID)
			continue
		}
		for k, set := range j.PodSets {
			left := int64(set.Count)
			for _, n := range finder.NodesOf(&j).Nodes {
				node := &c.Cluster.Nodes[n]
				free := node.Allocatable.Minus(used[n])
				pods := min(left, set.Request.CountIn(&free))
				left -= pods
				used[n] = used[n].Plus(set.Request.Times(pods))
				services.Pods = append(services.Pods, slices.Repeat([]file.ServicePod{servicePod(&j, k, node.Name)}, int(pods))...)
			}
		}
	}
	return services, withoutPods
}
