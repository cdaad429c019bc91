package kube

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Volcano schedules the pods of any controller. This file reads what it takes from them.

const (
	defaultScheduler   = "default-scheduler"
	volcanoScheduler   = "volcano"
	volcanoPreemptable = "volcano.sh/preemptable"
	volcanoMinMember   = "scheduling.volcano.sh/group-min-member"
)

// volcanoKey matches the labels and annotations of Volcano, and handledVolcanoKey those that are
// read, or that only record what its components did.
var (
	volcanoKey        = regexp.MustCompile(`^([a-z.]+\.)?volcano\.sh/|^sla-waiting-time$`)
	handledVolcanoKey = regexp.MustCompile(`/(preemptable|queue-name|group-name|group-min-member|job-name|` +
		`job-namespace|job-version|job-retry-count|job-type|job-allocated-hypernode|task-index|task-spec|template-uid|` +
		`partition-id|controller-out-of-sync|cronjob-scheduled-timestamp|topology-decision|bind-phase|bind-time|` +
		`predicate-time|gpu-index|devices-to-allocate|vgpu-(ids|ids-new|node|time))$`)
)

func isUnreadVolcanoKey(key string) bool {
	return volcanoKey.MatchString(key) && !handledVolcanoKey.MatchString(key)
}

// isPreemptable reads volcano.sh/preemptable from the annotations, or else the labels, of a pod.
// The first of the given metadata that has the key decides. A value that is no boolean protects.
func isPreemptable(from ...*Metadata) bool {
	var annotations, labels []map[string]string
	for _, meta := range from {
		annotations, labels = append(annotations, meta.Annotations), append(labels, meta.Labels)
	}
	for _, entries := range slices.Concat(annotations, labels) {
		if text, ok := entries[volcanoPreemptable]; ok {
			preemptable, _ := strconv.ParseBool(text)
			return preemptable
		}
	}
	return true
}

// namesVolcano reports whether the pods of a gang are meant for Volcano.
func (g *gang) namesVolcano() bool {
	return g.podGroup != nil || slices.ContainsFunc(g.parts, func(p part) bool {
		return strings.HasPrefix(p.template.Spec.SchedulerName, volcanoScheduler)
	})
}

// setVolcanoFields says how Volcano sees a job that has all its PodSets. A job for another scheduler
// would have to be rewritten for Volcano, and counts as a Volcano Job.
func (m *Manifests) setVolcanoFields(o *Object, g *gang, j *workloads.Job) {
	isVolcanoJob := o.group() == volcanoGroup
	for i := range g.parts {
		from := []*Metadata{&g.parts[i].template.Metadata}
		if isVolcanoJob { // its controller copies the key to the pods
			from = slices.Insert(from, 0, &g.meta)
		}
		j.PodSets[i].NotPreemptable = !isPreemptable(from...)
	}
	j.MaxRetry = g.maxRetry
	for _, p := range g.policies {
		if p.PodSet == "" || j.PodSetIndex(p.PodSet) >= 0 { // a task without replicas has no PodSet
			j.Policies = append(j.Policies, p)
		}
	}
	// Kubeflow's training operator waits for enqueue too, unlike the MPI operator.
	waitsForEnqueue := isVolcanoJob || o.group() == kubeflowGroup && o.version() == "v1"
	j.PodsAtOnce = g.namesVolcano() && !waitsForEnqueue
	j.NoMinResources = g.podGroup != nil && len(g.podGroup.MinResources) == 0
	m.setGeneratedMinimum(o, g, j)
	hasClass := func(p part) bool { return p.template.Spec.PriorityClassName != "" }
	if (isVolcanoJob || g.podGroup != nil) && g.class == "" && slices.ContainsFunc(g.parts, hasClass) {
		m.dump.unknown.add("a priority class on pods but not on their Volcano Job or PodGroup: " +
			"it counts for the job, whereas Volcano gives that the default priority")
	}
}

// setGeneratedMinimum applies the PodGroup that Volcano generates for a controller's pods if they
// name none. Its minimum is 1 unless the controller has an annotation.
func (m *Manifests) setGeneratedMinimum(o *Object, g *gang, j *workloads.Job) {
	text, annotated := g.meta.Annotations[volcanoMinMember]
	minimum, err := strconv.ParseInt(cmp.Or(text, "1"), 10, 32)
	generated := o.Kind == "Job" && o.group() != volcanoGroup && g.namesVolcano() && m.dump.groupNameOf(o, &g.parts[0]) == ""
	switch {
	case generated && err == nil && minimum > 0:
		if minimum != int64(j.Pods()) {
			j.MinMember = int32(min(minimum, workloads.MaxPods))
		}
	case annotated:
		m.dump.unknown.add("the label or annotation " + volcanoMinMember + " of a " + o.Kind)
	case g.podGroup != nil && g.podGroup.MinMember <= 1: // such pods join no group
		m.noteMinResources(g.podGroup, j)
		if j.Pods() > 1 {
			j.MinMember = 1
		}
	}
}

// noteMinResources reports a PodGroup whose minResources are not the requests of its minimum of pods,
// which simulations use.
func (m *Manifests) noteMinResources(spec *podGroupSpec, j *workloads.Job) {
	if spec == nil || len(spec.MinResources) == 0 {
		return
	}
	var derived topology.Resources
	for i := range j.PodSets {
		set := &j.PodSets[i]
		derived = derived.Plus(set.Request.Times(int64(min(set.BarrierPods(), max(1, spec.MinMember)))))
	}
	given := Amounts(spec.MinResources).resources()
	given[topology.Pods] = derived[topology.Pods]
	if given != derived {
		m.dump.unknown.add("minResources of a PodGroup that differ from the requests of minMember pods: those apply")
	}
}

// noteScheduler reports a pod's scheduler. A policy can stand for Volcano or YuniKorn, so these
// matter only if different schedulers would compete for the devices.
func (d *Dump) noteScheduler(name string, pods *workloads.PodSet) {
	name = cmp.Or(name, defaultScheduler)
	usesDevices := pods.Request[topology.GPU] > 0 || len(pods.Extended) > 0
	if name == defaultScheduler && !usesDevices || slices.Contains(d.schedulers, name) {
		return
	}
	d.schedulers = append(d.schedulers, name)
	if len(d.schedulers) == 1 && (name == volcanoScheduler || name == "yunikorn") {
		return
	}
	d.noteOtherScheduler(d.schedulers[0])
	d.noteOtherScheduler(name)
}

// SchedulerName returns the scheduler of most pods with devices, or "". A webhook may set it, so pod templates count
// only in a dump without such pods, and only if they name another than the default. Call it after Jobs or Manifests.
func (d *Dump) SchedulerName() string {
	name := d.namedScheduler()
	if name == "" && d.hasVolcanoJobs {
		return volcanoScheduler
	}
	return name
}

// namedScheduler is SchedulerName without the default of Volcano Jobs, which may be manifests that no cluster runs.
func (d *Dump) namedScheduler() (name string) {
	for _, other := range sortedKeys(d.pods.schedulers) {
		if d.pods.schedulers[other] > d.pods.schedulers[name] {
			name = other
		}
	}
	for _, other := range d.schedulers {
		if name == "" && other != defaultScheduler {
			name = other
		}
	}
	return name
}

func (d *Dump) noteOtherScheduler(name string) {
	if name != "" && name != defaultScheduler {
		d.unknown.add("schedulerName " + decode.Printable(name) + ": each policy schedules all pods")
	}
}
