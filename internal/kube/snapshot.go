package kube

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
)

// evaluator is the role without which a TFJob trains.
const evaluator = "evaluator"

// A census sorts the pods of the latest dump into their jobs.
type census struct {
	m       *Manifests
	objects map[string]*Object // the possible owners of pods, by key
	owners  map[string]*owner  // those that were read
	members map[string]*members
	order   []*members
	byGroup map[string]*members       // by the namespace and name of a pod group
	native  map[string]*nativeMembers // by the key of a pod group
	hasPods map[string]bool           // by the namespace and name of a PodGroup of Volcano, also a generated one

	admitted map[string]int       // see admittedPods
	notReady map[string]time.Time // since when, by node
}

// present reports the jobs that are stuck or waiting. It must run before the manifests are
// converted, which releases them.
func (d *Dump) present() *stuck.Report {
	// This reads objects that no job comes from, so their fields are not reported.
	unknown, rules := d.unknown, d.podRules
	d.unknown = fieldSet{}
	defer func() { d.unknown, d.podRules = unknown, rules }()

	s := stuck.Snapshot{At: d.latest, IsGPU: labels.IsAccelerator}
	for i := range d.Nodes {
		s.Nodes = append(s.Nodes, d.nodeNow(&d.Nodes[i]))
	}
	c := d.takeCensus()
	for _, j := range c.order {
		s.Jobs = append(s.Jobs, j.job())
		c.noteAbsentPods(j)
	}
	c.checkNativeGroups()
	s.Jobs = c.withWorkloads(c.withQueued(append(s.Jobs, c.jobsWithoutPods()...)))
	stuck.ApplyQuotas(s.Jobs, d.quotaLimits)
	return s.Find()
}

func (d *Dump) takeCensus() *census {
	c := &census{m: &Manifests{dump: d, live: true, groups: map[string]*podGroup{}}, admitted: d.admittedPods(),
		objects: map[string]*Object{}, owners: map[string]*owner{}, members: map[string]*members{}, byGroup: map[string]*members{},
		native: map[string]*nativeMembers{}, hasPods: map[string]bool{}}
	var pods []*Object
	for i := range d.manifests {
		switch o := &d.manifests[i]; {
		case !o.deleted.to.IsZero():
		case o.Kind == "Pod":
			pods = append(pods, o)
		default:
			c.objects[o.key()] = o
		}
	}
	c.notReady = d.notReadyNodes()
	jobs := map[string]*members{} // by the key of a pod
	var placeholders []*Object
	for _, packed := range pods {
		runs := d.pods.runs[packed.key()]
		if len(runs) == 0 {
			placeholders = append(placeholders, packed)
		} else if !runs[0].finished() {
			pod := packed.unpacked()
			j := c.jobOf(pod)
			jobs[pod.key()] = j
			c.add(j, pod, runs[0])
		}
	}
	for _, packed := range placeholders {
		c.addPlaceholder(packed.unpacked(), jobs)
	}
	c.markSpares()
	return c
}

// peersOf returns a key that the replicas of a service share across its versions, as do the executors of a Spark
// application. It returns "" for other pods.
func peersOf(pod *Object) string {
	switch {
	case pod.text("metadata", "labels", "spark-role") == "executor":
		return keyOf("executors", pod.Namespace, pod.text("metadata", "labels", "spark-app-selector"))
	case !isReplica(pod):
		return ""
	}
	owners := ownersOf(pod)
	deployment := slices.IndexFunc(owners, func(key string) bool { return strings.HasPrefix(key, "Deployment/") })
	return owners[max(0, deployment)]
}

// markSpares lets a replica or an executor wait while a peer has a node. If none has, the oldest stands for all.
func (c *census) markSpares() {
	hasNode, oldest := map[string]bool{}, map[string]*members{}
	withPeers := lists.Filter(c.order, func(j *members) bool { return j.peers != "" })
	for _, j := range withPeers {
		other := oldest[j.peers]
		switch {
		case len(j.Bound) > 0:
			hasNode[j.peers] = true
		case len(j.Waiting) == 0:
		case other == nil, j.Waiting[0].Since.Before(other.Waiting[0].Since):
			oldest[j.peers] = j
		}
	}
	for _, j := range withPeers {
		j.isSpare = hasNode[j.peers] || oldest[j.peers] != j
	}
	markRollouts(withPeers)
	markReplicas(withPeers)
}

// markReplicas lets one waiting replica or executor stand for all of an owner, unless its rollout is named.
func markReplicas(withPeers []*members) {
	for _, peers := range lists.GroupBy(withPeers, func(j *members) string { return j.peers }) {
		runs := slices.ContainsFunc(peers, func(j *members) bool { return len(j.Bound) > 0 })
		isNamed := slices.ContainsFunc(peers, func(j *members) bool { return j.Spare != "" })
		waiting := lists.Filter(peers, func(j *members) bool { return len(j.Waiting) > 0 && j.Waiting[0].State == stuck.Unscheduled })
		if isNamed || len(waiting) == 0 {
			continue
		}

		first := slices.MinFunc(waiting, func(a, b *members) int { return a.Waiting[0].Since.Compare(b.Waiting[0].Since) })
		first.Service = nameInKey(first.peers)
		first.Peers = lists.Map(peers, func(j *members) *stuck.Job { return &j.Job })
		switch {
		case !runs:
		case strings.HasPrefix(first.peers, "executors/"):
			first.Spare = stuck.Executors
		default:
			first.Spare = stuck.Replicas
		}
	}
}

// markRollouts finds, for each service, the first waiting pod of a revision that is newer than a bound pod's.
// A gated pod keeps its own name, under which its Workload shows the wait.
func markRollouts(replicas []*members) {
	for _, peers := range lists.GroupBy(replicas, func(j *members) string { return j.peers }) {
		bound := lists.Filter(peers, func(j *members) bool { return len(j.Bound) > 0 })
		waiting := lists.Filter(peers, func(j *members) bool {
			return len(j.Waiting) > 0 && j.Waiting[0].State != stuck.Gated && j.revision != ""
		})
		slices.SortStableFunc(waiting, func(a, b *members) int { return a.Waiting[0].Since.Compare(b.Waiting[0].Since) })
		revisions := lists.GroupBy(waiting, func(j *members) string { return j.revision })
		if len(revisions) == 0 {
			continue
		}

		first := revisions[len(revisions)-1][0]
		for _, old := range bound {
			if old.revision != first.revision && !old.created.After(first.created) {
				first.Replaces = append(first.Replaces, &old.Job)
			}
		}
		if first.Replaces != nil {
			first.Name, first.Spare = nameInKey(first.peers), stuck.Rollout
		}
	}
}

func (c *census) add(j *members, pod *Object, run *podRun) {
	p := c.podNow(pod, run)
	ofKubeflow := pod.text("metadata", "labels", "training.kubeflow.org/replica-type")+pod.text("metadata", "labels", "training.kubeflow.org/job-role") != ""
	leadsWorkers := ofKubeflow && (run.role == "launcher" || run.role == "master")
	p.IsHead = leadsWorkers || run.role == "headgroup" || pod.text("metadata", "labels", "spark-role") == "driver"
	p.IsOptional = run.role == evaluator && ofKubeflow
	if p.IsOptional && p.Node == "" {
		return
	}
	priority, _ := strconv.Atoi(pod.text("spec", "priority")) // 0 without one, as in Kubernetes
	if len(j.unfinished) == 0 || priority > j.Priority {
		j.Priority = priority
	}
	if len(j.unfinished) == 0 {
		c.noteScheduling(&j.Job, pod)
	}
	if p.Node == "" {
		j.PriorityClass, j.NeverPreempts = pod.text("spec", "priorityClassName"), pod.text("spec", "preemptionPolicy") == "Never"
		c.quoteKAI(j, pod)
	}
	j.created, j.revision = run.created, pod.text("metadata", "labels", "pod-template-hash")
	group := groupKey(pod)
	if group != "" {
		c.byGroup[nameInKey(group)] = j
		j.Group = nameInKey(group)
		c.noteNativeMember(&j.Job, pod, group)
	}
	if name := pod.text("metadata", "annotations", "scheduling.k8s.io/group-name"); name != "" {
		c.hasPods[nameInKey(pod.keyOfRelative("PodGroup", name))] = true
	}
	j.unfinished[run.role]++
	j.addPod(p)
}

// noteScheduling records the scheduler of a job's first pod, and what Volcano or YuniKorn reads from that pod and its PodGroup.
func (c *census) noteScheduling(j *stuck.Job, pod *Object) {
	const ofYuniKorn = "yunikorn.apache.org/queue"
	label := func(key string) string { return pod.text("metadata", "labels", key) }
	annotation := func(key string) string { return pod.text("metadata", "annotations", key) }

	j.Scheduler = cmp.Or(pod.text("spec", "schedulerName"), defaultScheduler)
	j.Queue = cmp.Or(label(ofYuniKorn), annotation(ofYuniKorn), label("queue"))
	preemptable, _ := strconv.ParseBool(cmp.Or(annotation(volcanoPreemptable), label(volcanoPreemptable), "true")) // as isPreemptable
	j.IsProtected = !preemptable

	generated := pod.keyOfRelative("PodGroup", annotation("scheduling.k8s.io/group-name")) // groupKey leaves those out
	if group := cmp.Or(c.m.dump.auxiliary[generated], c.m.dump.auxiliary[groupKey(pod)]); group != nil {
		notePodGroup(j, group.unpacked())
	}
}

func notePodGroup(j *stuck.Job, group *Object) {
	j.Queue = strings.Clone(cmp.Or(group.text("spec", "queue"), "default"))
	j.MinMember, _ = strconv.Atoi(group.text("spec", "minMember")) // 0 without one
}

// addPlaceholder gives a placeholder of YuniKorn to the job of the pod that owns it, or else to its application.
func (c *census) addPlaceholder(pod *Object, jobs map[string]*members) {
	if !isPlaceholder(pod) || hasFinished(pod) {
		return
	}
	var j *members
	for _, owner := range ownersOf(pod) {
		j = cmp.Or(j, jobs[owner])
	}
	if j == nil {
		j = c.jobOf(pod)
	}
	p := c.podNow(pod, readPodStatus(pod))
	p.IsPlaceholder = true
	j.placeholders = append(j.placeholders, p)
}

// jobOf returns the job of a pod: that of an operator, else its pod group, else its Job, else its Workload.
// Any other pod is alone.
func (c *census) jobOf(pod *Object) *members {
	const groupIndex = lwsPrefix + "group-index"
	o, group := c.ownerOf(pod), groupKey(pod)
	key, name := pod.key(), "pod "+nameInKey(pod.key())
	needOf := func() need { return need{} }
	ofGroup := func() need { return c.needOfGroup(pod) }
	switch {
	case o != nil && o.Kind == "LeaderWorkerSet":
		key = o.key() + "-" + pod.text("metadata", "labels", groupIndex)
		name = nameInKey(key)
		needOf = func() need { return o.needOfReplica(pod) }
	case o != nil && (o.depth() < controllerDepth || group == "" || o.isOver()):
		key, name, needOf = o.key(), nameInKey(o.key()), o.need
	case o != nil:
		key, name = group, nameInKey(o.key())
		needOf = func() need { return cmp.Or(ofGroup(), o.need()) }
	case group != "":
		key, name, needOf = group, nameInKey(group), ofGroup
	case !isReplica(pod):
		if owned := lists.Find(ownersOf(pod), func(key *string) bool { return c.admitted[*key] > 0 }); owned != nil {
			key, name = *owned, nameInKey(*owned)
			needOf = func() need { return need{pods: c.admitted[key], evidence: stuck.Likely} }
		}
	}
	if j := c.members[key]; j != nil {
		return j
	}
	j := &members{Job: stuck.Job{Name: name}, owner: o, need: needOf(),
		unfinished: map[string]int{}, succeeded: map[string]int{}, failed: map[string]int{}}
	if o != nil {
		j.minimums, j.AsksForGPUs = o.minimums(), c.asksForGPUs(o)
	}
	isOver := o != nil && o.isOver()
	if j.need.evidence != stuck.Declared && !isOver {
		j.need = cmp.Or(c.needUnderKAI(pod, o), j.need, need{pods: 1})
	}
	isIndependent := key == pod.key() || isReplica(pod) && o == nil && j.need.pods == 1
	if isIndependent {
		j.peers = peersOf(pod)
	} else if !isOver {
		j.Spare = stuck.Workers
	}
	j.HasEnded = o != nil && o.hasEnded()
	j.IsDaemon = slices.ContainsFunc(ownersOf(pod), func(key string) bool {
		return strings.HasPrefix(key, "DaemonSet/") || strings.HasPrefix(key, "Node/")
	})
	c.countFinished(j, key, o)
	c.members[key] = j
	c.order = append(c.order, j)
	return j
}

// nameInKey returns the namespace and the name of an object.
func nameInKey(key string) string {
	_, name, _ := strings.Cut(key, "/")
	return name
}

// IsReady is also true for a node without the condition Ready.
func (n *Node) IsReady() bool {
	status := condition(n.Status.Conditions, "Ready").Status
	return status == "" || status == "True"
}

func (d *Dump) notReadyNodes() map[string]time.Time {
	since := map[string]time.Time{}
	for i := range d.Nodes {
		if n := &d.Nodes[i]; !n.T.IsReady() {
			since[n.Name] = parseTime(condition(n.T.Status.Conditions, "Ready").LastTransitionTime)
		}
	}
	return since
}

// amounts converts r in place, so that every accelerator counts in thousandths.
func (r requests) amounts() stuck.Amounts {
	for resource, n := range r {
		if ResourceOf(resource) == NoUnit && labels.IsAccelerator(resource) {
			r[resource] = n * topology.Milli
		}
	}
	return stuck.Amounts(r)
}

func (d *Dump) nodeNow(n *Item[Node]) stuck.Node {
	advertised := requestsOf(n.T.Status.Allocatable)
	offers := requestsOf(Amounts{"pods": "110"}, n.T.Status.Allocatable)
	for _, device := range d.Devices()[n.Name] {
		if advertised[device.Resource] == 0 {
			offers[device.Resource] += scaleOf(device.Resource)
		}
	}
	now := stuck.Node{Name: n.Name, Labels: lists.Merged(map[string]string{hostname: n.Name}, d.NodeLabels(n)),
		Allocatable: offers.amounts(), LostGPUs: d.lostGPUs[n.Name]}
	if now.LostGPUs == nil {
		now.LostGPUs = d.lostWithPlugin(n, now.Allocatable)
	}
	for _, t := range n.T.Spec.Taints {
		now.Taints = append(now.Taints, topology.Taint{Key: t.Key, Value: t.Value, Effect: t.Effect})
	}
	switch {
	case !n.T.IsReady():
		now.Closed = "is not ready"
	case n.T.Spec.Unschedulable:
		now.Closed = "is cordoned"
	}
	return now
}
