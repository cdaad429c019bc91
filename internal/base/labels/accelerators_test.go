package labels

import (
	"strings"
	"testing"
)

func TestKindsOfResources(t *testing.T) {
	for _, c := range []struct {
		isGPU, isAccelerator bool
		resources            string
	}{
		{true, true, "amd.com/gpu nvidia.com/a100 nvidia.com/A100-SXM4-80GB nvidia.com/Tesla-T4 nvidia.com/l40s nvidia.com/gpu-h800 nvidia.com/rtx4090 amd.com/mi300x"},
		{false, true, "google.com/tpu huawei.com/Ascend910B nvidia.com/mig-1g.5gb nvidia.com/a100.shared aws.amazon.com/neuron volcano.sh/vgpu-number"},
		{false, false, "cpu a100 nvidia.com/gpumem nvidia.com/a100-memory nvidia.com/rdma_p0 intel.com/e810 huawei.com/Ascend910-memory volcano.sh/vgpu-cores"},
	} {
		for resource := range strings.FieldsSeq(c.resources) {
			if IsGPU(resource) != c.isGPU || IsAccelerator(resource) != c.isAccelerator {
				t.Errorf("%s: GPU %t, accelerator %t", resource, IsGPU(resource), IsAccelerator(resource))
			}
		}
	}
}
