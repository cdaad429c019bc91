package kube

import (
	"cmp"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/workloads"
)

// Kubernetes' own gangs have three forms. In 1.35 a pod names a group within a Workload. From 1.36 it names a
// PodGroup, which has a copy of its template in the Workload. From 1.37 a Job can hold the settings itself.
const nativeGroup = "scheduling.k8s.io"

// workloadRef is how a pod of Kubernetes 1.35 names its group.
type workloadRef struct {
	Name       string `yaml:"name"`
	PodGroup   string `yaml:"podGroup"`
	ReplicaKey string `yaml:"podGroupReplicaKey"` // each value makes a gang of its own
}

func (r workloadRef) groupName() string {
	return strings.TrimRight(r.Name+"-"+r.PodGroup+"-"+r.ReplicaKey, "-")
}

// nativeWorkloadSpec is the spec of a Workload of scheduling.k8s.io/v1alpha1.
type nativeWorkloadSpec struct {
	Groups []struct {
		Name   string      `yaml:"name" need:"yes"`
		Policy groupPolicy `yaml:"policy"`
	} `yaml:"podGroups"`

	_ struct{} `quiet:"controllerRef"`
}

type groupPolicy struct {
	Gang struct {
		MinCount int32 `yaml:"minCount" min:"0"`
	} `yaml:"gang"`

	_ struct{} `quiet:"basic"`
}

// A declaredGroup is the settings of a pod group, with the object that holds them.
type declaredGroup struct {
	object      *Object
	spec        *podGroupSpec
	annotations map[string]string
}

// declaredGroupOf returns the PodGroup of a name, or the group that a pod names within a Workload. It returns nil
// if the files lack it.
func (m *Manifests) declaredGroupOf(namespace, name string, pod *PodSpec) (*declaredGroup, error) {
	if o := m.dump.auxiliaryObject("PodGroup", namespace, name); o != nil {
		s, own, err := readSpec[podGroupSpec](m, o)
		return &declaredGroup{o, s, own.meta.Annotations}, err
	}
	o := m.dump.auxiliaryObject("Workload", namespace, pod.WorkloadRef.Name)
	if o == nil {
		return nil, nil
	}
	s, own, err := readSpec[nativeWorkloadSpec](m, o)
	for _, group := range s.Groups {
		if group.Name == pod.WorkloadRef.PodGroup {
			return &declaredGroup{o, &podGroupSpec{Policy: group.Policy}, own.meta.Annotations}, err
		}
	}
	return nil, err
}

// asksForGang reports whether a Job has the gang policy in its own spec.
func asksForGang(job *Object) bool {
	return !decode.IsNull(decode.Child(job.node, "spec", "scheduling", "schedulingPolicy", "gang"))
}

// applyJobScheduling applies the spec.scheduling of a Job. The minimum of its gang defaults to all its pods.
func applyJobScheduling(job *Object, s *podGroupSpec, g *gang) error {
	pods := &g.parts[0]
	switch minimum := s.Policy.Gang.MinCount; {
	case !asksForGang(job):
		g.minMember = 1
	case int64(minimum) > pods.count, pods.completions > pods.count:
		g.minMember = min(minimum, workloads.MaxPods)
	default:
		pods.role.MinReady = minimum
	}
	return applyGroupSpec(job, s, pods)
}

// noteNativeGang records the release of Kubernetes that an object shows, if it asks kube-scheduler for a gang.
func (d *Dump) noteNativeGang(o *Object) {
	if o.group() == "batch" && asksForGang(o) {
		d.nativeGangs = max(d.nativeGangs, "1.37")
		d.noteTopologyKeys(decode.Child(o.node, "spec", "scheduling"))
	}
	if o.group() != nativeGroup {
		return
	}
	isGang := func(group *yaml.Node) bool {
		return !decode.IsNull(cmp.Or(decode.Child(group, "schedulingPolicy", "gang"), decode.Child(group, "policy", "gang")))
	}
	spec := decode.Child(o.node, "spec")
	d.noteTopologyKeys(spec)
	groups := decode.Items(cmp.Or(decode.Child(spec, "podGroups"), decode.Child(spec, "podGroupTemplates")))
	if isGang(spec) || slices.ContainsFunc(groups, isGang) {
		releases := map[string]string{"v1alpha1": "1.35", "v1alpha2": "1.36"}
		d.nativeGangs = max(d.nativeGangs, cmp.Or(releases[o.version()], "1.37"))
	}
}

func (d *Dump) noteTopologyKeys(settings *yaml.Node) {
	for _, constraint := range decode.Items(decode.Child(settings, "schedulingConstraints", "topology")) {
		d.topologyKeys = lists.AppendNew(d.topologyKeys, stringField(constraint, "key"))
	}
}

// TopologyKeys returns the node labels of which Kubernetes' own gangs require one value, sorted.
func (d *Dump) TopologyKeys() []string { return slices.Sorted(slices.Values(d.topologyKeys)) }
