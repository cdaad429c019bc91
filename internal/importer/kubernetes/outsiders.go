package kubernetes

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/moment"
	"github.com/gangplan/gangplan/topology"
)

// A scenario has only the room that its jobs can use. An answer about a rack needs the rest too.

// outsiders returns the pods by which the schedulable nodes of a moment are smaller, but for daemons, which never leave.
func (im *Import) outsiders(live []*liveJob) (all []moment.Outsider) {
	cluster := im.Scenario.Config.Cluster
	index := clusters.NodeIndex(cluster)
	liveAs := map[*stuck.Job]*liveJob{}
	for _, j := range live {
		for _, part := range j.parts {
			liveAs[part] = j
		}
	}

	for _, j := range im.Present.Jobs {
		namespace := liveNamespace(j)
		for _, p := range boundPods(j) {
			n, isSchedulable := index[p.Node]
			switch inTrace := liveAs[j]; {
			case j.IsDaemon || !isSchedulable:
			case inTrace == nil && im.foreign[namespace+"/"+p.Name]:
				all = append(all, im.foreignPod(j.Name, p, &cluster.Nodes[n]))
			case inTrace != nil && inTrace.isOutside:
				all = append(all, moment.Outsider{Job: j.Name, Node: p.Node, Request: inTrace.job.PodSets[setOf(inTrace.job, p)].Request})
			}
		}
	}
	return all
}

// foreignPod converts the requests of a pod to the units of its node.
func (im *Import) foreignPod(job string, p stuck.Pod, node *topology.Node) moment.Outsider {
	pod := moment.Outsider{Job: job, Node: p.Node, Request: requestOf(p)}
	pod.Request[topology.Pods] = 1
	for resource, amount := range p.Requests {
		if _, isExtended := node.Extended[resource]; !isExtended {
			continue
		}
		if share := node.GPUShares[resource]; share > 0 && share < topology.Milli { // the node has kept the whole GPU
			pod.Request[topology.GPU] = 0
		}
		if labels.IsAccelerator(resource) && resource != im.Scenario.GPUResource {
			amount /= topology.Milli
		}
		put(&pod.Extended, resource, amount)
	}
	return pod
}

func (im *Import) impairedNodes() (nodes []moment.ImpairedNode) {
	for _, n := range im.Present.Nodes {
		if n.Closed == "" && len(n.LostGPUs) == 0 {
			continue
		}
		whole := requestOf(stuck.Pod{Requests: n.Allocatable}).Plus(requestOf(stuck.Pod{Requests: n.LostGPUs}))
		whole[topology.Pods] = n.Allocatable["pods"]
		path := append(slices.Clone(im.paths[n.Name]), n.Name)
		nodes = append(nodes, moment.ImpairedNode{Name: n.Name, Path: path, Whole: whole})
	}
	return nodes
}

// conditionTaints is the prefix of the taints for a passing condition, such as disk-pressure. A scenario leaves them out.
const conditionTaints = "node.kubernetes.io/"

// closeNodesUnderPressure makes the nodes with such taints unschedulable, unless a waiting GPU job tolerates them.
func (im *Import) closeNodesUnderPressure(m *moment.Moment, index map[string]int32) {
	var tolerations []topology.Toleration
	for _, w := range m.Waiting {
		for _, set := range w.Job.PodSets {
			if set.Request[topology.GPU] > 0 {
				tolerations = append(tolerations, set.Tolerations...)
			}
		}
	}

	for _, n := range im.Present.Nodes {
		taints := lists.Filter(n.Taints, func(t topology.Taint) bool { return strings.HasPrefix(t.Key, conditionTaints) })
		if i, exists := index[n.Name]; exists && n.Closed == "" && topology.Untolerated(taints, tolerations) != nil {
			m.Unschedulable = append(m.Unschedulable, i)
		}
	}
}
