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

// asksForGang reports whether a Job or a Deployment has the gang policy in its own spec.
func asksForGang(job *Object) bool {
	return !decode.IsNull(decode.Child(job.node, "spec", "scheduling", "schedulingPolicy", "gang"))
}

// controllerOf returns the kind of the controller that owns a batch Job, unless that controller has told the Job controller to make
// the Job's PodGroup. It returns "" for any other object.
func controllerOf(job *Object) string {
	if job.group() != "batch" || job.Kind != "Job" || !decode.IsNull(decode.Child(job.node, "metadata", "annotations", nativeGroup+"/group-template-name")) {
		return ""
	}
	for _, owner := range decode.Items(decode.Child(job.node, "metadata", "ownerReferences")) {
		if kind := stringField(owner, "kind"); stringField(owner, "controller") == "true" || kind == "CronJob" {
			return kind
		}
	}
	return ""
}

// skipsOwnedJobs reports whether the dump shows Kubernetes 1.37, whose Job controller makes no PodGroup for a Job that another
// controller owns. The Job's spec.scheduling then does nothing.
func (d *Dump) skipsOwnedJobs() bool {
	release := cmp.Or(d.KubernetesRelease, d.KubeletRelease)
	return release != "" && max(release, d.nativeGangs, d.GroupAPIRelease) == "1.37"
}

// isGangless takes an object with the basic policy, and reports whether that only says that its job is no gang today. Every job of a
// cluster has that policy until it asks for another, so a replay with gangs must not keep it. In a manifest, it is the user's choice.
func isGangless(o *Object) bool { return o.served && (o.group() == nativeGroup || o.Kind == "Job") }

// applyJobScheduling applies the spec.scheduling of a Job or a Deployment. The minimum of its gang defaults to its replicas or its
// parallelism. A Job with fewer completions than that never has so many pods, and so never starts.
func applyJobScheduling(job *Object, s *podGroupSpec, g *gang) error {
	pods := &g.parts[0]
	minimum := s.Policy.Gang.MinCount
	if minimum == 0 && pods.parallelism > pods.count {
		minimum = int32(pods.parallelism)
	}
	switch {
	case !asksForGang(job) && isGangless(job):
	case !asksForGang(job):
		g.minMember = 1
	case int64(minimum) > pods.count, pods.completions > pods.count:
		g.minMember = min(minimum, workloads.MaxPods)
	default:
		pods.role.MinReady = minimum
	}
	return applyGroupSpec(job, s, pods)
}

// noteNativeGang records what an object shows of Kubernetes' own gangs: the release, the API, and the groups of its jobs.
func (d *Dump) noteNativeGang(o *Object) {
	d.native.noteMember(o)
	isGang := func(group *yaml.Node) bool {
		return !decode.IsNull(cmp.Or(decode.Child(group, "schedulingPolicy", "gang"), decode.Child(group, "policy", "gang")))
	}
	spec := decode.Child(o.node, "spec")

	var release string
	var hasGang bool
	switch own := decode.Child(spec, "scheduling"); {
	case o.group() == nativeGroup && o.Kind != "PriorityClass":
		release = cmp.Or(map[string]string{"v1alpha1": "1.35", "v1alpha2": "1.36"}[o.version()], "1.37")
		groups := decode.Items(cmp.Or(decode.Child(spec, "podGroups"), decode.Child(spec, "podGroupTemplates")))
		hasGang = isGang(spec) || slices.ContainsFunc(groups, isGang)
		d.noteTopologyKeys(spec)
		d.native.noteGroups(o)
	case !decode.IsNull(own) && (o.group() == "batch" && o.Kind == "Job" || o.Kind == "Deployment"):
		release = map[string]string{"Job": "1.37", "Deployment": "1.38"}[o.Kind]
		hasGang = isGang(own)
		d.noteTopologyKeys(own)
		s := d.native.declare(o.key(), own, o.key())
		s.isOfJob, s.isOfOwnedJob = true, controllerOf(o) != ""
	default:
		return
	}

	if hasGang {
		d.nativeGangs = max(d.nativeGangs, release)
	}
	if o.served { // the API server drops these objects and fields unless the feature is on
		d.GroupAPIRelease = max(d.GroupAPIRelease, release)
	}
}

func (d *Dump) noteTopologyKeys(settings *yaml.Node) {
	for _, constraint := range decode.Items(decode.Child(settings, "schedulingConstraints", "topology")) {
		d.topologyKeys = lists.AppendNew(d.topologyKeys, stringField(constraint, "key"))
	}
}

// TopologyKeys returns the node labels of which Kubernetes' own gangs require one value, sorted.
func (d *Dump) TopologyKeys() []string { return slices.Sorted(slices.Values(d.topologyKeys)) }
