package kubescheduler

import (
	"github.com/gangplan/gangplan/internal/base/slots"
	"github.com/gangplan/gangplan/internal/engine/devices"
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/internal/scheduler/queue"
	"github.com/gangplan/gangplan/sim"
)

// binder implements sim.Binder and sim.Settler.
type binder struct {
	Options // with a Profile

	fleet    *plugins.Fleet
	newFleet func() *plugins.Fleet
	requests []plugins.PodRequest // per shape
	order    []int32              // node search order, round-robin over zones
	nodeIDs  []uint64             // stable, for random ties
	start    int                  // position in order where the next search starts

	preferencesOf []int32 // per PodSet: index of its node preferences; nil if all are 0
	images        bool    // ImageLocality is on, and a job has an image
	imageSets     map[int32]imageSet

	view            sim.View
	tx              *sim.Tx     // of the current cycle
	current         int32       // the pod being scheduled
	ignoresNominees bool        // otherwise those of at least its priority count against it
	nominees        [][]nominee // by node
	cells           cells
	list            []plugins.Candidate
	sampled         bool     // list holds every feasible node found, not one per class
	marks           []uint64 // bit set of nodes
	scratch         []int64
	softs           []plugins.SpreadTerm

	waiting podList
	queue   *queue.Queue // waiting, if attempts or backoffs take time; else nil
	signals []sim.Signal // since the last cycle
	pending int          // pods in waiting
	waits   []uint64     // the same as a bit set, which a large gang is searched in
	seq     int64
	classes []podClass
	buckets []int32 // hash table of classes: the first of each chain, or -1
	spare   []int32 // reusable class numbers

	freedNode int32 // of the event that helped answers for
	freedUpTo int32 // highest priority that the freed capacity helps
	helped    func(class int32) bool

	preempts  bool               // preemption is on, and priorities differ
	onNodes   slots.Table[int32] // per scheduled job: its pods on nodes, terminating ones included
	scheduled order.List         // jobs with pods on nodes, lowest priority first
	victims   victimCache
	removed   map[int32]bool // of a Placer: the pods that a victim search has taken off their nodes

	counters   *counters // nil if no job has affinity terms or spread constraints
	separating int32     // the job whose pods separate is moving, or -1
	fewest     []int32   // per spread constraint of the current pod: the global minimum
	listed     []int32

	groups Groups // nil if no job has a PodGroup

	log *extension.Log
}

func (k *binder) Reset(v sim.View) {
	k.log = extension.LogOf(v)
	k.log.Scheduler = k.Options
	if k.Score != nil {
		k.log.Set(extension.Score, k.Score)
	}
	k.resetWaiting(v)
	k.start, k.preempts = 0, k.Preemption && PrioritiesDiffer(v)
	if k.preempts {
		k.onNodes = slots.New[int32](v.Jobs())
		k.victims = newVictimCache(v)
		k.scheduled = order.NewList(order.NewArena(v.Jobs()))
	}
	k.resetSearch(v)
	k.counters, k.separating = newCounters(v), -1
	k.resetGroups(v)
}

func (k *binder) Signals(batch []sim.Signal) {
	if k.groups != nil {
		k.groups.Signals(batch)
	}
	if k.groups == nil || !k.groups.HasAll() {
		k.signals = append(k.signals, batch...)
	}
}

// Cycle implements sim.Controller. It makes one scheduling attempt.
func (k *binder) Cycle(tx *sim.Tx) bool {
	k.tx = tx
	k.handleSignals(tx.View)
	pod := int32(order.None)
	if k.pending > 0 {
		pod = k.head(tx.Now())
	}
	if k.groups != nil && k.groupGoesFirst(tx, pod) {
		return k.groups.Cycle(tx)
	}
	if pod == order.None {
		return false
	}
	if k.queue == nil {
		tx.ReportAttempt(pod, tx.Now())
	}
	if k.counters != nil {
		defer k.counters.close(tx.JobOf(pod)) // which begin opens
	}
	if node := k.pick(tx.View, pod); node >= 0 {
		k.bind(tx, pod, node)
	} else {
		k.handleFailure(tx, pod)
	}
	return true
}

func (k *binder) bind(tx *sim.Tx, pod, node int32) {
	var gpus devices.Mask
	if k.DeviceScorer != "" {
		gpus = k.fleet.GPUsFor(k.request(tx.View, pod), node)
	}
	k.bound(tx.View, pod)
	if k.preempts {
		k.noteScheduled(tx.View, pod)
	}
	if k.groups != nil && tx.NominatedNode(pod) >= 0 {
		k.groups.Wake()
	}
	tx.AssumeGPUs(pod, node, gpus)
	tx.Commit()
}

// handleFailure tries preemption and parks the pod's class. A nominated pod gets its own class.
func (k *binder) handleFailure(tx *sim.Tx, pod int32) {
	skipDeletions, kept := !k.lacksResources(tx.View, pod), k.rejectingPlugins(tx.View, pod, k.termsOf(tx.View, pod))
	reason := k.refusal(tx.View, pod)
	result, nominated := notEligible, tx.NominatedNode(pod)
	if k.preempts {
		result = k.tryPreempt(tx, pod)
	}
	// A pod of higher priority has taken the nominated node, and no other node can be made free.
	losesNomination := result == noCandidates && nominated >= 0
	if losesNomination {
		k.setNominated(tx, pod, -1)
	}
	if result == preempted || losesNomination {
		k.reclass(tx.View, pod)
	}
	if result == preempted || result == awaitVictims {
		reason = sim.ReasonPreemption
	}
	k.failed(pod, tx.Now(), reason, skipDeletions, kept)
	if losesNomination {
		k.freedOn(nominated, k.priorityOf(pod), tx.Now())
	}
	if k.groups != nil && nominated >= 0 && tx.NominatedNode(pod) != nominated {
		k.groups.Wake()
	}
}

// lacksResources reports whether NodeResourcesFit rejects a node that the pod could otherwise use.
// That plugin's queueing hint then requeues the pod when any other pod ends.
func (k *binder) lacksResources(v sim.View, pod int32) bool {
	if k.queue == nil {
		return true // only the timed queue uses hints
	}
	first, last := span(v, pod)
	return k.fleet.Full(k.request(v, pod), first, last)
}
