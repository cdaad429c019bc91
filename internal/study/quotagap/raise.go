package quotagap

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
)

// A Raise has the amounts of one limit that rise.
type Raise struct {
	Name    string   // as the user knows the limit
	Amounts []Raised // those of one owner, with the GPUs first if they rise

	depth int // below the topmost limits
}

// A Raised is one amount before and after a raise, in milli-GPU, milli-CPU, bytes or pieces.
type Raised struct {
	Place
	Today, To int64 // as the cluster has them

	held int64 // the part of both that services hold, and that the scenario leaves out
}

// divide lets some limits with one parent cover more milli-GPU, in the proportions that the cluster gives them, and sets their
// factors. A limit without GPUs of its own rises at least by the factor of that parent.
func divide(active []*limit, more int64, ofParent float64) {
	// The whole GPUs go by the names, so that the order of a dump does not decide who gets the last one.
	slices.SortFunc(active, func(a, b *limit) int { return cmp.Compare(a.name, b.name) })
	gpus, total := max(0, more/topology.Milli), coveredWithServices(active)
	var passed, given int64 // rounding the running total makes the parts add up
	for _, l := range active {
		passed = min(passed+l.coversWithServices(), unlimited)
		own := (gpus*passed+total/2)/total - given
		given += own

		target := l.covers() + own*topology.Milli
		l.factor = max(1, float64(target+l.held)/float64(l.own+l.held))
		if l.stated(GPU) == nil {
			l.factor = max(l.factor, ofParent)
		}
		divide(lists.Filter(l.children, (*limit).isActive), target-l.below, l.factor)
	}
}

// A raiser turns the factors of one layer into amounts.
type raiser struct {
	cluster *topology.Cluster
	nodes   *sharedNodes // of all parts
	limits  []*limit     // all of the layer
	raises  []Raise
}

// raise multiplies all resources of some limits with one parent, as far as the nodes of their part have them. The idle ones stay.
// above has the amounts of the queues above them, by resource, since Volcano and YuniKorn refuse a child that exceeds those.
func (r *raiser) raise(siblings []*limit, part *sharedNodes, depth int, above map[string]int64) {
	for _, l := range lists.Filter(siblings, (*limit).isActive) {
		raise, ceilings := Raise{Name: l.name, depth: depth}, maps.Clone(above)
		for _, a := range l.amounts {
			to := r.raised(a, l, siblings, part)
			if ceiling, has := above[a.Resource]; has {
				to = min(to, ceiling)
			}
			if a.Kind == OfEntry {
				ceilings[a.Resource] = max(to, a.n)
			}
			if to > a.n && !r.has(a.Place) {
				raise.Amounts = append(raise.Amounts, Raised{Place: a.Place, Today: a.held + a.n, To: a.held + to, held: a.held})
			}
		}
		if raise.Amounts != nil {
			r.raises = append(r.raises, raise)
		}
		r.raise(l.children, part, depth+1, ceilings)
	}
}

// raised multiplies an amount, as the cluster has it, by the factor of its limit, and returns what the services leave of that. If all
// rivals would then exceed the nodes, each gets the same share of its rise.
func (r *raiser) raised(a amount, l *limit, rivals []*limit, nodes *sharedNodes) int64 {
	if a.group != nil { // it serves the GPUs of every flavor
		rivals, nodes = r.limits, r.nodes.within(r.cluster, a.group)
	}

	var stated, wanted float64
	counted := map[Place]bool{}
	for _, rival := range rivals {
		for _, other := range rival.amounts {
			competes := other.Resource == a.Resource && other.Borrows == a.Borrows
			if !competes || counted[other.Place] || !nodes.hasNodeOf(r.cluster, cmp.Or(other.group, rival.flavor)) {
				continue
			}
			counted[other.Place] = true
			n := other.n
			if a.Resource == GPU { // its children may leave it less
				n = min(n, rival.below)
			}
			stated += float64(n)
			wanted += float64(float64(n+other.held) * (r.factorOf(other, rival) - 1))
		}
		if a.Resource == GPU && rival.stated(GPU) == nil && !rival.isActive() {
			stated += float64(rival.covers())
		}
	}

	room := float64(nodes.capacity(r.cluster, a.Resource)) - stated
	granted := min(1, max(0, room)/max(1, wanted))
	rise := float64(a.n+a.held) * (r.factorOf(a, l) - 1) * granted

	const rounding = 1e-6
	unit := unitOf(a.Resource)
	most := nodes.within(r.cluster, cmp.Or(a.group, l.flavor)).capacity(r.cluster, a.Resource)
	return min(int64((float64(a.n)+rise)/float64(unit)+rounding), most/unit) * unit
}

// factorOf is that of the limit. For an amount that the flavors of a queue share, it is that of all their GPUs together.
func (r *raiser) factorOf(a amount, l *limit) float64 {
	if a.group == nil {
		return max(1, l.factor)
	}
	var today, raised float64
	for _, flavor := range r.limits {
		if slices.Contains(flavor.amounts, a) {
			today += float64(flavor.coversWithServices())
			raised += float64(float64(flavor.coversWithServices()) * max(1, flavor.factor))
		}
	}
	return max(1, raised/max(1, today))
}

func (r *raiser) has(place Place) bool {
	return slices.ContainsFunc(r.raises, func(raise Raise) bool {
		return slices.ContainsFunc(raise.Amounts, func(a Raised) bool { return a.Place == place })
	})
}

const gibibyte = 1 << 30

// unitOf is the step in which a resource rises.
func unitOf(resource string) int64 {
	switch resource {
	case GPU, CPU:
		return topology.Milli
	case Memory:
		return gibibyte
	}
	return 1
}

// Quantity writes an amount of the resource as Kubernetes and a scenario take it.
func (p Place) Quantity(n int64) string {
	switch {
	case p.Resource == GPU, p.Resource == CPU:
		return strconv.FormatFloat(float64(n)/topology.Milli, 'f', -1, 64)
	case p.Resource == Memory && n%gibibyte == 0:
		return strconv.FormatInt(n/gibibyte, 10) + "Gi"
	}
	return strconv.FormatInt(n, 10)
}

// Amounts lists those of all Raises, in their order.
func (g *Gap) Amounts() (all []Raised) {
	for _, raise := range g.Raises {
		all = append(all, raise.Amounts...)
	}
	return all
}

// RemainsIn reports whether the first policy of a changed scenario still enforces each limit of the Raises.
func (g *Gap) RemainsIn(changed *scenario.Scenario) bool {
	enforced := map[Place]bool{}
	for _, limits := range layersOf(changed) {
		for _, l := range allOf(limits.limits) {
			for _, a := range l.amounts {
				enforced[a.Place] = true
			}
		}
	}
	return !slices.ContainsFunc(g.Amounts(), func(a Raised) bool { return !enforced[a.Place] })
}

// Pairs returns the paths and values that make the Raises in a file with only the one policy, for record.Sets.
func (g *Gap) Pairs() (pairs []string) {
	for _, a := range g.Amounts() {
		pairs = append(pairs, a.Path, a.Quantity(a.To-a.held))
	}
	return pairs
}

// This file puts the owned GPUs that have no quota before a purchase. Package quotagap finds them.

// RaiseHelps reports whether the Raises of a Gap shorten the waits by themselves, given the delays before and after them. If
// they do not, the jobs wait for something else, and higher quotas would only give GPUs away.
func RaiseHelps(before, after metrics.Delays) bool {
	if after.UndoneGPUHours != before.UndoneGPUHours { // the delays are then those of different jobs
		return after.UndoneGPUHours < before.UndoneGPUHours
	}
	return after.MeanSeconds() < before.MeanSeconds() && ranking.FarApart(before.MeanSeconds(), after.MeanSeconds())
}
