package sim

import (
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// inFlavor reports whether a node belongs to a flavor. TAS leaves out nodes without a level's label.
func (w *clusterState) inFlavor(f *topology.Flavor, n *topology.Node) bool {
	return f.Has(n) && (!w.tasByFlavor || missingLevelLabel(f, n) == "")
}

func missingLevelLabel(f *topology.Flavor, n *topology.Node) string {
	for _, label := range f.TopologyLabels {
		if _, ok := n.Labels[label]; !ok {
			return label
		}
	}
	return ""
}

// matchTopologies applies Kueue's rule for topologyName. If all flavors of a queue have one, every
// PodSet uses TAS. Otherwise a PodSet gets such flavors exactly if it has a topology request.
func (w *clusterState) matchTopologies(s *set, ps *workloads.PodSet, queue int32) {
	var with, without, quotaOnly, lacksLevel uint64
	for _, g := range w.quota.Groups(queue) {
		onNodes := coversNodeResource(&g, ps)
		for _, f := range g.Flavors {
			switch bit := uint64(1) << f.Flavor; {
			case w.cfg.Flavors[f.Flavor].TopologyName != "":
				with |= bit
				if asksForLevel(&ps.Topology, w.cfg.Flavors[f.Flavor].MissingLevels) {
					lacksLevel |= bit
				}
			case onNodes:
				without |= bit
			default:
				quotaOnly |= bit
			}
		}
	}
	if ps.Topology.Mode != workloads.TopologyNone {
		s.mismatched |= without | lacksLevel
	} else if without|quotaOnly != 0 || with == 0 {
		s.mismatched, s.outsideTAS = s.mismatched|with, true
	}
}

// asksForLevel reports whether a request or one of its slices names one of some levels.
func asksForLevel(t *workloads.TopologyRequest, levels []string) bool {
	inSlice := func(s workloads.Slice) bool { return slices.Contains(levels, s.Level) }
	return slices.Contains(levels, t.Level) || slices.ContainsFunc(t.Slices[:], inSlice)
}

// coversNodeResource reports whether a resource group has a resource that a pod takes from its node.
// Kueue asks no topologyName of the other groups, such as one for credits or for the number of pods.
func coversNodeResource(g *quota.Group, ps *workloads.PodSet) bool {
	return slices.Contains(g.Covers[:topology.Pods], true) ||
		slices.ContainsFunc(g.Extended, func(e quota.ExtendedQuota) bool { return ps.Extended[e.Name] > 0 })
}

// tasFlavors returns the flavors of some resource groups that have a topologyName, as a bit set.
func (w *clusterState) tasFlavors(groups ...quota.Group) (flavors uint64) {
	for _, g := range groups {
		for _, f := range g.Flavors {
			if w.cfg.Flavors[f.Flavor].TopologyName != "" {
				flavors |= 1 << f.Flavor
			}
		}
	}
	return flavors
}

// requireOneTASFlavor drops the choices of flavors for which Kueue cannot tell in which flavor to search
// for nodes, because several of them have a topologyName, or none.
func (w *clusterState) requireOneTASFlavor(s *set, ps *workloads.PodSet, queue int32) {
	tas := w.tasFlavors(w.quota.Groups(queue)...)
	// A leader without requests takes the flavor of its group. A hand-written queue that does not block undeclared
	// resources stands for one that lists them without a limit, so its pods do get a flavor.
	mayHaveNone := tas == 0 || ps.Topology.Group != "" || !w.cfg.Check.BlockUndeclared && !w.cfg.Check.ListsAll
	var dropped, kept uint64
	s.suited = slices.DeleteFunc(s.suited, func(i int32) bool {
		chosen := s.variants[i].flavors & tas
		if bits.OnesCount64(chosen) == 1 || chosen == 0 && mayHaveNone {
			kept |= chosen
			return false
		}
		dropped |= chosen
		return true
	})
	s.mismatched |= dropped &^ kept
}

func namesTopology(flavors []topology.Flavor) bool {
	return slices.ContainsFunc(flavors, func(f topology.Flavor) bool { return f.TopologyName != "" })
}

// OutsideTAS reports whether a PodSet gets no topology assignment, because it can only have
// flavors without a topologyName while other flavors have one.
func (v View) OutsideTAS(set int32) bool { return v.e.sets[set].outsideTAS }

// Stopped reports whether a job's ClusterQueue or LocalQueue has a stopPolicy.
func (v View) Stopped(j int32) bool {
	jb, cfg := &v.e.jobs[j], v.e.cfg
	return cfg.Queues[jb.queue].Stopped || jb.local >= 0 && cfg.Locals[jb.local].Stopped
}
