package admission

import (
	"slices"
	"sort"
)

// Peers are heads of different queues whose nominations read the same facts, so that one nomination
// serves them all. If one of them is refused and changes nothing, the next ones are refused alike
// until another entry changes something. A cycle skips them, and so costs as much as it changes.

// peerCycle is the state of the peers during a cycle.
type peerCycle struct {
	lists    []peerList
	order    []*Entry    // being processed
	next     int         // position in order
	skipping []*peerList // whose latest entry was refused since the last change
	buffers  []*Entry
	used     int  // of buffers
	hopeful  int  // entries and lists that are not finished and may be accepted
	unequal  bool // a victim frees quota that only its own queue can use, so no peer stands for another

	// searching is set while a peer is nominated or processed. ownSearch says that it made a search
	// whose result holds for it alone.
	searching, ownSearch bool
}

// peerList is one list of peers during a cycle.
type peerList struct {
	rest      []int32 // the heads that have no entry yet
	nominated *Entry  // of the last head, which keeps it and its domains intact until its own turn
	latest    int32   // the last head that got an entry
	hopeful   bool
}

// AddPeers adds heads to the next cycle. They must have equal keys and no untried flavors, be equal to
// the topology, and be sorted by ComparePeers. Only some of them get an entry.
func (k *Scheduler) AddPeers(heads []int32) {
	k.peers.lists = append(k.peers.lists, peerList{rest: heads})
}

// ComparePeers returns a negative number if peer a is processed before b, and a positive one if after.
func (k *Scheduler) ComparePeers(a, b int32) int { return k.byPriority(a, b) }

// Followers counts the heads after a peer with an entry that have its outcome and no entry.
func (k *Scheduler) Followers(w int32) int { return int(k.Work[w].followers) }

// nominatePeers adds an entry for the first head of each list, or for every head if each needs a
// search of its own.
func (k *Scheduler) nominatePeers() {
	p := &k.peers
	if len(p.lists) == 0 {
		return
	}
	p.used, p.hopeful, p.unequal = 0, 0, false
	for i := range p.lists {
		l := &p.lists[i]
		last := len(l.rest) - 1
		p.searching, p.ownSearch = true, false
		l.nominated = k.freshEntry(l.rest[last], p.buffer())
		p.searching = false
		if !p.ownSearch {
			k.Work[l.rest[last]].last.valid = false // it may get no entry; nextPeer saves its flavors
			l.hopeful = l.nominated.hopeful()
			k.entries = append(k.entries, k.nextPeer(l))
			continue
		}
		for _, w := range l.rest[:last] {
			k.entries = append(k.entries, k.freshEntry(w, p.buffer()))
		}
		k.entries = append(k.entries, l.nominated)
	}
	for _, e := range k.entries {
		if e.hopeful() {
			p.hopeful++
		}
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
		e.Workload, e.round = w, l.nominated.round
		e.copyFrom(&l.nominated.Assignment)
		e.clearOutcome()
		if k.Room != nil {
			k.Room.Share(l.nominated.Workload, w)
		}
	}
	if e.leavesFlavors() {
		k.saveLastAssignment(e)
	}
	e.peers, l.latest = l, w
	k.Work[w].followers = 0
	return e
}

// hopeful is false for an entry that is refused whatever the earlier ones do.
func (e *Entry) hopeful() bool { return e.Mode == Fit || len(e.Targets) > 0 || e.Deferred }

// processWithPeers processes the entries in order, and adds those of the peers that cannot be skipped.
func (k *Scheduler) processWithPeers() {
	p := &k.peers
	for p.next = 0; p.next < len(p.order); {
		e := p.order[p.next]
		p.next++
		position, hasMore := e.place(), e.peers != nil && len(e.peers.rest) > 0
		if e.hopeful() && !hasMore {
			p.hopeful--
		}
		charged, victims := len(k.charged), len(k.victims)
		p.searching, p.ownSearch = hasMore, false
		k.process(e)
		p.searching = false
		if len(k.victims) > victims && !p.unequal {
			p.unequal = k.freesLocalQuota(e)
		}
		// What a blocked entry reserves matters only to later ones that may be accepted.
		changed := len(k.charged) > charged && (p.hopeful > 0 || e.hopeful())
		// The caller retries a head with untried flavors, and needs to know which peers came after it.
		changed = changed || k.Pending(e.Workload)
		if changed {
			k.resumePeers(position)
		}
		switch {
		case !hasMore:
		case changed || p.ownSearch || p.unequal:
			k.insertEntry(k.nextPeer(e.peers))
		default:
			p.skipping = append(p.skipping, e.peers)
		}
	}
	for _, l := range p.skipping {
		k.Work[l.latest].followers = int32(len(l.rest))
	}
	p.skipping = p.skipping[:0]
}

// freesLocalQuota reports whether an entry's victims leave another queue with quota that it does not lend.
func (k *Scheduler) freesLocalQuota(e *Entry) bool {
	q := k.Work[e.Workload].Queue
	mark := k.Tree.Mark()
	defer k.Tree.Undo(mark)
	for _, w := range k.victimsIn[k.Tree.Root(q)] {
		k.free(w)
	}
	for _, t := range e.Targets {
		victim := &k.Work[t.Workload]
		for _, it := range victim.holds {
			if victim.Queue != q && k.Tree.LocalAvailable(victim.Queue, it.FR) > 0 {
				return true
			}
		}
	}
	return false
}

// place is the position of an entry among those of a cycle, or of a flat cohort under fair sharing.
type place struct {
	workload, level int32
	round           *round
}

func (e *Entry) place() place { return place{e.Workload, e.Level, &e.round} }

func (k *Scheduler) comparePlaces(a, b place) int {
	order := int(a.level - b.level)
	if k.Rules.FairSharing {
		order = k.compareRounds(a.round, b.round)
	}
	if order != 0 {
		return order
	}
	return k.byPriority(a.workload, b.workload)
}

// resumePeers ends the skipping at an entry that changed something. The heads before it are refused.
func (k *Scheduler) resumePeers(at place) {
	for _, l := range k.peers.skipping {
		peer := l.nominated.place()
		refused := sort.Search(len(l.rest), func(i int) bool {
			peer.workload = l.rest[i]
			return k.comparePlaces(peer, at) > 0
		})
		k.Work[l.latest].followers, l.rest = int32(refused), l.rest[refused:]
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
	p := &k.peers
	compare := func(other *Entry, to place) int { return k.comparePlaces(other.place(), to) }
	at, _ := slices.BinarySearchFunc(p.order[p.next:], e.place(), compare)
	p.order = slices.Insert(p.order, p.next+at, e)
}
