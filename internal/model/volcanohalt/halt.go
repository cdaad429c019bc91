package volcanohalt

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// The minor releases that halt. Until Middle, the root's own limits are ignored, and a capability passes only CPUs and memory down.
const (
	First  = "1.11"
	Middle = "1.12"
	Last   = "1.13"
)

// Releases names them in a sentence.
const Releases = "Volcano " + First + " to " + Last

// Affects reports whether a minor release halts.
func Affects(minor string) bool { return minor == First || minor == Middle || minor == Last }

// Root is the name of the queue above all others.
const Root = "root"

const rounding = 1e-6

// A Queue has its limits in whole units, by resource.
type Queue struct {
	Name, Parent                    string // Parent is "" for a child of the root
	Capability, Deserved, Guarantee map[string]float64
}

// A Halt is a limit that exceeds that of the parent.
type Halt struct {
	Queue, Parent   string // for a sum, Queue is the first child that adds to it
	Field, Resource string
	Amount, Bound   float64
}

// IsSum reports whether Amount is that of all children of Parent.
func (h Halt) IsSum() bool { return h.Field != "capability" }

// Find returns the halts of some queues in a minor release. onNodes gives what all nodes have of a resource, whether
// they are ready or not, and +Inf if that is unknown.
func Find(minor string, queues []Queue, onNodes func(resource string) float64) (all []Halt) {
	if !Affects(minor) {
		return nil
	}
	children := map[string][]Queue{}
	resources := map[string]float64{}
	var root Queue
	for _, q := range queues {
		maps.Copy(resources, q.Capability)
		maps.Copy(resources, q.Deserved)
		maps.Copy(resources, q.Guarantee)
		parent := cmp.Or(q.Parent, Root)
		if q.Name != Root {
			children[parent] = append(children[parent], q)
		} else if minor == Last {
			root = q
		}
	}

	for _, resource := range slices.Sorted(maps.Keys(resources)) {
		c := check{children: children, resource: resource, isEarly: minor != Last}
		total := onNodes(resource)
		all = append(all, c.below(Root, limits{
			capability: c.statedOr(root.Capability, total),
			deserved:   c.statedOr(root.Deserved, total),
			guarantee:  c.statedOr(root.Guarantee, math.Inf(1)),
			reachable:  total,
		})...)
	}
	return all
}

// A check walks the tree for one resource.
type check struct {
	children map[string][]Queue
	resource string
	isEarly  bool // the release is before Last
}

// limits are those that the plugin has derived for a queue. reachable is its realCapability.
type limits struct{ capability, deserved, guarantee, reachable float64 }

// statedOr returns a limit of the root. If the root states any resource, the others are zero.
func (c check) statedOr(stated map[string]float64, otherwise float64) float64 {
	for _, amount := range stated {
		if amount > 0 {
			return stated[c.resource]
		}
	}
	return otherwise
}

// below returns the halts among the descendants of a queue.
func (c check) below(parent string, bounds limits) (all []Halt) {
	children := c.children[parent]
	guarantees := lists.Map(children, func(q Queue) float64 { return q.Guarantee[c.resource] })
	unguaranteed := max(0, bounds.reachable-lists.Sum(guarantees))
	compare := func(field string, queues []Queue, amounts []float64, bound float64) {
		sum := lists.Sum(amounts)
		if sum > bound+rounding {
			first := slices.IndexFunc(amounts, isPositive)
			all = append(all, Halt{Queue: queues[max(0, first)].Name, Parent: parent, Field: field, Resource: c.resource, Amount: sum, Bound: bound})
		}
	}

	var deserved []float64
	for _, q := range children {
		own := c.limitsOf(q, bounds.capability, unguaranteed)
		deserved = append(deserved, own.deserved)
		compare("capability", []Queue{q}, []float64{own.capability}, bounds.capability)
		all = append(all, c.below(q.Name, own)...)
	}
	if children != nil {
		compare("deserved", children, deserved, bounds.deserved)
		compare("guarantee", children, guarantees, bounds.guarantee)
	}
	return all
}

func isPositive(amount float64) bool { return amount > 0 }

// limitsOf takes the capability of the queue's parent, and what its siblings' guarantees leave. Release 1.11 also lowers
// deserved to what the jobs request, so it halts only once they request that much.
func (c check) limitsOf(q Queue, inherited, unguaranteed float64) limits {
	capability, isStated := q.Capability[c.resource]
	own := limits{capability: capability, deserved: q.Deserved[c.resource], guarantee: q.Guarantee[c.resource]}
	own.reachable = unguaranteed + own.guarantee

	isScalar := c.resource != "cpu" && c.resource != "memory"
	switch {
	case isScalar && isStated, capability > 0:
		own.reachable = min(own.reachable, capability)
	case !isScalar || !c.isEarly:
		own.capability = inherited
	}
	if c.isEarly {
		own.deserved = max(min(own.deserved, own.reachable), own.guarantee)
	}
	return own
}
