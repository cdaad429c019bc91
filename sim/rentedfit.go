package sim

import (
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// booking is room on a node that a rentalPlan has given to pods of a job.
type booking struct {
	node    int32
	request topology.Resources // of all these pods

	// A booking of coming nodes has their pool, its state before, and only the first of the nodes.
	pool   *rentedPool
	before poolMark
}

// openNodes lists the booted nodes that may take pods. Those in use come before the empty ones, so
// that these can be removed.
type openNodes struct {
	isKnown bool // most plans never need the list
	list    []int32
	skips   []fullNodes // spare each job a walk over the nodes that earlier jobs have filled
}

// fullNodes counts the first nodes of the list that have less than some milli-GPU left.
type fullNodes struct {
	milli int64
	count int
}

func (o *openNodes) collect(r *rentedPools) []int32 {
	if o.isKnown {
		return o.list
	}
	o.isKnown, o.list, o.skips = true, o.list[:0], o.skips[:0]
	for _, use := range [...]rental.Use{rental.InUse, rental.PartialGang, rental.Idle} {
		for i := range r.pools {
			o.list = append(o.list, r.pools[i].withRoom[use]...)
		}
	}
	return o.list
}

// scarceRoom remembers where the owned nodes have room for a shape, once a job has found too little there.
// That spares the later jobs of the plan, which mostly fare no better, a walk over the cluster.
type scarceRoom struct {
	lists   []roomList
	visited []nodeRoom // by all walks of the plan; the lists are parts of it
}

type roomList struct {
	shape capacity.Shape
	milli int64 // of a pod; nodes with fewer unclaimed GPUs are left out
	nodes []nodeRoom
}

// nodeRoom is the pods and the milli-GPU for which a node has room without any bookings.
type nodeRoom struct {
	node, pods int32
	milli      int64
}

// hasLeft reports whether a rented node has some milli-GPU that are neither in use nor booked.
func (p *rentalPlan) hasLeft(e *Engine, node int32, milli int64) bool {
	unassigned := e.rented.nodes[node].pool.milli - e.nodes.planes[Assigned].used[node][topology.GPU]
	return min(e.rented.idleGPUs(e, node), unassigned)-p.claims[node].booked[topology.GPU] >= milli
}

// openFrom returns the open nodes, beginning with the first that has some milli-GPU left.
func (p *rentalPlan) openFrom(e *Engine, milli int64) []int32 {
	o := &p.open
	o.collect(&e.rented)
	at := slices.IndexFunc(o.skips, func(f fullNodes) bool { return f.milli == milli })
	if at < 0 {
		at, o.skips = len(o.skips), append(o.skips, fullNodes{milli: milli})
	}
	full := &o.skips[at]
	for full.count < len(o.list) && !p.hasLeft(e, o.list[full.count], milli) {
		full.count++
	}
	return o.list[full.count:]
}

// roomSearch looks for room for pods of one PodSet.
type roomSearch struct {
	e        *Engine
	set      int32
	whole    bool  // the job will take all its room or none
	apart    bool  // each pod needs a node that has no other pod of its job
	together int64 // the fewest pods that a node must take
	optional int64 // pods without which the job can run

	// placeGroup sets these.
	ahead    bool // the job's first pod is bound only if all pods of its barrier's PodSets have room, whatever the quota
	confined bool // to the domain
	domain   int32
}

// place books room for the pods that a job lacks, and reports whether the job can run with it. Unless
// whole is set, it books what there is, but nothing in atomic pools.
func (p *rentalPlan) place(e *Engine, j int32, whole bool) (complete bool) {
	if level, ok := e.groupLevel(j); ok {
		return p.placeGroup(e, j, level, whole)
	}
	search := roomSearch{e: e, whole: whole}
	return search.placeJob(j)
}

func (s *roomSearch) placeJob(j int32) (complete bool) {
	e, jb, levels := s.e, &s.e.jobs[j], s.e.cfg.Cluster.Levels
	complete = true
	for set := jb.setBase; set < jb.setBase+jb.sets && (complete || !s.whole); set++ {
		st := &e.sets[set]
		isWanted := !st.gated || jb.state != Admitted
		if s.ahead { // a PodSet that runs before the barrier uses its room
			isWanted = st.min > 0
		}
		if !isWanted {
			continue
		}
		s.set, s.together = set, 1
		s.apart = st.onePerNode || podsets.KeepsApart(jb.template, int(set-jb.setBase), levels[len(levels)-1])
		s.optional = int64(st.count - e.fewestPods(set))
		complete = s.placeSet() <= s.optional && complete
	}
	return complete
}

// mayGetSomeNodes reports whether a job that stays short can get any rented node. Behind a backlog, most cannot.
func (p *rentalPlan) mayGetSomeNodes(e *Engine, j int32) bool {
	search := roomSearch{e: e, set: e.jobs[j].setBase}
	for i := range e.rented.pools {
		pool := &e.rented.pools[i]
		if search.mayLaunch(pool) && (len(pool.coming) > 0 || pool.launchable() > 0 || len(p.openFrom(e, 1)) > 0) {
			return true
		}
	}
	return false
}

func (p *rentalPlan) unbook(keep int) {
	for _, b := range slices.Backward(p.bookings[keep:]) {
		c := &p.claims[b.node]
		c.booked = c.booked.Minus(b.request)
		if b.pool != nil {
			b.pool.undo(b.before)
		}
		p.open.skips = p.open.skips[:0]
	}
	p.bookings = p.bookings[:keep]
}

// placeSet returns the number of pods for which it finds no room, as do the other methods.
func (s *roomSearch) placeSet() int64 {
	e, st := s.e, &s.e.sets[s.set]
	pods := int64(st.count)
	if e.jobs[st.job].state == Admitted {
		if e.pods.At(e.tx.FirstPod(s.set)).assigned {
			return s.placeAssigned()
		}
		pods -= int64(st.bound + st.held + st.done)
	}
	wanted := pods
	if jb := &e.jobs[st.job]; s.optional > 0 && !s.ahead {
		wanted = min(pods, max(pods-s.optional, e.rented.plan.queues[jb.queue].allows(jb, &st.request)))
	}
	if s.confined {
		return pods - wanted + s.placeInDomain(wanted)
	}
	if pods == int64(st.count) && e.spec(s.set).Topology.Mode != workloads.TopologyNone {
		return pods - wanted + s.placeByTopology(wanted)
	}
	return pods - wanted + s.placeAnywhere(wanted)
}

func (s *roomSearch) placeAnywhere(pods int64) int64 {
	for shape := range s.e.shapesOf(s.set) {
		if pods > 0 {
			pods = s.onAnyOwned(shape, pods)
		}
	}
	return s.onRented(nodeRange{last: int32(len(s.e.rented.nodes))}, pods)
}

// onAnyOwned is onOwned for the whole cluster.
func (s *roomSearch) onAnyOwned(shape capacity.Shape, pods int64) int64 {
	scarce, milli := &s.e.rented.plan.scarce, s.e.sets[s.set].request[topology.GPU]
	at := slices.IndexFunc(scarce.lists, func(l roomList) bool { return l.shape == shape && l.milli == milli })
	if at >= 0 {
		for _, room := range scarce.lists[at].nodes {
			if room.milli-s.e.rented.plan.claims[room.node].booked[topology.GPU] >= milli {
				pods = s.book(room.node, int64(room.pods), pods)
			}
		}
		return pods
	}
	before := len(scarce.visited)
	if s.e.tx.Total(Physical, shape) > 0 {
		first, last := s.e.cfg.Cluster.DomainsAt(0)
		pods = s.onOwned(shape, first, last, pods)
	}
	if pods > 0 { // so the walk has left out no node
		scarce.lists = append(scarce.lists, roomList{shape, milli, scarce.visited[before:]})
	}
	return pods
}

// placeAssigned serves pods with a topology assignment. One that has a node needs another only if that is lost.
func (s *roomSearch) placeAssigned() (left int64) {
	e, st := s.e, &s.e.sets[s.set]
	first := e.tx.FirstPod(s.set)
	if e.pods.At(first).within < 0 && !e.jobs[st.job].disrupted {
		return 0
	}
	var lost int64
	for id := first; id < first+st.count; id++ {
		switch pd := e.pods.At(id); {
		case pd.node >= 0 || pd.done:
		case pd.within >= 0:
			if d := &e.cfg.Cluster.Domains[pd.within]; e.rented.isRented(d.First) {
				left += s.onRented(nodeRange{d.First, d.Last}, 1)
			}
		case pd.pin < 0 || e.nodes.down[pd.pin]:
			lost++
		}
	}
	return left + s.placeAnywhere(lost)
}

// onOwned books room on the owned nodes of the domains [first, last).
func (s *roomSearch) onOwned(shape capacity.Shape, first, last int32, pods int64) int64 {
	e, c := s.e, s.e.cfg.Cluster
	scarce, milli := &e.rented.plan.scarce, e.sets[s.set].request[topology.GPU]
	counts := e.tx.Counts(Physical, shape)
	for d := first; d < last && pods > 0; d++ {
		if counts[d] == 0 {
			continue
		}
		switch domain := &c.Domains[d]; {
		case e.rented.isRented(domain.First):
		case domain.Level < c.HostLevel():
			pods = s.onOwned(shape, domain.FirstChild, domain.LastChild, pods)
		case e.unclaimed(domain.First, int(topology.GPU)) >= milli:
			scarce.visited = append(scarce.visited, nodeRoom{domain.First, counts[d], e.unclaimed(domain.First, int(topology.GPU))})
			pods = s.book(domain.First, min(pods, int64(counts[d])), pods)
		}
	}
	return pods
}

// onRented books room on the rented nodes of a range: on those that have booted, that are coming, and on further ones.
func (s *roomSearch) onRented(in nodeRange, pods int64) int64 {
	r, st := &s.e.rented, &s.e.sets[s.set]
	if pods == 0 {
		return 0
	}
	if st.pinned >= 0 {
		in = in.within(nodeRange{st.pinned, st.pinned + 1})
	}
	pods = s.onListed(r.plan.openFrom(s.e, st.request[topology.GPU]), in, pods)
	for i := range r.pools {
		if pool := &r.pools[i]; len(pool.coming) > 0 && (s.whole || s.mayLaunch(pool)) {
			pods = s.onComing(pool, in, s.onListed(pool.shared, in, pods), false)
		}
	}
	for i := range r.pools {
		if pool := &r.pools[i]; pool.launchable() > 0 && s.mayLaunch(pool) {
			pods = s.onComing(pool, in, pods, true)
		}
	}
	return pods
}

func (s *roomSearch) onListed(nodes []int32, in nodeRange, pods int64) int64 {
	r, milli := &s.e.rented, s.e.sets[s.set].request[topology.GPU]
	for i := 0; i < len(nodes) && pods > 0; i++ {
		node := nodes[i]
		if in.has(node) && r.plan.hasLeft(s.e, node, milli) && (s.whole || s.mayLaunch(r.nodes[node].pool)) {
			pods = s.book(node, s.roomOnRented(node), pods)
		}
	}
	return pods
}

// onComing books empty nodes of a pool that boot, or that it launches for these pods.
func (s *roomSearch) onComing(pool *rentedPool, in nodeRange, pods int64, launch bool) int64 {
	p, st := &s.e.rented.plan, &s.e.sets[s.set]
	if in = in.within(pool.nodeRange); pods == 0 || in.size() == 0 {
		return pods
	}
	each := s.podsPerNode(in.first)
	if each < s.together {
		return pods
	}
	before, wanted := pool.mark(), int((pods+each-1)/each)
	if launch {
		pool.taken += pool.planLaunch(in, p.lastBooked(), wanted)
	} else {
		pool.taken += pool.gatherComing(in, wanted)
	}
	nodes := pool.coming[before.taken:pool.taken]
	if len(nodes) == 0 {
		return pods
	}

	// The nodes are equal, so those that the pods fill are only counted. A launcher may still fit beside them.
	var filled int64
	if each*st.request[topology.GPU] == pool.milli && s.e.jobs[st.job].sets == 1 {
		filled = min(int64(len(nodes)), pods/each)
	}
	pods -= filled * each
	for _, node := range nodes[filled:] {
		pool.shared = append(pool.shared, node)
		pods = s.book(node, each, pods)
	}
	p.bookings = append(p.bookings, booking{node: nodes[0], pool: pool, before: before})
	return pods
}

// lastBooked returns a node that the job has booked, or -1.
func (p *rentalPlan) lastBooked() int32 {
	if len(p.bookings) == 0 {
		return -1
	}
	return p.bookings[len(p.bookings)-1].node
}

func (s *roomSearch) podsPerNode(node int32) int64 {
	if s.apart {
		return min(1, s.roomIfEmpty(node))
	}
	return s.roomIfEmpty(node)
}

func (s *roomSearch) mayLaunch(pool *rentedPool) bool {
	job := &s.e.jobs[s.e.sets[s.set].job].renter
	return job.mayRent && job.since+pool.After <= s.e.now && (s.whole || !pool.Atomic && !pool.awaitsRack)
}

// roomOnRented bounds the pods that fit on a launched node. The planes count none while it is closed.
func (s *roomSearch) roomOnRented(node int32) (room int64) {
	e := s.e
	if e.nodes.unschedulable(node) {
		return s.roomIfEmpty(node)
	}
	for shape := range e.shapesOf(s.set) {
		room = max(room, int64(e.nodes.planes[Physical].index.On(shape, node)))
	}
	return room
}

func (s *roomSearch) roomIfEmpty(node int32) (room int64) {
	if pin := s.e.sets[s.set].pinned; pin >= 0 && pin != node {
		return 0
	}
	for shape := range s.e.shapesOf(s.set) {
		room = max(room, int64(s.e.nodes.planes[Empty].index.On(shape, node)))
	}
	return room
}

// book gives a node at most room of the pods.
func (s *roomSearch) book(node int32, room, pods int64) int64 {
	p, n := &s.e.rented.plan, s.unbooked(node, min(room, pods))
	if n < s.together {
		return pods
	}
	b, c := booking{node: node, request: s.e.sets[s.set].request.Times(n)}, p.claim(node)
	c.booked = c.booked.Plus(b.request)
	p.bookings = append(p.bookings, b)
	return pods - n
}

// unbooked reduces the room on a node to what its pods, assignments and bookings leave.
func (s *roomSearch) unbooked(node int32, room int64) int64 {
	e, p, st := s.e, &s.e.rented.plan, &s.e.sets[s.set]
	if room == 0 || st.pinned >= 0 && st.pinned != node {
		return 0
	}
	if s.apart {
		isBooked := slices.ContainsFunc(p.bookings, func(b booking) bool { return b.node == node })
		if isBooked || len(e.podsOn(st.job, node)) > 0 {
			return 0
		}
		room = 1
	}
	all, booked := &e.cfg.Cluster.Nodes[node].Allocatable, &p.claims[node].booked
	physical, assigned := &e.nodes.planes[Physical].used[node], &e.nodes.planes[Assigned].used[node]
	for i, request := range &st.request {
		if free := max(0, all[i]-max(physical[i], assigned[i])-booked[i]); room*request > free {
			room = free / request
		}
	}
	if st.extended != nil {
		room = min(room, e.extendedRoom(Physical, node, st.extended), e.extendedRoom(Assigned, node, st.extended))
	}
	return room
}

// unclaimed returns the amount of a resource on a node that neither pods nor assignments take.
func (e *Engine) unclaimed(node int32, resource int) int64 {
	used := max(e.nodes.planes[Physical].used[node][resource], e.nodes.planes[Assigned].used[node][resource])
	return max(0, e.cfg.Cluster.Nodes[node].Allocatable[resource]-used)
}

// shapesOf yields the shapes that a PodSet can still get: one for each choice of flavors.
func (e *Engine) shapesOf(set int32) iter.Seq[capacity.Shape] {
	return func(yield func(capacity.Shape) bool) {
		st := &e.sets[set]
		if st.variants == nil || e.jobs[st.job].state == Admitted {
			yield(st.shape)
			return
		}
		for _, i := range st.suited {
			if !yield(st.variants[i].shape) {
				return
			}
		}
	}
}

// suits reports whether some pod of a job fits on a node of a pool.
func (e *Engine) suits(j int32, pool *rentedPool) bool {
	for set, end := e.tx.SetsOf(j); set < end && len(pool.Nodes) > 0; set++ {
		if search := (roomSearch{e: e, set: set}); search.roomIfEmpty(pool.Nodes[0]) > 0 {
			return true
		}
	}
	return false
}
