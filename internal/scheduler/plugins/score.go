package plugins

import (
	"github.com/gangplan/gangplan/topology"
)

// MaxScore is the best score of a plugin on a node; the worst is 0.
const MaxScore = 100

// Plugin is one score plugin of kube-scheduler.
type Plugin uint8

// The score plugins in the order of the default profile.
const (
	TaintToleration Plugin = iota
	NodeAffinity
	PodTopologySpread
	InterPodAffinity
	NodeResourcesFit
	BalancedAllocation
	ImageLocality
	NumPlugins
)

var pluginNames = [NumPlugins]string{"TaintToleration", "NodeAffinity", "PodTopologySpread", "InterPodAffinity",
	"NodeResourcesFit", "NodeResourcesBalancedAllocation", "ImageLocality"}

// String returns the plugin's name as kube-scheduler's configuration writes it.
func (p Plugin) String() string { return pluginNames[p] }

// Weights multiply the plugins' scores in a node's total.
type Weights [NumPlugins]int64

// DefaultWeights are those of kube-scheduler's default profile.
var DefaultWeights = Weights{TaintToleration: 3, NodeAffinity: 2, PodTopologySpread: 2, InterPodAffinity: 2,
	NodeResourcesFit: 1, BalancedAllocation: 1, ImageLocality: 1}

// kube-scheduler's scoring defaults for pods without a CPU or memory request.
const (
	nonZeroCPU    = 100
	nonZeroMemory = 200 << 20
)

// NonZero returns a request with the defaults that NodeResourcesFit scores with.
func NonZero(r topology.Resources) topology.Resources {
	if r[topology.CPU] == 0 {
		r[topology.CPU] = nonZeroCPU
	}
	if r[topology.Memory] == 0 {
		r[topology.Memory] = nonZeroMemory
	}
	return r
}

// Demand is a pod's request, as written and with NonZero's defaults.
type Demand struct {
	Real, NonZero topology.Resources
}

// NewDemand returns the demand of a pod with a request.
func NewDemand(r topology.Resources) Demand { return Demand{r, NonZero(r)} }

// Load holds a node's allocatable (Offers) and requested resources, without the pod to schedule.
type Load struct {
	Offers, Real, NonZero topology.Resources
}

// Add adds a pod's request.
func (l *Load) Add(d *Demand) {
	l.Real, l.NonZero = l.Real.Plus(d.Real), l.NonZero.Plus(d.NonZero)
}

// Profile is a kube-scheduler scoring configuration.
type Profile struct {
	Fit      FitScorer
	Balanced BalancedScorer
	Weights  Weights
}

// SpreadProfile is the default: LeastAllocated and BalancedAllocation over CPU and
// memory. It does not look at GPUs, and so leaves a few free on every node.
func SpreadProfile() *Profile {
	return &Profile{Fit: FitScorer{Strategy: LeastAllocated, Resources: cpuAndMemory},
		Balanced: BalancedScorer{Resources: []topology.Resource{topology.CPU, topology.Memory}}, Weights: DefaultWeights}
}

// PackProfile is the usual one for GPUs: MostAllocated over GPU (weight 5), CPU and
// memory (1 each); BalancedAllocation as it is by default.
func PackProfile() *Profile {
	p := SpreadProfile()
	p.Fit = FitScorer{Strategy: MostAllocated, Resources: []Weighted{{topology.GPU, 5}, {topology.CPU, 1}, {topology.Memory, 1}}}
	return p
}

// Resources returns the weighted sum of NodeResourcesFit and NodeResourcesBalancedAllocation, which
// depend on the pod and the node alone.
func (p *Profile) Resources(d *Demand, l *Load) int64 {
	return p.Weights[NodeResourcesFit]*p.Fit.Score(d, l) + p.Weights[BalancedAllocation]*p.Balanced.Score(d, l)
}
