package admission

import (
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// PodSet holds a pod count, the request of one pod and the flavors that the pods cannot use.
type PodSet struct {
	Count, Min int32 // Min 0: no fewer than Count
	Request    quota.Amounts
	Tainted    uint64    // bit set of flavors with a taint it does not tolerate
	Mismatched uint64    // bit set of flavors whose labels its selector does not match
	Extended   *Extended // nil if it needs no extended resources
}

// Workload is Kueue's view of a job.
type Workload struct {
	Queue    int32
	Priority int32
	Time     int64 // queue order timestamp
	Rank     int64 // breaks all ties, as Kueue's UID does
	Sets     []PodSet

	Evicted    bool // evicted, but still holding quota
	reserved   bool
	stable     bool  // it came through Put, so its nominations can be saved
	entry      int32 // its index among the heads of its last cycle
	followers  int32 // see Followers
	position   int32 // see sortVictims
	saved      *savedNominations
	last       lastAssignment
	reservedAt int64
	holds      []quota.Item // reserved quota
}

// lastAssignment holds the flavors that a workload has tried.
type lastAssignment struct {
	valid      bool
	cycle      uint32 // in which it was written
	generation int64  // of the queue, when it was written
	tried      []Tried
}

// Tried holds the flavors of a resource group that a PodSet has tried, if they are some but not all of them.
type Tried struct {
	Set, Group int32
	Flavors    uint64 // bit set of positions in the group
}

// triedIn returns the flavors that a list has for a PodSet and a resource group.
func triedIn(list []Tried, set, group int32) uint64 {
	for _, t := range list {
		if t.Set == set && t.Group == group {
			return t.Flavors
		}
	}
	return 0
}

// Mode is Kueue's FlavorAssignmentMode.
type Mode uint8

// NoFit fails even with preemption. Preempt needs victims, which may not exist. Fit needs none.
const (
	NoFit Mode = iota
	Preempt
	Fit
)

// String returns Kueue's name of the mode.
func (m Mode) String() string { return [...]string{"NoFit", "Preempt", "Fit"}[m] }

// Cause says why a workload is a victim.
type Cause uint8

// Kueue's reasons of preemption.
const (
	InClusterQueue Cause = iota
	InCohortReclamation
	InCohortFairSharing
	InCohortReclaimWhileBorrowing
)

// String returns Kueue's name of the reason.
func (c Cause) String() string {
	return [...]string{"InClusterQueue", "InCohortReclamation", "InCohortFairSharing", "InCohortReclaimWhileBorrowing"}[c]
}

// Target is a workload to preempt.
type Target struct {
	Workload int32
	Cause    Cause
}

// SetAssignment holds a PodSet's flavors by resource; -1 means none.
type SetAssignment struct {
	Count  int32
	Flavor [quota.Resources]int8
	Mode   [quota.Resources]Mode

	extended extendedAssignment
}

// Assigned reports whether the PodSet has a flavor for anything.
func (s *SetAssignment) Assigned() bool { return s.Flavors() != 0 }

// Assignment is a nomination, valid for one cycle. Sets ends at the first unassigned PodSet.
type Assignment struct {
	Mode    Mode
	Level   int32 // 0, or the height of the cohort that is borrowed from
	Sets    []SetAssignment
	Usage   []quota.Item
	Targets []Target
	Reasons []Reason
	Tried   []Tried

	// Deferred is Kueue's mode DeferredFit: the workload fits once the victims of an earlier entry have stopped, or
	// once some pods have exited. Its Mode is Preempt, and it has no targets.
	Deferred bool
}

// Topology finds topology assignments. A head's assignment lasts until its next search.
type Topology interface {
	// Fits searches the free capacity, FitsEmpty all. They return the PodSet that fails, or -1.
	Fits(w int32, a *Assignment) int32
	FitsEmpty(w int32, a *Assignment) int32
	// StillFits rechecks a head's assignment.
	StillFits(w int32) bool
	// Leave simulates the removal of an admitted workload, and Return undoes it.
	Leave(w int32)
	Return(w int32)
	// HasExitingPods reports whether pods keep their nodes although their workloads have released the quota.
	// HideExitingPods simulates that they are gone, or undoes that.
	HasExitingPods() bool
	HideExitingPods(hide bool)
	// Take reserves a head's assignment, and Clear releases all reservations.
	Take(w int32, a *Assignment)
	Clear()
	// Monotone reports whether a workload that fits is sure to fit after any further removal.
	Monotone(w int32) bool
	// Share gives a head the topology assignment of an equal one.
	Share(from, to int32)
}

// LocalQueues provides the usage of LocalQueues under admission fair sharing.
type LocalQueues interface {
	// Turns reports whether a ClusterQueue orders its LocalQueues by usage.
	Turns(queue int32) bool
	// Of returns the LocalQueue of a workload, or -1.
	Of(w int32) int32
	// Used returns a LocalQueue's usage divided by its weight.
	Used(local int32) float64
}

// Scheduler holds the quota tree and the workloads. If Room is nil, quota alone decides.
type Scheduler struct {
	Rules  Rules
	Tree   *quota.Tree
	Work   []Workload
	Room   Topology
	Locals LocalQueues // nil without admission fair sharing

	names         []int32 // per queue: its rank by name
	generation    []int64 // per queue: counts changes of its admitted workloads
	arena         *order.Arena
	live, evicted []order.List // per queue: admitted workloads in victim order
	listed        bool         // live and evicted are kept, which starts with the first search for victims

	depends     conditions // of the current nomination
	likely      int        // which of the saved nominations held last
	unused      []*savedNominations
	nominations int64 // computed ones; tests bound their growth
	candidates  int64 // that searches for victims removed, refused or counted; likewise
	instant     int64 // counts cycles and single nominations, between which time may pass

	ranks     rankings
	costs     victimCosts
	search    search
	fair      fairSearch
	peers     peerCycle
	scratch   [2]Assignment
	counts    []int32
	deltas    []int32
	victims   []int32   // of the cycle so far
	victimsIn [][]int32 // the same by root
	isVictim  []bool    // per workload
	entries   []*Entry
	buffers   []Entry  // for entries that are not saved
	previous  []int32  // the heads of the last large cycle, in processing order
	done      []*Entry // processed, in order
	charged   []int32  // queues whose usage they changed
	taken     int      // entries that reserved domains in this cycle
	shown     bool     // rankings include this cycle's simulated usage
	again     []SetAssignment
	triedOnce []Tried         // by the first nomination of an entry that is nominated again
	pinned    []SetAssignment // the flavors that a second nomination must keep; else nil
	ordered   []int32
	bracket   bracket
	cycle     uint32
}

// New returns a Scheduler in which no workload holds quota.
func New(rules Rules, tree *quota.Tree, work []Workload) *Scheduler {
	k := &Scheduler{Rules: rules, Tree: tree, Work: work, names: rankNames(tree), arena: order.NewArena(len(work)),
		generation: make([]int64, tree.Len()), live: make([]order.List, tree.Len()), evicted: make([]order.List, tree.Len())}
	for q := range k.live {
		k.live[q], k.evicted[q] = order.NewList(k.arena), order.NewList(k.arena)
	}
	k.victimsIn, k.isVictim = make([][]int32, tree.Nodes()), make([]bool, len(work))
	k.ranks.reset(k)
	k.search.reset(k)
	k.fair.reset(k)
	k.bracket.reset(tree)
	return k
}

// Put copies a pending workload to Work[w], which must hold no quota, or appends it if w is
// len(Work). Cycle reuses the nominations of such a workload, so the caller must call Forget after
// changing it or the Rules. Workloads may share their Sets, which are only read.
func (k *Scheduler) Put(w int32, from *Workload) {
	if int(w) == len(k.Work) {
		k.Work, k.isVictim = append(k.Work, Workload{}), append(k.isVictim, false)
		k.arena.Grow()
	}
	wl := &k.Work[w]
	k.Forget(w)
	wl.Queue, wl.Priority, wl.Time, wl.Rank = from.Queue, from.Priority, from.Time, from.Rank
	wl.Sets, wl.stable, wl.last.cycle = from.Sets, true, 0
}

// listAll starts to keep the admitted workloads in victim order.
func (k *Scheduler) listAll() {
	k.listed = true
	for w := range k.Work {
		if k.Work[w].reserved {
			k.list(int32(w))
		}
	}
}

func (k *Scheduler) list(w int32) {
	if k.listed {
		k.listFor(w).Insert(w, k.victimKey(w))
	}
}

func (k *Scheduler) unlist(w int32) {
	if k.listed {
		k.listFor(w).Remove(w)
	}
}

func (k *Scheduler) listFor(w int32) *order.List {
	if k.Work[w].Evicted {
		return &k.evicted[k.Work[w].Queue]
	}
	return &k.live[k.Work[w].Queue]
}

// victimKey orders victims: lowest priority first, then the newest reservation or the lowest cost.
func (k *Scheduler) victimKey(w int32) order.Key {
	wl := &k.Work[w]
	if k.costs.of != nil {
		return order.Key{Priority: ^wl.Priority, Time: int64(wl.position), Seq: wl.Rank}
	}
	return order.Key{Priority: ^wl.Priority, Time: -wl.reservedAt, Seq: wl.Rank}
}

// changed records a change in a queue's admitted workloads or their usage.
func (k *Scheduler) changed(q int32) {
	k.generation[q]++
	k.ranks.touch(q)
}

// Hold records a workload's quota reservation. The caller charges the tree.
func (k *Scheduler) Hold(w int32, at int64, usage []quota.Item) {
	wl := &k.Work[w]
	wl.reserved, wl.reservedAt = true, at
	wl.holds = append(wl.holds[:0], usage...)
	k.Forget(w)
	k.list(w)
	k.changed(wl.Queue)
}

// Evict marks an admitted workload as evicted. It keeps its quota.
func (k *Scheduler) Evict(w int32) {
	wl := &k.Work[w]
	if wl.Evicted {
		return
	}
	k.unlist(w)
	wl.Evicted = true
	k.list(w)
	k.changed(wl.Queue)
}

// Drop removes a workload's reservation. The caller releases its usage in the tree.
func (k *Scheduler) Drop(w int32) {
	wl := &k.Work[w]
	k.unlist(w)
	wl.Evicted, wl.reserved = false, false
	wl.holds = wl.holds[:0]
	k.changed(wl.Queue)
}

// Shrunk records that the caller released part of a workload's usage, in Holding and the tree.
func (k *Scheduler) Shrunk(w int32) { k.changed(k.Work[w].Queue) }

// Holds reports whether a workload has reserved quota, and Holding returns that quota.
func (k *Scheduler) Holds(w int32) bool           { return k.Work[w].reserved }
func (k *Scheduler) Holding(w int32) []quota.Item { return k.Work[w].holds }

// Forget clears a workload's last tried flavors and its saved nominations.
func (k *Scheduler) Forget(w int32) {
	k.Work[w].last.valid = false
	k.discard(&k.Work[w])
}

// Tried returns the flavors that a Pending workload has tried, valid until the next cycle.
func (k *Scheduler) Tried(w int32) []Tried { return k.Work[w].last.tried }

// Pending reports whether a workload's last nomination left flavors untried.
func (k *Scheduler) Pending(w int32) bool {
	m := &k.Work[w].last
	return m.valid && len(m.tried) > 0
}
