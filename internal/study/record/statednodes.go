package record

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file tells an audit what a dump states about its nodes, which the audit would otherwise guess from peaks.

// statedNodes has the nodes of each job of a dump.
type statedNodes struct {
	finder  *needs.Finder
	cluster *topology.Cluster
	service *hardware.Service

	sets   []*needs.NodeSet // those of audit.Log.NodeSets
	places map[*needs.NodeSet]place
	ofJob  map[*workloads.Job]place
}

// A place is what an audit needs of a job's nodes.
type place struct {
	nodeSet int // as in audit.Job

	// These are the shares of the nodes' CPUs and memory that are beside GPUs. Once all are in use, a job has that part of its own there.
	ofCPUs, ofMemory float64
}

// describeNodes gives a log its NodeSets and its Size. It returns nil, and leaves the log as it is, unless the scenario StatesNodes.
func describeNodes(s *scenario.Scenario, log *audit.Log) *statedNodes {
	if !s.StatesNodes() {
		return nil
	}
	c := s.Config
	stated := &statedNodes{finder: needs.NewFinder(c.Site(), needs.InLog), cluster: c.Cluster, service: scenario.InService(c),
		places: map[*needs.NodeSet]place{}, ofJob: map[*workloads.Job]place{}}
	for j := range c.DistinctTemplates() {
		stated.ofJob[j] = stated.placeOf(stated.finder.NodesOf(j), log.GPUs)
	}

	statesCPUs, statesMemory := s.StatesNodeSizes()
	sizeOf := func(total topology.Resources) (size audit.Size) {
		if statesCPUs {
			size.CPUs = float64(total[topology.CPU])
		}
		if statesMemory {
			size.Memory = float64(total[topology.Memory])
		}
		return size
	}

	all := make([]int32, len(c.Cluster.Nodes))
	for i := range all {
		all[i] = int32(i)
	}
	_, ofCluster := stated.totals(all)
	log.Size = sizeOf(ofCluster)

	for _, set := range stated.sets {
		_, total := stated.totals(set.Nodes)
		log.NodeSets = append(log.NodeSets, audit.NodeSet{
			GPUs:        total[topology.GPU],
			Size:        sizeOf(total),
			Within:      stated.positionsOf(func(outer *needs.NodeSet) bool { return outer.Contains(set) }),
			Overlapping: stated.positionsOf(set.Overlaps),
		})
	}
	return stated
}

// placeOf lists a set unless it has none of the cluster's milli-GPU, or all.
func (stated *statedNodes) placeOf(set *needs.NodeSet, clusterGPUs int64) place {
	p, isKnown := stated.places[set]
	if isKnown {
		return p
	}

	all, withGPUs := stated.totals(set.Nodes)
	share := func(r topology.Resource) float64 {
		if all[r] == 0 { // the job did run somewhere
			return 1
		}
		return float64(withGPUs[r]) / float64(all[r])
	}
	p = place{ofCPUs: share(topology.CPU), ofMemory: share(topology.Memory)}

	if gpus := all[topology.GPU]; 0 < gpus && gpus < clusterGPUs {
		stated.sets = append(stated.sets, set)
		p.nodeSet = len(stated.sets)
	}
	stated.places[set] = p
	return p
}

// totals sums those of some nodes that are in service, and of these the ones with GPUs.
func (stated *statedNodes) totals(nodes []int32) (all, withGPUs topology.Resources) {
	for _, node := range nodes {
		if !stated.service.Has(node) {
			continue
		}
		size := stated.cluster.Nodes[node].Allocatable
		all = all.Plus(size)
		if size[topology.GPU] > 0 {
			withGPUs = withGPUs.Plus(size)
		}
	}
	return all, withGPUs
}

func (stated *statedNodes) positionsOf(isWanted func(*needs.NodeSet) bool) (positions []int) {
	for position, set := range stated.sets {
		if isWanted(set) {
			positions = append(positions, position)
		}
	}
	return positions
}

// confine keeps the entry of a job to the nodes of its template. It accepts nil.
func (stated *statedNodes) confine(entry *audit.Job, template *workloads.Job) {
	if stated == nil {
		return
	}
	p := stated.ofJob[template]
	entry.NodeSet = p.nodeSet
	entry.CPUs *= p.ofCPUs
	entry.Memory *= p.ofMemory
}
