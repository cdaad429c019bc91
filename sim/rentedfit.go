package sim

import (
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/sim/capacity"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// booking is room on a node that a rentalPlan has given to pods of a job.
type booking struct {
	node     int32
	request  topology.Resources // of all these pods
	launcher *rentedPool        // which must launch the node for them, or nil
}

// openNodes lists the launched nodes that may take pods. Those in use come before the empty ones, so
// that these can be removed, and the booting ones come last.
type openNodes struct {
	list  []int32
	skips []fullNodes // spare each job a walk over the nodes that earlier jobs have filled
}

// fullNodes counts the first nodes of the list that have less than some milli-GPU left.
type fullNodes struct {
	milli int64
	count int
}

func (o *openNodes) collect(r *rentedPools) {
	o.list, o.skips = o.list[:0], o.skips[:0]
	for _, use := range [...]rental.Use{rental.InUse, rental.PartialGang, rental.Idle, rental.Booting} {
		for i := range r.pools {
			for _, node := range r.pools[i].watched {
				if n := &r.nodes[node]; n.use == use && n.launched && n.takenAt == Never {
					o.list = append(o.list, node)
				}
			}
		}
	}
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

// nodeRoom is the number of pods that fit on a node without any bookings.
type nodeRoom struct{ node, pods int32 }

// hasLeft reports whether a rented node has some milli-GPU that are neither in use nor booked.
func (p *rentalPlan) hasLeft(e *Engine, node int32, milli int64) bool {
	return e.idleGPUs(node)-p.claims[node].booked[topology.GPU] >= milli
}

// openFrom returns the open nodes, beginning with the first that has some milli-GPU left.
func (p *rentalPlan) openFrom(e *Engine, milli int64) []int32 {
	o := &p.open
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
}

// place books room for the pods that a job lacks, and reports whether the job can run with it. Unless
// whole is set, it books what there is, but nothing in atomic pools.
func (p *rentalPlan) place(e *Engine, j int32, whole bool) (complete bool) {
	jb := &e.jobs[j]
	complete = true
	for set := jb.setBase; set < jb.setBase+jb.sets && (complete || !whole); set++ {
		st := &e.sets[set]
		if st.gated && jb.state == Admitted {
			continue
		}
		search := roomSearch{e: e, set: set, whole: whole, together: 1}
		levels := e.cfg.Cluster.Levels
		search.apart = st.onePerNode || podsets.KeepsApart(jb.template, int(set-jb.setBase), levels[len(levels)-1])
		optional := st.count - e.fewestPods(set)
		complete = search.placeSet() <= int64(optional) && complete
	}
	return complete
}

// mayGetSomeNodes reports whether a job that stays short can get any rented node. Behind a backlog, most cannot.
func (p *rentalPlan) mayGetSomeNodes(e *Engine, j int32) bool {
	search := roomSearch{e: e, set: e.jobs[j].setBase}
	for i := range e.rented.pools {
		pool := &e.rented.pools[i]
		if search.mayLaunch(pool) && (len(pool.watched) > 0 || pool.launchable() > 0) {
			return true
		}
	}
	return false
}

func (p *rentalPlan) unbook(keep int) {
	for _, b := range p.bookings[keep:] {
		c := &p.claims[b.node]
		c.booked = c.booked.Minus(b.request)
		if b.launcher != nil {
			b.launcher.toLaunch--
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
	if request := e.spec(s.set).Topology; request.Mode == workloads.TopologyRequired && pods == int64(st.count) {
		if level := e.cfg.Cluster.Level(request.Level); level >= 0 {
			return s.placeInOneDomain(level, pods)
		}
	}
	return s.placeAnywhere(pods)
}

func (s *roomSearch) placeAnywhere(pods int64) int64 {
	for shape := range s.e.shapesOf(s.set) {
		if pods > 0 {
			pods = s.onAnyOwned(shape, pods)
		}
	}
	return s.onRented(nil, pods)
}

// onAnyOwned is onOwned for the whole cluster.
func (s *roomSearch) onAnyOwned(shape capacity.Shape, pods int64) int64 {
	scarce, milli := &s.e.rented.plan.scarce, s.e.sets[s.set].request[topology.GPU]
	at := slices.IndexFunc(scarce.lists, func(l roomList) bool { return l.shape == shape && l.milli == milli })
	if at >= 0 {
		for _, room := range scarce.lists[at].nodes {
			pods = s.book(room.node, min(pods, int64(room.pods)), pods, nil)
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
			if pool := e.rented.nodes[e.cfg.Cluster.Domains[pd.within].First].pool; pool != nil {
				left += s.onRented(pool, 1)
			}
		case pd.pin < 0 || e.nodes.down[pd.pin]:
			lost++
		}
	}
	return left + s.placeAnywhere(lost)
}

// placeInOneDomain serves a required level. A pool is one domain of each level above the host.
func (s *roomSearch) placeInOneDomain(level int32, pods int64) int64 {
	e, p := s.e, &s.e.rented.plan
	if level == e.cfg.Cluster.HostLevel() {
		s.together = pods
		return s.placeAnywhere(pods)
	}
	before := len(p.bookings)
	first, last := e.cfg.Cluster.DomainsAt(level)
	for shape := range e.shapesOf(s.set) {
		counts := e.tx.Counts(Physical, shape)
		for d := first; d < last; d++ {
			if int64(counts[d]) >= pods && s.onOwned(shape, d, d+1, pods) == 0 {
				return 0
			}
			p.unbook(before)
		}
	}
	for i := range e.rented.pools {
		pool := &e.rented.pools[i]
		if len(pool.Nodes) == 0 || int64(len(pool.Nodes))*s.roomIfEmpty(pool.Nodes[0]) < pods {
			continue
		}
		left := s.onRented(pool, pods)
		if left == 0 || left < pods && !s.whole {
			return left
		}
		p.unbook(before)
	}
	return pods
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
			scarce.visited = append(scarce.visited, nodeRoom{domain.First, counts[d]})
			pods = s.book(domain.First, min(pods, int64(counts[d])), pods, nil)
		}
	}
	return pods
}

// onRented books room in one pool, or in all if only is nil. It launches nodes last.
func (s *roomSearch) onRented(only *rentedPool, pods int64) int64 {
	r, milli := &s.e.rented, s.e.sets[s.set].request[topology.GPU]
	if pods == 0 {
		return 0
	}
	for _, node := range r.plan.openFrom(s.e, milli) {
		pool := r.nodes[node].pool
		mayUse := (only == nil || pool == only) && (s.whole || s.mayLaunch(pool))
		if mayUse && r.plan.hasLeft(s.e, node, milli) {
			pods = s.book(node, s.roomOnRented(node), pods, nil)
		}
		if pods == 0 {
			return 0
		}
	}
	for i := range r.pools {
		if pool := &r.pools[i]; (only == nil || pool == only) && s.mayLaunch(pool) {
			pods = s.onNew(pool, pods)
		}
	}
	return pods
}

// onNew books room on the nodes that a pool launches for earlier jobs, and then on further ones.
func (s *roomSearch) onNew(pool *rentedPool, pods int64) int64 {
	for k := 0; k < pool.launchable() && k <= pool.toLaunch && pods > 0; k++ {
		node := pool.absent[len(pool.absent)-1-k]
		var launcher *rentedPool
		if k == pool.toLaunch {
			launcher = pool
		}
		pods = s.book(node, s.roomIfEmpty(node), pods, launcher)
	}
	return pods
}

func (s *roomSearch) mayLaunch(pool *rentedPool) bool {
	job := &s.e.jobs[s.e.sets[s.set].job].renter
	return job.mayRent && job.since+pool.After <= s.e.now && (s.whole || !pool.Atomic)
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

// book gives a node at most room of the pods, as far as its pods, assignments and bookings allow.
func (s *roomSearch) book(node int32, room, pods int64, launcher *rentedPool) int64 {
	e, p, st := s.e, &s.e.rented.plan, &s.e.sets[s.set]
	if room == 0 || st.pinned >= 0 && st.pinned != node {
		return pods
	}
	if s.apart {
		isBooked := slices.ContainsFunc(p.bookings, func(b booking) bool { return b.node == node })
		if isBooked || len(e.podsOn(st.job, node)) > 0 {
			return pods
		}
		room = 1
	}
	var free topology.Resources
	for i := range free {
		free[i] = max(0, e.unclaimed(node, i)-p.claims[node].booked[i])
	}
	n := min(room, pods, st.request.CountIn(&free))
	if n < s.together {
		return pods
	}
	b, c := booking{node, st.request.Times(n), launcher}, p.claim(node)
	c.booked = c.booked.Plus(b.request)
	p.bookings = append(p.bookings, b)
	if launcher != nil {
		launcher.toLaunch++
	}
	return pods - n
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
