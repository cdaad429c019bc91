package yunikorn

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// application is one admission of a job. Times are ns.
type application struct {
	job        int32
	firstPod   int32
	queue      *queue
	priority   int64
	submitted  int64
	serial     int64
	groups     []group
	places     []int32                        // by rank of a pod: its node, unbound or absent
	created    []int64                        // by rank of a pod
	originator int32                          // its first pod, or noPod once that is gone
	shares     [topology.NumResources]float64 // descending; only in a queue that sorts fair

	collecting bool  // it asks for placeholders, and its real pods are withheld
	running    bool  // it has had all placeholders or a real pod
	deadline   int64 // of the placeholders, or sim.Never while it has none
	resumesAt  int64 // when the shim sends the real pods after a timeout; 0 at other times
	stale      bool
}

// group is a task group: the equal pods of a PodSet.
type group struct {
	app          *application
	set          int32
	request      *topology.Resources
	class        *class
	restricted   bool       // by more than its shape, so it may fail where others of its class fit
	ownTerms     bool       // it has terms, and they change only with its application
	failed       [2]failure // to fit, and to reserve
	minMember    int32
	optedOut     bool    // of preemption, which only makes its pods the last victims
	placeholders []int32 // nodes, as the node cache and inter-pod terms count them
	unplaced     int32   // placeholders that still lacked a node when the real pods were sent
	pods         []int32 // pending real pods
	bound        int32
	reserved     []int32 // nodes
	listed       [numLists]bool

	// What the queues count of the group; see update.
	asks, charged, awaited int32

	firstAttempt, nextAttempt int64 // to preempt; the latter has a timer
}

// The lists of a class. A task group can be in both.
const (
	asking    = iota // it has an ask without a reservation
	reserving        // it has a reservation
	numLists
)

type classKey struct {
	shape      capacity.Shape
	restricted bool
}

// class holds a leaf's task groups of one classKey, in order.
type class struct {
	id     int32
	scope  int32 // of its leaf
	groups [numLists]batch.Sorted[*group]
	// The last search round in which the shape found no victims on unreserved nodes.
	noVictims int64
}

func compareGroups(a, b *group) int {
	x, y := a.app, b.app
	if x.priority != y.priority || x.shares != y.shares {
		return cmp.Or(cmp.Compare(y.priority, x.priority), slices.Compare(x.shares[:], y.shares[:]))
	}
	return cmp.Or(cmp.Compare(x.serial, y.serial), cmp.Compare(a.set, b.set))
}

// submit creates an application, as the shim does at a job's first pod.
func (b *binder) submit(job int32) *application {
	b.submissions++
	a := &application{job: job, queue: b.leaves[b.v.Queue(job)],
		priority:  int64(b.v.Template(job).PriorityOfPods()),
		submitted: b.v.Now(), serial: b.submissions, deadline: sim.Never}
	for set, last := b.v.SetsOf(job); set < last; set++ {
		g := group{app: a, set: set, request: b.v.PodRequest(set), minMember: b.minMember(set),
			restricted: b.v.PinnedNode(set) >= 0 || b.terms.Filter(set) != nil, ownTerms: b.terms.OwnOnly(set)}
		g.optedOut = podsets.Label(b.v.Template(job), len(a.groups), podsets.AllowPreemptionLabel) == "false"
		key := classKey{b.v.Shape(set), g.restricted}
		if g.class = a.queue.classOf[key]; g.class == nil {
			g.class = &class{id: int32(len(b.classes)), scope: a.queue.scope}
			a.queue.classOf[key], b.classes = g.class, append(b.classes, g.class)
		}
		a.groups, a.collecting = append(a.groups, g), a.collecting || g.minMember > 0
	}
	first, last := b.v.PodsOf(job)
	a.firstPod, a.places = first, slices.Repeat([]int32{absent}, int(last-first))
	a.created, a.originator = make([]int64, last-first), first
	*b.apps.Take(job) = a
	return a
}

// remove forgets an application. The engine has deleted its pods and placeholders.
func (b *binder) remove(a *application) {
	for rank := range int32(len(a.places)) {
		b.track(a, a.firstPod+rank, absent)
	}
	a.collecting, a.resumesAt = false, 0
	b.update(a)
	b.apps.Release(a.job)
}

func (b *binder) groupOf(pod int32) *group {
	a := *b.apps.At(b.v.JobOf(pod))
	return &a.groups[b.v.SetOf(pod)-a.groups[0].set]
}

// The places of a pod that are no node.
const absent, unbound int32 = -2, -1

// track records where a real pod is.
func (b *binder) track(a *application, pod, place int32) {
	g, was := &a.groups[b.v.SetOf(pod)-a.groups[0].set], a.places[pod-a.firstPod]
	switch {
	case was == place:
		return
	case was == absent:
		a.created[pod-a.firstPod] = b.v.Now()
	case was == unbound:
		g.pods = batch.Remove(g.pods, pod)
	case was >= 0:
		b.nodes[was].pods = batch.Remove(b.nodes[was].pods, pod)
		g.bound--
		if pod == a.originator {
			a.originator = noPod
		}
		b.terms.Count(g.set, was, -1)
	}
	if was >= 0 && place == unbound { // a replacement
		a.created[pod-a.firstPod] = b.v.Now()
	}
	a.places[pod-a.firstPod] = place
	if place == unbound {
		g.pods = append(g.pods, pod)
	} else if place >= 0 {
		b.nodes[place].pods = append(b.nodes[place].pods, pod)
		g.bound++
		b.terms.Count(g.set, place, 1)
	}
}

// update follows any change to an application: it advances the state, replaces placeholders, and
// brings the queues and timers up to date.
func (b *binder) update(a *application) {
	if a.collecting && !slices.ContainsFunc(a.groups, func(g group) bool { return b.asksOf(&g) > 0 }) {
		a.collecting, a.running = false, true
	}
	var holds topology.Resources
	var placeholders int32
	for i := range a.groups {
		g := &a.groups[i]
		b.replacePlaceholders(g)
		b.recount(g)
		b.countPlaceholders(g)
		holds = holds.Plus(g.request.Times(int64(g.bound)))
		placeholders += b.v.Placeholders(g.set)
	}
	b.termsChanged(a)
	if a.queue.sort == "fair" {
		a.file(false)
		a.setShares(holds)
	}
	a.file(true)
	b.tx.Reclassify(a.job)
	if placeholders == 0 {
		a.deadline = sim.Never
	} else if a.deadline == sim.Never {
		b.setDeadline(a, b.v.Now()+b.timeoutOf(b.v.Template(a.job)))
	}
}

func (b *binder) asksOf(g *group) int32 {
	switch {
	case g.app.collecting:
		return g.minMember - b.v.Placeholders(g.set)
	case g.app.resumesAt > 0:
		return 0
	case g.unplaced > 0: // real pods wait until they have replaced these
		return min(g.unplaced, int32(len(g.pods)))
	}
	return int32(len(g.pods))
}

// createdAt returns the creation time of the oldest ask of a group that has one.
func (b *binder) createdAt(g *group) int64 {
	if g.app.collecting {
		return g.app.submitted
	}
	return g.app.created[g.pods[0]-g.app.firstPod]
}

// replacePlaceholders binds real pods where their placeholders are, unless the node was cordoned.
func (b *binder) replacePlaceholders(g *group) {
	sent := !g.app.collecting && g.app.resumesAt == 0
	for sent && len(g.pods) > 0 && b.v.Placeholders(g.set) > 0 {
		b.progress = true
		if node := b.tx.RemovePlaceholder(g.set); !b.v.Unschedulable(node) {
			b.bind(g, node)
		}
	}
}

func (b *binder) bind(g *group, node int32) {
	pod := g.pods[0]
	b.tx.Assume(pod, node)
	b.tx.Commit()
	b.track(g.app, pod, node)
	g.app.running = true
}

// recount passes a group's asks and usage on to its queues.
func (b *binder) recount(g *group) {
	asks, charged := b.asksOf(g), g.bound+b.v.Placeholders(g.set)
	for len(g.reserved) > int(asks) {
		b.unreserve(g.reserved[0])
	}
	var awaited int32
	for _, n := range g.reserved {
		if b.nodes[n].preempting {
			awaited++
		}
	}
	charged += awaited
	for q := g.app.queue; q != nil && awaited != g.awaited; q = q.parent {
		q.awaited = q.awaited.Plus(g.request.Times(int64(awaited - g.awaited)))
	}
	if g.asks == 0 && asks > 0 {
		b.startDelays(g)
	}
	if charged < g.charged {
		b.changes.Note(g.app.queue.scope)
	}
	g.app.queue.add(g.request.Times(int64(charged-g.charged)), g.request.Times(int64(asks-g.asks)))
	g.asks, g.charged, g.awaited = asks, charged, awaited
}

// countPlaceholders lists placeholders on their nodes, with the labels and terms of their pods.
func (b *binder) countPlaceholders(g *group) {
	count := b.v.Placeholders(g.set)
	var kept int32
	for kept < min(count, int32(len(g.placeholders))) && g.placeholders[kept] == b.v.PlaceholderNode(g.set, kept) {
		kept++
	}
	for _, n := range g.placeholders[kept:] {
		b.nodes[n].placeholders = batch.Remove(b.nodes[n].placeholders, g)
		b.terms.Count(g.set, n, -1)
	}
	g.placeholders = g.placeholders[:kept]
	for i := kept; i < count; i++ {
		n := b.v.PlaceholderNode(g.set, i)
		g.placeholders = append(g.placeholders, n)
		b.nodes[n].placeholders = append(b.nodes[n].placeholders, g)
		b.terms.Count(g.set, n, 1)
	}
}

// file puts an application's groups into the sorted lists where they belong, or into none.
func (a *application) file(listed bool) {
	for i := range a.groups {
		g := &a.groups[i]
		g.setListed(asking, listed && int(g.asks) > len(g.reserved))
		g.setListed(reserving, listed && len(g.reserved) > 0)
	}
}

func (g *group) setListed(list int, member bool) {
	if g.listed[list] == member {
		return
	}
	c, q := g.class, g.app.queue
	g.listed[list] = member
	c.groups[list].SetMember(g, member, compareGroups)
	if n := c.groups[list].Len(); n == 0 {
		q.classes[list] = batch.Remove(q.classes[list], c)
	} else if n == 1 && member {
		q.classes[list] = append(q.classes[list], c)
	}
}

// setShares divides by the queue's guarantee, or by one of YuniKorn's units where it has none.
func (a *application) setShares(holds topology.Resources) {
	for r, unit := range (topology.Resources{topology.Milli, 1, 1, 1}) {
		a.shares[r] = float64(holds[r]) / float64(cmp.Or(a.queue.guaranteed[r].N, unit))
	}
	slices.Sort(a.shares[:])
	slices.Reverse(a.shares[:])
}

func (a *application) hasAsks() bool {
	return slices.ContainsFunc(a.groups, func(g group) bool { return g.asks > 0 })
}
