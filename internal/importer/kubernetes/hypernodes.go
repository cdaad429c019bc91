package kubernetes

import (
	"cmp"
	"errors"
	"maps"
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
)

type hyperNodeObject struct {
	Spec struct {
		Tier     int32             `yaml:"tier" need:"yes" min:"0"`
		TierName string            `yaml:"tierName"`
		Members  []hyperNodeMember `yaml:"members"`
	} `yaml:"spec" need:"yes"`

	_ struct{} `quiet:"apiVersion kind metadata status"`
}

type hyperNodeMember struct {
	Type     string `yaml:"type" need:"yes" one:"Node HyperNode"`
	Selector struct {
		Exact *struct {
			Name string `yaml:"name" need:"yes"`
		} `yaml:"exactMatch"`
		Regex *struct {
			Pattern string `yaml:"pattern" need:"yes"`
		} `yaml:"regexMatch"`
		Labels *kube.LabelSelector `yaml:"labelMatch"`
	} `yaml:"selector" need:"yes"`
}

// vertex is a node or a HyperNode in the tree. Nodes have tier -1.
type vertex struct {
	name   string
	tier   int32
	labels map[string]string
	parent *vertex
}

// readHyperNodes turns each tier into a node label and a level, unless levels come from elsewhere.
func (im *importer) readHyperNodes() {
	if len(im.dump.Batch("HyperNode")) == 0 {
		return
	}
	if len(im.given)+len(im.dump.Topologies) > 0 {
		im.notModelled("HyperNodes: the levels are those that you named, or those of a Topology")
		return
	}
	nodes, tierNames := im.linkHyperNodes()
	tiers := slices.Sorted(maps.Keys(tierNames))
	for i, v := range nodes {
		for _, tier := range tiers { // a HyperNode also stands for the tiers that its parent skips
			if v.parent != nil && v.parent.tier == tier {
				v = v.parent
			}
			if v.tier >= 0 {
				put(&im.dump.Nodes[i].T.Metadata.Labels, podsets.TierLabel(tier), v.name)
			}
		}
	}
	taken := map[string]bool{"": true, "host": true}
	for _, tier := range slices.Backward(tiers) {
		name := nameOf(tierNames[tier])
		if taken[name] {
			name = nameOf(podsets.TierLabel(tier))
		}
		taken[name], im.given = true, append(im.given, LevelLabel{name, podsets.TierLabel(tier)})
	}
}

// linkHyperNodes returns a vertex for each node of the dump, and the name of each tier.
func (im *importer) linkHyperNodes() ([]*vertex, map[int32]string) {
	objects, tierNames := im.dump.Batch("HyperNode"), map[int32]string{}
	decoded, byType := make([]hyperNodeObject, len(objects)), map[string][]*vertex{}
	for i := range im.dump.Nodes {
		n := &im.dump.Nodes[i]
		byType["Node"] = append(byType["Node"],
			&vertex{name: n.Name, tier: -1, labels: n.T.Metadata.Labels})
	}
	for i, o := range objects {
		if !im.decode(o, &decoded[i]) {
			return nil, nil
		}
		spec := &decoded[i].Spec
		tierNames[spec.Tier] = cmp.Or(tierNames[spec.Tier], spec.TierName)
		byType["HyperNode"] = append(byType["HyperNode"], &vertex{name: o.Name, tier: spec.Tier})
	}
	for i, o := range objects {
		for k, m := range decoded[i].Spec.Members {
			p := kube.At("spec", "members", k)
			im.adopt(o, p, byType["HyperNode"][i], im.selectMembers(o, p.To("selector"), &m, byType[m.Type]))
		}
	}
	return byType["Node"], tierNames
}

func (im *importer) adopt(o *kube.Object, p kube.Path, parent *vertex, members []*vertex) {
	if len(members) == 0 {
		im.noticeName(notice.KindNotImported, "empty-hypernode-member", "member of a HyperNode matches nothing (in %s)",
			"members of HyperNodes match nothing (in %s)", o.Name)
	}
	for _, v := range members {
		switch {
		case v.tier >= parent.tier:
			im.report(o.Fail(p, "%q has tier %d: expected a member below tier %d", v.name, v.tier,
				parent.tier))
		case v.parent != nil && v.parent != parent:
			im.report(o.Fail(p, "%q is also a member of %q: expected one parent", v.name, v.parent.name))
		default:
			v.parent = parent
		}
	}
}

func (im *importer) selectMembers(o *kube.Object, p kube.Path, m *hyperNodeMember, all []*vertex) []*vertex {
	var matches func(*vertex) bool
	switch s := &m.Selector; {
	case s.Exact != nil && s.Regex == nil && s.Labels == nil:
		matches = func(v *vertex) bool { return v.name == s.Exact.Name }
	case s.Regex != nil && s.Exact == nil && s.Labels == nil:
		pattern, err := regexp.Compile(s.Regex.Pattern)
		if err != nil {
			im.report(o.Fail(p.To("regexMatch", "pattern"), "%q: expected a regular expression",
				s.Regex.Pattern))
			return nil
		}
		matches = func(v *vertex) bool { return pattern.MatchString(v.name) }
	case s.Labels != nil && s.Exact == nil && s.Regex == nil && m.Type == "Node":
		terms, err := o.Requirements(p.To("labelMatch"), s.Labels)
		if e, ok := errors.AsType[*kube.Error](err); ok {
			im.report(e)
			return nil
		}
		matches = func(v *vertex) bool { return topology.MatchAll(terms, v.labels) }
	default:
		im.report(o.Fail(p, "expected one of exactMatch, regexMatch and, for nodes, labelMatch"))
		return nil
	}
	return lists.Filter(all, matches)
}
