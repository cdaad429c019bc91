package scenario

import (
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// withMissingLevels tells each flavor with a Topology which levels only the Topologies of other flavors have. Kueue passes over
// a flavor that lacks the level for which a job asks. levelOf is cluster.levelLabels.
func withMissingLevels(flavors []topology.Flavor, levelOf map[string]string) []topology.Flavor {
	levelsOf := func(f topology.Flavor) []string {
		return lists.Map(f.TopologyLabels, func(label string) string { return levelOf[label] })
	}
	named := map[string]bool{}
	for _, f := range flavors {
		for _, level := range levelsOf(f) {
			named[level] = true
		}
	}
	delete(named, "")     // a label that is no level
	delete(named, "host") // no Topology lists the hostname here

	flavors = slices.Clone(flavors)
	for i, f := range flavors {
		if f.TopologyName != "" {
			own := levelsOf(f)
			flavors[i].MissingLevels = lists.Filter(slices.Sorted(maps.Keys(named)), func(level string) bool { return !slices.Contains(own, level) })
		}
	}
	return flavors
}

// LevelLabels returns the node label of each level above the host, and whether all are known. A level without one has its own name.
func (s *Scenario) LevelLabels() (labels []string, areKnown bool) {
	c, given := s.Config.Cluster, s.file.Cluster.LevelLabels
	names := slices.Sorted(maps.Keys(given))
	areKnown = true
	for _, level := range c.Levels[:c.HostLevel()] {
		at := slices.IndexFunc(names, func(label string) bool {
			return given[label] == level && !strings.HasPrefix(label, file.MadeUpLabelPrefix)
		})
		if at < 0 {
			labels, areKnown = append(labels, level), false
			continue
		}
		labels = append(labels, names[at])
	}
	return labels, areKnown
}
