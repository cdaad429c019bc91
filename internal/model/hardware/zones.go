package hardware

import (
	"regexp"

	"github.com/gangplan/gangplan/topology"
)

// NoZone stands for a node without GPUs, or one that is not known to be in an AWS Availability Zone.
const NoZone = 0

// awsZoneName matches us-east-1a and the Local Zone us-east-1-atl-2a, also in the name of a scaled copy. It matches
// neither Google's us-east1-b nor Azure's eastus-1.
var awsZoneName = regexp.MustCompile(`^[a-z]{2,4}(-[a-z]+)+-\d(-[a-z]+-\d)?[a-z]\b`)

// AWSZones numbers the Availability Zone of each node, from 1. EFA traffic cannot leave a zone. It returns nil unless
// the nodes with GPUs are in several.
func AWSZones(c *topology.Cluster) []int32 {
	var zones []int32
	numbers := map[string]int32{}
	for i := range c.Nodes {
		name := awsZoneOf(c, &c.Nodes[i])
		if name == "" || c.Nodes[i].Allocatable[topology.GPU] == 0 {
			continue
		}
		if zones == nil {
			zones = make([]int32, len(c.Nodes))
		}
		if numbers[name] == NoZone {
			numbers[name] = int32(len(numbers) + 1)
		}
		zones[i] = numbers[name]
	}
	if len(numbers) < 2 {
		return nil
	}
	return zones
}

// awsZoneOf returns the zone that a node's label or its level "zone" names, or "" if that is no zone of AWS.
func awsZoneOf(c *topology.Cluster, n *topology.Node) string {
	name := n.Labels["topology.kubernetes.io/zone"]
	_, isOnAWS := n.Labels["topology.k8s.aws/network-node-layer-1"]
	if isOnAWS {
		return name
	}

	level := c.Level("zone")
	if name == "" && level >= 0 && level < c.HostLevel() {
		name = n.Path[level]
	}
	return awsZoneName.FindString(name)
}
