package plugins

import (
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/topology"
)

// FilterStatus is the set of reasons given by the first filter plugin that rejects a node.
type FilterStatus uint16

// The reasons, in the order in which the filter plugins report them.
const (
	NodeUnschedulable FilterStatus = 1 << iota
	NodeName
	NodeTaint
	NodeSelector
	TooManyPods
	LacksCPU
	LacksMemory
	LacksGPU
	SpreadLabel
	SpreadSkew
	PodAffinity
	PodAntiAffinity

	// Unresolvable means that preemption cannot help.
	Unresolvable
)

var refusalTexts = [...]string{
	"node(s) were unschedulable",
	"node(s) didn't match the requested node name",
	"node(s) had untolerated taint(s)",
	"node(s) didn't match Pod's node affinity/selector",
	"Too many pods",
	"Insufficient cpu",
	"Insufficient memory",
	"Insufficient nvidia.com/gpu",
	"node(s) didn't match pod topology spread constraints (missing required label)",
	"node(s) didn't match pod topology spread constraints",
	"node(s) didn't match pod affinity rules",
	"node(s) didn't match pod anti-affinity rules",
}

// Texts returns kube-scheduler's messages for the reasons.
func (r FilterStatus) Texts() []string {
	var texts []string
	for left := r &^ Unresolvable; left != 0; left &= left - 1 {
		texts = append(texts, refusalTexts[bits.TrailingZeros16(uint16(left))])
	}
	return texts
}

// lacks are the resources NodeResourcesFit checks, in its order, after the pod count.
var lacks = [...]struct {
	resource topology.Resource
	refusal  FilterStatus
}{{topology.CPU, LacksCPU}, {topology.Memory, LacksMemory}, {topology.GPU, LacksGPU}}

// FilterResources is NodeResourcesFit's filter: 0 if the pod fits, Unresolvable if it never can.
func FilterResources(d *Demand, l *Load) FilterStatus {
	return filterResources(&d.Real, &l.Offers, &l.Real)
}

func filterResources(request, offers, used *topology.Resources) FilterStatus {
	var r FilterStatus
	if used[topology.Pods]+1 > offers[topology.Pods] {
		r |= TooManyPods
	}
	for _, k := range &lacks {
		want := request[k.resource]
		if want > 0 && want > offers[k.resource]-used[k.resource] {
			r |= k.refusal
			if want > offers[k.resource] {
				r |= Unresolvable
			}
		}
	}
	return r
}

// SoftTaints counts the untolerated PreferNoSchedule taints.
func SoftTaints(taints []topology.Taint, tolerations []topology.Toleration) (n int64) {
	for i := range taints {
		t := &taints[i]
		if t.Effect == "PreferNoSchedule" && !slices.ContainsFunc(tolerations, func(o topology.Toleration) bool { return o.Tolerates(t) }) {
			n++
		}
	}
	return n
}

// Explain returns kube-scheduler's FitError message: node counts by reason, sorted as text.
func Explain(nodes int, refusals []FilterStatus) string {
	var counts [len(refusalTexts)]int
	for _, r := range refusals {
		for left := r &^ Unresolvable; left != 0; left &= left - 1 {
			counts[bits.TrailingZeros16(uint16(left))]++
		}
	}
	var parts []string
	for i, n := range counts {
		if n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, refusalTexts[i]))
		}
	}
	slices.Sort(parts)
	message := fmt.Sprintf("0/%d nodes are available", nodes)
	if len(parts) > 0 {
		message += ": " + strings.Join(parts, ", ")
	}
	return message + "."
}
