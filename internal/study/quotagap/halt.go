package quotagap

import (
	"slices"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/volcanohalt"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// Some releases of Volcano start no job at all once a queue exceeds its parent, and the policy does not simulate that. This file
// keeps every advised change of the queues within the rule of package volcanohalt.

// spareShare is the part of the nodes' resources that no raised capability takes, if that is more than the largest node. A lost GPU
// or a deleted node lowers the bound at once, and nobody lowers the capability with it.
const spareShare = 0.05

// A hierarchy is the queues of a Volcano with enableHierarchy. Its amounts are in milli-GPU, milli-CPU and bytes.
type hierarchy struct {
	queues   []volcanohalt.Queue
	releases []string // that the site may run, among those that halt

	offered, spare map[string]float64 // by the real nodes, today
}

// hierarchyOf returns that of the first policy, or nil if it has none.
func hierarchyOf(s *scenario.Scenario) *hierarchy {
	policy := &s.Policies[0]
	if policy.Root() != "volcano" || !hasHierarchy(policy) {
		return nil
	}

	h := &hierarchy{}
	for _, entry := range entriesOf(policy) {
		h.queues = append(h.queues, volcanohalt.Queue{Name: entry.Name, Parent: entry.Text("parent"),
			Capability: statedIn(entry, "capability"), Deserved: statedIn(entry, "deserved"), Guarantee: statedIn(entry, "guarantee")})
	}

	switch release := file.Or(s.Parsed().Seen, file.Seen{}).VolcanoRelease; {
	case release == "":
		h.releases = []string{volcanohalt.Middle, volcanohalt.Last}
	case volcanohalt.Affects(release):
		h.releases = []string{release}
	}
	h.readNodes(s)
	return h
}

func statedIn(entry *clauses.Clause, field string) map[string]float64 {
	amounts, limits := map[string]float64{}, entry.Limits(field)
	for name, resource := range ofNodes {
		if limits[resource].Set {
			amounts[name] = float64(limits[resource].N)
		}
	}
	return amounts
}

// readNodes prefers the totals of a dump, since the scenario has its lost GPUs back. A patch is applied to the listed nodes, whatever
// size is simulated.
func (h *hierarchy) readNodes(s *scenario.Scenario) {
	cluster := s.Config.Cluster
	listedShare := float64(s.ListedGPUs()) / float64(max(1, cluster.Capacity()[topology.GPU]))
	h.offered, h.spare = map[string]float64{}, map[string]float64{}
	for name, resource := range ofNodes {
		h.offered[name] = listedShare * float64(cluster.Capacity()[resource])
	}
	if seen := file.Or(s.Parsed().Seen, file.Seen{}).VolcanoTotal; seen != nil {
		h.offered = map[string]float64{GPU: float64(seen.GPU), CPU: float64(seen.CPU), Memory: float64(seen.Memory)}
	}

	for name, resource := range ofNodes {
		h.spare[name] = spareShare * h.offered[name]
		for i := range cluster.Nodes {
			h.spare[name] = max(h.spare[name], float64(cluster.Nodes[i].Allocatable[resource]))
		}
	}
}

// ofRoot returns the capability that the Queue root states, which may be empty.
func (h *hierarchy) ofRoot() map[string]float64 {
	for _, q := range h.queues {
		if q.Name == volcanohalt.Root {
			return q.Capability
		}
	}
	return nil
}

// followsNodes reports whether a release that the site may run halts above the total of the nodes. h may be nil.
func (h *hierarchy) followsNodes() bool {
	if h == nil || h.releases == nil {
		return false
	}
	readsRoot := slices.Equal(h.releases, []string{volcanohalt.Last})
	return !readsRoot || len(h.ofRoot()) == 0
}

// ceilings returns the most to which a topmost queue may be raised, by resource. h may be nil.
func (h *hierarchy) ceilings() map[string]int64 {
	ceilings := map[string]int64{}
	if h == nil {
		return ceilings
	}
	for name := range ofNodes {
		most := int64(unlimited)
		if stated, isStated := h.ofRoot()[name]; isStated {
			most = int64(stated)
		}
		if h.followsNodes() {
			safe := int64(h.offered[name] - h.spare[name])
			most = min(most, safe-safe%unitOf(name))
		}
		ceilings[name] = most
	}
	return ceilings
}

// addedHalt returns a halt that other queues have on the same nodes, and those of h lack. It is nil if there is none.
func (h *hierarchy) addedHalt(changed []volcanohalt.Queue) *volcanohalt.Halt {
	onNodes := func(resource string) float64 { return h.offered[resource] }
	for _, release := range h.releases {
		known := volcanohalt.Find(release, h.queues, onNodes)
		for _, halt := range volcanohalt.Find(release, changed, onNodes) {
			if !hasHaltAt(known, halt) {
				return &halt
			}
		}
	}
	return nil
}

func hasHaltAt(halts []volcanohalt.Halt, other volcanohalt.Halt) bool {
	return slices.ContainsFunc(halts, func(h volcanohalt.Halt) bool {
		return h.Queue == other.Queue && h.Field == other.Field && h.Resource == other.Resource
	})
}

// haltsAfter reports whether some raises add a halt. A higher capability can also let a queue deserve more than its parent.
func haltsAfter(s *scenario.Scenario, amounts []Raised) bool {
	h := hierarchyOf(s)
	if h == nil {
		return false
	}
	raised := hierarchyOf(s).queues
	for _, q := range raised {
		for _, a := range amounts {
			if a.Kind == OfEntry && a.Owner == q.Name {
				q.Capability[a.Resource] = float64(a.To)
			}
		}
	}
	return h.addedHalt(raised) != nil
}

// MayHalt reports whether the first policy has a hierarchy of Volcano's queues, in a release that is not known to be safe.
func MayHalt(s *scenario.Scenario) bool {
	h := hierarchyOf(s)
	return h != nil && h.releases != nil
}

// AddedHalt returns a limit at which Volcano may stop all scheduling after a change of a scenario's queues, and does not before it.
// It is nil if there is none.
func AddedHalt(before, after *scenario.Scenario) *volcanohalt.Halt {
	today, changed := hierarchyOf(before), hierarchyOf(after)
	if today == nil || changed == nil { // no change turns enableHierarchy on
		return nil
	}
	return today.addedHalt(changed.queues)
}

// HaltsBeforeNodes reports whether the queues below root would stop Volcano if they grew by some factor, before the nodes and root do.
func HaltsBeforeNodes(s *scenario.Scenario, factor float64) bool {
	h := hierarchyOf(s)
	if h == nil {
		return false
	}
	grown := hierarchyOf(s).queues
	for _, q := range grown {
		if q.Name == volcanohalt.Root {
			continue
		}
		for _, amounts := range []map[string]float64{q.Capability, q.Deserved, q.Guarantee} {
			for resource := range amounts {
				amounts[resource] *= factor
			}
		}
	}
	return h.addedHalt(grown) != nil
}

// GPUsBeforeHalt returns the GPUs that the nodes can lose after the Raises, before Volcano may stop all scheduling. isNear is false
// if the nodes are no bound, or if that is over a quarter of their GPUs.
func (g *Gap) GPUsBeforeHalt(s *scenario.Scenario) (gpus float64, isNear bool) {
	h := hierarchyOf(s)
	if !h.followsNodes() {
		return 0, false
	}
	var highest int64
	for _, a := range g.Amounts() {
		if a.Resource == GPU {
			highest = max(highest, a.To)
		}
	}
	left := h.offered[GPU] - float64(highest)
	return left / topology.Milli, left <= h.offered[GPU]/4
}
