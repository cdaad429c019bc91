package workloads

import "fmt"

func validateTopology(field string, p *PodSet) error {
	t := &p.Topology
	needsLevel := t.Mode == TopologyPreferred || t.Mode == TopologyRequired
	switch {
	case t.Mode > TopologySliceOnly:
		return fieldError(field+".topology", "mode %d: expected 0 to %d", t.Mode, TopologySliceOnly)
	case needsLevel && t.Level == "":
		return fieldError(field+".topology", "a required or preferred topology names a level")
	case !needsLevel && t.Level != "":
		return fieldError(field+".topology", "level %q: expected none unless the topology is required or preferred", t.Level)
	case t.Mode == TopologySliceOnly && t.Slices[0].Size == 0:
		return fieldError(field+".topology.slices", "a topology of slices only needs a slice")
	case t.Mode == TopologyNone && t.Slices[0].Size > 0:
		return fieldError(field+".topology.slices", "expected none without a topology")
	}
	if t.Slices == [MaxSliceLayers]Slice{} {
		return nil
	}
	if err := validateSlices(field+".topology.slices", &t.Slices); err != nil {
		return err
	}

	// A single layer may end in a partial slice. Whether that is placed depends on the version of Kueue.
	switch size := t.Slices[0].Size; {
	case size > p.Count:
		return fieldError(field+".topology.slices[0].size", "%d: expected at most the %d pods", size, p.Count)
	case t.Slices[1].Size > 0 && p.Count%size != 0:
		return fieldError(field+".topology.slices[0].size", "%d: expected a divisor of the %d pods, since there are several layers", size, p.Count)
	}
	return nil
}

// validateSlices requires contiguous layers, each with a level and a size that divides the previous
// size. The order of levels is checked later, against the cluster.
func validateSlices(field string, layers *[MaxSliceLayers]Slice) error {
	for i, s := range layers {
		at := fmt.Sprintf("%s[%d]", field, i)
		switch {
		case s == Slice{}:
			continue
		case i > 0 && layers[i-1].Size == 0:
			return fieldError(at, "expected a layer before it")
		case s.Level == "":
			return fieldError(at+".level", "a slice names a level")
		case s.Size < 1 || s.Size > MaxPods:
			return fieldError(at+".size", "%d pods: expected 1 to %d", s.Size, MaxPods)
		case i > 0 && layers[i-1].Size%s.Size != 0:
			return fieldError(at+".size", "%d pods: expected a divisor of the %d of the layer before", s.Size, layers[i-1].Size)
		}
	}
	return nil
}

// validateGroups requires each group to be a one-pod leader and a worker PodSet. They are placed
// together, so their mode and level must match.
func validateGroups(sets []PodSet) error {
	for i := range sets {
		t := &sets[i].Topology
		if t.Group == "" {
			continue
		}
		field := fmt.Sprintf("podsets[%d].topology", i)
		other, members := -1, 0
		for k := range sets {
			if sets[k].Topology.Group == t.Group {
				members++
				if k != i {
					other = k
				}
			}
		}
		if members != 2 {
			return fieldError(field+".group", "%q has %d PodSets: expected a leader and its workers", t.Group, members)
		}
		if err := validatePair(field, &sets[i], &sets[other]); err != nil {
			return err
		}
	}
	return nil
}

func validatePair(field string, a, b *PodSet) error {
	leader := a
	if b.Count < a.Count {
		leader = b
	}
	switch {
	case leader.Count != 1:
		return fieldError(field+".group", "%q has PodSets of %d and %d pods: expected one of a single pod", a.Topology.Group, a.Count, b.Count)
	case a.Topology.Mode != b.Topology.Mode || a.Topology.Level != b.Topology.Level:
		return fieldError(field, "the PodSets of group %q request different topologies: expected the same", a.Topology.Group)
	case a.Node != "" || b.Node != "":
		return fieldError(field+".group", "%q: expected no PodSet that is pinned to a node", a.Topology.Group)
	}
	return nil
}
