package kubernetes

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/topology"
)

// Kueue places each flavor by its own Topology, while a scenario has one tree of levels. That tree therefore has the levels of all
// Topologies, and a level does not divide the nodes of a Topology that lacks it.

// A layout is a Topology that the cluster uses.
type layout struct {
	*kube.Item[kube.Topology]
	flavors []topology.Flavor // that name it, with only their labels
	labels  []string          // of its levels above the host, outermost first

	// foreign has the labels of other layouts that its nodes lack, or that would split its own domains.
	foreign []string
}

// readLayouts finds the Topologies that flavors name, or else the first by name. The one with the most flavors comes first.
func (im *importer) readLayouts() {
	var all []*layout
	for i := range im.dump.Topologies {
		all = append(all, im.layoutOf(&im.dump.Topologies[i]))
	}
	slices.SortFunc(all, func(a, b *layout) int { return cmp.Or(len(b.flavors)-len(a.flavors), cmp.Compare(a.Name, b.Name)) })

	im.layouts = lists.Filter(all, func(l *layout) bool { return l.flavors != nil })
	if im.layouts == nil && all != nil {
		im.layouts = all[:1]
	}
	if len(all) > len(im.layouts) && len(im.given) == 0 {
		used := lists.Map(im.layouts, func(l *layout) string { return l.Name })
		im.assume("there are %d Topologies: the cluster uses the levels of %s", len(all), text.List(used))
	}
}

func (im *importer) layoutOf(t *kube.Item[kube.Topology]) *layout {
	l := &layout{Item: t}
	for i := range im.dump.Flavors {
		spec := &im.dump.Flavors[i].T.Spec
		if spec.TopologyName == t.Name {
			l.flavors = append(l.flavors, topology.Flavor{Labels: spec.NodeLabels})
		}
	}
	for _, level := range t.T.Spec.Levels {
		if level.NodeLabel != hostname {
			l.labels = append(l.labels, level.NodeLabel)
		}
	}
	return l
}

func (l *layout) selects(labels map[string]string) bool {
	return slices.ContainsFunc(l.flavors, func(f topology.Flavor) bool { return f.Has(&topology.Node{Labels: labels}) })
}

// levelsOfLayouts returns the levels of all layouts, outermost first, and finds the foreign labels of each.
func (im *importer) levelsOfLayouts() []LevelLabel {
	for _, l := range im.layouts {
		l.labels = im.withoutHostLabel(l.labels)
	}
	nodes := lists.Map(im.dump.Nodes, func(n kube.Item[kube.Node]) map[string]string { return im.dump.NodeLabels(&n) })
	labels := mergeLabels(im.layouts, nodes)

	for _, l := range im.layouts {
		own := lists.Filter(nodes, func(n map[string]string) bool { return l.selects(n) })
		l.foreign = foreignLabels(l.labels, labels, own)
	}
	return lists.Map(labels, func(label string) LevelLabel { return LevelLabel{im.levels[label], label} })
}

// mergeLabels orders the labels of some layouts so that each keeps its own order. Where they leave a choice, the label with fewer
// domains is the outer one. nodes has the labels of each node.
func mergeLabels(layouts []*layout, nodes []map[string]string) (merged []string) {
	domains := func(label string) int {
		labelled := lists.Filter(nodes, func(n map[string]string) bool { return n[label] != "" })
		return len(lists.GroupBy(labelled, func(n map[string]string) string { return n[label] }))
	}
	left := lists.Distinct(slices.Concat(lists.Map(layouts, func(l *layout) []string { return l.labels })...))
	slices.SortFunc(left, func(a, b string) int { return cmp.Or(domains(a)-domains(b), cmp.Compare(a, b)) })

	isLeft := func(label string) bool { return slices.Contains(left, label) }
	isOutermost := func(label string) bool {
		return !slices.ContainsFunc(layouts, func(l *layout) bool {
			above := l.labels[:max(0, slices.Index(l.labels, label))]
			return slices.ContainsFunc(above, isLeft)
		})
	}
	for len(left) > 0 {
		next := max(0, slices.IndexFunc(left, isOutermost)) // there is none if two layouts contradict each other
		merged = append(merged, left[next])
		left = slices.Delete(left, next, next+1)
	}
	return merged
}

// foreignLabels returns those of all labels that cannot be a level for the nodes of a layout with its own labels. Any other
// one describes the real network, and so is kept.
func foreignLabels(own, all []string, nodes []map[string]string) (foreign []string) {
	domains := func(labels []string) int {
		return len(lists.GroupBy(nodes, func(n map[string]string) string {
			return text.List(lists.Map(labels, func(label string) string { return n[label] }))
		}))
	}
	for i, label := range all {
		if slices.Contains(own, label) {
			continue
		}
		isMissing := slices.ContainsFunc(nodes, func(n map[string]string) bool { return n[label] == "" })

		splits := false
		below := slices.IndexFunc(own, func(other string) bool { return slices.Index(all, other) > i })
		if below >= 0 {
			path := slices.Clip(own[:below+1])
			splits = domains(append(path, label)) > domains(path)
		}
		if isMissing || splits {
			foreign = append(foreign, label)
		}
	}
	return foreign
}

// isForeign reports whether a level is none for a node with some labels. A node outside all flavors follows the first layout.
func (im *importer) isForeign(label string, node map[string]string) bool {
	if len(im.layouts) < 2 || len(im.given) > 0 {
		return false
	}

	own := lists.Filter(im.layouts, func(l *layout) bool { return l.selects(node) })
	if own == nil {
		return !slices.Contains(im.layouts[0].labels, label) && node[label] == ""
	}
	return !slices.ContainsFunc(own, func(l *layout) bool { return !slices.Contains(l.foreign, label) })
}

// leafLevel returns the lowest level at which a layout ends, since the policy has one leaf for all flavors.
func (im *importer) leafLevel() string {
	if len(im.given) > 0 {
		return "host"
	}

	levels := im.file.Cluster.Levels
	leaves := lists.Map(im.layouts, func(l *layout) int {
		last := l.T.Spec.Levels[len(l.T.Spec.Levels)-1]
		return slices.Index(levels, im.levels[last.NodeLabel])
	})

	lowest := slices.Max(leaves)
	for i, l := range im.layouts {
		if leaves[i] < lowest {
			im.notModelled("that the Topology %s ends at %s: Kueue assigns its pods down to %s here, as those of the others", l.Name, levels[leaves[i]], levels[lowest])
		}
	}
	return levels[lowest]
}

// lowestLevelOf returns the level above the host that a job of a flavor can ask for, or the host if there is none.
func (im *importer) lowestLevelOf(topologyLabels []string) string {
	for _, label := range slices.Backward(im.labels) {
		isOfOther := slices.ContainsFunc(im.layouts, func(l *layout) bool { return slices.Contains(l.labels, label) })
		if slices.Contains(topologyLabels, label) || !isOfOther {
			return im.levels[label]
		}
	}
	return "host"
}
