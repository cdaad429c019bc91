package kube

import (
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology"
)

// jobKind describes a kind of object that makes pods.
type jobKind struct {
	group, name string
	depth       int    // an owner's is less than that of what it creates
	label       string // names the object on all that it creates, directly or not
	read        func(*Manifests, *Object) (gang, error)
}

const (
	kubeflowGroup = "kubeflow.org"
	trainerGroup  = "trainer.kubeflow.org"
	sparkGroup    = "sparkoperator.k8s.io"
	volcanoGroup  = "batch.volcano.sh"

	kubeflowLabel = "training.kubeflow.org/job-name"
	jobSetLabel   = "jobset.sigs.k8s.io/jobset-name"
	rayLabel      = "ray.io/originated-from-cr-name"
)

// The depths of kinds.
const (
	cronDepth = iota
	wrapperDepth
	outerDepth
	operatorDepth
	controllerDepth
	replicaSetDepth
	podDepth
)

// jobKinds is the table of kinds. init fills it, because some readers look up what they wrap.
var jobKinds []jobKind

func init() {
	jobKinds = []jobKind{
		{"", "Pod", podDepth, "", readPlainPod},
		{"", "ReplicationController", replicaSetDepth, "", readReplicas},
		{"apps", "ReplicaSet", replicaSetDepth, "", readReplicas},
		{"apps", "Deployment", controllerDepth, "", readReplicas},
		{"apps", "StatefulSet", controllerDepth, "", readReplicas},
		{"batch", "Job", controllerDepth, jobLabel, readBatchJob},
		{"jobset.x-k8s.io", "JobSet", operatorDepth, jobSetLabel, readJobSet},
		{kubeflowGroup, "PyTorchJob", operatorDepth, kubeflowLabel, readKubeflowJob},
		{kubeflowGroup, "TFJob", operatorDepth, kubeflowLabel, readKubeflowJob},
		{kubeflowGroup, "XGBoostJob", operatorDepth, kubeflowLabel, readKubeflowJob},
		{kubeflowGroup, "PaddleJob", operatorDepth, kubeflowLabel, readKubeflowJob},
		{kubeflowGroup, "JAXJob", operatorDepth, kubeflowLabel, readKubeflowJob},
		{kubeflowGroup, "MXJob", operatorDepth, kubeflowLabel, readKubeflowJob},
		{kubeflowGroup, "MPIJob", operatorDepth, kubeflowLabel, readKubeflowJob},
		{trainerGroup, "TrainJob", outerDepth, jobSetLabel, readTrainJob},
		{"ray.io", "RayCluster", operatorDepth, "ray.io/cluster", readRayCluster},
		{"ray.io", "RayJob", outerDepth, rayLabel, readRayJob},
		{"ray.io", "RayService", outerDepth, rayLabel, readRayService},
		{sparkGroup, "SparkApplication", operatorDepth, sparkGroup + "/app-name", readSpark},
		{"leaderworkerset.x-k8s.io", "LeaderWorkerSet", operatorDepth, lwsPrefix + "name", readLeaderWorkerSet},
		{volcanoGroup, "Job", operatorDepth, "volcano.sh/job-name", readVolcanoJob},
		{"workload.codeflare.dev", "AppWrapper", wrapperDepth, "workload.codeflare.dev/appwrapper", readAppWrapper},
		{"batch", "CronJob", cronDepth, "", readCron("Job", "jobTemplate", "spec")},
		{volcanoGroup, "CronJob", cronDepth, "", readCron("Job", "jobTemplate", "spec")},
		{"ray.io", "RayCronJob", cronDepth, "", readCron("RayJob", "jobTemplate")},
		{sparkGroup, "ScheduledSparkApplication", cronDepth, "", readCron("SparkApplication", "template")},
	}
}

// auxiliaryKinds make no pods, but complete the objects that do.
var auxiliaryKinds = []jobKind{
	{group: trainerGroup, name: "ClusterTrainingRuntime"}, {group: trainerGroup, name: "TrainingRuntime"},
	{group: "scheduling.x-k8s.io", name: "PodGroup"}, {group: volcanoSchedulingGroup, name: "PodGroup"},
	{group: "scheduling.sigs.k8s.io", name: "PodGroup"}, {group: nativeGroup, name: "PodGroup"},
	{group: nativeGroup, name: "Workload"}, {group: "scheduling.run.ai", name: "PodGroup"},
	{group: nativeGroup, name: compositeKind},
}

// kindIn returns the entry of a table for an object, or nil.
func kindIn(table []jobKind, o *Object) *jobKind {
	return lists.Find(table, func(k *jobKind) bool { return k.name == o.Kind && k.group == o.group() })
}

// OperatorResources lists the custom resources that describe a cluster's jobs, as kubectl names
// them: jobsets.jobset.x-k8s.io, for example.
func OperatorResources() (names []string) {
	for _, k := range slices.Concat(jobKinds, auxiliaryKinds) {
		if k.read == nil || k.depth > cronDepth && k.depth < controllerDepth {
			names = append(names, strings.ToLower(k.name)+"s."+k.group)
		}
	}
	return names
}

// KindOfResource returns the kind that a resource such as jobsets.jobset.x-k8s.io has, if a job can be or have one object of that
// kind. Otherwise it returns "". isBatch is false for the kinds that run services or start other jobs on a schedule.
func KindOfResource(resource string) (kind string, isBatch bool) {
	ofQueuedJobs := []jobKind{{group: kueueGroup, name: "Workload"}, {group: volcanoSchedulingGroup, name: "PodGroup"}}
	for _, k := range slices.Concat(jobKinds, ofQueuedJobs) {
		if resource == strings.TrimSuffix(strings.ToLower(k.name)+"s."+k.group, ".") {
			return k.name, !slices.Contains(lastingKinds, k.name) && !strings.HasSuffix(k.name, "CronJob")
		}
	}
	return "", false
}

// lastingKinds are those whose objects do not finish.
var lastingKinds = strings.Fields(`ReplicationController ReplicaSet Deployment StatefulSet RayCluster RayService LeaderWorkerSet
	ScheduledSparkApplication`)

// auxiliaryObject returns a runtime or PodGroup that is visible in a namespace, or nil.
func (d *Dump) auxiliaryObject(kind, namespace, name string) *Object {
	if kind == "ClusterTrainingRuntime" {
		namespace = ""
	}
	return d.auxiliary[keyOf(kind, namespace, name)]
}

func (d *Dump) storeAuxiliary(o *Object) {
	if d.auxiliary == nil {
		d.auxiliary = map[string]*Object{}
	}
	if o.Kind == "ClusterTrainingRuntime" {
		o.Namespace = "" // kustomize adds one, and the API server drops it
	}
	if budget := decode.MaxAliased; d.auxiliary[o.key()] == nil {
		d.noteOwnersOfGroup(o)
		o.node = d.packer.Pack(detached(o.node, &budget))
		d.auxiliary[o.key()] = o
	}
}

// skip counts an object of an unknown kind, or reports it if it would make pods.
func (d *Dump) skip(o *Object, kind string) {
	if budget := decode.MaxAliased; holdsPods(decode.Child(o.node, "spec"), 0, &budget) {
		d.noteLost(o, "its kind of "+decode.Printable(o.APIVersion)+" is not read")
		return
	}
	if o.Kind == resourceQuotaKind {
		d.noteResourceQuota(o)
		return
	}
	d.ignore(kind)
	if o.Kind == "NamespaceQueue" && o.group() == volcanoSchedulingGroup {
		d.noteNamespaceQueue(o)
	}
	if o.Kind == "HorizontalPodAutoscaler" || o.Kind == "ScaledObject" {
		d.unknown.add("each " + o.Kind + ": its target keeps its replicas")
	}
}

// noteLost names the first objects of each kind whose pods are missing from the result.
func (d *Dump) noteLost(o *Object, why string) {
	d.lost = countKind(d.lost, o.Kind)
	if slices.ContainsFunc(d.lost, func(k Kind) bool { return k.Name == o.Kind && k.Count > maxListed }) {
		d.unknown.add("lost work: further objects of kind " + o.Kind)
	} else {
		d.unknown.add("lost work: " + o.String() + " holds a pod template, but " + why)
	}
}

// holdsPods looks for containers, also under the names that workflow engines give them, and for
// the bare resource limits of a model server.
func holdsPods(n *yaml.Node, depth int, budget *int) bool {
	const maxDepth = 32
	if *budget--; n == nil || *budget < 0 || depth > maxDepth {
		return false
	}
	n = decode.Resolve(n)
	containers := append([]*yaml.Node{decode.Child(n, "container"), decode.Child(n, "script"), decode.Child(n, "mainContainer")},
		decode.Items(decode.Child(n, "steps"))...)
	return len(decode.Items(decode.Child(n, "containers"))) > 0 ||
		decode.Child(n, "resources", "limits", topology.GPU.String()) != nil ||
		strings.Contains(scalar(decode.Child(n, "manifest")), "containers:") ||
		slices.ContainsFunc(containers, func(c *yaml.Node) bool { return decode.Child(c, "image") != nil }) ||
		slices.ContainsFunc(n.Content, func(c *yaml.Node) bool { return holdsPods(c, depth+1, budget) })
}
