package kube

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
)

// productLabel carries the productName of a node's DRA devices, so that a claim's selector can be a node selector.
const productLabel = "gangplan.io/dra-product"

var notInLabel = regexp.MustCompile(`[^A-Za-z0-9]+`)

func productValue(product string) string {
	const maxLength = 63
	value := notInLabel.ReplaceAllString(product, "-")
	return strings.Trim(value[:min(len(value), maxLength)], "-")
}

// NodeLabels returns the labels of a node, and one for the model of its DRA devices, which the jobs of Demand may select.
func (d *Dump) NodeLabels(n *Item[Node]) map[string]string {
	for _, device := range d.Devices()[n.Name] {
		if device.GPU && device.Product != "" {
			return lists.Merged(n.T.Metadata.Labels, map[string]string{productLabel: productValue(device.Product)})
		}
	}
	return n.T.Metadata.Labels
}

// claimedModels returns the node selector that stands for the GPU models which a pod's claims select.
func (d *Dump) claimedModels(namespace string, spec *PodSpec) (selector []topology.Requirement) {
	for _, c := range spec.Claims {
		claim := cmp.Or(find(d.claims, "ResourceClaimTemplate", namespace, c.Template), find(d.claims, "ResourceClaim", namespace, c.Claim))
		if claim == nil {
			continue
		}
		for _, r := range claim.requests() {
			selector = append(selector, d.selectedModels(r)...)
		}
	}
	return selector
}

func (d *Dump) selectedModels(r *deviceRequest) (selector []topology.Requirement) {
	terms, isWhole := celTerms(r.Selectors)
	for _, t := range terms {
		isModel := strings.HasPrefix(t.attribute, "gpu.") && strings.HasSuffix(t.attribute, "/productName")
		if !isModel || len(d.slices) == 0 {
			isWhole = false
			continue
		}
		q := topology.Requirement{Key: productLabel, Values: []string{productValue(t.value)}}
		if !t.equal {
			q.Operator = topology.NotIn
		}
		selector = append(selector, q)
	}
	if !isWhole {
		d.unknown.add("selectors of a claim, other than == and != on the productName in a ResourceSlice: they count as true")
	}
	return selector
}
