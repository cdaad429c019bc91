package kube

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A census sorts the pods of the latest dump into their jobs.
type census struct {
	m       *Manifests
	objects map[string]*Object // the possible owners of pods, by key
	owners  map[string]*owner  // those that were read
	members map[string]*members
	order   []*members

	admitted map[string]int // see admittedPods
}

// members are the pods of one job.
type members struct {
	name  string
	need  need
	pods  []*Object       // packed
	done  map[string]bool // the roles of which a pod has succeeded
	waits map[string]bool // the roles of which a pod has no node

	bound, waiting int
	failing        int // of the bound ones; see startFailure
	// inFlux says that a pod is terminating, gated or about to get its node by preemption.
	inFlux   bool
	isDaemon bool
	hasEnded bool
	priority int // the highest of its pods
}

// incompleteGangs must run before the manifests are converted, which releases them.
func (d *Dump) incompleteGangs() []stuck.Gang {
	if !d.pods.exists {
		return nil
	}
	// This reads objects that no job comes from, so their fields are not reported.
	unknown, rules := d.unknown, d.podRules
	d.unknown = fieldSet{}
	defer func() { d.unknown, d.podRules = unknown, rules }()

	c := d.takeCensus()
	if !slices.ContainsFunc(c.order, func(j *members) bool { return j.bound-j.failing < j.needs() }) {
		return nil
	}
	s := stuck.Snapshot{At: d.latest, IsGPU: func(resource string) bool { return ResourceOf(resource) == topology.GPU }}
	for i := range d.Nodes {
		s.Nodes = append(s.Nodes, d.nodeNow(&d.Nodes[i]))
	}
	for _, j := range c.order {
		job := &stuck.Job{Name: j.name, Needs: j.needs(), Evidence: j.need.evidence, IsDaemon: j.isDaemon,
			HasEnded: j.hasEnded, Priority: j.priority}
		for _, o := range j.pods {
			if p := c.podNow(o.unpacked()); p.Node != "" {
				job.Bound = append(job.Bound, p)
			} else {
				job.Waiting = append(job.Waiting, p)
			}
		}
		s.Jobs = append(s.Jobs, job)
	}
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
	for _, pod := range pods {
		if runs := d.pods.runs[pod.key()]; len(runs) > 0 && !runs[0].finished() {
			c.add(pod, runs[0])
		}
	}
	return c
}

func (c *census) add(packed *Object, run *podRun) {
	pod := packed.unpacked()
	j := c.jobOf(pod)
	isGated := len(decode.Items(decode.Child(pod.node, "spec", "schedulingGates"))) > 0
	isYoung := c.m.dump.latest.Sub(run.created) < stuck.Grace
	deletion := parseTime(pod.text("metadata", "deletionTimestamp"))
	switch {
	case !deletion.IsZero(): // on a lost node it never ends
		j.inFlux = j.inFlux || c.m.dump.latest.Sub(deletion) < stuck.Grace
		return
	case pod.text("spec", "nodeName") != "":
		j.bound++
		if startFailure(pod) != "" {
			j.failing++
		}
	case run.role == "evaluator", run.phase != "Pending": // a TFJob trains without its evaluator
		return
	default:
		j.waiting++
		j.waits[run.role] = true
		j.inFlux = j.inFlux || isGated || isYoung && pod.text("status", "nominatedNodeName") != ""
	}
	priority, _ := strconv.Atoi(pod.text("spec", "priority")) // 0 without one, as in Kubernetes
	if len(j.pods) == 0 || priority > j.priority {
		j.priority = priority
	}
	j.pods = append(j.pods, packed)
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
	j := &members{name: name, need: needOf(), done: map[string]bool{}, waits: map[string]bool{}}
	j.hasEnded = o != nil && o.hasEnded()
	j.isDaemon = slices.ContainsFunc(ownersOf(pod), func(key string) bool {
		return strings.HasPrefix(key, "DaemonSet/") || strings.HasPrefix(key, "Node/")
	})
	for _, run := range c.m.dump.pods.of(o.created(), key) {
		j.done[run.role] = j.done[run.role] || run.phase == "Succeeded"
		if run.phase == "Failed" { // its replacement comes after a backoff, also if the Job ignores the failure
			j.need.created = 0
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

// needs returns the pods without which the job does no work now, or 0.
func (j *members) needs() int {
	// A pod that has succeeded did not need its peers that still wait.
	isFinishing := slices.ContainsFunc(sortedKeys(j.done), func(role string) bool { return j.done[role] && (j.waits[role] || j.waiting == 0) })
	existing := j.bound + j.waiting
	switch {
	case j.inFlux, isFinishing, j.bound == 0:
		return 0
	case j.need.created == existing:
		return j.need.pods
	}
	return min(j.need.pods, existing) // an operator creates some pods only after others
}

func (c *census) podNow(o *Object) stuck.Pod {
	d, run := c.m.dump, readPodRun(o)
	var p Pod
	_ = c.m.decode(o, &p) // the pod takes what its valid fields request
	r := d.podRequests("", &p.Spec)
	if len(d.slices) > 0 { // otherwise the devices of the nodes are unknown
		d.addClaims(cmp.Or(o.Namespace, "default"), &p.Spec, r)
	}
	r["pods"] = 1
	now := stuck.Pod{Node: p.Spec.NodeName, Since: cmp.Or(run.bound, run.created, d.latest), Requests: stuck.Amounts(r), Runs: run.phase == "Running"}
	if now.Node != "" {
		now.Failure = startFailure(o)
		return now
	}
	now.Refused = slices.ContainsFunc(statusConditions(o), func(c Condition) bool { return c.Type == "PodScheduled" && c.Status == "False" })
	now.Selects = &workloads.PodSet{}
	unreadable := setNodeConstraints(o, specPath, &p.Spec, now.Selects)
	d.podRules = nil
	d.notePodRule(o, o)
	now.HasRules = unreadable != nil || d.podRules != nil
	return now
}

// startErrors are the reasons of a waiting container that say that the kubelet has tried to start it, and failed.
var startErrors = strings.Fields(`ErrImagePull ImagePullBackOff ErrImageNeverPull InvalidImageName
	CreateContainerConfigError CreateContainerError`)

// startFailure returns the error that keeps a bound pod pending, or "". A slow pull of an image is none.
func startFailure(pod *Object) string {
	if pod.text("status", "phase") != "Pending" {
		return ""
	}
	for _, list := range []string{"initContainerStatuses", "containerStatuses"} {
		for _, status := range decode.Items(decode.Child(pod.node, "status", list)) {
			if reason := decode.Child(status, "state", "waiting", "reason"); reason != nil && slices.Contains(startErrors, reason.Value) {
				return reason.Value
			}
		}
	}
	return ""
}

func (d *Dump) nodeNow(n *Item[Node]) stuck.Node {
	advertised := requestsOf(n.T.Status.Allocatable)
	offers := requestsOf(Amounts{"pods": "110"}, n.T.Status.Allocatable)
	for _, device := range d.Devices()[n.Name] {
		if advertised[device.Resource] == 0 {
			offers[device.Resource] += scaleOf(device.Resource)
		}
	}
	now := stuck.Node{Name: n.Name, Labels: merged(map[string]string{hostname: n.Name}, n.T.Metadata.Labels), Allocatable: stuck.Amounts(offers)}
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
