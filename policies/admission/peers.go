package admission

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// Peers are heads of different queues whose nominations read the same facts, so that one nomination
// serves them all. If one of them is refused and changes nothing, the next ones are refused alike
// until another entry changes something. A cycle skips them, and so costs as much as it changes.

// PeerKey holds all that a nomination reads about a workload and its queue, unless it searches for
// victims or asks the topology. Keys are compared with ==.
type PeerKey struct {
	cohort, priority, count int32
	request                 quota.Amounts
	tainted, mismatched     uint64
	preemption              quota.Preemption
	fungibility             quota.Fungibility
	resources               [quota.Resources]peerResource
}

// peerResource is how a queue covers a requested resource.
type peerResource struct {
	group, flavor          int8 // group counts from 1; 0 if the resource is not covered
	borrows, withinNominal bool
}

// PeerKey returns the key of a head, or false if it can have no peers. The key holds until the
// quotas or the admitted workloads of its queue change.
func (k *Scheduler) PeerKey(w int32) (PeerKey, bool) {
	wl := &k.Work[w]
	cohort, spec := k.Tree.Parent(wl.Queue), k.Tree.Queue(wl.Queue)
	belowRoot := cohort != quota.None && k.Tree.Parent(cohort) == quota.None
	if k.Rules.FairSharing || !belowRoot || len(wl.Sets) != 1 {
		return PeerKey{}, false
	}
	set := &wl.Sets[0]
	if set.Extended != nil || k.reducible(w) > 0 || k.mayHaveOwnVictims(w) {
		return PeerKey{}, false
	}
	key := PeerKey{cohort: cohort, priority: wl.Priority, count: set.Count, request: set.Request,
		tainted: set.Tainted, mismatched: set.Mismatched, preemption: spec.Preemption, fungibility: spec.Fungibility}
	groups := k.Tree.Groups(wl.Queue)
	for g := range groups {
		for r, covered := range groups[g].Covers {
			if !covered || set.Request[r] == 0 {
				continue
			}
			if len(groups[g].Flavors) != 1 { // each head resumes at a flavor of its own
				return PeerKey{}, false
			}
			flavor := groups[g].Flavors[0].Flavor
			fr, amount := quota.Of(flavor, r), set.Request[r]*int64(set.Count)
			if !k.onlyCohortLimits(wl.Queue, fr, amount) {
				return PeerKey{}, false
			}
			key.resources[r] = peerResource{int8(g + 1), int8(flavor),
				k.Tree.BorrowsWith(wl.Queue, fr, amount), amount <= k.Tree.Nominal(wl.Queue, fr)}
		}
	}
	return key, true
}

// onlyCohortLimits reports whether an amount fits a queue exactly when it fits the cohort, even
// after the queue has lost victims.
func (k *Scheduler) onlyCohortLimits(q int32, fr quota.FR, amount int64) bool {
	limit := k.Tree.BorrowingLimit(q, fr)
	withinLimit := !limit.Set || k.Tree.Usage(q, fr)+amount <= k.Tree.Subtree(q, fr)+limit.N
	return withinLimit && k.Tree.Local(q, fr) == 0
}

// mayHaveOwnVictims reports whether a workload's priority lets it preempt within its queue.
func (k *Scheduler) mayHaveOwnVictims(w int32) bool {
	q := k.Work[w].Queue
	policy := k.Tree.Queue(q).Preemption.Within
	if policy == quota.Never {
		return false
	}
	if !k.listed {
		k.listAll()
	}
	ceiling := k.ceilingOf(&preemptor{w: w}, policy)
	for _, lowest := range [...]int32{k.live[q].First(), k.evicted[q].First()} {
		if lowest != order.None && int64(k.Work[lowest].Priority) <= ceiling {
			return true
		}
	}
	return false
}

// ComparePeers returns a negative number if peer a is processed before b, and a positive one if after.
func (k *Scheduler) ComparePeers(a, b int32) int { return k.byPriority(a, b) }

// peerCycle is the state of the peers during a cycle.
type peerCycle struct {
	share    func(from, to int32)
	lists    []peerList
	skipping []*peerList // whose latest entry was refused since the last change
	buffers  []*Entry
	used     int // of buffers
	hopeful  int // entries and lists that are not finished and may be accepted
}

// peerList is one list of peers during a cycle.
type peerList struct {
	rest      []int32 // the heads that have no entry yet
	nominated *Entry  // of the last head, which keeps it and its domains intact until its own turn
	latest    *Entry
	hopeful   bool
}

// CycleWithPeers is Cycle with further heads, in lists of peers. The heads of a list must have equal
// keys, be equal to the Topology, and be sorted by ComparePeers. Only some get an entry, and the
// others count among its Followers. share must give a head the topology assignment of a peer; it is
// not called without a Topology.
func (k *Scheduler) CycleWithPeers(heads []int32, peers [][]int32, share func(from, to int32)) []*Entry {
	p := &k.peers
	p.share, p.lists, p.used = share, p.lists[:0], 0
	for _, list := range peers {
		p.lists = append(p.lists, peerList{rest: list})
	}
	return k.runCycle(heads)
}

// nominatePeers adds an entry for the first head of each list. A search for victims reads more than
// the key holds, and then every head of the list gets a nomination of its own.
func (k *Scheduler) nominatePeers() {
	for i := range k.peers.lists {
		l := &k.peers.lists[i]
		last, searches := len(l.rest)-1, k.searches
		l.nominated = k.freshEntry(l.rest[last], k.peers.buffer())
		if k.searches == searches {
			l.hopeful = l.nominated.hopeful()
			k.entries = append(k.entries, k.nextPeer(l))
			continue
		}
		for _, w := range l.rest[:last] {
			k.entries = append(k.entries, k.freshEntry(w, k.peers.buffer()))
		}
		k.entries = append(k.entries, l.nominated)
	}
}

func (p *peerCycle) buffer() *Entry {
	if p.used == len(p.buffers) {
		p.buffers = append(p.buffers, new(Entry))
	}
	p.used++
	return p.buffers[p.used-1]
}

// nextPeer returns the entry of a list's next head.
func (k *Scheduler) nextPeer(l *peerList) *Entry {
	w, e := l.rest[0], l.nominated
	l.rest = l.rest[1:]
	if w != e.Workload {
		e = k.peers.buffer()
		e.Workload = w
		e.copyFrom(&l.nominated.Assignment)
		e.clearOutcome()
		if k.Room != nil {
			k.peers.share(l.nominated.Workload, w)
		}
	}
	e.peers, l.latest = l, e
	return e
}

// hopeful is false for an entry that is refused whatever the earlier ones do.
func (e *Entry) hopeful() bool { return e.Mode == Fit || len(e.Targets) > 0 }

// processWithPeers processes the sorted entries, and adds those of the peers that cannot be skipped.
func (k *Scheduler) processWithPeers() {
	p := &k.peers
	p.hopeful, p.skipping = 0, p.skipping[:0]
	for _, e := range k.entries {
		if e.hopeful() {
			p.hopeful++
		}
	}
	for i := 0; i < len(k.entries); i++ {
		e := k.entries[i]
		position := Entry{Workload: e.Workload, Assignment: Assignment{Level: e.Level}}
		if e.hopeful() && (e.peers == nil || len(e.peers.rest) == 0) {
			p.hopeful--
		}
		charged, searches := len(k.charged), k.searches
		k.process(e)
		// What a blocked entry reserves matters only to later ones that may be accepted.
		changed := len(k.charged) > charged && (p.hopeful > 0 || e.hopeful())
		// The caller retries a head with untried flavors, and needs to know which peers came after it.
		if changed || k.Pending(e.Workload) {
			k.resumePeers(&position)
		}
		switch {
		case e.peers == nil || len(e.peers.rest) == 0:
		case changed || k.searches > searches:
			k.insertEntry(k.nextPeer(e.peers))
		default:
			p.skipping = append(p.skipping, e.peers)
		}
	}
	for _, l := range p.skipping {
		l.latest.Followers = len(l.rest)
	}
}

// resumePeers ends the skipping at an entry that changed something. The heads before it are refused.
func (k *Scheduler) resumePeers(at *Entry) {
	for _, l := range k.peers.skipping {
		peer := Entry{Assignment: Assignment{Level: l.nominated.Level}}
		refused := sort.Search(len(l.rest), func(i int) bool {
			peer.Workload = l.rest[i]
			return k.classical(&peer, at) > 0
		})
		l.latest.Followers, l.rest = refused, l.rest[refused:]
		if len(l.rest) > 0 {
			k.insertEntry(k.nextPeer(l))
		} else if l.hopeful {
			k.peers.hopeful--
		}
	}
	k.peers.skipping = k.peers.skipping[:0]
}

// insertEntry sorts an entry in among those that are not processed yet.
func (k *Scheduler) insertEntry(e *Entry) {
	at, _ := slices.BinarySearchFunc(k.entries[len(k.done):], e, k.classical)
	k.entries = slices.Insert(k.entries, len(k.done)+at, e)
}
