package kubescheduler

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/slots"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
)

// reader is a class of pending pods that depends on a counter.
type reader struct {
	class int32
	kind  termKind
}

// termKind is the kind of term through which a class reads a counter.
type termKind uint8

const (
	affinityTerm termKind = iota
	antiAffinityTerm
	spreadTerm
	preferredTerm // affects scores only
)

// counters holds all topology pair counts of a run.
type counters struct {
	*termIndex
	all       []pairCounts
	own       slots.Table[[]int32] // per job: its own counters, while it has pods
	pools     []levelPool
	in        map[scopeLevel][]int32
	inVersion int64 // of the missing nodes, for which in holds
}

type scopeLevel struct{ scope, level int32 }

// newCounters returns nil if no job has terms.
func newCounters(v sim.View) *counters {
	f := newTermIndex(v)
	if f == nil {
		return nil
	}
	t := &counters{termIndex: f, own: slots.New[[]int32](v.Jobs()), pools: make([]levelPool, len(v.Cluster().Levels)), in: map[scopeLevel][]int32{}}
	for _, k := range f.keys {
		t.add(k)
	}
	return t
}

// add creates a counter and returns its index.
func (t *counters) add(k counterKey) int32 {
	first, last := t.v.Cluster().DomainsAt(k.level)
	t.pools[k.level].domains = last - first
	t.all = append(t.all, pairCounts{counterKey: k, pool: &t.pools[k.level]})
	return int32(len(t.all) - 1)
}

// get resolves a job's reference.
func (t *counters) get(j int32, r ref) *pairCounts {
	if r < 0 {
		return &t.all[(*t.own.At(j))[^r]]
	}
	return &t.all[r]
}

// open creates the counters of a job's own pods, unless they exist.
func (t *counters) open(j int32) {
	keys := t.of(j).own
	if len(keys) == 0 || t.own.Has(j) {
		return
	}
	list := (*t.own.Take(j))[:0]
	for _, k := range keys {
		var n int32
		if idle := t.pools[k.level].counters; len(idle) > 0 {
			n, t.pools[k.level].counters = idle[len(idle)-1], idle[:len(idle)-1]
			t.all[n].counterKey = k
		} else {
			n = t.add(k)
		}
		list = append(list, n)
	}
	*t.own.At(j) = list
}

// countsOwnPods reports whether a pod of a job is in one of the job's own counters. Until then, all
// jobs with the same terms may use the same nodes.
func (t *counters) countsOwnPods(j int32) bool {
	return t.own.Has(j) && slices.ContainsFunc(*t.own.At(j), func(n int32) bool { return t.all[n].total > 0 })
}

// close recycles a job's own counters once they are zero and unread, which bounds memory.
func (t *counters) close(j int32) {
	list := *t.own.At(j)
	if list == nil || slices.ContainsFunc(list, func(n int32) bool { return t.all[n].total > 0 || len(t.all[n].waiting) > 0 }) {
		return
	}
	for _, n := range list {
		pool := t.all[n].pool
		pool.counters = append(pool.counters, n)
	}
	t.own.Release(j)
}

// domain returns the index of a node's domain within the counter's level.
func (t *counters) domain(y *pairCounts, node int32) int32 {
	c := t.v.Cluster()
	return c.DomainOf(node, y.level) - c.LevelStart[y.level]
}

// on returns the count of a node's domain.
func (t *counters) on(y *pairCounts, node int32) int32 { return y.count(t.domain(y, node)) }

// domainsIn returns the indexes of a level's domains with a node in scope, or all = true. A missing node
// is in no scope, since its empty domain would hold the global minimum at 0.
func (t *counters) domainsIn(scope, level int32) (list []int32, all bool) {
	service := hardware.InService(t.v)
	someMissing, version := service.AnyMissing()
	if t.scopes[scope] == nil && !someMissing {
		return nil, true
	}
	if version != t.inVersion {
		clear(t.in)
		t.inVersion = version
	}
	key := scopeLevel{scope, level}
	list, ok := t.in[key]
	if !ok {
		c := t.v.Cluster()
		first, last := c.DomainsAt(level)
		for d := first; d < last; d++ {
			for node := c.Domains[d].First; node < c.Domains[d].Last; node++ {
				inScope := t.scopes[scope] == nil || t.scopes[scope][node]
				if inScope && !service.IsMissing(node) {
					list = append(list, d-first)
					break
				}
			}
		}
		t.in[key] = list
	}
	return list, false
}

// fewest returns a constraint's global minimum over the eligible domains in [from, to).
func (t *counters) fewest(y *pairCounts, s *spreadConstraint, from, to int32) int32 {
	list, all := t.domainsIn(s.scope, s.level)
	if all {
		if to-from < s.minDomains {
			return 0
		}
		return y.least(from, to)
	}
	least, domains := int32(0), int32(0)
	for _, d := range list {
		if d >= from && d < to {
			if domains++; domains == 1 || y.count(d) < least {
				least = y.count(d)
			}
		}
	}
	if domains < s.minDomains {
		return 0
	}
	return least
}
