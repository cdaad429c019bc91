package kubernetes

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A nodeManager creates and removes nodes, and leaves marks on them.
type nodeManager struct {
	name   string
	marks  []string // beginnings of the keys of labels, annotations and taints
	scales bool     // otherwise its pools may have a fixed size, which nodes do not show
}

// scaleDownDisabled is the annotation by which an operator keeps Cluster Autoscaler from removing a node.
const scaleDownDisabled = "cluster-autoscaler.kubernetes.io/scale-down-disabled"

// isClusterAutoscaler recognises its pod by the name that its manifests and its Helm chart give it. It is
// often the only sign, because Cluster Autoscaler marks a node only when it is about to remove it.
func isClusterAutoscaler(pod workloads.PodSet) bool {
	return strings.Contains(pod.Name, "cluster-autoscaler")
}

// nodeManagers lists the autoscalers before the clouds on which they run.
var nodeManagers = []nodeManager{
	{"Karpenter", []string{"karpenter.sh/"}, true},
	{"Cluster Autoscaler", []string{"cluster-autoscaler.kubernetes.io/", "ToBeDeletedByClusterAutoscaler", "DeletionCandidateOfClusterAutoscaler"}, true},
	{"GKE", []string{"cloud.google.com/gke-nodepool"}, false},
	{"EKS", []string{"eks.amazonaws.com/nodegroup", "alpha.eksctl.io/nodegroup-name"}, false},
	{"AKS", []string{"kubernetes.azure.com/agentpool"}, false},
}

func (m *nodeManager) hasMarked(n *kube.Node) bool {
	keys := slices.Concat(slices.Collect(maps.Keys(n.Metadata.Labels)), slices.Collect(maps.Keys(n.Metadata.Annotations)))
	for _, t := range n.Spec.Taints {
		keys = append(keys, t.Key)
	}
	return slices.ContainsFunc(keys, func(key string) bool {
		return slices.ContainsFunc(m.marks, func(mark string) bool { return strings.HasPrefix(key, mark) })
	})
}

// noteAutoscaler says that the nodes of an autoscaled cluster are those of one moment. Only the nodes
// with GPUs matter, unless there is none: their pool may have shrunk to nothing.
func (im *importer) noteAutoscaler() {
	var all, withGPUs []*kube.Item[kube.Node]
	for i := range im.dump.Nodes {
		n := &im.dump.Nodes[i]
		all = append(all, n)
		if im.supply[n.Name].base[topology.GPU] > 0 {
			withGPUs = append(withGPUs, n)
		}
	}
	nodes, noun := withGPUs, "GPU node"
	if nodes == nil {
		nodes, noun = all, "node"
	}
	how, managed := managerOf(nodes, noun)
	if how == "" && im.runsAutoscaler && nodes != nil {
		how, managed = "Cluster Autoscaler runs in the cluster, and may manage "+text.Count(len(nodes), noun), nodes
	}
	if how == "" {
		return
	}
	const provisioning = 15 * time.Minute // Cluster Autoscaler's default max-node-provision-time
	im.Present.AwaitNodes(provisioning)

	const format = "%s. To let their number change, move them from cluster.nodes to a pool with your own max and nodeHour, as in %s"
	note := notice.Fact{Code: notice.FactNodesOfOneMoment, Value: text.OneLine(fmt.Sprintf(format, how, im.examplePool(managed)))}.Note()
	im.note("%s", note.Text)
	im.file.Keep(note)
}

// managerOf returns the nodes of the first manager that has marked any, and a clause that names it.
func managerOf(nodes []*kube.Item[kube.Node], noun string) (how string, marked []*kube.Item[kube.Node]) {
	for i := range nodeManagers {
		m := &nodeManagers[i]
		marked = slices.DeleteFunc(slices.Clone(nodes), func(n *kube.Item[kube.Node]) bool { return !m.hasMarked(&n.T) })
		if len(marked) == 0 {
			continue
		}
		how = m.name + " manages " + text.Count(len(marked), noun)
		if !m.scales {
			how += ", perhaps with an autoscaler"
		}
		return how, marked
	}
	return "", nil
}

// examplePool writes the field rented for nodes like the first. The price is left to the user.
func (im *importer) examplePool(nodes []*kube.Item[kube.Node]) string {
	gpus := im.supply[nodes[0].Name].base[topology.GPU] / topology.Milli
	if gpus == 0 {
		return "rented: [{name: cloud, max: NODES, gpus: GPUS, nodeHour: PRICE}]"
	}
	model := ""
	if name := im.supply[nodes[0].Name].model; name != "" {
		model = ", gpuModel: " + name
	}
	return fmt.Sprintf("rented: [{name: cloud, max: %d, gpus: %d%s, nodeHour: PRICE}]", len(nodes), gpus, model)
}
