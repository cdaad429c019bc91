package kubernetes

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// instanceType is the label with the cloud's name of a machine.
const instanceType = scenario.InstanceTypeLabel

// products maps parts of GPU product names to the profiles of NVIDIA's reference systems.
var products = []struct{ part, profile string }{
	{"GB200", nvl72}, {"-B200", "b200-400g"}, {"-B300", "b300-800g"}, {"-H200", "h100-ndr"},
	{"H100-80GB-HBM3", "h100-ndr"}, {"A100-SXM", "a100-hdr"},
}

const nvl72 = "gb200-nvl72"

const fromInstanceType = "instance type"

// profileOf returns a node's fabric profile, or "". The GPU product decides only if Topograph
// found a network.
func profileOf(labels map[string]string) (profile, source string) {
	if profile := scenario.ProfileOfInstance(labels[instanceType]); profile != "" {
		return profile, fromInstanceType
	}
	discovered := cmp.Or(labels["fabric.topograph.run/tier-0"], labels["network.topology.nvidia.com/leaf"],
		labels["accelerator.topograph.run/domain"]) != ""
	for _, p := range products {
		if discovered && strings.Contains(labels["nvidia.com/gpu.product"], p.part) {
			return p.profile, "GPU product"
		}
	}
	return "", ""
}

// nvlinkLabels name a multi-node NVLink domain. Clouds set all but the first on machines without one too.
var nvlinkLabels = []string{"nvidia.com/gpu.clique", "accelerator.topograph.run/domain", "network.topology.nvidia.com/accelerator",
	"topology.k8s.aws/ultraserver-id", gkeSubblock}

// nvlinkLabel returns the label that names a node's multi-node NVLink domain, or "".
func nvlinkLabel(labels map[string]string) string {
	candidates := nvlinkLabels
	if profile, _ := profileOf(labels); profile != nvl72 {
		candidates = nvlinkLabels[:1]
	}
	for _, label := range candidates {
		if labels[label] != "" {
			return label
		}
	}
	return ""
}

// nvlinkDomain returns a node's multi-node NVLink domain, or "".
func nvlinkDomain(labels map[string]string) string { return labels[nvlinkLabel(labels)] }

// readFabric sets the fabric if all GPU nodes map to the same profile.
func (im *importer) readFabric() {
	sources, remark := map[string]string{}, ""
	for _, labels := range im.gpuNodes() {
		profile, source := profileOf(labels)
		sources[profile] = source
		remark = cmp.Or(remark, scenario.RemarkOnInstance(labels[instanceType]))
	}
	switch profiles := sorted(sources); {
	case len(profiles) > 1:
		im.noteFabric("no fabric: the GPU nodes are of several platforms; set fabric in the scenario")
	case len(profiles) == 1 && profiles[0] != "":
		im.file.Fabric = &file.Fabric{Profile: profiles[0]}
		im.fabricNote = im.noteFabric("the fabric is %s, inferred from the %s; set workload.models to make jobs communicate", profiles[0], sources[profiles[0]])
		if remark != "" {
			im.noteFabric("%s", remark)
		}
	}

	// A device plugin may offer one NIC many times, so the count of the resource says nothing about the speed of a node.
	isOfInstance := len(sources) == 1 && im.file.Fabric != nil && sources[im.file.Fabric.Profile] == fromInstanceType
	if resource := im.roceResource(); resource != "" && !isOfInstance {
		im.noteFabric("the GPU nodes offer %s, so their network is probably Ethernet (RoCE); "+
			"for H100 or H200 nodes with eight NICs of 400G, set fabric to h100-roce", resource)
	}
}

// roceResource returns the first resource of a GPU node that is named after RDMA over Ethernet, such as rdma/roce_gdr, or "".
func (im *importer) roceResource() (first string) {
	for i := range im.dump.Nodes {
		n := &im.dump.Nodes[i]
		if len(im.supply[n.Name].slices) == 0 {
			continue
		}
		for name, amount := range n.T.Status.Allocatable {
			if amount != "0" && roceName.MatchString(name) && (first == "" || name < first) {
				first = name
			}
		}
	}
	return first
}

// roceName does not match a word such as processor.
var roceName = regexp.MustCompile(`(?i)(^|[^a-z])roce(v2)?([^a-z]|$)`)

// asImported begins an assumption about a field that the user may well replace.
const asImported = "as imported, "

// noteFabric is note for the choice of the fabric, which results list among their assumptions.
// It returns the sentence.
func (im *importer) noteFabric(format string, args ...any) string {
	sentence := fmt.Sprintf(format, args...)
	im.note("%s", sentence)
	im.file.Assumed = appendOnce(im.file.Assumed, asImported+sentence)
	return sentence
}

// dropFabric removes the inferred fabric if it caused err, and reports whether it did.
func (im *importer) dropFabric(err error) bool {
	list, ok := errors.AsType[decode.Errors](err)
	if !ok || im.file.Fabric == nil || !strings.HasPrefix(list[0].Field, "fabric") {
		return false
	}
	im.file.Fabric = nil
	im.notes = slices.DeleteFunc(im.notes, func(n *note) bool { return n.text == im.fabricNote })
	im.file.Assumed = slices.DeleteFunc(im.file.Assumed, func(s string) bool { return s == text.OneLine(asImported+im.fabricNote) })
	im.noteFabric("no fabric: %s", list[0].Msg)
	return true
}
