package file

import (
	"cmp"

	"github.com/gangplan/gangplan/topology"
)

// Flavor is a ResourceFlavor. Pods admitted with it run only on its nodes.
type Flavor struct {
	Name        string            `yaml:"name,required"` // by which quotas refer to the flavor
	NodeLabels  map[string]string `yaml:"nodeLabels"`    // the labels that its nodes have
	GPUModels   []string          `yaml:"gpuModels"`     // the GPU models that its nodes have; default: all
	NodeTaints  []Taint           `yaml:"nodeTaints"`    // jobs must tolerate them
	Tolerations []Toleration      `yaml:"tolerations"`   // added to admitted pods
	// under gang-topology, reserves the flavor for jobs with a topology request, unless all flavors
	// of their queue have one; default: if no flavor has one, every job is placed by topology
	TopologyName   string   `yaml:"topologyName"`
	TopologyLabels []string `yaml:"topologyLabels"` // nodes without one of them are not used there
}

// ResourceGroup is quota for resources that a job takes from one flavor.
type ResourceGroup struct {
	Flavors []FlavorQuota `yaml:"flavors,required"` // tried in order, all with the same resources
}

// FlavorQuota is the quota of one flavor.
type FlavorQuota struct {
	Name           string `yaml:"name,required"`  // the flavor
	Quota          *Quota `yaml:"quota,required"` // the nominal quota in this flavor
	BorrowingLimit *Quota `yaml:"borrowingLimit"` // the most that may be borrowed in this flavor
	LendingLimit   *Quota `yaml:"lendingLimit"`   // the most of this quota that others may borrow
}

// FlavorFungibility controls when the flavor search continues past a usable flavor.
type FlavorFungibility struct {
	WhenCanBorrow  string `yaml:"whenCanBorrow"`  // what Kueue does if the job fits a flavor only by borrowing; one of MayStopSearch, TryNextFlavor
	WhenCanPreempt string `yaml:"whenCanPreempt"` // what Kueue does if the job fits a flavor only by preempting; one of TryNextFlavor, MayStopSearch
	// which of those two kinds of flavor Kueue takes if it finds both; one of BorrowingOverPreemption, PreemptionOverBorrowing
	Preference string `yaml:"preference"`
}

// LocalQueue is a name under which jobs are submitted to a ClusterQueue. A job finds
// `NAMESPACE/NAME` by its namespace and the queue NAME.
type LocalQueue struct {
	Name         string   `yaml:"name,required"`         // what a job names as its queue
	ClusterQueue string   `yaml:"clusterQueue,required"` // the queue whose quota its jobs use
	FairWeight   *float64 `yaml:"fairWeight"`            // divides its past usage under admissionFairSharing; default: 1
	StopPolicy   string   `yaml:"stopPolicy"`            // a stopped queue admits no job; one of None, Hold, HoldAndDrain
}

// AdmissionFairSharing orders the LocalQueues of a ClusterQueue by past usage, lowest first.
type AdmissionFairSharing struct {
	// 0 keeps no history; default: 168h
	UsageHalfLifeTime     *Duration `yaml:"usageHalfLifeTime"`
	UsageSamplingInterval Duration  `yaml:"usageSamplingInterval,positive"` // how often the usage is measured; default: 5m
	// per gpu, cpu, memory, pods and extended resource. Memory counts in bytes, so it dominates unless weighted;
	// default: 1 each
	ResourceWeights map[string]float64 `yaml:"resourceWeights"`
}

// DefaultQueue is the queue of a scenario that names none.
const DefaultQueue = "default"

// Resources selects which requests need quota, as in Kueue's Configuration.
type Resources struct {
	// both work with every version. Kueue and imported clusters block by default; one of
	// IgnoreUndeclared, BlockUndeclared
	QuotaCheckStrategy string `yaml:"quotaCheckStrategy"`
	// `gpu`, or prefixes of the names of resources
	ExcludeResourcePrefixes []string         `yaml:"excludeResourcePrefixes"`
	Transformations         []Transformation `yaml:"transformations"` // charge some requests to other resources
	// the resource that gpu, gpus and gpusPerPod count; default: `nvidia.com/gpu`
	GPU       string   `yaml:"gpu"`
	QuotaOnly []string `yaml:"quotaOnly"` // extended resources that nodes need not offer
}

// Transformation charges a request to the quota of other resources.
type Transformation struct {
	Input      string           `yaml:"input,required"` // the resource that a pod requests
	Strategy   string           `yaml:"strategy"`       // whether the input still needs quota too; one of Retain, Replace
	MultiplyBy string           `yaml:"multiplyBy"`     // a resource whose request multiplies the outputs
	Outputs    map[string]Milli `yaml:"outputs"`        // per unit of input, rounded up per pod
}

// The values of resources.quotaCheckStrategy.
const (
	IgnoreUndeclared = "IgnoreUndeclared"
	BlockUndeclared  = "BlockUndeclared"
)

// GPUResource returns the resource that the fields gpu, gpus and gpusPerPod count. r may be nil.
func (r *Resources) GPUResource() string {
	return cmp.Or(Or(r, Resources{}).GPU, topology.GPU.String())
}
