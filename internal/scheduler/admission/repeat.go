package admission

import "github.com/gangplan/gangplan/sim/quota"

// Every release requeues the inadmissible workloads of a cohort tree, and nearly all of them get a
// nomination that they had before: they fit until an earlier entry takes the quota, and are then
// refused. A nomination therefore records the few facts that it depends on, and is reused whenever
// they hold again.

// conditions are the facts that a nomination depends on.
type conditions struct {
	complete   bool  // false if it also depends on candidates, tried flavors or reduced counts
	byQuota    Mode  // before the topology was checked
	unplaced   int32 // the result of Topology.Fits, if byQuota is Fit
	generation int64 // of the queue, which had no candidates
	version    int64 // of the quota tree
	checks     []quotaCheck
}

// quotaCheck is the state of the quota tree for one amount that a PodSet asked for.
type quotaCheck struct {
	fr              quota.FR
	set, level      int32
	below           bool
	amount, lacking int64
}

type savedNomination struct {
	conditions
	entry Entry

	// Backing arrays for the common case, which save cache misses in cycles of many heads.
	oneSet   [1]SetAssignment
	oneCheck [1]quotaCheck
	oneItem  [1]quota.Item
}

// savedNominations holds a workload's last nomination with enough quota, its last without, and its last that waits for exiting pods.
type savedNominations [3]savedNomination

// entryOf nominates a head. It returns a saved entry, or fills e.
func (k *Scheduler) entryOf(w int32, e *Entry) *Entry {
	wl := &k.Work[w]
	if wl.saved != nil && !k.Pending(w) {
		for range wl.saved {
			if s := &wl.saved[k.likely]; k.stillHolds(w, s) {
				wl.last.cycle = k.cycle
				if s.entry.leavesFlavors() {
					k.saveLastAssignment(&s.entry)
				}
				return &s.entry
			}
			k.likely = (k.likely + 1) % len(wl.saved)
		}
	}
	// Most workloads are admitted at once, so a first nomination is not saved.
	k.depends.complete = wl.stable && wl.last.cycle != 0 && !k.Pending(w)
	k.depends.generation, k.depends.version = k.generation[wl.Queue], k.Tree.Version()
	e.Workload = w
	k.nominate(w, &e.Assignment)
	if k.saveLastAssignment(e); k.depends.complete {
		k.save(wl, e)
	}
	return e
}

// stillHolds reports whether nominating the workload would give a saved entry again. If so, the
// entry's reasons and its topology assignment are up to date.
func (k *Scheduler) stillHolds(w int32, s *savedNomination) bool {
	q, a := k.Work[w].Queue, &s.entry.Assignment
	if !s.complete || s.generation != k.generation[q] || s.version != k.Tree.Version() {
		return false
	}
	for i := range s.checks {
		c := &s.checks[i]
		lacking := max(0, c.amount-k.Tree.Available(q, c.fr))
		if (lacking > 0) != (c.lacking > 0) {
			return false
		}
		if level, below := k.Tree.BorrowLevel(q, c.fr, c.amount); level != c.level || below != c.below {
			return false
		}
		if lacking != c.lacking {
			c.lacking = lacking
			a.updateReason(c)
		}
	}
	switch {
	case k.Room == nil || s.byQuota == NoFit:
		return true
	case a.Deferred:
		return k.Room.HasExitingPods() && k.Room.Fits(w, a) == s.unplaced && k.Room.FitsEmpty(w, a) < 0 && k.needsOnlyExits(w, a)
	case a.Mode == Preempt && k.Room.HasExitingPods(), s.byQuota == Fit && k.Room.Fits(w, a) != s.unplaced:
		return false
	}
	return a.Mode == Fit || (k.Room.FitsEmpty(w, a) >= 0) == (a.Mode == NoFit)
}

func (a *Assignment) updateReason(c *quotaCheck) {
	for i := range a.Reasons {
		if r := &a.Reasons[i]; r.Kind == Lacking && r.Set == c.set && r.FR == c.fr {
			r.Amount = c.lacking
		}
	}
}

func (k *Scheduler) save(wl *Workload, e *Entry) {
	switch last := len(k.unused) - 1; {
	case wl.saved != nil:
	case last >= 0:
		wl.saved, k.unused = k.unused[last], k.unused[:last]
	default:
		wl.saved = new(savedNominations)
	}
	s := &wl.saved[0]
	switch {
	case e.Deferred:
		s = &wl.saved[2]
	case k.depends.byQuota != Fit:
		s = &wl.saved[1]
	}
	if s.checks == nil {
		s.checks, s.entry.Usage, s.entry.Sets = s.oneCheck[:0], s.oneItem[:0], s.oneSet[:0]
	}
	s.conditions, s.checks = k.depends, append(s.checks[:0], k.depends.checks...)
	s.entry.Workload = e.Workload
	s.entry.copyFrom(&e.Assignment)
}

// discard drops a workload's saved nominations. Their entries stay intact until the next cycle.
func (k *Scheduler) discard(wl *Workload) {
	if s := wl.saved; s != nil {
		s[0].complete, s[1].complete, s[2].complete = false, false, false
		wl.saved, k.unused = nil, append(k.unused, s)
	}
}
