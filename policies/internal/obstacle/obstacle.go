package obstacle

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Quota says that a job needs more of a resource of the quota tree than its queue can ever have.
func Quota(v sim.View, job int32, resource int, need, most int64) string {
	tree := v.Quota()
	return fmt.Sprintf("needs quota for %s, and its queue %s can have at most %s",
		podsets.Amount(resource, need, tree.Extended()), tree.Name(v.Queue(job)), podsets.Quantity(resource, most))
}

// Domain says that no domain of a level has room for pods of a shape, each with milli GPUs, even on
// the empty cluster. It returns "" if one has.
func Domain(v sim.View, shape capacity.Shape, milli int64, pods, level int32) string {
	first, last := v.Cluster().DomainsAt(level)
	room := slices.Max(v.Counts(sim.Empty, shape)[first:last])
	if room >= pods {
		return ""
	}
	name := v.Cluster().Levels[level]
	need := milli * int64(pods)
	if largest := mostGPUs(v.Cluster(), level); largest < need {
		return GPUsInDomain(name, need, largest)
	}
	return fmt.Sprintf("needs %s in one %s, and none has room for more than %d", text.Count(int(pods), "pod"), name, room)
}

// GPUsInDomain says that a job needs more milli-GPU than the largest domain of a level has.
func GPUsInDomain(level string, need, largest int64) string {
	const gpu = int(topology.GPU)
	return fmt.Sprintf("needs %s in one %s, and the largest has %s", podsets.Amount(gpu, need, nil), level, podsets.Quantity(gpu, largest))
}

func mostGPUs(c *topology.Cluster, level int32) int64 {
	sums := make([]int64, len(c.Domains))
	for n := range c.Nodes {
		sums[c.DomainOf(int32(n), level)] += c.Nodes[n].Allocatable[topology.GPU]
	}
	return slices.Max(sums)
}
