package labels

import (
	"regexp"
	"strings"
)

// Sites rename a GPU resource to give each model its own quota, as in nvidia.com/a100 or nvidia.com/Tesla-T4.
var (
	gpuModel = regexp.MustCompile(`(?i)^((gpu|nvidia|tesla|geforce|quadro|instinct)[-_]?)*` +
		`(([abhklpv]|g[bh]|mi)\d{1,3}[05][a-z]?|[lpt]4|[al]2|a16|[gr]tx[-_]?[a-z]*[-_]?\d+[a-z]*)([-_].*)?$`)
	partOfGPU = regexp.MustCompile(`(?i)mig|shared|vgpu|mem|core|\dg\.\d+gb|-\d+[qc]$`)
)

// otherAccelerator matches the resources that count devices or slices, and not those for their memory or cores.
var otherAccelerator = regexp.MustCompile(`(?i)^cloud-tpus\.google\.com/|\.shared$|` +
	`/([intx]pu|[dg]cu|mlu\d*|ascend-?\d+[a-z\d]*|gaudi|neuron(core|device)?|i915|xe|mig-.*|vgpu(-number)?)$`)

// ModelInResource returns the GPU model after which a resource is named, or "".
func ModelInResource(resource string) string {
	_, name, isExtended := strings.Cut(resource, "/")
	if !isExtended || !gpuModel.MatchString(name) || partOfGPU.MatchString(name) {
		return ""
	}
	return name
}

// IsGPU reports whether a resource of Kubernetes counts GPUs.
func IsGPU(resource string) bool {
	return strings.HasSuffix(resource, "/gpu") || ModelInResource(resource) != ""
}

// IsAccelerator is also true for slices of GPUs, and for devices such as TPUs.
func IsAccelerator(resource string) bool {
	return strings.Contains(resource, "/") && (IsGPU(resource) || otherAccelerator.MatchString(resource))
}
