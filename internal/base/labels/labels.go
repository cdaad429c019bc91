package labels

// Operators has the names by which a selector compares a label, indexed by topology.Operator.
var Operators = []string{"In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"}

// OfGPUModel has the keys under which vendors and clouds write the model of a node's GPUs.
var OfGPUModel = []string{"nvidia.com/gpu.product", GKEAccelerator, "amd.com/gpu.product-name", "gpu.intel.com/product"}

// GKEAccelerator is the only key of OfGPUModel that a cloud writes.
const GKEAccelerator = "cloud.google.com/gke-accelerator"

// OfInstanceGPU has the keys under which Karpenter, EKS and AKS write the GPU of a node's machine type. Their values are short
// names without the memory, so any other source of the model comes first. Users also write values there that name no model.
var OfInstanceGPU = []string{
	"karpenter.k8s.aws/instance-gpu-name", "eks.amazonaws.com/instance-gpu-name", "k8s.amazonaws.com/accelerator",
	"karpenter.azure.com/sku-gpu-name", "kubernetes.azure.com/sku-gpu-name",
}

// The labels of jobs.
const (
	MeasuredOn  = "gangplan measured on"  // the GPU model on which its duration holds
	SpeedTable  = "gangplan speeds"       // an index of hardware.Speeds.Tables
	GuessedPods = "gangplan guessed pods" // only its total of GPUs is stated, and some node is smaller than the usual one
	Logged      = "gangplan logged"       // its duration includes the start-up and the network stalls that it had
)

// These mark nodes in the cluster from which a fabric is built.
const (
	Spare = "gangplan spare"
	Later = "gangplan later" // the node is rented, or delivered after time 0
	// FullHosts, followed by a level, has the hosts for which the uplink of the node's partly filled domain is built.
	FullHosts = "gangplan hosts of a full "
)

// InOptions is the part of traces.Options that asks a reader for MeasuredOn where a job has no other field for
// the model on which it ran. It has no exported member.
type InOptions struct{ measuredOn bool }

func (o *InOptions) wantsMeasuredOn() *bool { return &o.measuredOn }

// WantsMeasuredOn returns that setting of a *traces.Options, which its owner may change.
func WantsMeasuredOn(options interface{ wantsMeasuredOn() *bool }) *bool {
	return options.wantsMeasuredOn()
}
