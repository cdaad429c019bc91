package kueue

import (
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
)

// liveJobs numbers the jobs that wait, hold quota or back off. Such a number, w, is also the index
// in admission.Scheduler.Work, and is reused after the job ends.
type liveJobs struct {
	numberOf []int32 // per job: 1 + w, or 0
	work     []workload
	pending  *order.Arena // of all waiting lists
	unused   []int32
	left     []int32 // jobs that may have ended
}

type workload struct {
	job, queue int32
	class      int32 // its equivalence class
	list       int32 // its class in the waiting list
	demand     gpuDemand
	unready    bool // admitted and not ready yet; only under blockAdmission
	outsideTAS bool // some pods get no topology assignment
	aside      bool // HoldUntil holds it
}

// workloadOf returns the number of a job, or order.None.
func (l *liveJobs) workloadOf(j int32) int32 { return l.numberOf[j] - 1 }

// waits reports whether w, which may be order.None, is in a waiting list.
func (l *liveJobs) waits(w int32) bool { return w != order.None && l.pending.Contains(w) }

func (l *liveJobs) before(a, b int32) bool { return l.pending.Key(a).Less(l.pending.Key(b)) }

func (k *admitter) holds(w int32) bool {
	return w != order.None && !k.passThrough && k.scheduler.Holds(w)
}

func (k *admitter) queueOf(w int32) *clusterQueue { return &k.queues[k.work[w].queue] }
func (k *admitter) isParked(w int32) bool         { return k.queueOf(w).waiting.parked(k.work[w].list) }

// track returns the number of a job, and creates its workload if it has none.
func (k *admitter) track(v sim.View, j int32) int32 {
	w := k.workloadOf(j)
	switch last := len(k.unused) - 1; {
	case w != order.None:
		return w
	case last >= 0:
		w, k.unused = k.unused[last], k.unused[:last]
	default:
		w, k.work = int32(len(k.work)), append(k.work, workload{})
		k.pending.Grow()
	}
	k.numberOf[j], k.work[w] = w+1, workload{job: j, queue: v.Queue(j)}
	if !k.passThrough {
		k.work[w].class, k.work[w].outsideTAS = k.classes.of(v, j), outsideTAS(v, j)
		k.scheduler.Put(w, &admission.Workload{Queue: v.Queue(j), Priority: v.Template(j).Priority,
			Rank: v.Serial(j), Sets: k.classes.share(k.work[w].class, k.podSets(v, j))})
	}
	return w
}

// releaseEnded frees the numbers of ended jobs, unless the entries of a blocked cycle may use them.
func (k *admitter) releaseEnded(v sim.View) {
	if len(k.block.held) > 0 {
		return
	}
	for _, j := range k.left {
		if w := k.workloadOf(j); w != order.None && !k.waits(w) && !k.holds(w) && !k.work[w].aside && v.State(j) != sim.Backoff {
			k.numberOf[j], k.unused = 0, append(k.unused, w)
		}
	}
	k.left = k.left[:0]
}

// enqueue adds a job to its queue. A new head triggers a cycle.
func (k *admitter) enqueue(v sim.View, j int32) {
	w := k.track(v, j)
	key := order.Key{Priority: v.Template(j).Priority, Time: v.QueueTime(j), Seq: v.Serial(j)}
	if k.passThrough {
		key.Priority = v.Template(j).PriorityOfPods()
	} else {
		k.scheduler.Work[w].Time, k.work[w].demand = key.Time, demandOf(v, j)
		recount(v, j, &k.scheduler.Work[w])
		k.scheduler.Forget(w)
	}
	if k.hooks.QueueOrder != nil {
		key = k.orderedKey(v, w)
	}
	q := k.queueOf(w)
	k.leave(q)
	k.work[w].list = k.arrivalClass(v, q, w)
	k.reclassifyFirst(q, k.work[w].list)
	q.waiting.push(w, k.work[w].list, key)
	if k.activate(q); k.head(v, q) == w {
		k.markDirty(q.tree)
	}
}

// dequeue takes a workload out of its queue, whose next head needs a cycle.
func (k *admitter) dequeue(w int32) {
	q := k.queueOf(w)
	k.leave(q)
	if q.waiting.remove(w, k.work[w].list); q.sticky == w {
		q.sticky = order.None
	}
	k.reclassifyFirst(q, k.work[w].list)
	k.markDirty(q.tree)
}
