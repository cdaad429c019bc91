package kueue

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

// admitter implements sim.Admitter, sim.ReasonClassifier and sim.Explainer.
type admitter struct {
	passThrough  bool
	partial      bool            // jobs may be admitted with fewer pods
	flushNow     bool            // inadmissible jobs are requeued without batching
	checksNodes  bool            // see placer
	keepsExiting bool            // see KeepsExitingPods
	wakeAll      bool            // a release requeues every cohort that shares the topology
	strategy     *quota.Strategy // overrides every queue's when not nil
	groupsAbove  int             // the number of active queues in a tree above which peers form groups
	nominates    bool            // also the heads of a cycle in which all lack quota
	rules        admission.Rules
	placer       *placer // nil: no topology assignment

	scheduler *admission.Scheduler
	snapshot  snapshot
	forest
	liveJobs
	classes          classes
	sets             []admission.PodSet // scratch
	ever             map[everKey]bool   // cached results of CanEver
	arrived          []int32            // jobs queued since the last cycle
	changes          []sim.Signal       // evictions and releases since the last cycle, in order
	heads            []int32            // of the queues that are in no group
	groups           grouping
	entries          []*admission.Entry // of the last cycle
	idleUntil        int64              // before this time only a signal makes work; 0 if unknown
	epoch            int64              // counts all changes except those of the heads' last tried flavors
	isQuiet          bool               // see OnlyRefused
	usages           usages             // of LocalQueues
	replacementWaits bool               // see replacer
	replacer         *replacer          // nil: failed nodes are not replaced
	block            admissionBlock
	stale            staleReasons
	reasons          reasonClasses

	hooks hooks
	ages  []age // sorted; only under QueueOrder
	aside asideJobs
}

func (k *admitter) Reset(v sim.View) {
	k.liveJobs = liveJobs{numberOf: make([]int32, v.Jobs()), pending: order.NewArena(0)}
	k.hooks.log = extension.LogOf(v)
	k.hooks.log.Kueue = k.hooks.Options
	k.usages.reset(v)
	k.resetTrees(v)
	k.reasons = reasonClasses{}
	k.groups = grouping{byKey: map[string]*peerGroup{}}
	k.block.reset(v)
	k.changes, k.arrived, k.idleUntil = k.changes[:0], k.arrived[:0], 0
	if k.replacer != nil {
		k.replacer.reset(v)
	}
	if k.passThrough {
		return
	}
	k.rules.BlockUndeclared = v.QuotaCheck().BlockUndeclared
	k.scheduler = admission.New(k.rules, v.Quota(), nil)
	k.classes = classes{byJob: make([]int32, v.Jobs()), byKey: map[jobKey]int32{}, byPriority: k.rules.ClassByPriority}
	k.ever = map[everKey]bool{}
	if k.placer != nil {
		k.placer.reset(v)
		k.snapshot = snapshot{placer: k.placer, liveJobs: &k.liveJobs,
			found: make([][]domainAssignment, len(k.queues)), shared: make([]*sharedFit, len(k.queues))}
		k.scheduler.Room = &k.snapshot
	}
	if k.usages.on(v) {
		k.scheduler.Locals = &localQueues{&k.usages, &k.liveJobs, v}
	}
	k.resetHooks(v)
}

func (k *admitter) Signals(batch []sim.Signal) {
	if len(k.aside.jobs) > 0 && k.aside.notice(batch) {
		k.idleUntil = 0
	}
	for _, s := range batch {
		switch s.Kind {
		case sim.JobQueued:
			k.arrived = append(k.arrived, s.Job)
		case sim.JobEvicted, sim.JobWithdrawn, sim.QuotaFreed, sim.QuotaReclaimed:
			k.changes = append(k.changes, s)
		case sim.JobReady:
			if k.epoch++; !k.block.on {
				continue
			}
			k.changes = append(k.changes, s)
		case sim.QuotaChanged:
			k.leaveAll()
			fallthrough
		case sim.NodeUp, sim.ExitingPodGone:
			k.epoch++
			k.freed(k.trees...)
		case sim.NodeDown:
			if k.replacer != nil {
				k.replacer.lost = append(k.replacer.lost, s)
			}
		default:
			continue
		}
		k.idleUntil = 0
	}
}

// Cycle implements sim.Controller. It schedules the heads of the cohort trees that changed.
func (k *admitter) Cycle(tx *sim.Tx) bool {
	k.isQuiet = false
	if tx.Now() < k.idleUntil {
		return false
	}
	defer k.reasons.report(tx)
	hasNews := k.stale.idle || len(k.changes)+len(k.arrived) > 0
	k.stale.idle, k.idleUntil = false, 0
	k.handleSignals(tx.View)
	if k.replacer != nil && k.replacer.cycle(tx, k.placer, &k.liveJobs, k.scheduler) {
		k.epoch++
		return true
	}
	hasNews = k.flush(tx.View) || hasNews
	if len(k.aside.jobs) > 0 {
		k.endHolds(tx.View)
	}
	if len(k.block.held) > 0 {
		return k.resume(tx)
	}
	k.collectHeads(tx.View)
	if len(k.heads)+len(k.groups.awake) == 0 {
		k.stale.idle = true
		// Samples of usage and pending replacements follow the state without a signal.
		if k.usages.rules.Interval <= 0 && (k.replacer == nil || len(k.replacer.pending) == 0) {
			k.idleUntil = k.NextWake()
		}
		return false
	}
	if k.passThrough {
		k.passAll(tx)
		return true
	}

	k.isQuiet = !hasNews && len(k.groups.awake) == 0 && k.hooks.HoldUntil == nil // until an outcome says otherwise
	if k.refuseForQuota(tx.View) {
		return true
	}
	k.snapshot.begin(tx, len(k.heads) > 1 || len(k.groups.awake) > 0)
	k.entries = k.scheduler.Cycle(k.heads)
	k.applyAll(tx, k.entries)
	k.refuseGroups()
	return true
}

// KeepsExitingPods returns the value of that field of sim.Policy which the release and the gates ask for.
func (k *admitter) KeepsExitingPods() bool { return k.keepsExiting && k.placer != nil }

// OnlyRefused tells the engine that the last cycle changed neither the cluster nor a reason that Why has returned.
func (k *admitter) OnlyRefused() bool { return k.isQuiet }

// refuseForQuota makes a cycle without nominations if all its heads lack quota, as those of a backlog do once a
// release is used up.
func (k *admitter) refuseForQuota(v sim.View) bool {
	if k.nominates || len(k.groups.awake) > 0 || !k.scheduler.RefuseAll(k.heads) {
		return false
	}
	for _, w := range k.heads {
		r := refusal{why: sim.ReasonQuota, parks: !k.queueOf(w).strict}
		if k.work[w].demand.insufficient(v) {
			r.why = sim.ReasonInsufficient
		}
		if r.parks {
			k.epoch++
		}
		k.refuseAlone(w, r)
	}
	return true
}

// handleSignals updates the scheduler and enqueues new jobs.
func (k *admitter) handleSignals(v sim.View) {
	k.sampleUsage(v)
	k.epoch += int64(len(k.changes) + len(k.arrived))
	for _, s := range k.changes {
		k.handleChange(v, s)
	}
	k.changes = k.changes[:0]
	for _, j := range k.arrived {
		if k.passThrough || !v.Stopped(j) {
			k.enqueue(v, j)
		}
	}
	k.arrived = k.arrived[:0]
	k.releaseEnded(v)
}

// handleChange passes an eviction or a release to the scheduler. As in Kueue, a release requeues
// only the job's own cohort tree, even if other trees share the topology. The end of pods
// without a topology assignment requeues all trees.
func (k *admitter) handleChange(v sim.View, s sim.Signal) {
	w := k.workloadOf(s.Job)
	k.leave(&k.queues[v.Queue(s.Job)])
	// An evicted job blocks until its quota is released.
	if s.Kind != sim.JobEvicted && w != order.None && k.block.opens(&k.work[w]) {
		k.markAllDirty()
	}
	switch {
	case s.Kind == sim.JobWithdrawn:
		k.withdraw(s.Job)
		return
	case s.Kind == sim.JobReady || !k.holds(w):
		return
	case s.Kind == sim.JobEvicted:
		k.scheduler.Work[w].Time = v.QueueTime(s.Job)
		k.scheduler.Evict(w)
		return
	case s.Kind == sim.QuotaReclaimed:
		k.usages.hold(v, s.Job, k.scheduler.Holding(w))
		k.scheduler.Shrunk(w)
	default:
		k.usages.hold(v, s.Job, nil)
		k.scheduler.Drop(w)
		k.left = append(k.left, s.Job)
	}
	if k.placer != nil {
		if k.releases++; k.wakeAll || k.work[w].outsideTAS {
			k.freed(k.trees...)
		}
	}
	k.freed(k.queues[s.Place].tree)
}

func outsideTAS(v sim.View, j int32) bool {
	for s, last := v.SetsOf(j); s < last; s++ {
		if v.OutsideTAS(s) {
			return true
		}
	}
	return false
}

// withdraw forgets a job that left its queue.
func (k *admitter) withdraw(j int32) {
	if i := slices.Index(k.arrived, j); i >= 0 {
		k.arrived = slices.Delete(k.arrived, i, i+1)
	} else if w := k.workloadOf(j); k.waits(w) { // unless its queue is stopped
		k.dequeue(w)
	} else if k.isAside(w) {
		k.forgetHold(w)
	}
	k.left = append(k.left, j)
}

// passAll admits every head without quota: by priority, then by time, then by queue.
func (k *admitter) passAll(tx *sim.Tx) {
	slices.SortStableFunc(k.heads, func(a, b int32) int {
		x, y := k.pending.Key(a), k.pending.Key(b)
		return cmp.Or(cmp.Compare(y.Priority, x.Priority), cmp.Compare(x.Time, y.Time),
			cmp.Compare(k.work[a].queue, k.work[b].queue))
	})
	for _, w := range k.heads {
		k.dequeue(w)
		k.left = append(k.left, k.work[w].job)
		tx.AdmitFree(k.work[w].job)
		tx.Commit()
	}
}

// apply commits an entry's outcome.
func (k *admitter) apply(tx *sim.Tx, e *admission.Entry) {
	w := e.Workload
	q := k.queueOf(w)
	switch {
	case k.hooks.HoldUntil != nil && k.holdsNow(tx.View, e):
	case e.Status == admission.Assumed:
		q.isDeferred = false
		k.admit(tx, e)
	case e.Requeue == admission.PendingPreemption:
		k.preempt(tx, q, e)
	default:
		stays := q.strict || e.Requeue != admission.Generic || k.scheduler.Pending(w)
		r := refusal{why: k.reasonOf(tx.View, e), parks: !stays}
		if r.parks {
			k.epoch++ // at the entry's turn, even if its group is parked later: flavor loops read it
		}
		if g := q.peers.group; g != nil && !k.scheduler.Pending(w) {
			k.refuseMember(g, w, r)
		} else {
			k.refuseAlone(w, r)
		}
	}
}

// refuseAlone applies a refusal to one head, whose queue leaves its group.
func (k *admitter) refuseAlone(w int32, r refusal) {
	q := k.queueOf(w)
	if q.peers.group != nil {
		k.leave(q)
	}
	// A head that alternates between a deferral and a lost place would join a group and leave it again in every other cycle.
	q.isDeferred = q.isDeferred && !r.parks
	q.peers.refused = !q.isDeferred
	if q.sticky == w && k.rules.StickyCleared {
		q.sticky, k.isQuiet = order.None, false
		k.epoch++
		k.markDirty(q.tree)
	}
	if r.parks {
		k.markInadmissible(q, w, r.why)
		k.markDirty(q.tree)
		return
	}
	k.keepAtHead(q, w, r.why)
	if k.scheduler.Pending(w) && !q.loop.closes(k.work[w].job, k.epoch, k.scheduler.Tried(w)) {
		k.markDirty(q.tree)
	}
}

func (k *admitter) admit(tx *sim.Tx, e *admission.Entry) {
	w, j := e.Workload, k.work[e.Workload].job
	k.epoch++
	k.dequeue(w)
	grant(tx, &e.Assignment, j)
	if k.placer != nil {
		assign(tx, k.snapshot.domainsOf(w))
	}
	k.scheduler.Work[w].Time = tx.Created(j) // earlier evictions do not count while the job holds quota
	k.scheduler.Hold(w, tx.Now(), e.Usage)
	tx.AdmitUsing(j, k.scheduler.Holding(w))
	k.usages.charge(tx.View, j, k.scheduler.Holding(w))
	tx.Commit()
	k.block.admitted(&k.work[w])
}

// preempt evicts an entry's victims. The entry stays at the head and competes again afterwards.
func (k *admitter) preempt(tx *sim.Tx, q *clusterQueue, e *admission.Entry) {
	k.leave(q)
	q.isDeferred = e.Deferred
	if k.rules.Sticky && !q.strict {
		q.sticky = e.Workload
	}
	for _, t := range e.Targets {
		victim := k.work[t.Workload].job
		if tx.State(victim) != sim.Admitted {
			continue // already evicted
		}
		tx.EvictFor(victim, k.work[e.Workload].job)
		tx.Commit()
		k.epoch++
		k.markDirty(q.tree)
	}
	k.keepAtHead(q, e.Workload, sim.ReasonPreemption)
}

// keepAtHead records a refusal without marking the workload inadmissible.
func (k *admitter) keepAtHead(q *clusterQueue, w int32, why sim.Reason) {
	class := &q.waiting.classes[k.work[w].list]
	if q.triedJob != k.work[w].job || class.reason != why {
		k.isQuiet = false
	}
	q.triedJob = k.work[w].job
	class.reason = why
}

func (k *admitter) NextWake() int64 {
	if k.idleUntil > 0 {
		return k.idleUntil
	}
	at := int64(sim.Never)
	for _, t := range k.timed {
		at = min(at, t.flushAt, t.wakeAt)
	}
	if k.replacer != nil {
		at = min(at, k.replacer.nextTry())
	}
	if len(k.aside.jobs) > 0 {
		at = min(at, k.aside.next)
	}
	return min(at, k.nextSample())
}
