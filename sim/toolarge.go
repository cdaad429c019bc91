package sim

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
)

// whyTooLarge says why fitsEmpty refuses a job: what it needs, and what the nodes have.
func (e *Engine) whyTooLarge(j int32) string {
	var need topology.Resources
	for s, end := e.tx.SetsOf(j); s < end; s++ {
		if !e.placeEmpty(s) {
			return e.whySetTooLarge(s)
		}
		need = need.Plus(e.sets[s].request.Times(int64(e.sets[s].min)))
	}
	for r, have := range e.capacityFor(j) {
		if have < need[r] {
			return exceedsNodes(r, need[r], have, nil)
		}
	}
	return ""
}

func exceedsNodes(resource int, need, have int64, extended []string) string {
	return fmt.Sprintf("needs %s at once, and the nodes that it may use have %s",
		podsets.Amount(resource, need, extended), podsets.Quantity(resource, have))
}

func (e *Engine) whySetTooLarge(s int32) string {
	spec := e.spec(s)
	extended := slices.Sorted(maps.Keys(spec.Extended))
	amounts := func(r topology.Resources, more map[string]int64) []int64 {
		all := r[:]
		for _, name := range extended {
			all = append(all, more[name])
		}
		return all
	}
	request := amounts(e.sets[s].request, spec.Extended)
	largest, total := make([]int64, len(request)), make([]int64, len(request))
	nodes := 0
	for n := range e.cfg.Cluster.Nodes {
		if !e.eligible(s, int32(n)) {
			continue
		}
		nodes++
		node := &e.cfg.Cluster.Nodes[n]
		for r, have := range amounts(node.Allocatable, node.Extended) {
			largest[r] = max(largest[r], have)
			total[r] += have
		}
	}
	if nodes == 0 {
		return e.whyNoNode(s)
	}
	pods := e.fewestAtOnce(s)
	for r, want := range request {
		if largest[r] < want {
			return fmt.Sprintf("needs %s on one node, and the largest that it may use has %s",
				podsets.Amount(r, want, extended), podsets.Quantity(r, largest[r]))
		}
	}
	for r, want := range request {
		if total[r] < want*pods {
			return exceedsNodes(r, want*pods, total[r], extended)
		}
	}
	var shape []string
	for r, want := range request {
		if want > 0 && r != int(topology.Pods) {
			shape = append(shape, podsets.Amount(r, want, extended))
		}
	}
	return fmt.Sprintf("needs %s of %s, and the nodes that it may use have room for %d",
		text.Count(int(pods), "pod"), text.List(shape), e.emptyRoom(s, pods))
}

// whyNoNode names the constraints that together exclude every node.
func (e *Engine) whyNoNode(s int32) string {
	spec := e.spec(s)
	var constraints []string
	if spec.Node != "" {
		constraints = append(constraints, "its pin to "+spec.Node)
	}
	if len(spec.Models) > 0 {
		constraints = append(constraints, "its GPU model "+strings.Join(spec.Models, " or "))
	}
	if e.sets[s].filter != 0 {
		constraints = append(constraints, "its selector, node affinity and tolerations")
	}
	if e.choices != nil {
		constraints = append(constraints, "the flavors of its queue")
	}
	return "no node satisfies " + strings.Join(constraints, " together with ")
}
