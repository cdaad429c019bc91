package scenario

import (
	"strings"

	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
)

// InstanceTypeLabel is the label of a node with the cloud's name of its machine.
const InstanceTypeLabel = "node.kubernetes.io/instance-type"

// platforms maps instance type prefixes to fabric profiles.
var platforms = []struct{ prefix, profile string }{
	{"p4d.", "aws-p4d"}, {"p4de.", "aws-p4d"}, {"p5.", "h100-efa"}, {"p5e.", "h100-efa"}, {"p5en.", "h100-efa"},
	{"p6-b200.", "b200-400g"}, {"p6-b300.", "b300-800g"}, {"p6e-gb200.", "gb200-nvl72"}, {"u-p6e-gb200", "gb200-nvl72"},
	{"a3-megagpu-", "a3-mega"}, {"a3-ultragpu-", "h100-ndr"}, {"a4-highgpu-", "b200-400g"}, {"a4x-highgpu-", "gb200-nvl72"},
	{"Standard_ND96asr_v4", "a100-hdr"}, {"Standard_ND96amsr_A100_v4", "a100-hdr"},
	{"Standard_ND96isr_H100_v5", "h100-ndr"}, {"Standard_ND96isr_H200_v5", "h100-ndr"}, {"Standard_ND128isr_NDR_GB200_v6", "gb200-nvl72"},
}

// ProfileOfInstance returns the fabric of a cloud's instance type, or "" if that is unknown.
func ProfileOfInstance(instanceType string) string {
	for _, p := range platforms {
		if strings.HasPrefix(instanceType, p.prefix) {
			return p.profile
		}
	}
	return ""
}

// RemarkOnInstance returns a sentence on how the network of an instance type differs from its profile, or "" if nothing is known of that.
func RemarkOnInstance(instanceType string) string {
	if !strings.HasPrefix(instanceType, "a3-ultragpu-") {
		return ""
	}
	return "A3 Ultra machines have Ethernet (RoCE), and share only their speeds with the InfiniBand of h100-ndr; the fabric h100-roce adds hashed routes"
}

// UsualProfile chooses the fabric of a cluster that states none. If all nodes with GPUs have instance types of one platform, it is
// that of the platform. Otherwise it is a guess: the fabric that usually comes with the most common GPU model.
func UsualProfile(c *topology.Cluster) (profile string, isGuess bool) {
	ofInstances := map[string]bool{}
	for i := range c.Nodes {
		if n := &c.Nodes[i]; n.Allocatable[topology.GPU] > 0 {
			profile = ProfileOfInstance(n.Labels[InstanceTypeLabel])
			ofInstances[profile] = true
		}
	}
	if shipped, isKnown := fabric.Lookup(profile); isKnown && len(ofInstances) == 1 {
		if _, misfit := fabric.New(shipped, c, nil); misfit == nil {
			return profile, false
		}
	}
	profile, _ = training.ProfileFor(commonGPU(c))
	return profile, true
}

// ratioOfRacks returns the ratio that a profile gives the uplinks of a cluster's racks, if the cluster has no level above them. It is
// that of the highest tier whose hosts the largest rack reaches, or else that of the lowest tier. Meta's 7:1 begins above 384
// hosts, so racks of 4 hosts do not get it.
func ratioOfRacks(p *fabric.Profile, c *topology.Cluster) float64 {
	hostsOfRack, largest := map[int32]int{}, 0
	for i := range c.Nodes {
		if c.Nodes[i].Allocatable[topology.GPU] > 0 {
			rack := c.DomainOf(int32(i), c.HostLevel()-1)
			hostsOfRack[rack]++
			largest = max(largest, hostsOfRack[rack])
		}
	}

	ratio := p.Tiers[0].Oversubscription
	for _, tier := range p.Tiers[1:] {
		if tier.Hosts > 0 && largest >= tier.Hosts {
			ratio = tier.Oversubscription
		}
	}
	return max(1, ratio)
}
