package sim

// starvationDetector finds jobs that later jobs keep overtaking.
type starvationDetector struct {
	timers  int // pending evStarvation events
	starts  startCounter
	overdue [][]int32 // by queue: unstarted jobs past their starvation time
}

// startCounter counts, per queue, how many jobs after a given one have started: a
// Fenwick tree over each queue's jobs in the order of the trace.
type startCounter struct {
	local []int32   // job -> position in its queue, from 1
	trees [][]int32 // per queue
	total []int32
}

func newStartCounter(w *clusterState) startCounter {
	c := startCounter{local: make([]int32, len(w.jobs)), trees: make([][]int32, w.quota.Len()), total: make([]int32, w.quota.Len())}
	sizes := make([]int32, w.quota.Len())
	for j := range w.jobs {
		q := w.jobs[j].queue
		sizes[q]++
		c.local[j] = sizes[q]
	}
	for q := range c.trees {
		c.trees[q] = make([]int32, sizes[q]+1)
	}
	return c
}

func (c *startCounter) add(queue, j int32) {
	tree := c.trees[queue]
	for i := c.local[j]; i < int32(len(tree)); i += i & -i {
		tree[i]++
	}
	c.total[queue]++
}

// after returns how many jobs of the queue behind j have started.
func (c *startCounter) after(queue, j int32) int32 {
	tree := c.trees[queue]
	n := c.total[queue]
	for i := c.local[j]; i > 0; i -= i & -i {
		n -= tree[i]
	}
	return n
}

// starvedBehind is how many later jobs must have started for a waiting one to be starved.
const starvedBehind = 100

func (e *Engine) countStart(j int32) {
	q := e.jobs[j].queue
	e.starvation.starts.add(q, j)
	e.checkOverdue(q)
}

// checkStarvation passes over a job at its user's limit, which the jobs of other users are meant to overtake.
func (e *Engine) checkStarvation(j int32) {
	if jb := &e.jobs[j]; jb.firstStart < 0 && !jb.gone() && !e.tx.View.IsAtUserLimit(j) {
		e.starvation.overdue[jb.queue] = append(e.starvation.overdue[jb.queue], j)
		e.checkOverdue(jb.queue)
	}
}

// checkOverdue checks the overdue jobs of a queue, oldest first. A newer job cannot have been overtaken
// more often, so the first that is not starved ends the walk.
func (e *Engine) checkOverdue(q int32) {
	list := e.starvation.overdue[q]
	for len(list) > 0 {
		jb := &e.jobs[list[0]]
		if jb.firstStart < 0 && !jb.gone() && !e.starved(list[0]) {
			break
		}
		list = list[1:]
	}
	e.starvation.overdue[q] = list
}

func (jb *job) gone() bool { return jb.state.final() || jb.state == Deactivated }

// starved gives the verdict once a hundred later jobs of the queue have started.
func (e *Engine) starved(j int32) bool {
	jb := &e.jobs[j]
	if e.starvation.starts.after(jb.queue, j) < starvedBehind {
		return false
	}
	e.addVerdict(Finding{Kind: Starvation, Time: e.now, Jobs: []int32{j}, Detail: "not started while a hundred later jobs of its queue were"})
	return true
}

// findStuck reports, at the end, jobs whose queue or nodes are blocked by a job that never fits.
func (e *Engine) findStuck() {
	blockers := e.firstNeverFitting()
	stuck := make([][]int32, len(blockers))
	for j := range e.jobs {
		j := int32(j)
		jb := &e.jobs[j]
		if b := blockers[jb.queue]; b >= 0 && !jb.neverFits && jb.firstStart < 0 && e.waitKey(b).Less(e.waitKey(j)) && e.stuckBehind(j, b) {
			stuck[jb.queue] = append(stuck[jb.queue], j)
		}
	}
	for _, jobs := range stuck {
		if len(jobs) > 0 {
			e.addVerdict(Finding{Kind: Starvation, Time: e.now, Jobs: jobs, Detail: "waits behind a job that never fits"})
		}
	}
}

// findNotRetried gives the verdict, at the end, on queued jobs that only lack an attempt while
// none is due and no job of their cohort holds quota whose release would cause one.
func (e *Engine) findNotRetried() {
	attemptDue := e.changePending()
	if e.cfg.Until > 0 {
		attemptDue = e.policy.Admitter.NextWake() != Never
	}
	if attemptDue || e.livelock.paused || e.admit.unfinished() {
		return
	}
	releases := make([]bool, e.quota.Nodes())
	for j := range e.jobs {
		if jb := &e.jobs[j]; jb.charged {
			releases[e.quota.Root(jb.queue)] = true
		}
	}
	var jobs []int32
	for j := range int32(len(e.jobs)) {
		jb := &e.jobs[j]
		if jb.state == Queued && jb.visible && !jb.neverFits && !releases[e.quota.Root(jb.queue)] &&
			e.policy.Admitter.Why(e.tx.View, j) == ReasonLatency {
			jobs = append(jobs, j)
		}
	}
	if len(jobs) > 0 {
		e.addVerdict(Finding{Kind: Starvation, Time: e.now, Jobs: jobs,
			Detail: "would fit, but is not retried: only a release in its own cohort requeues it; put queues that share nodes into one cohort"})
	}
}

func (e *Engine) stuckBehind(j, blocker int32) bool {
	jb := &e.jobs[j]
	if jb.state == Queued {
		return e.jobs[blocker].state == Queued && e.policy.Admitter.Why(e.tx.View, j) == ReasonOrder
	}
	return jb.state == Admitted && jb.bound < jb.pods && e.jobs[blocker].holding
}

// firstNeverFitting returns, per queue, the first pending job that never fits, or -1.
func (e *Engine) firstNeverFitting() []int32 {
	first := make([]int32, e.quota.Len())
	for q := range first {
		first[q] = -1
	}
	for j := range e.jobs {
		jb := &e.jobs[j]
		waits := jb.neverFits && !e.isRejected(int32(j)) && (jb.state == Queued || jb.state == Admitted)
		if at := &first[jb.queue]; waits && (*at < 0 || e.waitKey(int32(j)).Less(e.waitKey(*at))) {
			*at = int32(j)
		}
	}
	return first
}
