package kubernetes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/moment"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A restoredDump relates the jobs of a snapshot to those of a moment.
type restoredDump struct {
	moment  *moment.Moment
	inquiry *moment.Inquiry
	waiters map[string]waiter // by the name in the snapshot
	names   map[string]string // in the snapshot, by the ID in the moment
	ids     map[string]string // the reverse, for the jobs that the snapshot has in one piece

	unknownQueues map[string]string // that the jobs outside the moment name, by their names in the snapshot
	gap           string            // what the moment lacks to show the room on the nodes and the effect of a change, or ""
	lacksPods     bool
}

type waiter struct {
	position      int // in Moment.Waiting
	priorityClass string
}

// A liveJob is a job of the model with its pods in the snapshot. The trace may join what the snapshot keeps apart.
type liveJob struct {
	job       *workloads.Job
	parts     []*stuck.Job
	since     time.Time // of its first binding, or else of its wait
	isForeign bool      // the scenario's nodes are smaller by its pods
	isOutside bool      // it only takes room, since another scheduler has it or its queue is unknown
}

// restore builds the moment of the dump. Of an asked job that has some GPUs, the pending pods wait as a job of their own.
// The result is never nil.
func (im *Import) restore(today *scenario.PolicyChoice, asked []*stuck.Gang) (*restoredDump, error) {
	m := &moment.Moment{Config: im.configUnder(today.Name), Policy: today.Declaration, Params: today.Params}
	d := &restoredDump{moment: m, waiters: map[string]waiter{}, names: map[string]string{}, ids: map[string]string{}, unknownQueues: map[string]string{}}
	d.gap = im.gap(today)
	d.lacksPods = im.Present.LacksPods
	live, err := im.liveJobs(today.Name, m.Config.Queues)
	if err != nil {
		return d, err
	}
	nodes, err := im.completeNodes(m, live)
	if err != nil {
		return d, err
	}
	m.Outsiders = im.outsiders(live)
	m.Impaired = im.impairedNodes()

	for _, group := range im.Present.Jobs {
		if !group.OnlyBooks || today.Name != "volcano" {
			continue
		}
		if queue, isKnown := queueUnder(today.Name, m.Config.Queues, group); isKnown {
			m.Waiting = append(m.Waiting, moment.Booking(jobOfPods(group.Name, group, queue, []stuck.Pod{{Requests: group.MinResources}})))
		}
	}

	askedAs, waitsWhole := map[string]*stuck.Gang{}, map[string]bool{}
	for _, g := range asked {
		askedAs[g.Name] = g
	}
	for _, g := range im.Present.Waits {
		waitsWhole[g.Name] = g.AwaitsScheduler() && !hasSomeGPUs(&g)
	}
	for _, j := range live {
		first := j.parts[0]
		d.names[j.job.ID] = first.Name
		if j.isOutside {
			d.unknownQueues[first.Name] = first.Queue
			if isUnder(today.Name, first) && len(boundPods(first)) > 0 {
				d.gap = cmp.Or(d.gap, "gangplan cannot tell which queue has "+first.Name)
			}
			continue
		}
		if len(j.parts) == 1 {
			d.ids[first.Name] = j.job.ID
		}
		hasNodes := slices.ContainsFunc(j.parts, func(part *stuck.Job) bool { return len(boundPods(part)) > 0 && !waitsWhole[part.Name] })
		pods := askedPods(askedAs[first.Name], first)
		if !hasNodes && !holdsQuotaUnder(today.Name, first) {
			if asksForPart := pods != nil && len(pods) < len(first.Waiting); asksForPart {
				j.job = im.restOf(j.job, first, pods)
			}
			d.addWaiter(j.job, im.Present.At.Sub(j.since), j.parts...)
			continue
		}
		h := holderOf(j, nodes)
		if pods != nil {
			d.addWaiter(im.restOf(j.job, first, pods), im.Present.At.Sub(pods[0].Since), first)
			h.Pending = nil
		}
		m.Holders = append(m.Holders, h)
	}
	im.closeNodesUnderPressure(m, nodes)
	d.inquiry, err = m.Restore()
	return d, err
}

// askedPods returns the pending pods of a gang, which may be nil. Spare pods and replicas start one by one, so one wait
// stands for them: a limit may hold it although the nodes have no room for all.
func askedPods(g *stuck.Gang, j *stuck.Job) []stuck.Pod {
	if g == nil {
		return nil
	}
	needsAll := g.Spare == "" && g.OtherPods == 0
	return lists.Filter(j.Waiting, func(p stuck.Pod) bool { return needsAll || p.Name == g.Pod })
}

func (d *restoredDump) addWaiter(job *workloads.Job, waited time.Duration, parts ...*stuck.Job) {
	for _, part := range parts {
		d.waiters[part.Name] = waiter{len(d.moment.Waiting), part.PriorityClass}
	}
	isAdmitted := parts[0].Queued.IsZero()
	groupRuns := len(parts[0].Bound) > 0 || parts[0].Peers != nil && parts[0].Spare != "" // replicas share a PodGroup
	isEnqueued := isAdmitted && (parts[0].IsEnqueued || groupRuns)
	d.moment.Waiting = append(d.moment.Waiting, moment.Waiter{Job: job, IsAdmitted: isAdmitted, IsEnqueued: isEnqueued, Waited: int64(waited)})
}

// boundPods leaves out placeholders, which the model of YuniKorn makes itself.
func boundPods(j *stuck.Job) []stuck.Pod {
	return lists.Filter(j.Bound, func(p stuck.Pod) bool { return !p.IsPlaceholder })
}

// liveJobs returns the jobs that have pods or wait, the oldest first. A job with GPUs that the trace lacks, such as a
// Deployment, is made of its pods if the policy schedules those. It fails if the model would lack GPUs that are in use.
func (im *Import) liveJobs(policy string, queues []quota.Queue) (live []*liveJob, err error) {
	config := im.Scenario.Config
	latest := map[string]int{} // a name may have been used before
	for j := 0; j < config.NumJobs() && len(im.Jobs) > 0; j++ {
		latest[config.Job(j).ID] = j
	}

	byPosition := map[int]*liveJob{}
	for _, j := range unitsOf(policy, im.Present.Jobs) {
		name := strings.TrimPrefix(j.Name, "pod ")
		position, isTraced := tracedAs(j, latest)
		namespace, _, _ := strings.Cut(name, "/")
		bound := boundPods(j)
		pods := slices.Concat(bound, j.Waiting)
		hasGPUs := func(p stuck.Pod) bool { return milliGPUs(p) > 0 }
		isForeign := len(bound) > 0 && im.foreign[namespace+"/"+bound[0].Name]
		queue, isKnown := queueUnder(policy, queues, j)

		if !isTraced || isForeign {
			switch {
			case isKnown && j.Scheduler == schedulerOfPods(policy) && slices.ContainsFunc(pods, hasGPUs):
				live = append(live, &liveJob{job: jobOfPods(j.Name, j, queue, pods), parts: []*stuck.Job{j}, since: sinceOf(j), isForeign: isForeign})
			case !isForeign && slices.ContainsFunc(bound, hasGPUs):
				return nil, fmt.Errorf("gangplan cannot tell which queue has %s, which holds GPUs", j.Name)
			}
			continue
		}
		isLive := len(j.Bound)+len(j.Waiting) > 0 || !j.Queued.IsZero() || holdsQuotaUnder(policy, j)
		if !isLive || isRefusedBeforeQuota(j) {
			continue
		}
		if byPosition[position] == nil {
			job := config.Job(position)
			lacksQueue := im.guessedQueue[job.ID]
			if im.isBehindKueue(policy) {
				job = asPlaced(job, j, queue)
				lacksQueue = !isKnown
			}
			isOutside := hasQueues(policy) && (!isUnder(policy, j) || lacksQueue)
			byPosition[position] = &liveJob{job: &job, since: sinceOf(j), isOutside: isOutside}
			live = append(live, byPosition[position])
		}
		byPosition[position].parts = append(byPosition[position].parts, j)
	}
	slices.SortStableFunc(live, func(a, b *liveJob) int { return a.since.Compare(b.since) })
	return live, nil
}

// unitsOf returns the jobs as a policy sees them. To Kueue, each pod that has a Workload of its own is a job. A gated
// one is left out, since the snapshot has its wait as a job already.
func unitsOf(policy string, jobs []*stuck.Job) (units []*stuck.Job) {
	for _, j := range jobs {
		pods := slices.Concat(j.Bound, j.Waiting)
		isAdmittedByPod := slices.ContainsFunc(pods, func(p stuck.Pod) bool { return p.Workload != "" })
		isUnit := len(pods) == 1 && (pods[0].State != stuck.Gated || !j.Queued.IsZero())
		if !isAdmittedByPod || isUnit || hasQueues(policy) {
			units = append(units, j)
			continue
		}

		namespace := liveNamespace(j)
		for _, p := range pods {
			unit := &stuck.Job{Name: "pod " + namespace + "/" + p.Name, Workload: p.Workload, IsAdmitted: p.Workload != "",
				Scheduler: j.Scheduler, Priority: j.Priority}
			switch {
			case p.Node != "":
				unit.Bound = []stuck.Pod{p}
			case p.State == stuck.Gated:
				continue
			default:
				unit.Waiting = []stuck.Pod{p}
			}
			units = append(units, unit)
		}
	}
	return units
}

// queueUnder returns the queue that a job's pods or its PodGroup name, and whether that is one of a policy's.
func queueUnder(policy string, queues []quota.Queue, j *stuck.Job) (string, bool) {
	if schedulerOfPods(policy) == "default-scheduler" {
		return "", true
	}
	name := strings.TrimPrefix(strings.ToLower(j.Queue), "root.")
	return name, slices.ContainsFunc(queues, func(q quota.Queue) bool { return q.Name == name })
}

// schedulerOfPods returns the schedulerName under which a policy gets pods without a Workload.
func schedulerOfPods(policy string) string {
	if policy == "per-pod" || policy == "native-gang" {
		return "default-scheduler"
	}
	return policy
}

// jobOfPods returns a job that needs some pods of a job in the snapshot.
func jobOfPods(id string, of *stuck.Job, queue string, pods []stuck.Pod) *workloads.Job {
	j := workloads.NewJob(id, 0)
	j.Queue, j.Priority, j.NoPreempt, j.PodsAtOnce = queue, int32(of.Priority), of.NeverPreempts, true
	for i, equal := range lists.GroupBy(pods, requestOf) {
		var set workloads.PodSet
		if selects := equal[len(equal)-1].Selects; selects != nil {
			set = *selects
		}
		set.Name, set.Count, set.Request = fmt.Sprint("pods-", i), int32(len(equal)), requestOf(equal[0])
		set.NotPreemptable = of.IsProtected
		j.PodSets = append(j.PodSets, set)
	}
	return &j
}

// restOf returns some pending pods of a job as a job of their own. They keep its devices and its topology request, and
// stay in the domain of its bound pods.
func (im *Import) restOf(whole *workloads.Job, of *stuck.Job, pods []stuck.Pod) *workloads.Job {
	rest := jobOfPods(whole.ID, of, whole.Queue, pods)
	for i, equal := range lists.GroupBy(pods, requestOf) {
		set, from := &rest.PodSets[i], &whole.PodSets[setOf(whole, equal[0])]
		if from.Extended != nil {
			set.Extended = from.Extended
			set.Sliced = from.Sliced
			set.Request[topology.GPU] = from.Request[topology.GPU]
		}
		if of.Workload != "" { // Kueue has written the domain into the pods
			continue
		}

		set.Topology = workloads.TopologyRequest{Mode: from.Topology.Mode, Level: from.Topology.Level}
		if from.Topology.Mode != workloads.TopologyRequired || len(of.Bound) == 0 {
			continue
		}
		label := im.labelOf(from.Topology.Level)
		if n := lists.Find(im.Present.Nodes, func(n *stuck.Node) bool { return n.Name == of.Bound[0].Node }); n != nil {
			ownDomain := topology.Requirement{Key: label, Operator: topology.In, Values: []string{n.Labels[label]}}
			set.NodeSelector = append(slices.Clip(set.NodeSelector), ownDomain)
		}
	}
	return rest
}

func requestOf(p stuck.Pod) topology.Resources {
	return topology.Resources{topology.GPU: milliGPUs(p), topology.CPU: p.Requests["cpu"], topology.Memory: p.Requests["memory"]}
}

func milliGPUs(p stuck.Pod) (milli int64) {
	for resource, amount := range p.Requests {
		if labels.IsGPU(resource) {
			milli += amount
		}
	}
	return milli
}

func sinceOf(j *stuck.Job) time.Time {
	first := func(pods []stuck.Pod) time.Time {
		return slices.MinFunc(pods, func(a, b stuck.Pod) int { return a.Since.Compare(b.Since) }).Since
	}
	switch {
	case len(j.Bound) > 0:
		return first(j.Bound)
	case j.Queued.IsZero() && len(j.Waiting) > 0:
		return first(j.Waiting)
	}
	return cmp.Or(j.Queued, j.Suspended)
}

// setOf returns the PodSet whose requests come closest to those of a pod. A webhook may have added containers to it.
func setOf(j *workloads.Job, p stuck.Pod) int {
	gpus := milliGPUs(p)
	distance := func(s int) []int64 {
		request := j.PodSets[s].Request
		gap := func(a, b int64) int64 { return max(a-b, b-a) }
		return []int64{gap(request[topology.GPU], gpus), gap(request[topology.CPU], p.Requests["cpu"]), gap(request[topology.Memory], p.Requests["memory"])}
	}
	closest := 0
	for s := 1; s < len(j.PodSets); s++ {
		if slices.Compare(distance(s), distance(closest)) < 0 {
			closest = s
		}
	}
	return closest
}

func holderOf(j *liveJob, nodes map[string]int32) moment.Holder {
	sets := j.job.PodSets
	h := moment.Holder{Job: j.job, Nodes: make([][]int32, len(sets)), Pending: make([]int32, len(sets))}
	for _, part := range j.parts {
		for _, p := range boundPods(part) {
			s := setOf(j.job, p)
			h.Nodes[s] = append(h.Nodes[s], nodes[p.Node])
		}
		for _, p := range part.Waiting {
			if !p.IsPlaceholder {
				h.Pending[setOf(j.job, p)]++
			}
		}
	}
	for s := 0; s < len(sets) && j.parts[0].BooksQuota; s++ {
		h.Pending[s] = sets[s].Count
	}
	return h
}

// completeNodes gives a moment the room that a scenario leaves out, if live jobs use it: that of foreign pods, and of the
// nodes that are cordoned or not ready, each just large enough. It takes away the room of the jobs outside the policy.
// The result has the index of every node by its name.
func (im *Import) completeNodes(m *moment.Moment, live []*liveJob) (map[string]int32, error) {
	cluster := m.Config.Cluster
	nodes, index := slices.Clone(cluster.Nodes), clusters.NodeIndex(cluster)
	labels := map[string]map[string]string{}
	for _, n := range im.Present.Nodes {
		labels[n.Name] = n.Labels
	}

	for _, j := range live {
		for _, p := range slices.Concat(lists.Map(j.parts, boundPods)...) {
			_, exists := index[p.Node]
			if j.isOutside {
				if exists && int(index[p.Node]) < len(cluster.Nodes) {
					takeRoom(&nodes[index[p.Node]], j.job.PodSets[setOf(j.job, p)].Request)
				}
				continue
			}
			if !exists {
				index[p.Node] = int32(len(nodes))
				nodes = append(nodes, topology.Node{Name: p.Node, Path: nodes[0].Path, GPUModel: cmp.Or(cluster.Models...), Labels: labels[p.Node]})
			}
			if n := index[p.Node]; int(n) >= len(cluster.Nodes) || j.isForeign {
				set := &j.job.PodSets[setOf(j.job, p)]
				request := set.Request
				request[topology.Pods] = 1
				nodes[n].Allocatable = nodes[n].Allocatable.Plus(request)
				nodes[n].Extended = maps.Clone(nodes[n].Extended) // the scenario shares it
				for name, amount := range set.Extended {
					put(&nodes[n].Extended, name, nodes[n].Extended[name]+amount)
				}
			}
		}
	}
	closed := lists.Map(nodes[len(cluster.Nodes):], func(n topology.Node) string { return n.Name })
	if len(closed) == 0 && !slices.ContainsFunc(live, func(j *liveJob) bool { return j.isForeign || j.isOutside }) {
		return index, nil
	}

	whole, err := topology.Build(cluster.Levels, nodes)
	if err != nil {
		return nil, fmt.Errorf("the nodes with their running pods are not valid: %w", err)
	}
	m.Config.Cluster, index = whole, clusters.NodeIndex(whole)
	m.Unschedulable = lists.Map(closed, func(name string) int32 { return index[name] })
	return index, nil
}

func takeRoom(n *topology.Node, request topology.Resources) {
	request[topology.Pods] = 1
	for r := range request {
		n.Allocatable[r] = max(0, n.Allocatable[r]-request[r])
	}
}
