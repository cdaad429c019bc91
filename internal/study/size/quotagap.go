package size

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file decides, for all commands alike, whether a site owns GPUs that no quota covers, and which quotas would cover them.

// A QuotaGap is owned GPUs that the jobs could use if their quotas were higher.
type QuotaGap struct {
	QuotaGPUs, UsableGPUs float64 // of those parts of the cluster that have a gap

	// Raises has the quotas that close the gap, by name. It is nil if no answer may advise that.
	Raises []QuotaRaise
}

// A QuotaRaise is a RaisedQuota with its place in the scenario.
type QuotaRaise struct {
	RaisedQuota
	QuotaPlace
}

// A sharedNodes is some nodes with all the grants whose jobs use them.
type sharedNodes struct {
	nodes  map[int32]bool
	grants []grant
	// isUneven says that the jobs of some grant cannot use all of the nodes.
	isUneven bool
}

// QuotaGapOf returns nil if the quotas of a scenario cover all GPUs that their jobs can use, under its first policy.
func QuotaGapOf(s *scenario.Scenario) *QuotaGap {
	c := s.Config
	changesQuotas := slices.ContainsFunc(c.Calendar, func(e sim.CalendarEntry) bool { return e.Do == sim.DoSetQuota })
	if changesQuotas || len(rental.PoolsOf(c)) > 0 {
		return nil
	}

	// 1. List the quotas. Most sites have none, or as much as they have GPUs, and need no further look.
	grants := grantsOf(s)
	owned := scenario.InService(c).Total()[topology.GPU]
	growth := quotaGrowth(s, owned)
	var stated int64
	for i := range grants {
		if grants[i].Kind != OfEntry || hardware.Of(c).LimitGrowth != nil { // those of a written scenario stay
			grants[i].milli = int64(math.Round(float64(grants[i].milli) * growth))
		}
		stated += grants[i].milli
	}
	if stated == 0 || stated >= owned {
		return nil
	}

	// 2. Divide the nodes among the quotas whose jobs can use them. A quota without jobs may be that of a team which the log lacks,
	// so it keeps its GPUs on all nodes that it could be meant for.
	parts, idle := divideNodes(c, grants)

	// 3. Higher quotas are advice only if the site has stated today's, for the nodes that it has and keeps, and lets them
	// change. A quota that is inferred from a log says nothing about the teams that the log lacks. A ResourceQuota that is
	// not modelled may be the share of such a team, or may refuse the pods that a higher quota admits.
	mustStay := s.Parsed().Scale.Quotas == "fixed"
	hasFurtherLimits := file.Or(s.Parsed().Seen, file.Seen{}).GPUResourceQuota
	mayRaise := hasStatedQuotas(s) && !mustStay && !hasFurtherLimits && growth == 1 && !scenario.DeliversOrRetires(c)

	gap := &QuotaGap{}
	for _, part := range parts {
		usable, covered := part.measure(c.Cluster, idle)
		if usable-covered < topology.Milli {
			continue
		}
		gap.QuotaGPUs += inGPUs(covered)
		gap.UsableGPUs += inGPUs(usable)

		// 4. Quotas with less than half of the GPUs are a site's share of a cluster, and no oversight. Kueue would admit jobs to a
		// quota that has grown by nodes which they cannot use.
		if mayRaise && 2*covered >= usable && !part.isUneven {
			gap.Raises = append(gap.Raises, part.raise(usable-covered)...)
		}
	}

	if gap.UsableGPUs == 0 {
		return nil
	}
	slices.SortFunc(gap.Raises, func(a, b QuotaRaise) int { return cmp.Compare(a.Queue, b.Queue) })
	return gap
}

func inGPUs(milli int64) float64 { return float64(milli) / topology.Milli }

// quotaGrowth returns the factor between the quotas in force and those that the file states.
func quotaGrowth(s *scenario.Scenario, ownedMilli int64) float64 {
	scale := s.Parsed().Scale
	isResized := cmp.Or(scale.Cluster, 1) != 1 || scale.Nodes != nil || scale.BaseGPUs != 0
	base := cmp.Or(scale.BaseGPUs*topology.Milli, s.ListedGPUs())
	if !scale.GrowsQuotas() || !isResized || base == 0 {
		return 1
	}
	return float64(ownedMilli) / float64(base)
}

func hasStatedQuotas(s *scenario.Scenario) bool {
	inferred := s.Parsed().Facts.Inferred()
	return inferred.Quotas == "" && inferred.Pools == "" && !s.Assumptions.Has(notice.GuessedQuotas)
}

// divideNodes joins the grants whose jobs share nodes. idle has the limited grants that are fixed, or have no jobs with GPUs.
func divideNodes(c *sim.Config, grants []grant) (parts []*sharedNodes, idle []grant) {
	finder := needs.NewFinder(c.Site(), needs.InLog)
	open := openNodes(c)
	jobs := lists.Filter(slices.Collect(c.DistinctTemplates()), func(j *workloads.Job) bool { return j.TotalGPUs() > 0 })

	for _, g := range grants {
		own := lists.Filter(jobs, g.holds)
		isBan := g.milli == 0 && !g.isUnlimited
		if own == nil || g.isFixed || isBan {
			idle = append(idle, g)
			continue
		}

		joined := &sharedNodes{nodes: usableNodes(c.Cluster, finder, g.flavor, own, open), grants: []grant{g}}
		var apart []*sharedNodes
		for _, part := range parts {
			if part.overlaps(joined) {
				joined.join(part)
			} else {
				apart = append(apart, part)
			}
		}
		parts = append(apart, joined)
	}
	return parts, idle
}

// openNodes reports for each node whether it is in service, is never reserved, and offers whole GPUs alone.
func openNodes(c *sim.Config) []bool {
	service := scenario.InService(c)
	open := make([]bool, len(c.Cluster.Nodes))
	for i := range open {
		open[i] = service.Has(int32(i)) && needs.SlicesOf(&c.Cluster.Nodes[i]) == nil
	}

	var reserved []int32
	for _, entry := range c.Calendar {
		if entry.Do == sim.DoReserve {
			reserved = append(reserved, entry.Nodes...)
		}
	}
	if c.Slurm != nil {
		for _, reservation := range c.Slurm.Reservations {
			reserved = append(reserved, reservation.Nodes...)
		}
	}
	for _, node := range reserved {
		open[node] = false
	}
	return open
}

// usableNodes returns the open nodes of a flavor that some of the jobs can use. A tainted one counts only if all of them tolerate
// its taints, as they do the taint that many sites put on every GPU node.
func usableNodes(cluster *topology.Cluster, finder *needs.Finder, flavor *topology.Flavor, jobs []*workloads.Job, open []bool) map[int32]bool {
	sets := map[*needs.NodeSet]bool{}
	byTolerations := map[string]*workloads.PodSet{}
	for _, j := range jobs {
		sets[finder.NodesOf(j)] = true
		for i := range j.PodSets {
			if pods := &j.PodSets[i]; pods.Request[topology.GPU] > 0 {
				byTolerations[fmt.Sprint(pods.Tolerated())] = pods
			}
		}
	}

	admitsAll := func(n *topology.Node) bool {
		for _, pods := range byTolerations {
			if !needs.EntersThrough(flavor, pods, n) {
				return false
			}
		}
		return true
	}
	usable := map[int32]bool{}
	for set := range sets {
		for _, node := range set.Nodes {
			if open[node] && !usable[node] && admitsAll(&cluster.Nodes[node]) {
				usable[node] = true
			}
		}
	}
	return usable
}

func (p *sharedNodes) overlaps(other *sharedNodes) bool {
	for node := range other.nodes {
		if p.nodes[node] {
			return true
		}
	}
	return false
}

func (p *sharedNodes) join(other *sharedNodes) {
	p.isUneven = p.isUneven || other.isUneven || !maps.Equal(p.nodes, other.nodes)
	p.grants = append(p.grants, other.grants...)
	maps.Copy(p.nodes, other.nodes)
}

// measure returns the milli-GPU of the nodes, and how many of those the quotas cover.
func (p *sharedNodes) measure(cluster *topology.Cluster, idle []grant) (usable, covered int64) {
	for node := range p.nodes {
		usable += cluster.Nodes[node].Allocatable[topology.GPU]
	}

	for _, g := range p.grants {
		if g.isUnlimited {
			return usable, usable
		}
		covered += g.milli
	}
	for _, g := range idle {
		if p.hasNodeOf(cluster, g.flavor) {
			covered += g.milli
		}
	}
	return usable, covered
}

func (p *sharedNodes) hasNodeOf(cluster *topology.Cluster, flavor *topology.Flavor) bool {
	for node := range p.nodes {
		if flavor.Has(&cluster.Nodes[node]) {
			return true
		}
	}
	return false
}

// raise divides the whole GPUs of some milli-GPU among the grants, in the proportions of their quotas. It goes by their names, so
// that the order of a dump does not decide who gets the last GPU.
func (p *sharedNodes) raise(milli int64) (raises []QuotaRaise) {
	slices.SortFunc(p.grants, func(a, b grant) int { return cmp.Compare(a.name, b.name) })
	total := lists.Sum(lists.Map(p.grants, func(g grant) int64 { return g.milli }))
	gpus := milli / topology.Milli

	var passed, given int64 // rounding the running total makes the parts add up
	for _, g := range p.grants {
		passed += g.milli
		own := (gpus*passed+total/2)/total - given
		given += own
		if own > 0 {
			raises = append(raises, QuotaRaise{RaisedQuota{g.name, inGPUs(g.milli), inGPUs(g.milli) + float64(own)}, g.QuotaPlace})
		}
	}
	return raises
}

// RemainsIn reports whether the first policy of a changed scenario still enforces each quota of the Raises.
func (g *QuotaGap) RemainsIn(changed *scenario.Scenario) bool {
	places := lists.Map(grantsOf(changed), func(g grant) QuotaPlace { return g.QuotaPlace })
	return !slices.ContainsFunc(g.Raises, func(r QuotaRaise) bool { return !slices.Contains(places, r.QuotaPlace) })
}

// Pairs returns the paths and values that make the Raises in a file with only the one policy, for record.Sets.
func (g *QuotaGap) Pairs() (pairs []string) {
	for _, raise := range g.Raises {
		pairs = append(pairs, raise.Path, strconv.FormatFloat(raise.GPUs, 'f', -1, 64))
	}
	return pairs
}

func (g *QuotaGap) raised() []RaisedQuota {
	return lists.Map(g.Raises, func(r QuotaRaise) RaisedQuota { return r.RaisedQuota })
}

// Action words the Raises as an imperative clause.
func (g *QuotaGap) Action() string {
	const mostNamed = 3
	if len(g.Raises) > mostNamed {
		return fmt.Sprintf("raise %s to cover the cluster", text.Count(len(g.Raises), "GPU quota"))
	}
	return "raise " + quotasInWords(g.raised())
}
