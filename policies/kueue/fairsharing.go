package kueue

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/slots"
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// usages implements admission fair sharing: the LocalQueue with the lowest usage goes first. Usage
// is a decaying average of admitted requests, updated every sampling interval and at each
// admission. An admission also adds an entry penalty: one sample's worth of its request.
type usages struct {
	rules  *sim.AdmissionFairSharing
	locals []localUsage
	entry  float64 // share of a sample in the average

	held    slots.Table[[]int64] // per admitted job and resource
	weights []float64            // per resource, extended ones included
	members [][]int32            // per ClusterQueue, its LocalQueues, and -1 for jobs without one
}

type localUsage struct {
	queue    int32 // its ClusterQueue
	slot     int32 // index within the ClusterQueue; 0 is for jobs without a LocalQueue
	weight   float64
	holds    []int64
	consumed []float64
	since    int64
}

func (u *usages) reset(v sim.View) {
	*u = usages{rules: v.AdmissionFairSharing()}
	u.entry = 1 - half(u.rules.Interval, u.rules.HalfLife)
	u.members = make([][]int32, v.Quota().Len())
	u.weights = slices.Clone(u.rules.Weights[:])
	for _, name := range v.Quota().Extended() {
		u.weights = append(u.weights, v.ExtendedWeight(name))
	}
	if u.rules.Interval > 0 {
		u.held = slots.New[[]int64](v.Jobs())
	}
	for q := range u.members {
		u.members[q] = []int32{-1}
	}
	for i := range v.LocalQueues() {
		spec := &v.LocalQueues()[i]
		for q := range u.members {
			if name := v.Quota().Name(int32(q)); name == spec.ClusterQueue {
				u.members[q] = append(u.members[q], int32(i))
				u.locals = append(u.locals, localUsage{queue: int32(q), slot: int32(len(u.members[q]) - 1), weight: weightOf(spec.Weight),
					holds: make([]int64, len(u.weights)), consumed: make([]float64, len(u.weights))})
			}
		}
	}
}

func weightOf(w quota.Limit) float64 {
	if !w.Set {
		return 1
	}
	return float64(w.N) / 1000
}

// slots returns 1 plus the number of a ClusterQueue's LocalQueues that are ordered by usage.
func (u *usages) slots(v sim.View, q int32) int32 {
	if !v.Quota().Queue(q).UsageBased || u.rules.Interval <= 0 {
		return 1
	}
	return int32(len(u.members[q]))
}

// on reports whether any ClusterQueue orders its LocalQueues by usage.
func (u *usages) on(v sim.View) bool {
	for q := range int32(v.Quota().Len()) {
		if u.slots(v, q) > 1 {
			return true
		}
	}
	return false
}

// localQueues implements admission.LocalQueues, for the order of victims.
type localQueues struct {
	*usages
	live *liveJobs
	v    sim.View
}

func (t *localQueues) Turns(queue int32) bool { return t.slots(t.v, queue) > 1 }

func (t *localQueues) Of(w int32) int32 { return t.v.LocalQueue(t.live.work[w].job) }

func (t *localQueues) Used(local int32) float64 { return t.weighted(local) }

// half returns 0.5^(elapsed / halfLife), made of products and square roots alone, so that
// every machine gets the same bits. 0 forgets at once.
func half(elapsed, halfLife int64) float64 {
	if halfLife <= 0 {
		return 0
	}
	x := math.Ldexp(1, -int(min(elapsed/halfLife, 1100)))
	rest, root := elapsed%halfLife, math.Sqrt(0.5)
	for bit := 0; bit < 32 && rest > 0; bit++ {
		if rest *= 2; rest >= halfLife {
			rest -= halfLife
			x *= root
		}
		root = math.Sqrt(root)
	}
	return x
}

// unitOf turns a quantity into the unit it is weighed in: GPUs, cores, bytes, pods.
func unitOf(resource int, n int64) float64 {
	if resource == 0 || resource == 1 {
		return float64(n) / 1000
	}
	return float64(n)
}

// sampleUsage takes the samples that are due. A sample can change the head of a queue.
func (k *admitter) sampleUsage(v sim.View) {
	if k.usages.rules.Interval <= 0 {
		return
	}
	for i := range k.usages.locals {
		l := &k.usages.locals[i]
		if q := &k.queues[l.queue]; q.slots > 1 && k.usages.catchUp(l, v.Now()) && q.waiting.head() != order.None {
			k.markDirty(q.tree)
		}
	}
}

// nextSample returns the time of the next sample that can change a head.
func (k *admitter) nextSample() int64 {
	at := int64(sim.Never)
	for i := range k.usages.locals {
		l := &k.usages.locals[i]
		if q := &k.queues[l.queue]; q.slots > 1 && q.waiting.head() != order.None && !l.idle() {
			at = min(at, l.since+k.usages.rules.Interval)
		}
	}
	return at
}

// catchUp takes a LocalQueue's samples up to now and reports whether there were any.
func (u *usages) catchUp(l *localUsage, now int64) (changed bool) {
	for now-l.since >= u.rules.Interval {
		if l.idle() {
			l.since = now - (now-l.since)%u.rules.Interval
			return changed
		}
		u.sample(l, l.since+u.rules.Interval)
		changed = true
	}
	return changed
}

// idle reports whether no sample would change anything.
func (l *localUsage) idle() bool {
	for r := range l.holds {
		if l.holds[r] != 0 || l.consumed[r] != 0 {
			return false
		}
	}
	return true
}

func (u *usages) sample(l *localUsage, at int64) {
	kept := half(at-l.since, u.rules.HalfLife)
	for r := range l.consumed {
		l.consumed[r] = float64(l.consumed[r]*kept) + float64(unitOf(r, l.holds[r])*(1-kept))
		if u.rules.HalfLife <= 0 || l.holds[r] == 0 && l.consumed[r] < 1e-9 {
			l.consumed[r] = 0
		}
	}
	l.since = at
}

// charge adds an admitted job's usage to its LocalQueue.
func (u *usages) charge(v sim.View, j int32, holding []quota.Item) {
	if u.rules.Interval <= 0 || v.LocalQueue(j) < 0 {
		return
	}
	l := &u.locals[v.LocalQueue(j)]
	u.hold(v, j, holding)
	if u.rules.HalfLife <= 0 {
		return
	}
	u.sample(l, v.Now())
	for _, it := range holding {
		r := v.Quota().Resource(it.FR)
		l.consumed[r] += float64(u.entry * unitOf(r, it.Amount))
	}
}

// hold replaces what a job holds.
func (u *usages) hold(v sim.View, j int32, holding []quota.Item) {
	if u.rules.Interval <= 0 || v.LocalQueue(j) < 0 {
		return
	}
	slot := u.held.Take(j)
	if *slot == nil {
		*slot = make([]int64, len(u.weights))
	}
	held, sum := *slot, topology.Vector(u.locals[v.LocalQueue(j)].holds)
	sum.Add(held, -1)
	clear(held)
	for _, it := range holding {
		held[v.Quota().Resource(it.FR)] += it.Amount
	}
	if sum.Add(held, 1); len(holding) == 0 {
		u.held.Release(j)
	}
}

// weighted returns a LocalQueue's usage divided by its weight.
func (u *usages) weighted(i int32) float64 {
	if i < 0 {
		return 0
	}
	l := &u.locals[i]
	if l.weight <= 0 {
		return math.Inf(1)
	}
	sum := 0.0
	for r := range l.consumed {
		sum += float64(u.weights[r] * l.consumed[r])
	}
	return sum / l.weight
}

// fairHead returns the sticky preemptor or the first job of the LocalQueue with the lowest usage.
func (k *admitter) fairHead(v sim.View, q *clusterQueue) int32 {
	best, least := int32(order.None), 0.0
	used := func(w int32) float64 { return k.usages.weighted(v.LocalQueue(k.work[w].job)) }
	for _, h := range q.waiting.heads {
		if q.waiting.parked(h.class) {
			continue
		}
		if x := used(h.workload); best == order.None || x < least {
			best, least = h.workload, x
		}
	}
	if s := q.sticky; s != order.None && !k.isParked(s) && used(s) <= least {
		return s
	}
	return best
}
