package explain

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/results/waitreason"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// keptHolders bounds the jobs that one stretch names.
const keptHolders = 20

// cluster finds the jobs that stand in another's way.
type cluster struct {
	sim.View
	cfg      *sim.Config
	all      []sim.Allocation
	listed   bool             // all is up to date
	some     []sim.Allocation // the buffer for fewer
	suitable []bool
	visits   int // counts the calls of observe

	// What the present call of observe looks at.
	jobs        []int32
	allocations []sim.Allocation

	moving, moved []int32 // the jobs with a transition in the instant under way, and in the last complete one

	arrived []int32            // jobs that entered a queue in this instant
	queues  map[int32][]queued // in order; an entry is dropped when it is first and out of date
}

type queued struct {
	job  int32
	time int64
}

func newCluster(cfg *sim.Config) cluster {
	return cluster{cfg: cfg, suitable: make([]bool, len(cfg.Cluster.Nodes)), queues: map[int32][]queued{}}
}

func (c *cluster) update(v sim.View) {
	c.View, c.listed = v, false
	c.moved, c.moving = c.moving, c.moved[:0]
	for _, j := range c.arrived {
		if c.head(v.Queue(j)); v.State(j) != sim.Queued {
			continue
		}
		list, entry := c.queues[v.Queue(j)], queued{j, v.QueueTime(j)}
		at, _ := slices.BinarySearchFunc(list, entry, func(a, b queued) int {
			return cmp.Or(cmp.Compare(v.Template(b.job).Priority, v.Template(a.job).Priority),
				cmp.Compare(a.time, b.time), cmp.Compare(v.Serial(a.job), v.Serial(b.job)))
		})
		c.queues[v.Queue(j)] = slices.Insert(list, at, entry)
	}
	c.arrived = c.arrived[:0]
}

// head returns the first job of a queue by priority and time, or -1.
func (c *cluster) head(queue int32) int32 {
	for ; len(c.queues[queue]) > 0; c.queues[queue] = c.queues[queue][1:] {
		if e := c.queues[queue][0]; c.State(e.job) == sim.Queued && c.QueueTime(e.job) == e.time {
			return e.job
		}
	}
	return -1
}

// holding is what one job held during a stretch.
type holding struct {
	visit        int
	milli, most  int64
	duration, to int64
	ran          bool
	isSteady     bool  // it still holds the same, so duration and to lag behind
	unplaced     meter // GPUs of quota for pods that fit on no node
}

// settle ends the period in which a holder, which may be nil, was steady.
func (h *holding) settle(at int64) {
	if h != nil && h.isSteady {
		h.duration, h.to, h.isSteady = h.duration+(at-h.to), at, false
	}
}

// scope is what decides, besides a job's own state, whether it is a holder.
type scope struct {
	suitable []bool // by node
	atLimit  bool   // the limit of its own queue excludes the waiting job
}

// list selects the jobs and allocations that observe must look at. A steady job, which runs with all its pods, holds the
// same until its next transition. It is therefore left out, unless the stretch or its scope is new.
func (c *cluster) list(s *Stretch, now scope, from int64) {
	if s.scope != nil && now.atLimit == s.scope.atLimit && slices.Equal(now.suitable, s.scope.suitable) {
		c.jobs = append(append(c.jobs[:0], s.changing...), c.moved...)
		slices.Sort(c.jobs)
		c.jobs = slices.Compact(c.jobs)
		for _, j := range c.jobs {
			s.held[j].settle(from)
		}
		c.jobs = slices.DeleteFunc(c.jobs, func(j int32) bool { return c.State(j) != sim.Admitted })
		c.some = c.AppendAllocationsOf(c.some[:0], c.jobs)
		c.allocations = c.some
		return
	}

	for _, h := range s.held {
		h.settle(from)
	}
	if !c.listed {
		c.all, c.listed = c.AppendAllocations(c.all[:0]), true
	}
	c.jobs, c.allocations = append(c.jobs[:0], c.Active()...), c.all
	s.scope = &scope{slices.Clone(now.suitable), now.atLimit}
}

// noteSteady divides the listed jobs into the steady ones and those that the next period must look at again.
func (c *cluster) noteSteady(s *Stretch) {
	s.changing = s.changing[:0]
	for _, j := range c.jobs {
		if status := c.Status(j); !status.Running || status.Ready < status.Pods {
			s.changing = append(s.changing, j)
		} else if h := s.held[j]; h != nil {
			h.isSteady = h.visit == c.visits
		}
	}
	for _, a := range c.allocations {
		if a.Job >= 0 && !running(a) {
			s.changing = append(s.changing, a.Job)
		}
	}
}

// observe adds the period from a time to the end of the stretch.
func (c *cluster) observe(s *Stretch, j int32, status sim.JobStatus, from int64) {
	s.Bound = max(s.Bound, status.Bound)
	if status.Running {
		s.meters.setStall(from, c.Stall(j))
		return
	}
	c.list(s, c.scopeOf(s, j, from), from)
	var own int64
	for _, a := range c.allocations {
		if a.Job == j && (a.Account == ledger.Held || a.Account == ledger.Starting) {
			own += a.GPUs
		}
	}
	s.meters.held.set(from, gpus(own))
	c.visits++
	add := func(other int32, milli int64, running bool) {
		if other != j && other >= 0 {
			s.hold(other, c.visits, from, milli, running)
		}
	}
	switch s.Reason {
	case "quota":
		c.quotaHolders(s, j, add)
		c.observeUnplaced(s, from)
		c.observeBooked(s, j, from)
	case "gate":
		c.ahead(s, j)
	case "order":
		c.ahead(s, j)
		c.nodeHolders(s, add)
	case "insufficient", "shape", "topology", "preemption":
		c.nodeHolders(s, add)
	}
	c.noteSteady(s)
}

func (c *cluster) scopeOf(s *Stretch, j int32, from int64) scope {
	switch s.Reason {
	case "quota":
		return scope{atLimit: c.isAtLimit(s, j)}
	case "order", "insufficient", "shape", "topology", "preemption":
		return scope{suitable: c.suitableNodes(s, j, from)}
	}
	return scope{}
}

func (s *Stretch) hold(job int32, visit int, from, milli int64, running bool) {
	h := s.held[job]
	if h == nil {
		if s.held == nil {
			s.held = map[int32]*holding{}
		}
		h = &holding{}
		s.held[job] = h
	}
	if h.visit != visit {
		h.visit, h.milli, h.duration, h.to = visit, 0, h.duration+(s.To-from), s.To
	}
	h.milli += milli
	h.most, h.ran = max(h.most, h.milli), h.ran || running
}

// close ranks the holders. It may be called again after the stretch was cut short.
func (s *Stretch) close(cfg *sim.Config) {
	s.Duration = s.To - s.From
	s.scope, s.changing = nil, nil
	s.readMeters()
	for i := range s.Holders {
		s.Holders[i].Duration = min(s.Holders[i].Duration, s.Duration)
	}
	if s.held == nil {
		return
	}
	var all []Holder
	for _, j := range slices.Sorted(maps.Keys(s.held)) {
		h := s.held[j]
		h.settle(s.To)
		holder := Holder{ID: cfg.Job(int(j)).ID, GPUs: gpus(h.most), Duration: max(0, h.duration-max(0, h.to-s.To)), Idle: !h.ran}
		if _, ns := h.unplaced.until(min(h.to, s.To)); ns >= holder.Duration/2 {
			holder.Unplaced = h.unplaced.most
		}
		all = append(all, holder)
	}
	slices.SortStableFunc(all, func(a, b Holder) int {
		return cmp.Or(cmp.Compare(b.GPUs*float64(b.Duration), a.GPUs*float64(a.Duration)), cmp.Compare(b.GPUs, a.GPUs))
	})
	s.Holders, s.HolderCount, s.held = slices.Clone(all[:min(len(all), keptHolders)]), len(all), nil
}

type addHolder func(job int32, milli int64, running bool)

func running(a sim.Allocation) bool {
	return a.Account == ledger.Running || a.Account == ledger.Checkpoint
}

// suitableNodes marks the nodes that a pending pod of the job could use, and notes those that are out of service.
func (c *cluster) suitableNodes(s *Stretch, j int32, from int64) []bool {
	clear(c.suitable)
	var unavailable, unrented int64
	owned := int32(rental.OwnedNodes(c.cfg.Cluster, rental.PoolsOf(c.cfg)))
	for set, end := c.SetsOf(j); set < end; set++ {
		if c.State(j) == sim.Admitted && c.Unbound(set) == 0 ||
			s.Reason == "insufficient" && c.PodRequest(set)[topology.GPU] == 0 {
			continue
		}
		for n := range int32(len(c.suitable)) {
			if pin := c.PinnedNode(set); c.suitable[n] || pin >= 0 && pin != n || c.Fitting(sim.Empty, set, n) == 0 {
				continue
			}
			c.suitable[n] = true
			switch milli := c.cfg.Cluster.Nodes[n].Allocatable[topology.GPU]; {
			case n < owned && c.Unschedulable(n):
				unavailable += milli
			case c.Down(n):
				unrented += milli
			}
		}
	}
	s.meters.unavailable.set(from, gpus(unavailable))
	s.Unrented = max(s.Unrented, gpus(unrented))
	return c.suitable
}

// nodeHolders reports the allocations on the suitable nodes.
func (c *cluster) nodeHolders(s *Stretch, add addHolder) {
	for _, a := range c.allocations {
		switch {
		case !c.suitable[a.Node], s.Reason == "insufficient" && a.GPUs == 0:
		case s.Reason != "preemption" || a.Account == ledger.Terminating:
			add(a.Job, a.GPUs, running(a))
		}
	}
}

// isAtLimit reports whether the limit of its own queue excludes a job, and notes whether that limit is the whole cluster.
func (c *cluster) isAtLimit(s *Stretch, j int32) bool {
	limit, isCluster := waitreason.QuotaLimit(c.View, j, s.SchedulerReason)
	s.QuotaIsCluster = isCluster
	return c.Quota().Used(c.Queue(j))[topology.GPU]+c.Request(j)[topology.GPU] > limit
}

// quotaHolders reports the jobs that use the quota of the job's queue, and those of its cohort
// unless the queue's own limit already excludes the job.
func (c *cluster) quotaHolders(s *Stretch, j int32, add addHolder) {
	tree, queue := c.Quota(), c.Queue(j)
	shares := func(other int32) bool {
		return other >= 0 && (c.Queue(other) == queue || !s.scope.atLimit && tree.Root(c.Queue(other)) == tree.Root(queue))
	}
	for _, a := range c.allocations {
		if shares(a.Job) && a.Account != ledger.BlockedReserved && (a.Account != ledger.Terminating || c.Charged(a.Job)) {
			add(a.Job, a.GPUs, running(a))
		}
	}
	for _, other := range c.jobs {
		for set, end := c.SetsOf(other); set < end && shares(other) && c.Charged(other); set++ {
			add(other, int64(c.Unbound(set))*c.PodRequest(set)[topology.GPU], false)
		}
	}
}

// observeBooked notes whether a job that lacks quota would also lack GPUs once all admitted pods have theirs.
func (c *cluster) observeBooked(s *Stretch, j int32, from int64) {
	booked := 0.0
	if s.QuotaIsCluster && waitreason.AreGPUsBooked(c.View, j, len(c.cfg.Queues)) {
		booked = 1
	}
	s.meters.booked.set(from, booked)
}

// observeUnplaced notes the quota that the present holders have for pods that fit on no node.
func (c *cluster) observeUnplaced(s *Stretch, from int64) {
	for _, other := range c.jobs {
		h := s.held[other]
		if h == nil || h.visit != c.visits {
			continue
		}
		var milli int64
		for set, end := c.SetsOf(other); set < end; set++ {
			if c.Unbound(set) > 0 && !c.Gated(set) && c.Total(sim.Physical, c.Shape(set)) == 0 {
				milli += int64(c.Unbound(set)) * c.PodRequest(set)[topology.GPU]
			}
		}
		h.unplaced.set(from, gpus(milli))
	}
}

// ahead names the jobs that must go first: those with reservations, else the head of the queue,
// else the admitted jobs that are not ready.
func (c *cluster) ahead(s *Stretch, j int32) {
	found := false
	add := func(other int32) {
		if other < 0 || other == j {
			return
		}
		if found = true; len(s.Behind) < keptHolders && !slices.Contains(s.Behind, c.Job(other).ID) {
			s.Behind = append(s.Behind, c.Job(other).ID)
		}
	}
	if s.Reason == "order" {
		for _, iv := range c.Reservations() {
			if iv.Job == j && c.State(j) == sim.Queued {
				break // later reservations were made around its own
			}
			add(iv.Job)
		}
		if !found && c.State(j) == sim.Queued {
			add(c.head(c.Queue(j)))
		}
	}
	if found || c.State(j) != sim.Queued {
		return
	}
	for _, other := range c.Active() {
		if !c.Status(other).PodsReady {
			add(other)
		}
	}
}
