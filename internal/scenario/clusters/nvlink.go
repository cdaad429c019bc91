package clusters

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
)

// NVLinkRacks returns, rack by rack, the nodes that cluster.nvlinkHosts would join. Those are the nodes whose GPU model comes in
// racks of NVLink, or else all with GPUs. It returns nil if some node names its domain.
func NVLinkRacks(nodes []topology.Node) [][]*topology.Node {
	var withGPUs []*topology.Node
	for i := range nodes {
		if topology.NVLinkDomain(&nodes[i]) != "" {
			return nil
		}
		if nodes[i].Allocatable[topology.GPU] > 0 {
			withGPUs = append(withGPUs, &nodes[i])
		}
	}
	if slices.ContainsFunc(withGPUs, isRackScale) {
		withGPUs = lists.Filter(withGPUs, isRackScale)
	}
	return lists.GroupBy(withGPUs, func(n *topology.Node) string { return strings.Join(n.Path, "\x00") })
}

func isRackScale(n *topology.Node) bool {
	name, _ := training.ProfileFor(n.GPUModel)
	profile, _ := fabric.Lookup(name)
	return profile.DomainHosts > 1
}

// joinByNVLink applies cluster.nvlinkHosts to the declared nodes.
func joinByNVLink(nodes []topology.Node, hosts int) {
	if hosts <= 1 {
		return
	}
	domains := 0
	for _, rack := range NVLinkRacks(nodes) {
		for members := range slices.Chunk(rack, hosts) {
			label := map[string]string{topology.NVLinkDomainLabel: fmt.Sprint("nvlink-", domains)}
			for _, node := range members {
				node.Labels = lists.Merged(node.Labels, label)
			}
			domains++
		}
	}
}
