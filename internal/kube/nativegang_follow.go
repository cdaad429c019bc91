package kube

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/workloads"
)

// Each controller has its own fields for a gang, but all end in a PodGroup that the job's pods name. This file follows a job
// to that group, so that no controller's fields need to be read.

// nativeIndex has Kubernetes' own groups, and the objects that lead to them.
type nativeIndex struct {
	groups map[string]*nativeSettings // by key; a Job with spec.scheduling stands for the group that it will get
	of     map[string][]string        // by the key of an object: the groups that it owns, or that its pods name
}

// nativeSettings is what decides how the pods of a group are placed.
type nativeSettings struct {
	isDeclared   bool // otherwise pods name it, and the files lack it
	isOfJob      bool // it is the spec.scheduling of a Job or a Deployment
	isOfOwnedJob bool // another controller owns that Job
	isGang       bool
	minCount     int32  // 0 is all pods
	key          string // the node label of which all pods need one value, or ""
	mode         string // see disruptionMode

	priority     string // as written; "" if it has none, or its release does not compare it
	podsPriority string // of its first pod
	hasBoundPod  bool
}

func (x *nativeIndex) at(key string) *nativeSettings {
	if x.groups == nil {
		x.groups, x.of = map[string]*nativeSettings{}, map[string][]string{}
	}
	if x.groups[key] == nil {
		x.groups[key] = &nativeSettings{}
	}
	return x.groups[key]
}

func (x *nativeIndex) link(group string, objects ...string) {
	for _, object := range objects {
		x.of[object] = lists.AppendNew(x.of[object], group)
	}
}

// declare records the settings of a group, and the objects to which it belongs.
func (x *nativeIndex) declare(key string, spec *yaml.Node, owners ...string) *nativeSettings {
	s := x.at(key)
	gang := cmp.Or(decode.Child(spec, "schedulingPolicy", "gang"), decode.Child(spec, "policy", "gang"))
	minCount, _ := strconv.ParseInt(stringField(gang, "minCount"), 10, 32) // 0 without one
	s.isDeclared, s.isGang, s.minCount = true, !decode.IsNull(gang), int32(minCount)
	for _, constraint := range decode.Items(decode.Child(spec, "schedulingConstraints", "topology")) {
		s.key = stringField(constraint, "key")
	}
	if mode := decode.Child(spec, "disruptionMode"); !decode.IsNull(mode) {
		s.mode = disruptionMode(decode.Resolve(mode))
	}
	x.link(key, owners...)
	return s
}

// noteGroups records a PodGroup, or the groups within a Workload of Kubernetes 1.35.
func (x *nativeIndex) noteGroups(o *Object) {
	spec := decode.Child(o.node, "spec")
	if o.Kind == "PodGroup" {
		s := x.declare(o.key(), spec, append(ownersOf(o), o.key())...)
		if o.version() != "v1alpha2" {
			s.priority = stringField(spec, "priority")
		}
	}
	for _, group := range decode.Items(decode.Child(spec, "podGroups")) {
		key := o.key() + "/" + stringField(group, "name")
		x.declare(key, group, key)
	}
}

// noteMember records the group that a pod or the template of a controller names.
func (x *nativeIndex) noteMember(o *Object) {
	pod := decode.Child(cmp.Or(decode.Child(o.node, "spec", "template"), o.node), "spec")
	ref := decode.Child(pod, "workloadRef")
	named := PodSpec{WorkloadRef: workloadRef{Name: stringField(ref, "name"), PodGroup: stringField(ref, "podGroup")}}
	named.SchedulingGroup.Name = scalar(decode.Child(pod, "schedulingGroup", "podGroupName"))
	key := keyOfNamedGroup(o, &named)
	if key == "" {
		return
	}

	s := x.at(key)
	x.link(key, append(ownersOf(o), o.key())...)
	if o.Kind == "Pod" {
		s.hasBoundPod = s.hasBoundPod || o.text("spec", "nodeName") != ""
		s.podsPriority = cmp.Or(s.podsPriority, stringField(pod, "priority"))
	}
}

// keyOfNamedGroup returns the key of the group that a pod of an object names, or "".
func keyOfNamedGroup(o *Object, pod *PodSpec) string {
	switch ref := pod.WorkloadRef; {
	case pod.SchedulingGroup.Name != "":
		return o.keyOfRelative("PodGroup", pod.SchedulingGroup.Name)
	case ref.Name != "":
		return o.keyOfRelative("Workload", ref.Name) + "/" + ref.PodGroup
	}
	return ""
}

// nativeGroupsOf returns the groups of some objects, and of those below them, that do more than place pods one by one.
func (d *Dump) nativeGroupsOf(objects ...string) (found []*nativeSettings) {
	var keys []string
	seen := map[string]bool{}
	for len(objects) > 0 {
		object := objects[0]
		objects = objects[1:]
		if !seen[object] {
			seen[object] = true
			keys, objects = append(keys, d.native.of[object]...), append(objects, d.pods.owned[object]...)
		}
	}
	slices.Sort(keys)

	for _, key := range slices.Compact(keys) {
		s := d.native.groups[key]
		if isIgnored := s.isOfOwnedJob && d.skipsOwnedJobs(); s.isDeclared && !isIgnored && (s.isGang || s.key != "" || s.refusesPods()) {
			found = append(found, s)
		}
	}
	// The scheduler reads the PodGroup, and not the Job from which that was made.
	if made := lists.Filter(found, func(s *nativeSettings) bool { return !s.isOfJob }); len(made) > 0 {
		return made
	}
	return found
}

// refusesPods reports whether the pods have another priority than their group. kube-scheduler then never places them.
func (s *nativeSettings) refusesPods() bool {
	return s.priority != "" && s.podsPriority != "" && s.priority != s.podsPriority && !s.hasBoundPod
}

// applyNativeGroup gives a complete job the gang, the level and the disruption mode of the group to which some objects lead.
// With isReplica, the job stands for one of several equal replicas, each with a group of its own.
func (d *Dump) applyNativeGroup(j *workloads.Job, isReplica bool, objects ...string) {
	if d.native.groups == nil {
		return
	}
	groups := d.nativeGroupsOf(objects...)
	if len(groups) == 0 {
		return
	}
	s := *groups[0]
	if len(groups) > 1 && !isReplica {
		d.unknown.add("several PodGroups within one job: its pods are one gang, in any domain")
		s = nativeSettings{isGang: slices.ContainsFunc(groups, func(s *nativeSettings) bool { return s.isGang }), mode: s.mode}
	}

	// 1. The policy and its minimum. A last wave, or a job that Kueue admits in part, does not lower that.
	var barrier int32
	for i := range j.PodSets {
		barrier += j.PodSets[i].BarrierPods()
	}
	labels := map[string]string{podsets.PolicyLabel: podsets.GangPolicy}
	switch minimum := cmp.Or(s.minCount, barrier); {
	case !s.isGang:
		labels[podsets.PolicyLabel], j.MinMember = podsets.BasicPolicy, 1
	case j.MinMember > 0, minimum > j.Pods():
	case s.minCount == 0 && len(j.PodSets) == 1 && j.PodSets[0].MinCount > 0:
		j.MinMember = j.Pods()
	case minimum != barrier || j.Completions > 0:
		j.MinMember = minimum
	}
	isUnseen := s.podsPriority == "" && j.RecordedWait == 0 // only its template shows the priority of the pods
	if s.refusesPods() || isUnseen && s.priority == "0" && j.PriorityOfPods() != 0 {
		labels[podsets.PolicyLabel] = podsets.InvalidGroup
	}
	if s.mode == "PodGroup" {
		labels[podsets.DisruptionModeLabel] = s.mode
	}

	// 2. The constraint. Kueue knows it only if the annotation of every PodSet repeats it.
	if s.key != "" {
		required := workloads.TopologyRequest{Mode: workloads.TopologyRequired, Level: s.key}
		labels[podsets.TopologyLabel] = podsets.OfGroupAndKueue
		for i := range j.PodSets {
			if t := &j.PodSets[i].Topology; t.Mode != required.Mode || t.Level != required.Level {
				*t, labels[podsets.TopologyLabel] = required, podsets.OfGroup
			}
		}
	}
	hasConstraint := slices.ContainsFunc(groups, func(s *nativeSettings) bool { return s.key != "" })
	if hasConstraint && labels[podsets.TopologyLabel] != podsets.OfGroupAndKueue {
		d.addPodRule(j.Namespace+"/"+strings.TrimPrefix(j.ID, j.Namespace+"/"), podsets.GroupConstraintField)
	}
	j.Labels = lists.Merged(j.Labels, labels)
}
