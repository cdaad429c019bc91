package holders

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// A Spelling is how the users of a scheduler write a topology request.
type Spelling struct {
	Field   string                   // that requires a level
	Value   func(level int32) string // of that field
	Relaxed obstacle.Change          // the field and value with which a job requires none
}

// LacksDomain returns the obstacle of a gang for which no domain of its level has room, or nil. Its change is to the
// narrowest level that has room, or else to a mere preference.
func (g Gang) LacksDomain(v sim.View, spelling Spelling) []obstacle.Obstacle {
	if g.Level < 0 {
		return nil
	}
	search := g.search(v)
	closest := search.Closest(int(g.Level))
	if closest == nil {
		return nil
	}

	change := g.Resubmit(v, spelling.Relaxed, workloads.TopologyPreferred, closest.Level)
	for wider := g.Level - 1; wider >= 0; wider-- {
		if search.Closest(int(wider)) == nil {
			field := obstacle.Change{Field: spelling.Field, Value: spelling.Value(wider), Level: search.Levels[wider]}
			change = g.Resubmit(v, field, workloads.TopologyRequired, field.Level)
			break
		}
	}
	return []obstacle.Obstacle{{Rule: obstacle.NoDomain, Object: obstacle.OwnSpec, Field: spelling.Field,
		Value: spelling.Value(g.Level), Domain: closest, Change: change}}
}

// Resubmit completes a change that gives the gang another topology request.
func (g Gang) Resubmit(v sim.View, change obstacle.Change, mode workloads.TopologyMode, level string) *obstacle.Change {
	first, _ := v.SetsOf(g.Job)
	sets := g.sets(v)
	old := v.Template(g.Job).PodSets

	change.Object = obstacle.OwnSpec
	change.Resubmits = true
	change.Apply = func(s *obstacle.Setup) {
		s.Job.PodSets = slices.Clone(s.Job.PodSets)
		for i := range s.Job.PodSets {
			t := &s.Job.PodSets[i].Topology
			if slices.ContainsFunc(sets, func(set int32) bool { return old[set-first].Topology == *t }) {
				t.Mode = mode
				t.Level = level
			}
		}
	}
	return &change
}

// search describes the cluster as it is now. A pod that Kueue has assigned to a node counts there.
func (g Gang) search(v sim.View) *obstacle.Search {
	c, sets := v.Cluster(), g.sets(v)
	s := &obstacle.Search{Job: v.Job(g.Job).ID, Levels: c.Levels}
	for n := range int32(len(c.Nodes)) {
		node := &obstacle.Node{Name: c.Nodes[n].Name, Whole: c.Nodes[n].Allocatable, Suits: make([]bool, len(sets))}
		for level := range int32(len(c.Levels)) {
			node.Path = append(node.Path, c.Domains[c.DomainOf(n, level)].Name)
		}
		if !v.Unschedulable(n) {
			node.InService = node.Whole
		}
		s.Nodes = append(s.Nodes, node)
	}

	for i, set := range sets {
		s.Needs = append(s.Needs, obstacle.Need{Pods: int64(g.Pods(set)), Request: *v.PodRequest(set)})
		anyFlavor(v, set, func(flavors uint64) bool {
			for n, node := range s.Nodes {
				node.Suits[i] = node.Suits[i] || suits(v, set, int32(n), flavors)
			}
			return false
		})
	}

	for _, j := range v.Active() {
		id := v.Job(j).ID
		for pod, last := v.PodsOf(j); pod < last; pod++ {
			n := v.NodeOf(pod)
			if n < 0 && v.Assigned(pod) {
				n = v.Pin(pod)
			}
			if n >= 0 {
				s.Nodes[n].Pods = append(s.Nodes[n].Pods, obstacle.Pod{Job: id, Request: *v.PodRequest(v.SetOf(pod))})
			}
		}
	}
	return s
}

// suits ignores all amounts, since an imported node is smaller by the pods that belong to no job.
func suits(v sim.View, set, n int32, flavors uint64) bool {
	node := &v.Cluster().Nodes[n]
	for r, amount := range v.Extended(set) {
		name := v.ExtendedResources()[r]
		_, isOffered := node.Extended[name]
		if strings.HasSuffix(name, "/gpu") { // every node lists the default resource
			isOffered = node.GPUShares[name] > 0
		}
		if amount > 0 && !isOffered {
			return false
		}
	}
	return v.Offers(n, set, flavors) && !v.Excludes(v.Filter(set), n)
}
