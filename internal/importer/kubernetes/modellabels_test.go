package kubernetes

import (
	"strings"
	"testing"
)

func TestTheLabelsOfCloudsGiveTheModel(t *testing.T) {
	for given, want := range map[string]string{
		"karpenter.k8s.aws/instance-gpu-name: h100":      "h100",
		"eks.amazonaws.com/instance-gpu-name: l4":        "l4",
		"k8s.amazonaws.com/accelerator: nvidia-tesla-t4": "nvidia-tesla-t4",
		"kubernetes.azure.com/sku-gpu-name: A100":        "A100",
		"karpenter.azure.com/sku-gpu-name: A100":         "A100",

		"karpenter.k8s.aws/instance-gpu-name: a100, nvidia.com/gpu.product: A100-80GB": "A100-80GB",
	} {
		im := importedText(t, strings.Replace(racksOf(1, 1), "example.com/rack: r0", given, 1))
		if got := im.Scenario.Config.Cluster.Models[0]; got != want {
			t.Errorf("%s: model = %q, want %q", given, got, want)
		}
	}
}
