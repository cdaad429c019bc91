package quotagap

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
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
	Today, To int64
}

// A raiser raises the limits of one part of the cluster.
type raiser struct {
	cluster *topology.Cluster
	part    *sharedNodes
	depth   int
	raises  []Raise
}

// share lets some limits with one parent cover more milli-GPU, in the proportions of what they cover. The idle ones beside them
// stay. A limit without GPUs of its own rises at least by the factor of that parent.
func (r *raiser) share(active, idle []*limit, more int64, ofParent float64) {
	// 1. Divide the whole GPUs. That goes by the names, so that the order of a dump does not decide who gets the last one.
	slices.SortFunc(active, func(a, b *limit) int { return cmp.Compare(a.name, b.name) })
	gpus, total := max(0, more/topology.Milli), coveredBy(active)
	targets, factors := map[*limit]int64{}, map[*limit]float64{}
	var passed, given int64 // rounding the running total makes the parts add up
	for _, l := range active {
		passed = min(passed+l.covers(), unlimited)
		own := (gpus*passed+total/2)/total - given
		given += own
		targets[l] = l.covers() + own*topology.Milli
		factors[l] = max(1, float64(targets[l])/float64(l.own))
		if l.stated(GPU) == nil {
			factors[l] = max(factors[l], ofParent)
		}
	}

	// 2. Multiply all resources of each limit, as far as the nodes have them beside the other limits.
	for _, l := range active {
		raise := Raise{Name: l.name, depth: r.depth}
		for _, a := range l.amounts {
			to := r.raised(a, l, factors, slices.Concat(active, idle))
			if to > a.n && !r.has(a.Place) {
				raise.Amounts = append(raise.Amounts, Raised{a.Place, a.n, to})
			}
		}
		if raise.Amounts != nil {
			r.raises = append(r.raises, raise)
		}
	}

	// 3. The children must let the jobs use as much.
	r.depth++
	for _, l := range active {
		isIdle := func(child *limit) bool { return !child.isActive() }
		r.share(lists.Filter(l.children, (*limit).isActive), lists.Filter(l.children, isIdle), targets[l]-l.below, factors[l])
	}
	r.depth--
}

// raised returns an amount of a limit times its factor. If all siblings would then exceed the nodes, each gets the same share of its rise.
func (r *raiser) raised(a amount, l *limit, factors map[*limit]float64, siblings []*limit) int64 {
	var stated, wanted float64
	counted := map[Place]bool{} // the flavors of a queue may share the amounts of another resource group
	for _, sibling := range siblings {
		for _, other := range sibling.amounts {
			if other.Resource != a.Resource || counted[other.Place] {
				continue
			}
			counted[other.Place] = true
			n := other.n
			if a.Resource == GPU { // its children may leave it less
				n = min(n, sibling.below)
			}
			stated += float64(n)
			wanted += float64(float64(n) * (max(1, factors[sibling]) - 1))
		}
		if a.Resource == GPU && sibling.stated(GPU) == nil && !sibling.isActive() {
			stated += float64(sibling.covers())
		}
	}

	room := float64(r.part.capacity(r.cluster, new(topology.Flavor), a.Resource)) - stated
	granted := min(1, max(0, room)/max(1, wanted))
	rise := float64(a.n) * (factors[l] - 1) * granted

	const rounding = 1e-6
	unit := unitOf(a.Resource)
	to := a.n + int64(rise/float64(unit)+rounding)*unit
	return min(to, r.part.capacity(r.cluster, l.flavor, a.Resource))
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
		pairs = append(pairs, a.Path, a.Quantity(a.To))
	}
	return pairs
}
