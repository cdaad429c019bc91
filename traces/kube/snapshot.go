package kube

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
)

// A census sorts the pods of the latest dump into their jobs.
type census struct {
	m       *Manifests
	objects map[string]*Object // the possible owners of pods, by key
	owners  map[string]*owner  // those that were read
	members map[string]*members
	order   []*members

	admitted map[string]int       // see admittedPods
	notReady map[string]time.Time // since when, by node
}

// members are the pods of one job.
type members struct {
	stuck.Job
	need         need
	succeeded    map[string]int  // pods by role
	unfinished   map[string]bool // the roles that have such a pod
	placeholders []stuck.Pod
}

// present reports the jobs that are stuck or waiting. It must run before the manifests are
// converted, which releases them.
func (d *Dump) present() *stuck.Report {
	// This reads objects that no job comes from, so their fields are not reported.
	unknown, rules := d.unknown, d.podRules
	d.unknown = fieldSet{}
	defer func() { d.unknown, d.podRules = unknown, rules }()

	s := stuck.Snapshot{At: d.latest, IsGPU: func(resource string) bool { return ResourceOf(resource) == topology.GPU }}
	for i := range d.Nodes {
		s.Nodes = append(s.Nodes, d.nodeNow(&d.Nodes[i]))
	}
	for _, j := range d.takeCensus().order {
		s.Jobs = append(s.Jobs, j.job())
	}
	s.Jobs = d.withQueued(s.Jobs)
	return s.Find()
}

func (d *Dump) takeCensus() *census {
	c := &census{m: &Manifests{dump: d, live: true, groups: map[string]*podGroup{}}, admitted: d.admittedPods(),
		objects: map[string]*Object{}, owners: map[string]*owner{}, members: map[string]*members{}}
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
	return c
}

func (c *census) add(j *members, pod *Object, run *podRun) {
	p := c.podNow(pod, run)
	if run.role == "evaluator" && p.Node == "" { // a TFJob trains without it
		return
	}
	priority, _ := strconv.Atoi(pod.text("spec", "priority")) // 0 without one, as in Kubernetes
	if len(j.unfinished) == 0 || priority > j.Priority {
		j.Priority = priority
	}
	j.unfinished[run.role] = true
	j.addPod(p)
}

func (j *members) addPod(p stuck.Pod) {
	if p.Node != "" {
		j.Bound = append(j.Bound, p)
	} else {
		j.Waiting = append(j.Waiting, p)
	}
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
		name, needOf = nameInKey(key), o.need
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
	j := &members{Job: stuck.Job{Name: name}, need: needOf(), succeeded: map[string]int{}, unfinished: map[string]bool{}}
	isOver := o != nil && o.isOver()
	// A replica or a Spark executor may wait while its peers work.
	isSpare := key == pod.key() && (isReplica(pod) || pod.text("metadata", "labels", "spark-role") == "executor")
	if j.need.evidence != stuck.Declared && !isOver && !isSpare {
		j.need = cmp.Or(c.needUnderKAI(pod, o), j.need, need{pods: 1})
	}
	j.HasEnded = o != nil && o.hasEnded()
	j.IsDaemon = slices.ContainsFunc(ownersOf(pod), func(key string) bool {
		return strings.HasPrefix(key, "DaemonSet/") || strings.HasPrefix(key, "Node/")
	})
	for _, run := range c.m.dump.pods.of(o.created(), key) {
		switch run.phase {
		case "Succeeded":
			j.succeeded[run.role]++
		case "Failed":
			j.Failed = append(j.Failed, stuck.Pod{Name: run.name, State: stuck.Failed, StateSince: cmp.Or(run.ended, run.unready, run.created)})
		}
	}
	c.members[key] = j
	c.order = append(c.order, j)
	return j
}

// nameInKey returns the namespace and the name of an object.
func nameInKey(key string) string {
	_, name, _ := strings.Cut(key, "/")
	return name
}

// job completes the job once all its pods are known.
func (j *members) job() *stuck.Job {
	j.Needs, j.Evidence = j.needs(), cmp.Or(j.need.evidence, stuck.Declared)
	// YuniKorn schedules no pod of a gang until all its placeholders have nodes. After its restart, a gang that
	// works can have placeholders again.
	isReserving := slices.ContainsFunc(j.placeholders, func(p stuck.Pod) bool { return p.State == stuck.Unscheduled })
	if isReserving && len(j.Bound) == 0 {
		j.Waiting = nil
		j.Needs, j.Evidence = len(j.placeholders), stuck.Declared
	}
	for _, p := range j.placeholders {
		j.addPod(p)
	}
	return &j.Job
}

// needs returns the pods without which the job does no work now.
func (j *members) needs() int {
	succeeded := 0
	for _, role := range sortedKeys(j.succeeded) {
		if j.unfinished[role] { // a pod that has succeeded did not need its peers
			return min(1, j.need.pods)
		}
		succeeded += j.succeeded[role]
	}
	created := len(j.Bound) + len(j.Waiting) + len(j.Failed) + succeeded
	return min(j.need.pods, max(j.need.atOnce, created)) - succeeded
}

func (d *Dump) notReadyNodes() map[string]time.Time {
	since := map[string]time.Time{}
	for i := range d.Nodes {
		for _, c := range d.Nodes[i].T.Status.Conditions {
			if c.Type == "Ready" && c.Status != "True" {
				since[d.Nodes[i].Name] = parseTime(c.LastTransitionTime)
			}
		}
	}
	return since
}

// noteLostGPUs records the GPUs that a node's device plugin has marked as unhealthy.
func (d *Dump) noteLostGPUs(node *Object) {
	for _, m := range decode.Members(decode.Child(node.node, "status", "capacity")) {
		resource := m.Key.Value
		if ResourceOf(resource) != topology.GPU {
			continue
		}
		capacity, _ := Quantity(topology.GPU, scalar(m.Value)) // 0 if it is invalid
		allocatable, isValid := Quantity(topology.GPU, node.text("status", "allocatable", resource))
		if !isValid || allocatable >= capacity {
			continue
		}
		if d.lostGPUs == nil {
			d.lostGPUs = map[string]stuck.Amounts{}
		}
		d.lostGPUs[node.Name] = stuck.Amounts{strings.Clone(resource): capacity - allocatable}
	}
}

func (d *Dump) nodeNow(n *Item[Node]) stuck.Node {
	advertised := requestsOf(n.T.Status.Allocatable)
	offers := requestsOf(Amounts{"pods": "110"}, n.T.Status.Allocatable)
	for _, device := range d.Devices()[n.Name] {
		if advertised[device.Resource] == 0 {
			offers[device.Resource] += scaleOf(device.Resource)
		}
	}
	now := stuck.Node{Name: n.Name, Labels: merged(map[string]string{hostname: n.Name}, d.NodeLabels(n)),
		Allocatable: stuck.Amounts(offers), LostGPUs: d.lostGPUs[n.Name]}
	for _, t := range n.T.Spec.Taints {
		now.Taints = append(now.Taints, topology.Taint{Key: t.Key, Value: t.Value, Effect: t.Effect})
	}
	switch {
	case slices.ContainsFunc(n.T.Status.Conditions, func(c Condition) bool { return c.Type == "Ready" && c.Status != "True" }):
		now.Closed = "is not ready"
	case n.T.Spec.Unschedulable:
		now.Closed = "is cordoned"
	}
	return now
}
