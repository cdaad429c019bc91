package batch

import (
	"slices"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Room returns how many pods of a PodSet fit on each node, regardless of a pinned node. It is
// valid until the next change.
func Room(v sim.View, p sim.Plane, set int32) []int32 {
	return v.Counts(p, v.Shape(set))[v.Cluster().HostDomain(0):]
}

// Span narrows the nodes [first, last) to the one that a PodSet is pinned to, if any.
func Span(v sim.View, set, first, last int32) (int32, int32) {
	if n := v.PinnedNode(set); n >= 0 {
		return max(first, n), min(last, n+1)
	}
	return first, last
}

// EachChanged calls f with every node that changed since a position in the log of a plane, which it
// advances. The position starts at -1.
func EachChanged(v sim.View, p sim.Plane, position *int, f func(node int32)) {
	nodes, now, ok := v.Changes(p, *position)
	if *position = now; !ok {
		for n := range v.Cluster().Nodes {
			f(int32(n))
		}
	}
	for _, n := range nodes {
		f(n)
	}
}

// Remove deletes the first occurrence of x, if any, and keeps the order.
func Remove[T comparable](list []T, x T) []T {
	if i := slices.Index(list, x); i >= 0 {
		return deleteAt(list, i)
	}
	return list
}

// SetMember adds x to a list that is sorted by a total order, or removes it.
func SetMember[T any](list []T, x T, member bool, compare func(a, b T) int) []T {
	switch i, found := slices.BinarySearchFunc(list, x, compare); {
	case found == member:
		return list
	case member:
		return slices.Insert(list, i, x)
	default:
		return deleteAt(list, i)
	}
}

// TrueFirst orders true before false.
func TrueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// deleteAt moves the shorter side, because jobs mostly leave near the front of a backlog.
func deleteAt[T any](list []T, i int) []T {
	if i+32 >= len(list)-i {
		return slices.Delete(list, i, i+1)
	}
	copy(list[1:], list[:i])
	return list[1:]
}

// Quota is the quota of a queue or cohort, summed over flavors.
type Quota struct {
	Nominal clauses.Limits
	Max     clauses.Limits // with all that it may borrow
	Kept    clauses.Limits // what lending limits withhold from its cohort
}

// QuotaOf returns the quota of a node of an unused tree. A resource is unset unless every queue
// below the node covers it.
func QuotaOf(t *quota.Tree, node int32) (q Quota) {
	members := subtree(t, node)
	queues := slices.DeleteFunc(slices.Clone(members), func(n int32) bool { return int(n) >= t.Len() })
	add := func(l *quota.Limit, n int64) { *l = quota.Max(min(l.N+min(n, 1<<60), 1<<60)) }
	for fr := range quota.FR(t.FRs()) {
		r := t.Resource(fr)
		if r >= len(q.Max) || slices.ContainsFunc(queues, func(q int32) bool { return !t.Lists(q, r) }) ||
			!slices.ContainsFunc(queues, func(q int32) bool { return offers(t, q, fr) }) {
			continue
		}
		add(&q.Max[r], t.Potential(node, fr)-t.Subtree(node, fr))
		for _, n := range members {
			add(&q.Nominal[r], t.Nominal(n, fr))
			add(&q.Max[r], t.Nominal(n, fr))
		}
		if t.Parent(node) >= 0 {
			add(&q.Kept[r], t.LocalAvailable(node, fr))
		}
	}
	return q
}

// subtree lists a node and all below it.
func subtree(t *quota.Tree, node int32) []int32 {
	nodes := []int32{node}
	if int(node) >= t.Len() {
		for n := range int32(t.Nodes()) {
			if t.Parent(n) == node {
				nodes = append(nodes, subtree(t, n)...)
			}
		}
	}
	return nodes
}

func offers(t *quota.Tree, queue int32, fr quota.FR) bool {
	return slices.ContainsFunc(t.Groups(queue), func(g quota.Group) bool {
		return g.Covers[fr.Resource()] &&
			slices.ContainsFunc(g.Flavors, func(f quota.FlavorQuota) bool { return f.Flavor == fr.Flavor() })
	})
}

// Unmapped holds the features that the models of both schedulers lack.
var Unmapped = []unmapped.Feature{
	unmapped.StrictFIFO, unmapped.Flavors, unmapped.Weights, unmapped.UsageBased, unmapped.PodsReady,
	unmapped.Budgets, unmapped.ExecutionLimit, softTerms, unmapped.Slices,
	unmapped.OfPodSet("preferred node affinity", func(s *workloads.PodSet) bool {
		return len(s.NodeAffinity.Preferred) > 0
	}),
	unmapped.OfQueue("quotas of extended resources", func(q *quota.Queue) bool {
		return slices.ContainsFunc(q.Groups, func(g quota.Group) bool { return len(g.Extended) > 0 })
	}),
	unmapped.WorkloadPriorities,
	{Name: "stopped local queues", Used: func(c *sim.Config) bool {
		return slices.ContainsFunc(c.Locals, func(l quota.LocalQueue) bool { return l.Stopped })
	}},
}

// Must returns a value that the parameter's Validate function has already accepted.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Validator turns a parser into a Validate function.
func Validator[T any](parse func(string) (T, error)) func(string) error {
	return func(text string) error { _, err := parse(text); return err }
}

// Exceeds reports whether adding a request takes usage above a limit in a requested resource.
func Exceeds(usage, request *topology.Resources, limits *clauses.Limits) bool {
	for r, l := range limits {
		if l.Set && request[r] > 0 && usage[r]+request[r] > l.N {
			return true
		}
	}
	return false
}
