package hardware

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/topology"
)

// Service is the set of the nodes in service. Only the engine changes that of a run.
type Service struct {
	// QuotaEvents says that the calendar of the run sets quotas.
	QuotaEvents bool

	cluster  *topology.Cluster
	has      []bool
	atStart  []bool
	count    int
	total    topology.Resources
	gpus     []int64
	extended map[string]int64
	version  int64

	missing        []uint64
	missingCount   int
	missingVersion int64

	before   []int32 // by node: how many earlier ones are in service, as of beforeIn
	beforeIn int64
}

// SparePool is sim.SparePool, which this package cannot import.
type SparePool interface {
	~struct{ Nodes, Spares []int32 }
}

// NewService returns the largest set that a cluster can have: all its nodes but the spares.
func NewService[P SparePool](c *topology.Cluster, pools []P) *Service {
	s := &Service{cluster: c, has: make([]bool, len(c.Nodes)), missing: make([]uint64, (len(c.Nodes)+63)/64),
		gpus: make([]int64, len(c.Models)), extended: map[string]int64{}}
	for node := range int32(len(c.Nodes)) {
		s.Set(node, true)
	}
	for _, pool := range pools {
		for _, spare := range struct{ Nodes, Spares []int32 }(pool).Spares {
			s.Set(spare, false)
		}
	}
	s.atStart = slices.Clone(s.has)
	return s
}

// Set puts a node into service or takes it out, and reports whether that is a change.
func (s *Service) Set(node int32, inService bool) (changed bool) {
	if s.has[node] == inService {
		return false
	}
	by := int64(-1)
	if inService {
		by = 1
	}
	n := &s.cluster.Nodes[node]
	s.has[node] = inService
	s.count += int(by)
	s.total = s.total.Plus(n.Allocatable.Times(by))
	if n.Model >= 0 {
		s.gpus[n.Model] += by * n.Allocatable[topology.GPU]
	}
	for name, amount := range n.Extended {
		s.extended[name] += by * amount
	}
	s.version++
	return true
}

// Has reports whether a node is in service.
func (s *Service) Has(node int32) bool { return s.has[node] }

// MarkLater records that a node leaves at time 0, because it is delivered later or rented.
func (s *Service) MarkLater(node int32) { s.atStart[node] = false }

// HadAtStart reports whether a node is in service when the first job can start. Unlike Has, it is
// already known when the controllers are reset.
func (s *Service) HadAtStart(node int32) bool { return s.atStart[node] }

// SetMissing records whether a node is missing.
func (s *Service) SetMissing(node int32, missing bool) {
	if s.IsMissing(node) == missing {
		return
	}
	s.missing[node>>6] ^= 1 << (node & 63)
	s.missingVersion++
	if missing {
		s.missingCount++
	} else {
		s.missingCount--
	}
}

// AnyMissing reports whether some node is missing. The version grows whenever their set changes.
func (s *Service) AnyMissing() (some bool, version int64) {
	return s.missingCount > 0, s.missingVersion
}

// IsMissing reports whether a scheduler does not see a node now: it is not delivered, retired, or stands by.
// Unlike Has, it follows the exchanges of spares for other nodes.
func (s *Service) IsMissing(node int32) bool { return s.missing[node>>6]>>(node&63)&1 == 1 }

// Missing returns the missing nodes as a bit set, which the caller must not change.
func (s *Service) Missing() []uint64 { return s.missing }

// Count returns the number of nodes in service.
func (s *Service) Count() int { return s.count }

// CountIn returns how many of the nodes [first, last) are in service.
func (s *Service) CountIn(first, last int32) int {
	switch {
	case s.count == len(s.has):
		return int(last - first)
	case int(last-first) == len(s.has):
		return s.count
	}
	if s.beforeIn != s.version {
		s.before, s.beforeIn = append(s.before[:0], 0), s.version
		for node, has := range s.has {
			s.before = append(s.before, s.before[node])
			if has {
				s.before[node+1]++
			}
		}
	}
	return int(s.before[last] - s.before[first])
}

// NthIn returns the node in service that has n others before it in [first, last), or last if there is none.
func (s *Service) NthIn(first, last int32, n int) int32 {
	if s.count == len(s.has) {
		return min(last, first+int32(n))
	}
	return first + int32(sort.Search(int(last-first), func(i int) bool { return s.CountIn(first, first+int32(i)+1) > n }))
}

// Total returns the allocatable resources of the nodes in service.
func (s *Service) Total() topology.Resources { return s.total }

// GPUs returns their milli-GPU by model, which the caller must not change.
func (s *Service) GPUs() []int64 { return s.gpus }

// Extended returns their amount of an extended resource.
func (s *Service) Extended(name string) int64 { return s.extended[name] }

// Version grows with every change, which outdates whatever was derived from the set.
func (s *Service) Version() int64 { return s.version }
