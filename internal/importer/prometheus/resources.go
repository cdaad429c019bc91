package prometheus

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/topology"
)

// The label resource spells a name with underscores, as in nvidia_com_gpu.

// accelerators matches the resources of GPUs, of their parts and of similar devices. The pods that
// request one are either in the log or counted as left out.
const accelerators = `.*gpu.*|(nvidia_com|amd_com|habana_ai|cambricon_com|hygon_com|mthreads_com|iluvatar_ai)_.+|` +
	`huawei_com_([Aa]scend|npu).*|google_com_tpu|aws_amazon_com_neuron.*`

// The resources whose amounts are hundredths of a GPU.
const (
	koordinatorGPU  = "koordinator_sh_gpu"
	koordinatorCore = "koordinator_sh_gpu_core"
	hamiCores       = "nvidia_com_gpucores" // of each GPU that the container requests
)

// gpuResources are the resources that the user has named as whole GPUs.
type gpuResources []string

var (
	resourceName = regexp.MustCompile(`^[\w./-]+$`)
	notInLabel   = regexp.MustCompile(`\W`)
)

func newGPUResources(names []string) (gpus gpuResources, err error) {
	for _, name := range names {
		if !resourceName.MatchString(name) || !strings.ContainsAny(name, "/_") {
			return nil, fmt.Errorf("--gpu-resource %q: expected the name of a resource, such as nvidia.com/a100", name)
		}
		gpus = append(gpus, notInLabel.ReplaceAllString(name, "_"))
	}
	return gpus, nil
}

// pattern matches every resource that a query asks for.
func (g gpuResources) pattern() string {
	return strings.Join(append([]string{accelerators}, g...), "|")
}

// gpusPerUnit returns the GPUs that an amount of 1 stands for, or 0 if that is unknown.
func (g gpuResources) gpusPerUnit(resource string) float64 {
	switch {
	case resource == koordinatorGPU, resource == koordinatorCore:
		return 0.01
	case strings.HasSuffix(resource, "_gpu"), resource == "habana_ai_gaudi", slices.Contains(g, resource):
		return 1
	}
	return 0
}

// milliGPUs adds up the GPUs of a pod's containers. A pod has either a part of one GPU or whole ones.
func (g gpuResources) milliGPUs(requests []request) int64 {
	amountOf := func(container, resource string) float64 {
		at := slices.IndexFunc(requests, func(r request) bool { return r.container == container && r.resource == resource })
		if at < 0 {
			return 0
		}
		return requests[at].amount
	}
	var total int64
	for _, r := range requests {
		if r.resource == koordinatorCore && amountOf(r.container, koordinatorGPU) > 0 {
			continue // the same GPUs
		}
		gpus := r.amount * g.gpusPerUnit(r.resource)
		if percent := amountOf(r.container, hamiCores); percent > 0 {
			gpus *= min(percent, 100) / 100
		}
		total += int64(math.Round(gpus * topology.Milli))
	}
	if total > topology.Milli {
		return (total + topology.Milli - 1) / topology.Milli * topology.Milli
	}
	return total
}

// hasUnknownShare reports whether a pod has only some memory of its GPUs under HAMi, which says nothing of
// how many pods share them.
func (p *pod) hasUnknownShare() bool {
	return p.requested("nvidia_com_gpumem") && !p.requested(hamiCores)
}

// requested reports whether a pod requests a resource whose name has a prefix.
func (p *pod) requested(prefix string) bool {
	return slices.ContainsFunc(p.requests, func(r request) bool { return strings.HasPrefix(r.resource, prefix) })
}
