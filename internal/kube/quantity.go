package kube

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/topology"
)

// Amounts is a list of quantities by resource, as Kubernetes writes it.
type Amounts map[string]string

// NoUnit is an extended resource: it is counted by name, in whole units.
const NoUnit = topology.NumResources

// ResourceOf maps a resource name to GPU (any vendor), CPU, memory, pods or NoUnit. It chooses units, and
// a resource that is named after a GPU model has none. labels.IsGPU says which resources count GPUs.
func ResourceOf(name string) topology.Resource {
	switch {
	case strings.HasSuffix(name, "/gpu"):
		return topology.GPU
	case name == "cpu":
		return topology.CPU
	case name == "memory":
		return topology.Memory
	case name == "pods":
		return topology.Pods
	}
	return NoUnit
}

// unlimited caps quantities: 8 PiB, or as many milli-GPUs.
const unlimited = 1 << 53

// Quantity returns a quantity in gangplan's units: thousandths of GPUs and cores, bytes, pods.
func Quantity(r topology.Resource, text string) (int64, bool) {
	q, err := resource.ParseQuantity(text)
	if err != nil {
		return 0, false
	}
	scale := resource.Scale(0)
	if r == topology.GPU || r == topology.CPU {
		scale = resource.Milli
	}
	// Cap placeholders such as 2^63-1, so that the sum over a thousand queues does not overflow.
	if most := resource.NewScaledQuantity(unlimited, scale); q.Cmp(*most) > 0 {
		q = *most
	}
	return q.ScaledValue(scale), true
}

// resources sums the resources of the vector, with the GPUs of all vendors as one.
func (a Amounts) resources() (sum topology.Resources) {
	for name, text := range a {
		if r := ResourceOf(name); r != NoUnit {
			n, _ := Quantity(r, text)
			sum[r] += n
		}
	}
	return sum
}

// gpus sums the milli-GPU of all resources that count GPUs. Unlike resources, it has those that are named after a model.
func (a Amounts) gpus() (milli int64) {
	for name, text := range a {
		if labels.IsGPU(name) {
			n, _ := Quantity(topology.GPU, text)
			milli += n
		}
	}
	return milli
}

// Allocatable returns a node's allocatable resources.
func (d *Dump) Allocatable(n *Item[Node]) topology.Resources {
	return n.T.Status.Allocatable.resources()
}

// WholeUnits parses a quantity that a reader has checked. It gives memory in bytes.
func WholeUnits(resource, quantity string) float64 {
	if resource == "memory" {
		bytes, _ := Quantity(topology.Memory, quantity)
		return float64(bytes)
	}
	milli, _ := Quantity(topology.CPU, quantity)
	return float64(milli) / topology.Milli
}
