package volcano

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

var (
	leastRequested = plugins.SpreadProfile().Fit
	mostRequested  = plugins.FitScorer{Strategy: plugins.MostAllocated,
		Resources: leastRequested.Resources}
)

// packing holds the weights of a binpack score, of nodes or of HyperNodes.
type packing struct {
	scale   float64 // 100 times the plugin's weight
	weights amounts
}

// fraction is the weighted mean utilisation of the requested resources, or 0 if one overflows.
func (p *packing) fraction(request, used, allocatable *topology.Resources) float64 {
	var sum, weights float64
	for _, r := range quotaResources {
		if request[r] == 0 || p.weights[r] == 0 {
			continue
		}
		if used[r]+request[r] > allocatable[r] {
			return 0
		}
		sum += float64(used[r]+request[r]) * p.weights[r] / float64(allocatable[r])
		weights += p.weights[r]
	}
	return sum / max(1, weights)
}

// scoreNodes scores candidates for a pod. domain is the HyperNode that its job has so far, or -1.
func (s *scheduler) scoreNodes(pod, domain int32, list []candidate) {
	s.readChanges()
	slot, request := s.v.Shape(s.v.SetOf(pod))%scoreRows, s.request(pod)
	row, bit := &s.rows[slot], uint64(1)<<slot
	if row.request != *request {
		row.request, row.scores = *request, slices.Grow(row.scores[:0], len(s.nodes))[:len(s.nodes)]
		for n := range s.scored {
			s.scored[n] &^= bit
		}
	}
	for i, c := range list {
		if s.scored[c.node]&bit == 0 {
			s.scored[c.node] |= bit
			row.scores[c.node] = s.scoreResources(request, c.node)
		}
		list[i].score = row.scores[c.node]
	}
	switch j := s.jobOf(pod); {
	case !s.network.scoresNodes:
	case j.highestTier < 0 && s.network.packsOrdinaryPods:
		s.addHyperNodePacking(request, list)
	case j.highestTier >= 0 && domain >= 0:
		s.addCloseness(j, domain, list)
	}
}

// scoreResources sums the plugins nodeorder and binpack.
func (s *scheduler) scoreResources(request *topology.Resources, id int32) float64 {
	n, demand := &s.nodes[id], plugins.NewDemand(*request)
	load := plugins.Load{Offers: s.v.Cluster().Nodes[id].Allocatable, Real: n.used, NonZero: n.used}
	noCPU, noMemory := s.v.PodsWithoutRequests(id)
	defaults := plugins.NonZero(topology.Resources{})
	load.NonZero[topology.CPU] += noCPU * defaults[topology.CPU]
	load.NonZero[topology.Memory] += noMemory * defaults[topology.Memory]
	load.Add(&n.adjustment)
	score := s.leastWeight*leastRequested.Score(&demand, &load) +
		s.balancedWeight*s.balanced.Score(&demand, &load)
	if s.mostWeight > 0 {
		score += s.mostWeight * mostRequested.Score(&demand, &load)
	}
	return float64(score) + float64(s.binpack.scale*s.binpack.fraction(request, &n.used, &load.Offers))
}

// addByLeaf adds a score that is equal for the nodes of a leaf HyperNode.
func (s *scheduler) addByLeaf(list []candidate, score func(leaf int32) float64) {
	last, value := int32(-1), 0.0
	for i, c := range list {
		if leaf := s.leaf(c.node); leaf != last {
			last, value = leaf, float64(s.network.scale*score(leaf))
		}
		list[i].score += value
	}
}

// addHyperNodePacking steers ordinary pods to full HyperNodes, with less weight on higher tiers.
func (s *scheduler) addHyperNodePacking(request *topology.Resources, list []candidate) {
	s.addByLeaf(list, func(id int32) float64 {
		var sum, weights float64
		for weight := 1.0; id >= 0; weight = float64(weight * s.network.fading) {
			h := &s.hyperNodes[id]
			sum += float64(weight * s.network.fraction(request, &h.used, &h.allocatable))
			weights, id = weights+weight, h.parent
		}
		return sum / weights
	})
}

// addCloseness scores the tier at which a node meets the job's domain. Nodes that tie for the
// lowest also score the share of the job's pods in their leaf.
func (s *scheduler) addCloseness(j *job, domain int32, list []candidate) {
	tier := func(leaf int32) int32 { return s.hyperNodes[s.commonAncestor(leaf, domain)].tier }
	top := s.hyperNodes[s.root].tier
	lowest, ties := top, 0
	for _, c := range list {
		if t := tier(s.leaf(c.node)); t < lowest {
			lowest, ties = t, 1
		} else if t == lowest {
			ties++
		}
	}
	s.countPlaced(j, 1)
	s.addByLeaf(list, func(leaf int32) float64 {
		score := float64(top-tier(leaf)) / float64(max(1, top-1))
		if ties > 1 && tier(leaf) == lowest {
			score += s.placedShare(j, leaf)
		}
		return score
	})
	s.countPlaced(j, -1)
}

// countPlaced adds a job's pods, terminating ones too, to hyperNode.placed or removes them.
func (s *scheduler) countPlaced(j *job, sign int32) {
	add := func(node int32) {
		for h := range s.ancestors(node) {
			h.placed += sign
		}
	}
	missing := false
	for pod, last := s.v.PodsOf(j.id); pod < last; pod++ {
		t := s.tasks.At(pod)
		if missing = missing || t.status == absent; t.status > pending {
			add(t.node)
		}
	}
	if missing {
		s.v.EachTerminating(func(p *sim.TerminatingPod) {
			if p.Job == j.id && s.tasks.At(p.Pod).status == absent {
				add(p.Node)
			}
		})
	}
}

func (s *scheduler) placedShare(j *job, h int32) float64 {
	return float64(s.hyperNodes[h].placed) / float64(j.pods)
}
