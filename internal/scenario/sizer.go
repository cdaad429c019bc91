package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

const withinField = "scale.within"

// A Sizer makes the cluster of a scenario larger or smaller, in the same way for every command.
type Sizer struct {
	listed int             // the nodes before scaling, and at least 1
	bought int             // the nodes of offers, which every size keeps
	kinds  []clusters.Kind // as in KindsByGPUs
	within string          // the value of scale.within for further nodes, or ""

	keepsOneRack bool
	rackHosts    int      // 0 unless the cluster is RACKSxNODESxGPUS
	larger       []string // see CutFrom
}

// Sizer returns the Sizer that keeps the size of the racks, unless the cluster has only one. Then 32x8 grows to 36x8.
func (s *Scenario) Sizer() Sizer {
	z := s.RackSizer()
	c := s.Config.Cluster
	if s.hasOneOpenRack() && topology.NVLinkDomain(&c.Nodes[0]) == "" && s.file.Scale.Within == "" {
		z.within = c.Levels[c.HostLevel()-1]
		z.keepsOneRack = true
	}
	return z
}

// KeepsOneRack reports whether all nodes share a rack at every size.
func (z Sizer) KeepsOneRack() bool { return z.keepsOneRack }

// RackSizer returns the Sizer that always puts further nodes into new racks.
func (s *Scenario) RackSizer() Sizer {
	z := Sizer{kinds: s.KindsByGPUs()}
	z.listed = max(1, lists.Sum(lists.Map(z.kinds, clusters.Kind.Listed)))
	if z.kinds != nil {
		z.bought = s.Nodes() - lists.Sum(z.today())
	}

	counts := file.Or(s.file.Cluster.Synthetic, file.Synthetic{}).Counts
	if counts["hosts"]*max(1, counts["racks"]) == z.listed && slices.Contains(s.Config.Cluster.Levels, "rack") {
		z.rackHosts = counts["hosts"]
	}

	// Each copy of a cluster has its own zone, so the copies of one rack would be in as many zones as racks.
	c := s.Config.Cluster
	aboveRack := c.HostLevel() - 2
	if aboveRack >= 0 && s.hasOneOpenRack() && hasOnlyRacks(s.file, c) {
		z.within = c.Levels[aboveRack]
	}
	z.within = cmp.Or(s.file.Scale.Within, z.within)
	return z
}

// CutFrom returns the Sizer that cuts each size from one cluster of the same racks, or from one large rack, with some nodes.
// Copies of a first guess would have other zones and names for each guess, and schedulers break ties by those.
func (z Sizer) CutFrom(ample int) Sizer {
	switch {
	case z.rackHosts == 0:
	case z.keepsOneRack:
		z.listed = ample
		z.larger = []string{"cluster.synthetic.hosts", strconv.Itoa(ample)}
	default:
		racks := (ample + z.rackHosts - 1) / z.rackHosts
		z.listed = racks * z.rackHosts
		z.larger = []string{"cluster.synthetic.racks", strconv.Itoa(racks)}
	}
	return z
}

// hasOneOpenRack reports whether the cluster lists one rack, which then says nothing about the size of racks. A rack in a dump
// or in a scenario's own list of nodes is a real one.
func (s *Scenario) hasOneOpenRack() bool {
	f := s.file
	isOfFlag := file.Or(f.Workload.Logged, file.Logged{}).PolicyFromFlag && !f.Cluster.Imported && !f.DescribesSlurm()
	return s.listedRacks == 1 && s.kinds != nil && (f.Cluster.Synthetic != nil || isOfFlag)
}

// racksOf counts the domains above the hosts. It is 0 for a cluster without such a level.
func racksOf(c *topology.Cluster) int {
	if c.HostLevel() == 0 {
		return 0
	}
	first, last := c.DomainsAt(c.HostLevel() - 1)
	return int(last - first)
}

// KindsByGPUs returns Kinds with the most GPUs first, which is the order in which they get further nodes.
func (s *Scenario) KindsByGPUs() []clusters.Kind {
	kinds := s.Kinds()
	slices.SortStableFunc(kinds, func(a, b clusters.Kind) int { return cmp.Compare(b.Nodes*b.GPUs, a.Nodes*a.GPUs) })
	return kinds
}

// NodesOf counts the nodes that a key of scale.nodes names. It reports false for an unknown key, and if the cluster has one GPU model.
func (s *Scenario) NodesOf(kind string) (nodes int, isKnown bool) {
	if kind == "" || len(s.Config.Cluster.Models) < 2 {
		return 0, false
	}
	named := clusters.KindsNamed(kind, s.Kinds())
	if len(named) != 1 {
		return 0, false
	}
	return named[0].Nodes, true
}

// To returns the pairs of a path and a value that give the cluster a number of nodes. Each kind of node keeps its share,
// whatever the order of the node list.
func (z Sizer) To(nodes int) []string {
	if z.keepsList(nodes) {
		factor := strconv.FormatFloat(float64(nodes-z.bought)/float64(z.listed), 'f', -1, 64)
		return slices.Concat(z.larger, []string{"scale.cluster", factor}, z.placing(nodes-z.bought > z.listed))
	}
	return z.ToKinds(z.divide(nodes))
}

// keepsList reports whether scale.cluster gives a size. It also has the error for a size above the limit.
func (z Sizer) keepsList(nodes int) bool {
	return len(z.kinds) <= 1 || nodes-z.bought == z.listed || nodes > limits.Nodes.Int()
}

// ToKinds is To for a number of nodes of each kind, by its name.
func (z Sizer) ToKinds(counts map[string]int) []string {
	grows := slices.ContainsFunc(z.kinds, func(k clusters.Kind) bool { return counts[k.Name] > k.Listed() })
	return slices.Concat(z.larger, []string{"scale.nodes", file.Block(counts)}, z.placing(grows))
}

func (z Sizer) placing(addsNodes bool) []string {
	if !addsNodes || z.within == "" {
		return nil
	}
	return []string{withinField, strconv.Quote(z.within)}
}

// today returns the nodes of each kind.
func (z Sizer) today() []int {
	return lists.Map(z.kinds, func(k clusters.Kind) int { return k.Nodes })
}

func (z Sizer) divide(nodes int) map[string]int {
	counts := map[string]int{}
	for i, count := range clusters.Divide(z.kinds, max(0, nodes-z.bought)) {
		counts[z.kinds[i].Name] = count
	}
	return counts
}

// Difference names the nodes that To adds or removes, as in "2 of h100 and 1 of v100". It is "" for a cluster of one kind.
func (z Sizer) Difference(nodes int) string {
	if z.keepsList(nodes) {
		return ""
	}

	counts := z.divide(nodes)
	var parts []string
	for _, k := range z.kinds {
		if more := counts[k.Name] - k.Nodes; more != 0 {
			parts = append(parts, fmt.Sprintf("%d %s", max(more, -more), k.Words()))
		}
	}
	return text.List(parts)
}

// Notes states the Difference of a size, if it has any.
func (z Sizer) Notes(nodes int) notice.List {
	difference := z.Difference(nodes)
	if difference == "" {
		return nil
	}

	verb := "adds"
	if nodes-z.bought < z.listed {
		verb = "removes"
	}
	return notice.List{notice.Warning(notice.ResizedKinds, "to keep today's mix of nodes, a cluster of %s %s %s", text.Count(nodes, "node"), verb, difference)}
}
