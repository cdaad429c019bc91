package tas

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/topology"
)

// byResourceName breaks ties between limiting resources.
var byResourceName = [...]topology.Resource{topology.CPU, topology.Memory, topology.GPU, topology.Pods}

// Limiting returns how many pods fit in the free resources, and the limiting resource.
func Limiting(pod, avail *topology.Resources) (int32, topology.Resource) {
	count, limit := int64(topology.NoLimit), topology.Pods
	for _, r := range byResourceName {
		if pod[r] > 0 {
			if n := avail[r] / pod[r]; n < count {
				count, limit = n, r
			}
		}
	}
	return int32(count), limit
}

// FailureContext is the input of Search.Message. Free is by node. Nodes that are down are omitted.
type FailureContext struct {
	Topology string
	Free     []topology.Resources
	Pod      *topology.Resources
	Filter   *Verdicts             // nil: no node is excluded
	Down     func(node int32) bool // nil: none is
}

// hasNodeUp reports whether a domain has a node that is up.
func (w *FailureContext) hasNodeUp(d *topology.Domain) bool {
	for n := d.First; n < d.Last; n++ {
		if w.Down == nil || !w.Down(n) {
			return true
		}
	}
	return false
}

// Message returns Kueue's message for the last failed Place. It visits every node.
func (s *Search) Message(w *FailureContext) string {
	f := &s.Failure
	var b strings.Builder
	switch {
	case !w.hasNodeUp(&topology.Domain{Last: int32(len(s.cluster.Nodes))}):
		return "no topology domains at level: " + s.cluster.Levels[s.r.Level]
	case s.r.NLayers > 1:
		s.layersMessage(&b, w)
	case f.Fit == 0:
		fmt.Fprintf(&b, "topology %q doesn't allow to fit any of %d %s", w.Topology, f.Want, s.unit())
	default:
		fmt.Fprintf(&b, "topology %q allows to fit only %d out of %d %s", w.Topology, f.Fit, f.Want, s.unit())
	}
	return b.String() + s.exclusions(w)
}

func (s *Search) unit() string {
	if s.size == 1 {
		return "pod(s)"
	}
	return "slice(s)"
}

// layersMessage reports the slices per layer that fit in the best domain of the last level tried.
func (s *Search) layersMessage(b *strings.Builder, w *FailureContext) {
	fmt.Fprintf(b, "topology %q doesn't allow to fit", w.Topology)
	first, last := s.cluster.DomainsAt(s.Failure.Level)
	best := first
	for d := first + 1; d < last; d++ {
		if n, m := s.st[d].slices, s.st[best].slices; n > m || n == m && s.byName(d, best) < 0 {
			best = d
		}
	}
	for i := range s.r.NLayers {
		l := s.r.Layers[i]
		fmt.Fprintf(b, "; %d/%d slice(s) fit on level %s", s.slicesUnder(best, l), s.r.Count/l.Size, s.cluster.Levels[l.Level])
	}
}

// slicesUnder sums the slices of one layer that fit into a domain.
func (s *Search) slicesUnder(d int32, l Layer) int32 {
	dom := &s.cluster.Domains[d]
	last := s.cluster.DomainOf(dom.Last-1, l.Level)
	var n int32
	for c := s.cluster.DomainOf(dom.First, l.Level); c <= last; c++ {
		n += s.st[c].pods / l.Size
	}
	return n
}

// exclusions counts the leaves that fit no pod, by reason, in alphabetical order.
func (s *Search) exclusions(w *FailureContext) string {
	total, counts := 0, map[string]int{}
	for d, last := s.cluster.DomainsAt(s.leaf); d < last; d++ {
		if leaf := &s.cluster.Domains[d]; w.hasNodeUp(leaf) {
			total++
			counts[s.exclusion(w, leaf)]++
		}
	}
	delete(counts, "")
	if len(counts) == 0 {
		return ""
	}
	var list []string
	for _, reason := range slices.Sorted(maps.Keys(counts)) {
		list = append(list, fmt.Sprintf("%s: %d", reason, counts[reason]))
	}
	return fmt.Sprintf(". Total nodes: %d; excluded: %s", total, strings.Join(list, ", "))
}

// exclusion returns why a leaf fits no pod, or "". Node filters apply only if leaves are hosts.
func (s *Search) exclusion(w *FailureContext, leaf *topology.Domain) string {
	if w.Filter != nil && s.leaf == s.cluster.HostLevel() {
		switch v := w.Filter.of[leaf.First]; {
		case v == NotSelected:
			return "nodeSelector"
		case v == NotAffine:
			return "affinity"
		case v >= Tainted:
			return fmt.Sprintf("taint %q", w.Filter.taints[v-Tainted])
		}
	}
	if s.r.Within > 0 {
		if in := &s.cluster.Domains[s.r.Within-1]; leaf.First < in.First || leaf.Last > in.Last {
			return "topologyDomain"
		}
	}
	free, _ := leafCapacity(leaf, w.Free, nil)
	if n, limit := Limiting(w.Pod, &free); n <= 0 {
		return fmt.Sprintf("resource %q", limit)
	}
	return ""
}
