package file

// Seen is what `cluster import` saw of a Kubernetes cluster beyond what is simulated. No run reads it.
// `advise` checks its changes against it, and writes a script only for the objects that it lists.
type Seen struct {
	ClusterUID string `yaml:"clusterUID"` // of the namespace kube-system
	Policy     string `yaml:"policy"`     // that the pods or Workloads show the cluster to run

	KueueAPI      string         `yaml:"kueueAPI"` // the version of the ClusterQueues, such as `v1beta2`
	ClusterQueues []SeenQueue    `yaml:"clusterQueues"`
	Topologies    []SeenTopology `yaml:"topologies"`
	// the ClusterQueues and LocalQueues that had a stopPolicy, which is lifted for those whose logged jobs ran
	Stopped []string `yaml:"stopped" json:"-"`
	// the feature gate TopologyAwareScheduling is off
	WithoutTopology bool               `yaml:"withoutTopology"`
	Configuration   *SeenConfiguration `yaml:"configuration"` // of Kueue
	PodRules        []SeenPodRule      `yaml:"podRules"`      // of the first few jobs that have one

	// the API server serves Kubernetes' own PodGroups, so a job can ask for native gangs
	PodGroups bool `yaml:"podGroups" json:"-"`
	// the kinds that run much of the work of several pods and have no PodGroups, although the API server serves those
	KindsWithoutPodGroups []string `yaml:"kindsWithoutPodGroups" json:"-"`
	// the first few Jobs that would never end as native gangs, because their completions are no multiple of their parallelism
	ShortLastWaves []string `yaml:"shortLastWaves" json:"-"`

	// the kinds of the jobs with GPUs, in a cluster where kube-scheduler runs them without Kueue
	JobKinds []SeenJobKind `yaml:"jobKinds" json:"-"`
	// what else decides on the files for a first Kueue
	BeforeKueue *SeenBeforeKueue `yaml:"beforeKueue" json:"-"`

	SchedulerName   string `yaml:"schedulerName"`   // the profile in kube-scheduler's configuration
	ScoringStrategy string `yaml:"scoringStrategy"` // of its plugin NodeResourcesFit, as JSON

	VolcanoActions string `yaml:"volcanoActions"`          // all of them, also those that are not modelled
	VolcanoRelease string `yaml:"volcanoRelease" json:"-"` // the minor one of its scheduler, such as `1.13`
	// what the nodes offered at the moment of the dump; only if a queue above that stops the release from scheduling
	VolcanoTotal *SeenTotal `yaml:"volcanoTotal" json:"-"`

	// a ResourceQuota limits GPUs beside the queues of the scheduler, and is not modelled
	GPUResourceQuota bool `yaml:"gpuResourceQuota" json:"-"`

	Managed    []SeenManaged   `yaml:"managed"`
	ConfigMaps []SeenConfigMap `yaml:"configMaps"`
}

// SeenJobKind describes the jobs with GPUs that are objects of one kind.
type SeenJobKind struct {
	Kind        string   `yaml:"kind,required"` // such as `PyTorchJob`
	Integration string   `yaml:"integration"`   // its name under integrations.frameworks, if Kueue has one
	Namespaces  []string `yaml:"namespaces"`    // that have such jobs
	Percent     int      `yaml:"percent"`       // their share of the GPU time of all jobs that end
}

// SeenBeforeKueue is what a cluster without ClusterQueues has that a first Kueue must respect.
type SeenBeforeKueue struct {
	HasKueue       bool   `yaml:"hasKueue"`       // Kueue or some of its objects are there already
	OtherScheduler string `yaml:"otherScheduler"` // the schedulerName of some pods with GPUs, other than `default-scheduler`
	Autoscaler     string `yaml:"autoscaler"`     // `Karpenter` or `Cluster Autoscaler`
	WithClaims     string `yaml:"withClaims"`     // a namespace whose pods get devices from DRA claims
	OldKubernetes  string `yaml:"oldKubernetes"`  // the cluster's release, if the newest Kueue is not tested on it

	LabelledUnfinished string `yaml:"labelledUnfinished"` // a job that has the label `kueue.x-k8s.io/queue-name`, and has not ended
	LabelledFinished   string `yaml:"labelledFinished"`   // a job that has that label, and has ended

	// These three describe the dump's own jobs, which a log may replace.
	SlowestStartup Duration          `yaml:"slowestStartup"` // from the binding of a pod to its start; only if over 15m
	Priorities     []SeenJobPriority `yaml:"priorities"`     // of the jobs with GPUs; only if some job has one
	TooLarge       string            `yaml:"tooLarge"`       // a job that has run, although its pods never fit at once

	// of the pods with GPUs that Kueue would not manage, one with the lowest priority
	LowestOutside *SeenPriority        `yaml:"lowestOutside"`
	Limits        []SeenNamespaceLimit `yaml:"limits"` // of the ResourceQuotas
}

// SeenJobPriority is a priority that some jobs of a namespace have.
type SeenJobPriority struct {
	Namespace string `yaml:"namespace,required"`
	Priority  int32  `yaml:"priority,signed"`
	Waits     bool   `yaml:"waits"` // their preemptionPolicy is Never
}

// SeenPriority is a pod or a job with its priority.
type SeenPriority struct {
	Name     string `yaml:"name,required"`
	Priority int32  `yaml:"priority,signed"`
}

// SeenNamespaceLimit is one limit of a ResourceQuota.
type SeenNamespaceLimit struct {
	Namespace string `yaml:"namespace,required"`
	Name      string `yaml:"name,required"` // of the ResourceQuota
	Key       string `yaml:"key,required"`  // in its spec.hard
	// that a ClusterQueue can limit in the same way; none for a quota with a scope, or on the limits of containers
	Resource string `yaml:"resource"`
	Hard     string `yaml:"hard,required"` // the limit
	Left     string `yaml:"left,required"` // the limit less the requests of the namespace's pods that belong to no job
}

// SeenTotal is the sum of the nodes' allocatable resources.
type SeenTotal struct {
	GPU    Milli `yaml:"gpu"`
	CPU    Milli `yaml:"cpu"`
	Memory Bytes `yaml:"memory"`
}

// SeenManaged is an object that Helm, Flux or Argo CD owns.
type SeenManaged struct {
	Kind  string `yaml:"kind,required"`
	Name  string `yaml:"name,required"`
	Owner string `yaml:"owner,required"`
}

// SeenConfigMap is the text of a configuration, which a Kustomize patch replaces whole.
type SeenConfigMap struct {
	// `Configuration`, `KubeSchedulerConfiguration`, `volcano-scheduler.conf` or `queues.yaml`
	Holds string `yaml:"holds,required"`
	Name  string `yaml:"name"`
	Key   string `yaml:"key,required"`
	Text  string `yaml:"text,required"` // in double quotes, with `\n` for a line break

	Namespace string `yaml:"namespace"`
	Release   string `yaml:"release"` // of Helm, if that owns the ConfigMap
}

// SeenPodRule is a hard rule between pods, which rules out topology-aware scheduling.
type SeenPodRule struct {
	Job   string `yaml:"job,required"`
	Field string `yaml:"field,required"` // such as `hostPort`
}

// SeenQueue is a ClusterQueue.
type SeenQueue struct {
	Name            string      `yaml:"name,required"`
	ResourceGroups  []SeenGroup `yaml:"resourceGroups"`
	AdmissionChecks bool        `yaml:"admissionChecks"`
	NeverFit        []string    `yaml:"neverFit"` // its pending Workloads that can never run
	// a job of it, if any, that has pods without requests
	WithoutRequests string `yaml:"withoutRequests"`
}

// SeenGroup is a resource group.
type SeenGroup struct {
	Flavors []SeenFlavor `yaml:"flavors,required"`
}

// SeenFlavor is a flavor of a resource group.
type SeenFlavor struct {
	Name   string      `yaml:"name,required,short"`
	Limits []SeenLimit `yaml:"limits"`
	// of the GPUs among its resources, from 0; only if the quotas are below the cluster's GPUs
	GPUPosition *int `yaml:"gpuPosition" json:"-"`

	OtherQuotas []SeenQuota `yaml:"otherQuotas" json:"-"` // those of its other resources; likewise
}

// SeenQuota is the quota of one resource, as its ClusterQueue writes it.
type SeenQuota struct {
	Resource     string `yaml:"resource,required"`
	Position     int    `yaml:"position"` // among the resources of the flavor, from 0
	NominalQuota string `yaml:"nominalQuota,required"`
}

// SeenLimit is a resource with a limit, as the object writes it.
type SeenLimit struct {
	Resource       string `yaml:"resource,required"`
	Position       int    `yaml:"position"` // among the resources of the flavor, from 0
	BorrowingLimit string `yaml:"borrowingLimit"`
	LendingLimit   string `yaml:"lendingLimit"`
}

// SeenTopology is a Topology.
type SeenTopology struct {
	Name   string   `yaml:"name,required"`
	Levels []string `yaml:"levels,required"` // node labels
}

// SeenConfiguration is the configuration of Kueue's manager.
type SeenConfiguration struct {
	Version    string `yaml:"version,required"` // such as `v1beta2`
	Namespace  string `yaml:"namespace"`        // default: kueue-system
	ConfigMap  string `yaml:"configMap"`        // default: kueue-manager-config
	Deployment string `yaml:"deployment"`       // default: kueue-controller-manager

	WaitForPodsReady *SeenPodsReady `yaml:"waitForPodsReady"`
	// where the feature gate DisableWaitForPodsReady is on: `configuration`, `flag`, or nothing
	DisabledIn string `yaml:"disabledIn"`
}

// The values of SeenConfiguration.DisabledIn that turn the readiness timeout off.
const (
	DisabledInConfiguration = "configuration"
	DisabledInFlag          = "flag"
)

// SeenPodsReady is waitForPodsReady as the configuration writes it, also if it has no effect.
type SeenPodsReady struct {
	Enable         bool   `yaml:"enable"`
	Timeout        string `yaml:"timeout"`
	BlockAdmission *bool  `yaml:"blockAdmission"`
	// what the scenario would have if the timeout were on
	IfEnabled *WaitForPodsReady `yaml:"ifEnabled"`
}
