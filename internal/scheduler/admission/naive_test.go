package admission

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"sort"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/sim/quota"
)

// naive is a reference scheduler without caches. It sorts all candidates for every search and
// reruns the tournament for every entry. Its only state is the last tried flavors.
type naive struct {
	k      *Scheduler
	memory map[int32]naiveMemory
}

type naiveMemory struct {
	generation int64
	tried      []Tried
}

// naivePair is how good a flavor is for a request.
type naivePair struct {
	way   preemptionMode
	level int32
}

// better applies a queue's flavor preference.
func (n *naive) better(q int32, a, b naivePair) bool {
	if a.way == modeNoFit || b.way == modeNoFit {
		return a.way > b.way
	}
	if n.k.Rules.CandidatesRequired && (a.way == modeNoCandidates) != (b.way == modeNoCandidates) {
		return a.way > b.way
	}
	byWay, byLevel := cmp.Compare(b.way, a.way), cmp.Compare(a.level, b.level)
	if n.k.Tree.Queue(q).Fungibility.LevelFirst {
		return cmp.Or(byLevel, byWay) < 0
	}
	return cmp.Or(byWay, byLevel) < 0
}

// grade returns the mode for an amount of one flavor-resource, and the reasons if it does not fit.
func (n *naive) grade(w, s int32, fr quota.FR, prior, amount int64) (pair naivePair, lacks []Reason) {
	t, q, v := n.k.Tree, n.k.Work[w].Queue, prior+amount
	p := &t.Queue(q).Preemption
	level, below := t.BorrowLevel(q, fr, v)
	switch {
	case v > t.Potential(q, fr):
		return naivePair{}, []Reason{{OverCapacity, s, fr, prior, amount, t.Potential(q, fr)}}
	case v <= t.Available(q, fr):
		return naivePair{modeFit, level}, nil
	}
	lacks = []Reason{{Kind: Lacking, Set: s, FR: fr, Amount: v - t.Available(q, fr)}}
	mayNotPreempt := v > t.Nominal(q, fr) && !below && !p.WhileBorrow && !(n.k.Rules.FairSharing && p.Reclaim != quota.Never)
	targets := n.search(w, []quota.Item{{FR: fr, Amount: v}}, []quota.FR{fr})
	if mayNotPreempt && (!n.k.Rules.BorrowerPreemptsOwn || p.Within == quota.Never || len(targets) == 0) {
		return naivePair{modeNoFit, level}, lacks
	}
	if len(targets) == 0 {
		return naivePair{modeNoCandidates, level}, lacks
	}
	pair = naivePair{way: modeReclaim}
	mark := t.Mark()
	for _, target := range targets {
		n.k.free(target.Workload)
		if n.k.Work[target.Workload].Queue == q {
			pair.way = modePreempt
		}
	}
	pair.level, _ = t.BorrowLevel(q, fr, v)
	t.Undo(mark)
	return pair, lacks
}

// naiveChoice is an evaluated flavor of a resource group.
type naiveChoice struct {
	naivePair
	flavor  int32
	ways    map[int]preemptionMode
	highest int32
}

func (n *naive) look(w, s, flavor int32, amounts map[int]int64, used map[quota.FR]int64) (c naiveChoice, lacks []Reason) {
	c = naiveChoice{naivePair: naivePair{way: modeFit}, flavor: flavor, ways: map[int]preemptionMode{}}
	for r := range quota.Resources {
		if amounts[r] == 0 {
			continue
		}
		fr := quota.Of(flavor, r)
		pair, short := n.grade(w, s, fr, used[fr], amounts[r])
		lacks = append(lacks, short...)
		c.highest = max(c.highest, pair.level)
		if n.k.Rules.WorstOfEach {
			c.naivePair = naivePair{min(c.way, pair.way), c.highest}
		} else if n.better(n.k.Work[w].Queue, c.naivePair, pair) {
			c.naivePair = pair
		}
		if c.way == modeNoFit {
			return c, lacks
		}
		c.ways[r] = pair.way
	}
	return c, lacks
}

// stops reports whether the flavor search ends at this result.
func (n *naive) stops(q int32, p naivePair) bool {
	f := n.k.Tree.Queue(q).Fungibility
	return p.way == modeFit && (p.level == 0 || !f.BorrowTriesNext) ||
		(p.way == modePreempt || p.way == modeReclaim) && f.PreemptStops && (p.level == 0 || !f.BorrowTriesNext)
}

// pick walks the flavors of a group.
func (n *naive) pick(w, s, group int32, amounts map[int]int64, used map[quota.FR]int64) (best *naiveChoice, tried uint64, reasons []Reason) {
	q, set := n.k.Work[w].Queue, &n.k.Work[w].Sets[s]
	g, bestAt := &n.k.Tree.Groups(q)[group], 0
	tried = triedIn(n.memory[w].tried, s, group)
	for i := range g.Flavors {
		f := g.Flavors[i].Flavor
		if tried>>i&1 == 1 {
			continue
		}
		tried |= 1 << i
		if (set.Tainted|set.Mismatched)>>f&1 == 1 {
			kind := NoAffinity
			if set.Tainted>>f&1 == 1 {
				kind = Untolerated
			}
			reasons = append(reasons, Reason{Kind: kind, Set: s, FR: quota.Of(f, 0)})
			continue
		}
		c, lacks := n.look(w, s, f, amounts, used)
		reasons = append(reasons, lacks...)
		if n.k.Rules.TriedSet && c.way > modeNoCandidates {
			tried &^= 1 << i
		}
		if stop := n.stops(q, c.naivePair); stop || c.way != modeNoFit && (best == nil || n.better(q, c.naivePair, best.naivePair)) {
			best, bestAt = &c, i
			if stop {
				break
			}
		}
	}
	tried |= 1 << bestAt
	if tried == 1<<len(g.Flavors)-1 || n.k.Rules.TriedSet && (best == nil || best.way <= modeNoCandidates) {
		tried = 0
	}
	return best, tried, reasons
}

// assign gives the PodSets their flavors.
func (n *naive) assign(w int32, counts []int32) (e Entry) {
	used := map[quota.FR]int64{}
	for s := range n.k.Work[w].Sets {
		if !n.assignSet(w, int32(s), counts[s], used, &e) {
			break
		}
	}
	e.Mode = Fit
	for s := range e.Sets {
		if !slices.ContainsFunc(e.Reasons, func(r Reason) bool { return r.Set == int32(s) }) {
			continue
		}
		if !e.Sets[s].Assigned() {
			e.Mode = NoFit
		}
		for r, f := range e.Sets[s].Flavor {
			if f >= 0 {
				e.Mode = min(e.Mode, e.Sets[s].Mode[r])
			}
		}
	}
	return e
}

func (n *naive) assignSet(w, s, count int32, used map[quota.FR]int64, e *Entry) bool {
	set := SetAssignment{Count: count, Flavor: noFlavors}
	var reasons []Reason
	level := int32(0)
	for _, r := range []int{1, 2, 0} {
		listed := slices.ContainsFunc(n.k.Tree.Groups(n.k.Work[w].Queue), func(g quota.Group) bool { return g.Covers[r] })
		if n.k.Rules.BlockUndeclared && n.k.Work[w].Sets[s].Request[r] != 0 && !listed {
			e.Sets, e.Reasons = append(e.Sets, set), append(e.Reasons, Reason{Kind: Undeclared, Set: s, FR: quota.Of(0, r)})
			return false
		}
	}
	var triedOfSet []Tried
	for group, g := range n.k.Tree.Groups(n.k.Work[w].Queue) {
		amounts := map[int]int64{}
		for r, v := range n.k.Work[w].Sets[s].Request {
			if g.Covers[r] && v != 0 {
				amounts[r] = v * int64(count)
			}
		}
		if len(amounts) == 0 {
			continue
		}
		best, tried, no := n.pick(w, s, int32(group), amounts, used)
		if best == nil {
			e.Sets, e.Reasons = append(e.Sets, SetAssignment{Count: count, Flavor: noFlavors}), append(e.Reasons, no...)
			return false
		}
		if level = max(level, best.highest); best.way != modeFit {
			reasons = append(reasons, no...)
		}
		for r := range amounts {
			set.Flavor[r], set.Mode[r] = int8(best.flavor), best.ways[r].mode()
		}
		if tried != 0 {
			triedOfSet = append(triedOfSet, Tried{s, int32(group), tried})
		}
	}
	e.Tried = append(e.Tried, triedOfSet...)
	for r, f := range set.Flavor {
		if fr := quota.Of(int32(f), r); f >= 0 {
			v := n.k.Work[w].Sets[s].Request[r] * int64(count)
			used[fr] += v
			e.use(fr, v)
		}
	}
	e.Sets, e.Reasons, e.Level = append(e.Sets, set), append(e.Reasons, reasons...), max(e.Level, level)
	return true
}

// try assigns and searches victims.
func (n *naive) try(w int32, counts []int32) (e Entry, ok bool) {
	e = n.assign(w, counts)
	if e.Mode != Preempt {
		return e, e.Mode == Fit
	}
	var contested []quota.FR
	for _, set := range e.Sets {
		for r, f := range set.Flavor {
			if fr := quota.Of(int32(f), r); f >= 0 && set.Mode[r] == Preempt && !slices.Contains(contested, fr) {
				contested = append(contested, fr)
			}
		}
	}
	e.Targets = n.search(w, e.Usage, contested)
	return e, len(e.Targets) > 0
}

// nominate tries all pods, then the smallest reduction.
func (n *naive) nominate(w int32) Entry {
	if m, ok := n.memory[w]; ok && n.k.generation[n.k.Work[w].Queue] > m.generation {
		delete(n.memory, w)
	}
	var full, spare []int32
	sum := 0
	for _, s := range n.k.Work[w].Sets {
		full, spare = append(full, s.Count), append(spare, 0)
		if s.Min > 0 {
			spare[len(spare)-1] = s.Count - s.Min
		}
		sum += int(spare[len(spare)-1])
	}
	whole, ok := n.try(w, full)
	if ok || sum == 0 {
		return whole
	}
	good := map[int]Entry{}
	least := sort.Search(sum+1, func(less int) bool {
		counts := slices.Clone(full)
		for s := range counts {
			counts[s] -= int32(int(spare[s]) * less / sum)
		}
		e, ok := n.try(w, counts)
		if ok {
			good[less] = e
		}
		return ok
	})
	if e, ok := good[least]; ok {
		return e
	}
	return whole
}

// cycle decides about heads.
func (n *naive) cycle(heads []int32) (done []*Entry) {
	var entries []*Entry
	for _, w := range heads {
		e := n.nominate(w)
		e.Workload = w
		n.memory[w] = naiveMemory{n.k.generation[n.k.Work[w].Queue], e.Tried}
		entries = append(entries, &e)
	}
	mark := n.k.Tree.Mark()
	defer n.k.Tree.Undo(mark)
	var victims []int32
	for len(entries) > 0 {
		i := n.next(entries)
		e := entries[i]
		entries = slices.Delete(entries, i, i+1)
		victims = n.process(e, victims)
		done = append(done, e)
	}
	return done
}

// process decides about one entry.
func (n *naive) process(e *Entry, victims []int32) []int32 {
	t, q := n.k.Tree, n.k.Work[e.Workload].Queue
	switch {
	case e.Mode == NoFit:
		return victims
	case e.Blocked():
		if t.Queue(q).Preemption.Reclaim != quota.Any {
			n.reserve(e, q)
		}
		return victims
	case slices.ContainsFunc(e.Targets, func(x Target) bool { return slices.Contains(victims, x.Workload) }):
		e.Skipped = Overlaps
	case !n.fitsAfter(e, victims):
		e.Skipped = NoLonger
	}
	if e.Skipped != "" {
		e.Status, e.Requeue = Skipped, FailedAfterNomination
		delete(n.memory, e.Workload)
		return victims
	}
	t.UseAll(q, e.Usage)
	for _, x := range e.Targets {
		victims = append(victims, x.Workload)
	}
	if e.Mode == Fit {
		e.Status = Assumed
		return victims
	}
	e.Requeue = PendingPreemption
	delete(n.memory, e.Workload)
	return victims
}

func (n *naive) reserve(e *Entry, q int32) {
	for _, it := range e.Usage {
		used, v := n.k.Tree.Usage(q, it.FR), it.Amount
		if limit := n.k.Tree.BorrowingLimit(q, it.FR); e.Level > 0 && limit.Set {
			v = min(v, n.k.Tree.Nominal(q, it.FR)+limit.N-used)
		} else if e.Level == 0 {
			v = max(0, min(v, n.k.Tree.Nominal(q, it.FR)-used))
		}
		if n.k.Rules.ReservesNoLess {
			v = max(0, v)
		}
		n.k.Tree.Use(q, it.FR, v)
	}
}

func (n *naive) fitsAfter(e *Entry, victims []int32) bool {
	mark := n.k.Tree.Mark()
	defer n.k.Tree.Undo(mark)
	for _, v := range victims {
		n.k.free(v)
	}
	for _, x := range e.Targets {
		n.k.free(x.Workload)
	}
	return !slices.ContainsFunc(e.Usage, func(it quota.Item) bool { return it.Amount > n.k.Tree.Available(n.k.Work[e.Workload].Queue, it.FR) })
}

// The Scheduler must match the reference exactly over sequences of cycles on random trees, with
// several flavors and groups, taints, partial admission, evictions and departures.
func TestCyclesAgainstNaive(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	seen := map[string]int{}
	for seed := range uint64(1600) {
		if !fulltest.IsOn() && seed == 200 {
			return // too few for the check of variety
		}
		r := rand.New(rand.NewPCG(seed, 5))
		k := random(r, seed%2 == 0)
		if seed%8 > 5 {
			k = randomFlat(r, seed%2 == 0)
		}
		n := &naive{k: k, memory: map[int32]naiveMemory{}}
		for range 6 {
			list := heads(k)
			want := n.cycle(list)
			before := usageOf(k.Tree)
			got := k.Cycle(list)
			if !slices.Equal(before, usageOf(k.Tree)) {
				t.Fatalf("seed %d: the cycle changed the tree", seed)
			}
			sameEntries(t, k, seed, got, want)
			count(k, seen, got)
			k.proceed(r, got)
		}
	}
	for _, what := range []string{"admitted", "victim", "blocked", "no fit", "skipped", "fewer pods", "second flavor", "two flavors", "pending flavors"} {
		if seen[what] < 100 {
			t.Errorf("%s: %d times, too few to prove anything (%v)", what, seen[what], seen)
		}
	}
}

func sameEntries(t *testing.T, k *Scheduler, seed uint64, got []*Entry, want []*Entry) {
	t.Helper()
	root := func(w int32) int32 { return k.Tree.Root(k.Work[w].Queue) }
	got = slices.Clone(got)
	slices.SortStableFunc(got, func(a, b *Entry) int { return cmp.Compare(root(a.Workload), root(b.Workload)) })
	slices.SortStableFunc(want, func(a, b *Entry) int { return cmp.Compare(root(a.Workload), root(b.Workload)) })
	for i, w := range want {
		g := got[i]
		if g.Workload != w.Workload || g.Mode != w.Mode || g.Level != w.Level || g.Status != w.Status || g.Requeue != w.Requeue || g.Skipped != w.Skipped ||
			!slices.Equal(g.Tried, w.Tried) || !slices.Equal(g.Sets, w.Sets) || !slices.Equal(g.Usage, w.Usage) || !slices.Equal(g.Targets, w.Targets) || !slices.Equal(g.Reasons, w.Reasons) {
			t.Fatalf("seed %d, entry %d: workload %d %v level %d %v %v %q\n%v\n%v %v\nwant %d %v level %d %v %v %q\n%v\n%v %v", seed, i,
				g.Workload, g.Mode, g.Level, g.Status, g.Requeue, g.Skipped, g.Sets, g.Usage, g.Targets,
				w.Workload, w.Mode, w.Level, w.Status, w.Requeue, w.Skipped, w.Sets, w.Usage, w.Targets)
		}
	}
}

// count tallies the outcomes.
func count(k *Scheduler, seen map[string]int, entries []*Entry) {
	note := func(what string, is bool) {
		if is {
			seen[what]++
		}
	}
	for _, e := range entries {
		note("admitted", e.Status == Assumed)
		note("skipped", e.Status == Skipped)
		note("blocked", e.Blocked())
		note("no fit", e.Mode == NoFit)
		note("pending flavors", k.Pending(e.Workload))
		seen["victim"] += len(e.Targets)
		flavors := map[int8]bool{}
		for s := range e.Sets {
			note("fewer pods", e.Sets[s].Count < k.Work[e.Workload].Sets[s].Count)
			for _, f := range e.Sets[s].Flavor[:2] {
				if f >= 0 {
					flavors[f] = true
				}
			}
		}
		note("second flavor", flavors[1])
		note("two flavors", len(flavors) > 1)
	}
}

// proceed applies a cycle and removes some admitted workloads.
func (k *Scheduler) proceed(r *rand.Rand, entries []*Entry) {
	for _, e := range entries {
		if e.Status == Assumed && r.IntN(4) > 0 {
			k.Hold(e.Workload, 5+int64(r.IntN(5)), e.Usage)
			k.Tree.UseAll(k.Work[e.Workload].Queue, e.Usage)
		}
		for _, x := range e.Targets {
			if e.Requeue == PendingPreemption {
				k.Evict(x.Workload)
			}
		}
	}
	for w := range int32(len(k.Work)) {
		if wl := &k.Work[w]; k.Holds(w) && (wl.Evicted && r.IntN(3) > 0 || r.IntN(12) == 0) {
			k.free(w)
			k.Drop(w)
		}
	}
}
