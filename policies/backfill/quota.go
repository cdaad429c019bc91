package backfill

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/policies/internal/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// limit is a queue's quota for one resource over all flavors, with what it may borrow. It acts as
// a GrpTRES limit: a job above it neither starts nor reserves.
type limit struct {
	resource int
	flavors  []quota.FR
	most     int64
	binds    bool // it is less than the cluster
}

// queueLimits returns the limits by queue.
func queueLimits(v sim.View) [][]limit {
	tree, capacity := v.Quota(), v.Cluster().Capacity()
	totals := capacity[:]
	for _, name := range tree.Extended() {
		var sum int64
		for n := range v.Cluster().Nodes {
			sum += v.Cluster().Nodes[n].Extended[name]
		}
		totals = append(totals, sum)
	}
	limits := make([][]limit, tree.Len())
	for q := range int32(tree.Len()) {
		for _, g := range tree.Groups(q) {
			for r, total := range totals {
				if !covers(v, &g, r) {
					continue
				}
				l := limit{resource: r}
				for _, f := range g.Flavors {
					l.flavors = append(l.flavors, tree.Of(f.Flavor, r))
					l.most += tree.Potential(q, tree.Of(f.Flavor, r))
				}
				l.binds = l.most < total || total == 0
				limits[q] = append(limits[q], l)
			}
		}
	}
	return limits
}

func covers(v sim.View, g *quota.Group, resource int) bool {
	if resource < quota.Resources {
		return g.Covers[resource] && !v.QuotaCheck().Excluded[resource]
	}
	return g.CoversExtended(v.Quota().Extended()[resource-quota.Resources])
}

// charge returns how much of the limit a job needs.
func (l *limit) charge(v sim.View, j int32) (sum int64) {
	first, end := v.SetsOf(j)
	for set := first; set < end; set++ {
		if c := v.Template(j).PodSets[set-first].Charged(); l.resource < quota.Resources {
			sum += int64(v.Count(set)) * c.Request[l.resource]
		} else {
			sum += int64(v.Count(set)) * c.Extended[v.Quota().Extended()[l.resource-quota.Resources]]
		}
	}
	return sum
}

func (a *admitter) hasQuota(v sim.View, j int32) bool {
	q := v.Queue(j)
	for i := range a.limits[q] {
		if l := &a.limits[q][i]; l.binds {
			left := l.charge(v, j)
			for _, fr := range l.flavors {
				left -= v.Quota().Available(q, fr)
			}
			if left > 0 {
				return false
			}
		}
	}
	return true
}

// usage spreads a job's request over the flavors of its queue, in their order.
func (a *admitter) usage(v sim.View, j int32) []quota.Item {
	items := make([]quota.Item, 0, len(a.limits[v.Queue(j)]))
	for _, l := range a.limits[v.Queue(j)] {
		left := l.charge(v, j)
		for i, fr := range l.flavors {
			amount := left
			if i < len(l.flavors)-1 {
				amount = min(left, v.Quota().Available(v.Queue(j), fr))
			}
			if amount > 0 {
				items, left = append(items, quota.Item{FR: fr, Amount: amount}), left-amount
			}
		}
	}
	return items
}

// CanEver implements sim.Admitter.
func (a *admitter) CanEver(v sim.View, j int32) bool { return a.Diagnose(v, j) == "" }

// Diagnose says why a job can never start, for the engine's verdict, or returns "".
func (a *admitter) Diagnose(v sim.View, j int32) string {
	if v.Stopped(j) {
		return "its queue " + v.Template(j).Queue + " is stopped"
	}
	for _, l := range a.limits[v.Queue(j)] {
		if need := l.charge(v, j); need > l.most {
			return obstacle.Quota(v, j, l.resource, need, l.most)
		}
	}
	first, _ := v.SetsOf(j)
	a.sets = a.podSets(v, j, a.sets[:0])
	for _, s := range a.sets {
		room := v.Total(sim.Empty, s.shape)
		if s.pinned >= 0 {
			room = min(room, int64(v.Fitting(sim.Empty, first+s.index, s.pinned)))
		}
		if room < int64(s.count) {
			return fmt.Sprintf("Slurm allocates %s at once, and the nodes that it may use have room for %d",
				text.Count(int(s.count), "pod"), room)
		}
		if s.required >= 0 && v.Index(sim.Empty).Smallest(s.shape, s.required, s.count) < 0 {
			return obstacle.Domain(v, s.shape, v.PodRequest(first + s.index)[topology.GPU], s.count, s.required)
		}
	}
	return ""
}
