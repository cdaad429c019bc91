package admission

import (
	"math/bits"

	"github.com/gangplan/gangplan/sim/quota"
)

// granularMode ranks a flavor for a request by preemption mode and borrowing level.
type granularMode struct {
	preemption preemptionMode
	level      int32
}

// preemptionMode refines Mode, worst first. modeReclaim has victims in other queues only.
type preemptionMode uint8

const (
	modeNoFit preemptionMode = iota
	modeNoCandidates
	modePreempt
	modeReclaim
	modeFit
)

func (w preemptionMode) mode() Mode {
	switch w {
	case modeNoFit:
		return NoFit
	case modeFit:
		return Fit
	}
	return Preempt
}

// better reports whether a is preferred to b. With levelFirst, preemption without borrowing beats
// borrowing, so without WorstOfEach the worst of several resources may be a fit while one lacks quota.
func (k *Scheduler) better(a, b granularMode, levelFirst bool) bool {
	switch {
	case a.preemption == modeNoFit || b.preemption == modeNoFit:
		return a.preemption != modeNoFit
	case k.Rules.CandidatesRequired && (a.preemption == modeNoCandidates) != (b.preemption == modeNoCandidates):
		return b.preemption == modeNoCandidates
	case levelFirst && a.level != b.level:
		return a.level < b.level
	case a.preemption != b.preemption:
		return a.preemption > b.preemption
	}
	return a.level < b.level
}

func shouldTryNextFlavor(g granularMode, f quota.Fungibility) bool {
	switch {
	case g.preemption <= modeNoCandidates:
		return true
	case g.preemption < modeFit && !f.PreemptStops:
		return true
	}
	return g.level > 0 && f.BorrowTriesNext
}

// flavorResult is an evaluated flavor, with the mode of each resource.
type flavorResult struct {
	flavor int32
	worst  granularMode
	mode   [quota.Resources]Mode
	level  int32

	extended [maxExtended]Mode
}

// assign assigns flavors to PodSets in order, until one fails. nil counts mean all pods.
func (k *Scheduler) assign(w int32, counts []int32, a *Assignment) {
	a.clear()
	k.depends.checks = k.depends.checks[:0]
	wl := &k.Work[w]
	for s := range wl.Sets {
		count := wl.Sets[s].Count
		if counts != nil {
			count = counts[s]
		}
		if !k.assignSet(w, int32(s), count, a) {
			break
		}
	}
	a.Mode = a.worst()
	k.depends.byQuota = a.Mode
	k.checkTopology(w, a)
}

func (a *Assignment) clear() {
	a.Mode, a.Level, a.Deferred, a.Tried = NoFit, 0, false, a.Tried[:0]
	a.Sets, a.Usage, a.Targets, a.Reasons = a.Sets[:0], a.Usage[:0], a.Targets[:0], a.Reasons[:0]
}

// assignSet assigns a flavor to every resource group of a PodSet, or to none.
func (k *Scheduler) assignSet(w, s, count int32, a *Assignment) bool {
	wl := &k.Work[w]
	set := SetAssignment{Count: count, Flavor: noFlavors}
	first, firstTried := len(a.Reasons), len(a.Tried)
	level := int32(0)
	if r := k.undeclared(w, s); r >= 0 && count > 0 {
		a.Reasons = append(a.Reasons, Reason{Kind: Undeclared, Set: s, FR: quota.Of(0, r)})
		a.Sets = append(a.Sets, set)
		return false
	}
	groups := k.Tree.Groups(wl.Queue)
	for g := range groups {
		start := len(a.Reasons)
		resource := firstRequested(&wl.Sets[s], &groups[g])
		if resource < 0 {
			continue
		}
		best, tried, found := k.findFlavor(w, s, count, resource, int32(g), a)
		if !found {
			a.Reasons, a.Tried = append(a.Reasons[:first], a.Reasons[start:]...), a.Tried[:firstTried]
			a.Sets = append(a.Sets, SetAssignment{Count: count, Flavor: noFlavors})
			return false
		}
		if best.worst.preemption == modeFit {
			a.Reasons = a.Reasons[:start]
		}
		if tried != 0 {
			a.Tried = append(a.Tried, Tried{s, int32(g), tried})
		}
		set.take(&wl.Sets[s], &groups[g], &best)
		level = max(level, best.level)
	}
	a.add(&wl.Sets[s], &set, level)
	for i, r := range wl.Sets[s].extended() {
		a.use(k.Tree.Of(int32(set.extended.flavor[i]), r.Resource), r.Amount*int64(count))
	}
	return true
}

// undeclared returns the first requested resource, pods aside, that the queue does not list, or -1.
// quota.Resources stands for any extended resource.
func (k *Scheduler) undeclared(w, s int32) int {
	if !k.Rules.BlockUndeclared {
		return -1
	}
	for _, r := range [...]int{1, 2, 0} { // cpu, memory, nvidia.com/gpu
		if k.Work[w].Sets[s].Request[r] != 0 && !k.Tree.Lists(k.Work[w].Queue, r) {
			return r
		}
	}
	if x := k.Work[w].Sets[s].Extended; x != nil && x.Undeclared {
		return quota.Resources
	}
	return -1
}

var noFlavors = [quota.Resources]int8{-1, -1, -1, -1}

// firstRequested returns the first resource of a group that a PodSet asks for, or -1. The i-th
// extended request has the position quota.Resources + i.
func firstRequested(set *PodSet, g *quota.Group) int {
	for r, covered := range g.Covers {
		if covered && set.Request[r] != 0 {
			return r
		}
	}
	for i, r := range set.extended() {
		if r.Group == g {
			return quota.Resources + i
		}
	}
	return -1
}

// take notes the flavor of a group's resources.
func (s *SetAssignment) take(set *PodSet, g *quota.Group, best *flavorResult) {
	for r, covered := range g.Covers {
		if covered && set.Request[r] != 0 {
			s.Flavor[r], s.Mode[r] = int8(best.flavor), best.mode[r]
		}
	}
	for i, r := range set.extended() {
		if x := &s.extended; r.Group == g {
			x.flavor[i], x.mode[i] = int8(best.flavor), best.extended[i]
			x.n = max(x.n, int8(i+1))
		}
	}
}

// add appends an assigned PodSet and its usage.
func (a *Assignment) add(set *PodSet, s *SetAssignment, level int32) {
	a.Sets = append(a.Sets, *s)
	a.Level = max(a.Level, level)
	for r, f := range s.Flavor {
		if f >= 0 {
			a.use(quota.Of(int32(f), r), set.Request[r]*int64(s.Count))
		}
	}
}

func (a *Assignment) use(fr quota.FR, v int64) {
	for i := range a.Usage {
		if a.Usage[i].FR == fr {
			a.Usage[i].Amount += v
			return
		}
	}
	a.Usage = append(a.Usage, quota.Item{FR: fr, Amount: v})
}

// used returns the earlier PodSets' usage of a flavor-resource.
func (a *Assignment) used(fr quota.FR) int64 {
	for _, it := range a.Usage {
		if it.FR == fr {
			return it.Amount
		}
	}
	return 0
}

// worst returns the lowest mode of any PodSet. A PodSet without a reason counts as Fit.
func (a *Assignment) worst() Mode {
	mode := Fit
	for s := range a.Sets {
		mode = min(mode, a.modeOf(int32(s)))
	}
	return mode
}

func (a *Assignment) modeOf(s int32) Mode {
	refused := false
	for i := range a.Reasons {
		refused = refused || a.Reasons[i].Set == s
	}
	if !refused {
		return Fit
	}
	set := &a.Sets[s]
	if !set.Assigned() {
		return NoFit
	}
	mode := Fit
	for r, f := range set.Flavor {
		if f >= 0 {
			mode = min(mode, set.Mode[r])
		}
	}
	for _, m := range set.extended.mode[:set.extended.n] {
		mode = min(mode, m)
	}
	return mode
}

// findFlavor returns the first acceptable flavor that a PodSet has not tried yet, or else the best. tried has the flavors that
// the next nomination leaves out, and is 0 if that nomination starts over.
func (k *Scheduler) findFlavor(w, s, count int32, resource int, group int32, a *Assignment) (best flavorResult, tried uint64, found bool) {
	wl := &k.Work[w]
	spec, g := k.Tree.Queue(wl.Queue), &k.Tree.Groups(wl.Queue)[group]
	if wl.last.valid {
		tried = triedIn(wl.last.tried, s, group)
	}
	var viable, chosen uint64 // flavors that fit or have victims, and the best one
	for i := range g.Flavors {
		f, bit := g.Flavors[i].Flavor, uint64(1)<<i
		isPinnedElsewhere := k.pinned != nil && int32(k.pinned[s].flavorAt(resource)) != f
		if tried&bit != 0 || isPinnedElsewhere && k.Rules.TriedSet {
			continue
		}
		if tried |= bit; isPinnedElsewhere {
			continue
		}
		if refused := wl.Sets[s].refuses(f); refused != nil {
			a.Reasons = append(a.Reasons, Reason{Kind: *refused, Set: s, FR: quota.Of(f, 0)})
			continue
		}
		o := k.evaluateFlavor(w, s, count, f, g, a)
		if o.worst.preemption > modeNoCandidates {
			viable |= bit
		}
		if !shouldTryNextFlavor(o.worst, spec.Fungibility) {
			best, chosen = o, bit
			break
		}
		if o.worst.preemption != modeNoFit && (chosen == 0 || k.better(o.worst, best.worst, spec.Fungibility.LevelFirst)) {
			best, chosen = o, bit
		}
	}

	if k.Rules.TriedSet {
		tried = tried&^viable | chosen
	}
	if bits.OnesCount64(tried) == len(g.Flavors) || k.Rules.TriedSet && viable&chosen == 0 {
		tried = 0
	}
	return best, tried, chosen != 0
}

var (
	untolerated = new(Untolerated)
	noAffinity  = new(NoAffinity)
)

// refuses returns why a PodSet cannot use a flavor, or nil.
func (s *PodSet) refuses(flavor int32) *Refusal {
	switch bit := uint64(1) << flavor; {
	case s.Tainted&bit != 0:
		return untolerated
	case s.Mismatched&bit != 0:
		return noAffinity
	}
	return nil
}

// evaluateFlavor returns a flavor's worst mode over a PodSet's resources. It stops at NoFit.
func (k *Scheduler) evaluateFlavor(w, s, count, f int32, g *quota.Group, a *Assignment) flavorResult {
	wl := &k.Work[w]
	levelFirst := k.Tree.Queue(wl.Queue).Fungibility.LevelFirst
	o := flavorResult{flavor: f, worst: granularMode{modeFit, 0}}
	evaluate := func(fr quota.FR, amount int64) Mode {
		how := k.fitsResourceQuota(w, s, fr, a.used(fr), amount*int64(count), a)
		o.level = max(o.level, how.level)
		if k.Rules.WorstOfEach {
			o.worst = granularMode{min(o.worst.preemption, how.preemption), o.level}
		} else if k.better(o.worst, how, levelFirst) {
			o.worst = how
		}
		return how.preemption.mode()
	}
	for r, covered := range g.Covers {
		if covered && wl.Sets[s].Request[r] != 0 && o.worst.preemption != modeNoFit {
			o.mode[r] = evaluate(quota.Of(f, r), wl.Sets[s].Request[r])
		}
	}
	for i, r := range wl.Sets[s].extended() {
		if r.Group == g && o.worst.preemption != modeNoFit {
			o.extended[i] = evaluate(k.Tree.Of(f, r.Resource), r.Amount)
		}
	}
	return o
}

// fitsResourceQuota evaluates prior + amount, simulating preemption for this flavor-resource alone.
func (k *Scheduler) fitsResourceQuota(w, s int32, fr quota.FR, prior, amount int64, a *Assignment) granularMode {
	q := k.Work[w].Queue
	v := prior + amount
	if most := k.Tree.Potential(q, fr); v > most {
		a.Reasons = append(a.Reasons, Reason{OverCapacity, s, fr, prior, amount, most})
		return granularMode{modeNoFit, 0}
	}
	level, below := k.Tree.BorrowLevel(q, fr, v)
	free := k.Tree.Available(q, fr)
	k.depends.checks = append(k.depends.checks, quotaCheck{fr, s, level, below, v, max(0, v-free)})
	if v <= free {
		return granularMode{modeFit, level}
	}
	a.Reasons = append(a.Reasons, Reason{Kind: Lacking, Set: s, FR: fr, Amount: v - free})
	if k.Tree.Nominal(q, fr) >= v || below || k.mayPreemptWhileBorrowing(q) {
		return k.simulate(w, fr, v)
	}
	if k.Rules.BorrowerPreemptsOwn && k.Tree.Queue(q).Preemption.Within != quota.Never {
		if how := k.simulate(w, fr, v); how.preemption != modeNoCandidates {
			return how
		}
	}
	return granularMode{modeNoFit, level}
}

func (k *Scheduler) mayPreemptWhileBorrowing(q int32) bool {
	p := &k.Tree.Queue(q).Preemption
	return p.WhileBorrow || k.Rules.FairSharing && p.Reclaim != quota.Never
}

// checkTopology lowers the mode to Preempt if the pods do not fit now, to NoFit if they never do.
func (k *Scheduler) checkTopology(w int32, a *Assignment) {
	if k.Room == nil || a.Mode == NoFit {
		return
	}
	if a.Mode == Fit {
		s := k.Room.Fits(w, a)
		if k.depends.unplaced = s; s < 0 {
			return
		}
		a.Reasons = append(a.Reasons, Reason{Kind: NoPlace, Set: s})
		a.Mode = Preempt
		a.Sets[s].contest()
	}
	if k.Room.FitsEmpty(w, a) >= 0 {
		a.Mode = NoFit
		return
	}
	for s := range a.Sets {
		if k.Rules.ContestAll {
			a.Sets[s].contest()
		}
	}
}

// contest marks all resources of a PodSet as needing preemption.
func (s *SetAssignment) contest() {
	for r := range s.Mode {
		s.Mode[r] = Preempt
	}
	for i := range s.extended.n {
		s.extended.mode[i] = Preempt
	}
}
