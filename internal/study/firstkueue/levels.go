package firstkueue

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// ofKubernetes matches the labels that Kubernetes itself reads, as it reads the zone for volumes and for the routes of services.
// No node may get a made-up value for those.
var ofKubernetes = regexp.MustCompile(`^([^/]*\.)?(kubernetes|k8s)\.io/`)

// wantedLevels returns the levels above the host that the jobs ask for. Kueue admits no job to a Topology without its level.
func (d *Design) wantedLevels(s *scenario.Scenario) (wanted []string) {
	above := s.Config.Cluster.Levels[:s.Config.Cluster.HostLevel()]
	for j := range s.Config.DistinctTemplates() {
		for _, set := range j.PodSets {
			if slices.Contains(above, set.Topology.Level) {
				wanted = lists.AppendNew(wanted, set.Topology.Level)
			}
		}
	}
	if d.Locality {
		wanted = append(wanted, above[len(above)-1])
	}
	return wanted
}

// addLevels gives the Topology the levels of the cluster, if the jobs ask for any.
func (d *Design) addLevels(s *scenario.Scenario) {
	wanted := d.wantedLevels(s)
	if wanted == nil {
		return
	}

	c := s.Config.Cluster
	labels, _ := s.LevelLabels()
	for k, name := range c.Levels[:c.HostLevel()] {
		hasLabel := func(n topology.Node) bool { return n.Labels[labels[k]] != "" }
		lacking := lists.Find(c.Nodes, func(n *topology.Node) bool { return !hasLabel(*n) })
		switch {
		case !slices.ContainsFunc(c.Nodes, hasLabel):
			d.Levels = append(d.Levels, Level{Name: name, Label: file.MadeUpLabelPrefix + name, IsMadeUp: true})
		case lacking == nil || !ofKubernetes.MatchString(labels[k]):
			d.Levels = append(d.Levels, Level{Name: name, Label: labels[k]})
		case slices.Contains(wanted, name):
			d.lacksLevel = fmt.Sprintf("the node %s lacks the label %s, for which the jobs would ask, so Kueue would not use that node", lacking.Name, labels[k])
		}
	}

	// As in the replay of today, a node without a label is alone in its domain.
	f := s.Parsed()
	for _, n := range f.Cluster.Nodes {
		own := lists.Merged(f.Cluster.LabelSets[n.LabelSet], n.Labels)
		missing := map[string]string{}
		for _, level := range d.Levels {
			if own[level.Label] == "" && own[hostnameLabel] != "" {
				missing[level.Label] = own[hostnameLabel]
			}
		}
		if len(missing) > 0 {
			d.Unlabelled = append(d.Unlabelled, NodeLabels{n.Name, missing})
		}
	}
}
