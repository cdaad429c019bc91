package tas

import (
	"errors"

	"github.com/gangplan/gangplan/workloads"
)

// Replacement narrows a request to the missing pods of a failed leaf. kept holds the other pods, by
// leaf name. An incomplete slice or a required request stays in its domain. As in Kueue, a
// slice-only request fails if no layer of slices remains.
func (s *Search) Replacement(r *Request, kept []Slot, missing int32) (Request, error) {
	n := *r
	n.Count, n.Leader = missing, false
	if len(kept) == 0 {
		return n, nil
	}
	hasLostWholeTail := r.tail() > 0 && s.incompleteSlice(r, kept, missing) < 0
	if z := r.sliceSize(); r.NLayers > 0 && missing%z != 0 && !hasLostWholeTail {
		if in := s.incompleteSlice(r, kept, missing); in >= 0 {
			n.Within = 1 + in
			n.keepLayer(r, missing)
		}
		if n.NLayers == 0 && r.Mode == workloads.TopologySliceOnly {
			return n, errors.New("topology level not specified")
		}
		return n, nil
	}
	s.KeepNear(&n, kept[0].Leaf)
	return n, nil
}

// KeepNear confines a required request to the domain that has a leaf.
func (s *Search) KeepNear(r *Request, leaf int32) {
	if r.Mode == workloads.TopologyRequired {
		r.Within = 1 + s.above(leaf, r.Level)
	}
}

// incompleteSlice returns the first domain with an incomplete innermost slice, or -1. A partial slice counts only if no
// whole one lacks the missing pods.
func (s *Search) incompleteSlice(r *Request, kept []Slot, missing int32) int32 {
	layer := r.Layers[0]
	for i := r.NLayers - 1; i > 0; i-- {
		if missing%r.Layers[i].Size != 0 {
			layer = r.Layers[i]
			break
		}
	}
	ofTail := int32(-1)
	for i := 0; i < len(kept); {
		domain, pods := s.above(kept[i].Leaf, layer.Level), int32(0)
		for ; i < len(kept) && s.above(kept[i].Leaf, layer.Level) == domain; i++ {
			pods += kept[i].Count
		}
		if (pods+missing)%layer.Size == 0 {
			return domain
		}
		if r.tail() > 0 && pods%layer.Size != 0 {
			ofTail = domain
		}
	}
	return ofTail
}

// above returns the domain of a leaf at a level.
func (s *Search) above(leaf, level int32) int32 {
	return s.cluster.DomainOf(s.cluster.Domains[s.cluster.LevelStart[s.leaf]+leaf].First, level)
}

// keepLayer leaves only the innermost layer that the number of pods still fills.
func (n *Request) keepLayer(r *Request, missing int32) {
	n.Layers, n.NLayers = [MaxLayers]Layer{}, 0
	for i := r.NLayers - 1; i >= 0; i-- {
		if missing%r.Layers[i].Size == 0 {
			n.Layers[0], n.NLayers = r.Layers[i], 1
			return
		}
	}
}
