package workload

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

var topologyModes = []string{"required", "preferred", "unconstrained", "sliceOnly"}

// topologyRequest reads a topology request. One that names only a group leaves the rest to the
// policy.
func topologyRequest(p decode.Path, t *file.Topology, r *stage.Report) workloads.TopologyRequest {
	out := workloads.TopologyRequest{}
	if t == nil {
		return out
	}
	out.Group = t.Group
	setSlices(p.To("slices"), t, &out, r)
	given := []bool{t.Required != "", t.Preferred != "", t.Unconstrained, t.SliceOnly}
	if t.Group != "" && t.Slices == nil && !slices.Contains(given, true) {
		return out
	}
	switch kind, _ := r.OneOf(p, topologyModes, given...); kind {
	case "required":
		out.Mode, out.Level = workloads.TopologyRequired, t.Required
	case "preferred":
		out.Mode, out.Level = workloads.TopologyPreferred, t.Preferred
	case "unconstrained":
		out.Mode = workloads.TopologyUnconstrained
	case "sliceOnly":
		out.Mode = workloads.TopologySliceOnly
	}
	return out
}

func setSlices(p decode.Path, t *file.Topology, out *workloads.TopologyRequest, r *stage.Report) {
	switch {
	case t.Slices != nil && len(t.Slices) == 0:
		r.Fail(p, "the list is empty: expected at least one layer of slices")
	case len(t.Slices) > workloads.MaxSliceLayers:
		r.Fail(p, "%d layers: expected at most %d", len(t.Slices), workloads.MaxSliceLayers)
	default:
		for i, s := range t.Slices {
			out.Slices[i] = workloads.Slice{Level: s.Level, Size: s.Size}
		}
	}
}

// checkTopology checks the levels of a request against those of the cluster: slices are
// not above the level that all pods share, and each layer is below the one before.
func checkTopology(t *workloads.TopologyRequest, c *topology.Cluster) (problem string) {
	above, description := int32(-1), ""
	if t.Level != "" {
		if above = c.Level(t.Level); above < 0 {
			return clusters.UnknownLevel(t.Level, c)
		}
		above, description = above-1, t.Level // slices may be of the level itself
	}
	for i, s := range t.Slices {
		if s.Size == 0 {
			break
		}
		level := c.Level(s.Level)
		switch {
		case level < 0:
			return "slices: " + clusters.UnknownLevel(s.Level, c)
		case level <= above && i == 0:
			return fmt.Sprintf("slices of a %s are above the %s that all pods are to share", s.Level, description)
		case level <= above:
			return fmt.Sprintf("slices of a %s: expected a level below %s, the layer before", s.Level, description)
		}
		above, description = level, s.Level
	}
	return ""
}
