package quickstart

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/topology"
)

// labelNodes gives default nodes the labels that pods select, such as an instance type, and returns
// the assumption. If pods disagree on a label, no value is better than another and none is set.
func (s *Start) labelNodes(c *Changes) (assumed notice.List) {
	if given := s.file.Cluster.Synthetic; given == nil || given.Labels != nil {
		return nil
	}
	accepted, labels := s.selectedValues(), map[string]string{}
	for _, key := range slices.Sorted(maps.Keys(accepted)) {
		_, has := s.Config.Cluster.Nodes[0].Labels[key]
		if values := accepted[key]; len(values) > 0 && !has && key != "kubernetes.io/hostname" {
			labels[key] = values[0]
		}
	}
	if len(labels) == 0 {
		return nil
	}
	c.Set("--nodes", "cluster.synthetic.labels", tableprint.MustMarshal(labels))
	return notice.List{notice.Assumption("generated-labels", "all nodes have the labels that pods select: %s", text.Pairs(labels, ", "))}
}

// selectedValues returns, by node label, the values that every pod which requires one accepts.
func (s *Start) selectedValues() map[string][]string {
	accepted := map[string][]string{}
	narrow := func(list []topology.Requirement) {
		for _, r := range list {
			switch values, seen := accepted[r.Key]; {
			case r.Operator != topology.In:
			case seen:
				accepted[r.Key] = slices.DeleteFunc(values, func(v string) bool { return !slices.Contains(r.Values, v) })
			default:
				accepted[r.Key] = slices.Clone(r.Values)
			}
		}
	}
	for i := range s.Config.NumJobs() {
		for k := range s.Config.Template(i).PodSets {
			set := &s.Config.Template(i).PodSets[k]
			if narrow(set.NodeSelector); len(set.NodeAffinity.Required) > 0 {
				narrow(set.NodeAffinity.Required[0])
			}
		}
	}
	return accepted
}
