package kueue

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/scheduler/classkey"
	"github.com/gangplan/gangplan/sim"
)

// Every release retries the heads of a whole cohort tree, and nearly all are refused. Queues that
// wait with one class each, and whose heads are peers (see package admission), are therefore woken,
// refused and parked as a group. A member is in neither list of its tree. It copies the group's state
// when someone reads its own, and leaves the group before anything in it changes.

// fewQueues is the number of active queues in a tree up to which groups are not worth forming.
const fewQueues = 8

// peerGroup holds the heads of its members, in processing order.
type peerGroup struct {
	heads  []int32
	parked bool
	reason sim.Reason // of the last refusal

	version           int64 // counts refusals and requeues
	refusedIn, keptIn int64 // the versions of the last refusal, and of the last that did not park

	// While a cycle is applied, its first decided heads have this outcome.
	outcome refusal
	decided int
}

// refusal is the outcome of an entry that neither is admitted nor preempts.
type refusal struct {
	why   sim.Reason
	parks bool
}

// membership is a queue's relation to a group. It is cleared whenever the queue changes.
type membership struct {
	refused bool       // a head was refused since; most are admitted at once and need no group
	keyed   bool       // fitting is known
	fitting *peerGroup // nil if the head can have no peers
	group   *peerGroup // fitting, once the queue has joined it
	seen    int64      // the version of the group that the queue has copied
}

// grouping holds the groups of a run.
type grouping struct {
	byKey map[string]*peerGroup
	awake []*peerGroup // in the current cycle
	key   classkey.Key // scratch
}

// join makes an active queue a member of a group, if it can. The cycle that follows gives all
// members the same state.
func (k *admitter) join(q *clusterQueue, head int32) bool {
	m := &q.peers
	if !m.refused || q.parked || k.scheduler.Pending(head) {
		return false
	}
	if !m.keyed {
		m.keyed, m.fitting = true, k.groupFor(q, head)
	}
	g := m.fitting
	if g == nil || g.parked {
		return false
	}
	if len(g.heads) == 0 {
		q.tree.groups = append(q.tree.groups, g)
	}
	at, _ := slices.BinarySearchFunc(g.heads, head, k.scheduler.ComparePeers)
	g.heads = slices.Insert(g.heads, at, head)
	m.group, m.seen = g, g.version
	return true
}

// groupFor returns the group that a queue's head belongs in, or nil.
func (k *admitter) groupFor(q *clusterQueue, head int32) *peerGroup {
	parksSingly := !q.strict && (!k.rules.Hashing || q.checksAges) // a refusal then changes the head
	if parksSingly || len(q.waiting.heads) > 1 || q.slots > 1 || q.sticky != order.None || k.block.on {
		return nil
	}
	key, wl := &k.groups.key, &k.work[head]
	*key = (*key)[:0]
	if !k.scheduler.AddPeerKey(key, head) {
		return nil
	}
	// The topology and the outcome depend on these too.
	key.Add(int64(wl.class), wl.demand.amount, int64(wl.demand.models))
	key.AddFlags(q.strict, wl.outsideTAS)
	g := k.groups.byKey[string(*key)]
	if g == nil {
		g = new(peerGroup)
		k.groups.byKey[string(*key)] = g
	}
	return g
}

// catchUp copies the state of its group to a queue that is a member.
func (k *admitter) catchUp(q *clusterQueue) {
	m, g := &q.peers, q.peers.group
	if g == nil || m.seen == g.version {
		return
	}
	head := q.waiting.heads[0]
	class := &q.waiting.classes[head.class]
	if g.keptIn > m.seen {
		q.triedJob = k.work[head.workload].job
	}
	if g.refusedIn > m.seen {
		class.reason = g.reason
	}
	q.waiting.wakeAll()
	if g.parked {
		q.waiting.park(head.class, class.reason)
	}
	m.seen = g.version
}

// leave must be called before a queue's waiting list or its workloads change.
func (k *admitter) leave(q *clusterQueue) {
	k.catchUp(q)
	g := q.peers.group
	q.peers = membership{}
	if g == nil {
		return
	}
	if g.parked {
		q.noteParked()
	} else {
		k.activate(q)
	}
	at, _ := slices.BinarySearchFunc(g.heads, q.waiting.heads[0].workload, k.scheduler.ComparePeers)
	g.heads = slices.Delete(g.heads, at, at+1)
	if len(g.heads) == 0 {
		g.parked = false
		at := slices.Index(q.tree.groups, g)
		q.tree.groups = slices.Delete(q.tree.groups, at, at+1)
		k.groups.forgetEmpty(len(k.queues))
	}
}

// forgetEmpty drops the groups without members once they outnumber the queues. Under fair sharing a
// key includes the usage of a queue, so a long run may see any number of them.
func (g *grouping) forgetEmpty(queues int) {
	if len(g.byKey) > 2*queues {
		maps.DeleteFunc(g.byKey, func(_ string, group *peerGroup) bool { return len(group.heads) == 0 })
	}
}

func (k *admitter) leaveAll() {
	for i := range k.queues {
		k.leave(&k.queues[i])
	}
}

// refuseMember records the refusal of a member and its followers. Members with another outcome than
// the later ones leave the group.
func (k *admitter) refuseMember(g *peerGroup, w int32, r refusal) {
	if g.heads[g.decided] != w { // the heads had nominations of their own, in another order
		k.refuseAlone(w, r)
		return
	}
	for ; g.decided > 0 && r != g.outcome; g.decided-- {
		k.refuseAlone(g.heads[g.decided-1], g.outcome)
	}
	g.outcome = r
	g.decided += 1 + k.scheduler.Followers(w)
}

// refuseGroups applies the outcomes of the cycle to the groups that still have members.
func (k *admitter) refuseGroups() {
	for _, g := range k.groups.awake {
		if g.decided == 0 {
			continue
		}
		g.version++
		g.parked, g.reason, g.refusedIn, g.decided = g.outcome.parks, g.outcome.why, g.version, 0
		if g.parked {
			k.markDirty(k.queueOf(g.heads[0]).tree)
		} else {
			g.keptIn = g.version
		}
	}
}

func (g *peerGroup) awake() bool { return !g.parked }

func (g *peerGroup) requeue() {
	if g.parked {
		g.parked = false
		g.version++
	}
}
