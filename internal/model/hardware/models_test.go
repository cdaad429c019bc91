package hardware

import (
	"slices"
	"strings"
	"testing"
)

func TestSameModels(t *testing.T) {
	for _, c := range []struct{ name, models, want string }{
		{"H100", "NVIDIA-A100-SXM4-80GB NVIDIA-H100-80GB-HBM3", "NVIDIA-H100-80GB-HBM3"},
		{"NVIDIA H100 80GB HBM3", "a100 h100", "h100"},
		{"nvidia-tesla-t4", "Tesla-T4 l4", "Tesla-T4"},
		{"a100_80g", "NVIDIA-A100-SXM4-40GB NVIDIA-A100-SXM4-80GB", "NVIDIA-A100-SXM4-80GB"},
		{"a100-sxm", "NVIDIA-A100-PCIE-40GB NVIDIA-A100-SXM4-40GB", "NVIDIA-A100-SXM4-40GB"},
		{"h100-sxm5", "NVIDIA-H100-PCIe NVIDIA-H100-80GB-HBM3", "NVIDIA-H100-80GB-HBM3"},
		{"rtx4090", "NVIDIA-GeForce-RTX-3090 NVIDIA-GeForce-RTX-4090", "NVIDIA-GeForce-RTX-4090"},
		{"t4", "a100+t4 T4 a100", "a100+t4 T4"},
		{"a100", "NVIDIA-A100-SXM4-40GB NVIDIA-A100-SXM4-80GB", "NVIDIA-A100-SXM4-40GB NVIDIA-A100-SXM4-80GB"},

		// The closest models win.
		{"a100", "a100-80gb A100", "A100"},
		{"a100-80gb", "a100-80gb a100", "a100-80gb"},
		{"a100", "nvidia-a100-80gb nvidia-tesla-a100", "nvidia-tesla-a100"},
		{"NVIDIA-A100-SXM4-80GB", "a100 a100-80gb", "a100-80gb"},
		{"NVIDIA-A100-SXM4-40GB", "a100 a100-80gb", "a100"},
		{"rtx3090", "NVIDIA-GeForce-RTX-3090-Ti NVIDIA-GeForce-RTX-3090", "NVIDIA-GeForce-RTX-3090"},

		// These differ.
		{"a10", "NVIDIA-A100-SXM4-80GB NVIDIA-A10G", ""},
		{"l4", "NVIDIA-L40S l40", ""},
		{"h100", "NVIDIA-GH200-480GB", ""},
		{"h200", "NVIDIA-GH200-480GB", ""},
		{"a100-40gb", "a100-80gb", ""},
		{"a100", "NVIDIA-A100-SXM4-80GB-MIG-1g.10gb", ""},

		// These name no model.
		{"", "h100", ""},
		{"nvidia", "NVIDIA-L40S", ""},
		{"80gb", "NVIDIA-H100-80GB-HBM3", ""},
		{"h100-gpu", "gpu", ""},
	} {
		got := SameModels(c.name, strings.Fields(c.models))
		if !slices.Equal(got, strings.Fields(c.want)) {
			t.Errorf("SameModels(%q, %s) = %q, want %q", c.name, c.models, got, c.want)
		}
	}
}

func TestANameLeavesAModelToACloserOne(t *testing.T) {
	names := []string{"a100", "a100-80gb"}
	models := []string{"NVIDIA-A100-SXM4-40GB", "NVIDIA-A100-SXM4-80GB"}
	for i, name := range names {
		got := SameModelsAmong(name, names, models)
		if !slices.Equal(got, models[i:i+1]) {
			t.Errorf("%s stands for %q, want %s", name, got, models[i])
		}
	}
}

func TestNamesModel(t *testing.T) {
	for value, want := range map[string]bool{
		"h100": true, "nvidia-tesla-t4": true, "rtx-6000": true, "MI300X": true,
		"nvidia": false, "true": false, "nvidia-gpu": false, "enabled": false, "1": false, "80gb": false, "": false,
	} {
		if got := NamesModel(value); got != want {
			t.Errorf("NamesModel(%q) = %v, want %v", value, got, want)
		}
	}
}

func TestShortModel(t *testing.T) {
	for model, want := range map[string]string{
		"NVIDIA-H100-80GB-HBM3": "H100", "NVIDIA-A100-SXM4-80GB": "A100", "NVIDIA-L40S": "L40S", "h100": "h100", "a100+t4": "a100+t4",
		"NVIDIA-GeForce-RTX-3090": "NVIDIA-GeForce-RTX-3090", "NVIDIA-A100-SXM4-40GB-MIG-1g.5gb": "NVIDIA-A100-SXM4-40GB-MIG-1g.5gb", "big": "big",
	} {
		if got := ShortModel(model); got != want {
			t.Errorf("ShortModel(%q) = %q, want %q", model, got, want)
		}
	}
}
