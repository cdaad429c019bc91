package volcano

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/sim/quota"
)

// Only the plugin capacity with enableHierarchy reads the parents of queues. Without it every queue
// stands alone, and a parent matters only through its guarantee and its state.

// rootQueue is the parent of every queue that names none.
const rootQueue = "root"

// checkParents requires that the parents of the given queues lead to the root.
func checkParents(specs map[string]queueSpec) error {
	for _, name := range slices.Sorted(maps.Keys(specs)) {
		ancestor := specs[name].parent
		if name == rootQueue && ancestor != "" {
			return fmt.Errorf("%q has the parent %q: expected none", name, ancestor)
		}
		for steps := 0; ancestor != ""; steps++ {
			if steps == len(specs) {
				return fmt.Errorf("the parents of %q form a cycle: expected them to lead to %s", name, rootQueue)
			}
			ancestor = specs[ancestor].parent
		}
	}
	return nil
}

// buildQueues returns the scenario's queues, followed by their ancestors. The spec of an ancestor
// comes from the parameter queues, or else from the cohort of that name.
func (c *config) buildQueues(t *quota.Tree) []*queue {
	var all []*queue
	byName := map[string]*queue{}
	add := func(name string, spec queueSpec) *queue {
		q := &queue{index: int32(len(all)), name: name, spec: spec}
		all = append(all, q)
		return q
	}
	for n := range int32(t.Len()) {
		byName[t.Name(n)] = add(t.Name(n), c.specOf(t, n))
	}
	cohorts := map[string]int32{}
	for n := int32(t.Len()); n < int32(t.Nodes()); n++ {
		cohorts[t.Name(n)] = n
	}
	// A cohort may have the name of a queue, so ancestors from cohorts are kept apart.
	fromCohort := map[string]*queue{}
	below := map[*queue][]*queue{} // also without a hierarchy
	for i := 0; i < len(all); i++ {
		q := all[i]
		name := q.spec.parent
		if name == "" && c.hierarchy && q != fromCohort[rootQueue] && q != byName[rootQueue] {
			name = rootQueue
		}
		if name == "" {
			continue
		}
		cohort, isCohort := cohorts[name]
		known := byName
		if isCohort {
			known = fromCohort
		}
		switch {
		case known[name] != nil:
		case isCohort && c.hierarchy:
			known[name] = add(name, c.specOf(t, cohort))
		default:
			known[name] = add(name, c.statedSpec(name))
		}
		below[known[name]] = append(below[known[name]], q)
		if c.hierarchy && !known[name].descendsFrom(q) {
			q.parent = known[name]
			q.parent.children = append(q.parent.children, q)
		}
	}
	for _, q := range all {
		if q.spec.closed {
			closeDescendants(q, below)
		}
	}
	return all
}

// closeDescendants does what Volcano's queue controller does to a closed queue, whatever the plugins are.
func closeDescendants(q *queue, below map[*queue][]*queue) {
	for _, child := range below[q] {
		if !child.spec.closed {
			child.spec.closed = true
			closeDescendants(child, below)
		}
	}
}

// descendsFrom reports whether a queue is another one or lies below it.
func (q *queue) descendsFrom(other *queue) bool {
	for q != nil && q != other {
		q = q.parent
	}
	return q != nil
}

// setHierarchyCeilings passes the capability of each root down. A root without one is unlimited.
func (s *scheduler) setHierarchyCeilings() {
	var descend func(parent *queue)
	descend = func(parent *queue) {
		limitCeilings(parent.children, parent.ceiling)
		for _, child := range parent.children {
			descend(child)
		}
	}
	var unlimited amounts
	for r := range unlimited {
		unlimited[r] = math.Inf(1)
	}
	for _, q := range s.allQueues {
		if q.parent == nil {
			limitCeilings([]*queue{q}, unlimited)
			descend(q)
		}
	}
}

func (q *queue) depth() (n int) {
	for ; q.parent != nil; q = q.parent {
		n++
	}
	return n
}

// branches returns the ancestors of two queues that are siblings, or the queues themselves if they
// are. The results are equal if one queue lies below the other.
func branches(a, b *queue) (*queue, *queue) {
	for a.depth() > b.depth() {
		a = a.parent
	}
	for b.depth() > a.depth() {
		b = b.parent
	}
	for a.parent != b.parent {
		a, b = a.parent, b.parent
	}
	return a, b
}

// compareKinship puts the queue first that shares more ancestors with the preemptor's.
func compareKinship(a, b, preemptor *queue) int {
	ofA, _ := branches(a, preemptor)
	ofB, _ := branches(b, preemptor)
	return cmp.Compare(ofB.depth(), ofA.depth())
}
