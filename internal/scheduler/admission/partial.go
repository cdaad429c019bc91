package admission

import "slices"

// nominate finds a workload's flavors and victims, and falls back to partial admission.
func (k *Scheduler) nominate(w int32, a *Assignment) {
	wl := &k.Work[w]
	recent := k.Rules.PreserveScan && k.cycle-wl.last.cycle <= 1
	if wl.last.valid && !recent && k.generation[wl.Queue] > wl.last.generation {
		wl.last.valid = false
	}
	k.nominations++
	whole := k.try(w, nil, a)
	if a.Deferred && k.reducible(w) == 0 { // no further search overwrites its topology assignment
		return
	}
	if !whole {
		k.reduce(w, a)
	}
	if k.Room != nil && (!whole || a.Mode == Preempt) {
		k.assignTopology(w, a)
	}
}

// assignTopology recomputes the final topology assignment, which the searches overwrote.
func (k *Scheduler) assignTopology(w int32, a *Assignment) {
	switch {
	case a.Mode == NoFit:
	case a.Deferred:
		k.fitsAfterExits(w, a)
	case a.Mode == Preempt && len(a.Targets) == 0:
		k.Room.FitsEmpty(w, a)
	default:
		k.leaveAll(a.Targets, k.Room.Leave)
		k.Room.Fits(w, a)
		k.leaveAll(a.Targets, k.Room.Return)
	}
}

func (k *Scheduler) leaveAll(targets []Target, f func(int32)) {
	for _, t := range targets {
		f(t.Workload)
	}
}

// try reports whether a workload can be admitted with the counts, now or after preemption.
func (k *Scheduler) try(w int32, counts []int32, a *Assignment) bool {
	k.assign(w, counts, a)
	switch a.Mode {
	case Fit:
		return true
	case Preempt:
		if k.Room != nil && k.Room.HasExitingPods() && k.fitsAfterExits(w, a) {
			a.Deferred, a.Reasons = true, a.Reasons[:0]
			return false
		}
		return k.findTargets(w, a)
	}
	return false
}

// fitsAfterExits reports whether a workload needs no further victim, once the pods of earlier ones have exited and the evicted
// workloads have stopped. If so, it leaves the topology assignment of that time.
func (k *Scheduler) fitsAfterExits(w int32, a *Assignment) bool {
	if k.needsOnlyExits(w, a) {
		k.depends.complete = k.depends.complete && k.depends.byQuota == Fit
		return true
	}

	k.depends.complete = false
	k.Room.HideExitingPods(true)
	defer k.Room.HideExitingPods(false)
	isLive := func(t Target) bool { return !k.Work[t.Workload].Evicted }
	fits := k.findTargets(w, a) && !slices.ContainsFunc(a.Targets, isLive)
	if fits {
		k.leaveAll(a.Targets, k.Room.Leave)
		k.Room.Fits(w, a)
		k.leaveAll(a.Targets, k.Room.Return)
	}
	a.Targets = a.Targets[:0]
	return fits
}

// needsOnlyExits is the case of fitsAfterExits in which a workload waits for no evicted one.
func (k *Scheduler) needsOnlyExits(w int32, a *Assignment) bool {
	if !k.covers(a, k.Work[w].Queue) {
		return false
	}
	k.Room.HideExitingPods(true)
	fits := k.Room.Fits(w, a) < 0
	k.Room.HideExitingPods(false)
	return fits
}

// reduce bisects for the smallest reduction of pod counts that admits the workload.
func (k *Scheduler) reduce(w int32, a *Assignment) {
	total := k.reducible(w)
	if total == 0 {
		return
	}
	k.depends.complete = false
	probe, good := &k.scratch[0], &k.scratch[1]
	goodAt := int64(-1)
	low, high := int64(0), total+1
	for low < high {
		mid := (low + high) / 2
		for i := range k.counts {
			k.counts[i] = k.Work[w].Sets[i].Count - int32(int64(k.deltas[i])*mid/total)
		}
		// A workload that only waits for exiting pods evicts nobody to start with fewer pods.
		if k.try(w, k.counts, probe) && (probe.Mode == Fit || !a.Deferred) {
			probe, good = good, probe
			goodAt, high = mid, mid
		} else {
			low = mid + 1
		}
	}
	if goodAt == low {
		a.copyFrom(good)
	}
}

// reducible stores how many pods each PodSet can drop and returns the total.
func (k *Scheduler) reducible(w int32) (total int64) {
	k.counts, k.deltas = k.counts[:0], k.deltas[:0]
	for i := range k.Work[w].Sets {
		s := &k.Work[w].Sets[i]
		delta := int32(0)
		if s.Min > 0 {
			delta = s.Count - s.Min
		}
		k.counts, k.deltas = append(k.counts, s.Count), append(k.deltas, delta)
		total += int64(delta)
	}
	return total
}

func (a *Assignment) copyFrom(b *Assignment) {
	a.Mode, a.Level, a.Deferred = b.Mode, b.Level, b.Deferred
	a.Tried = append(a.Tried[:0], b.Tried...)
	a.Sets = append(a.Sets[:0], b.Sets...)
	a.Usage = append(a.Usage[:0], b.Usage...)
	a.Targets = append(a.Targets[:0], b.Targets...)
	a.Reasons = append(a.Reasons[:0], b.Reasons...)
}

// Nominate computes one workload's assignment in the current state.
func (k *Scheduler) Nominate(w int32, a *Assignment) {
	k.instant++
	k.nominate(w, a)
}
