package kueue

import (
	"github.com/gangplan/gangplan/policies/admission"
	"github.com/gangplan/gangplan/sim"
)

// admissionBlock implements waitForPodsReady.blockAdmission. Kueue's only scheduling loop blocks
// mid-cycle while an admitted gang is not ready. It neither nominates nor preempts meanwhile, and
// then resumes with the same entries, whichever jobs have arrived.
type admissionBlock struct {
	on      bool
	unready []bool // per job: admitted and not ready yet
	waits   int
	held    []*admission.Entry // remaining entries of the blocked cycle
}

func (g *admissionBlock) reset(v sim.View) {
	g.on = v.PodsReady().Enabled && v.PodsReady().BlockAdmission
	g.unready, g.waits, g.held = make([]bool, v.Jobs()), 0, nil
}

func (g *admissionBlock) closed() bool { return g.on && g.waits > 0 }

func (g *admissionBlock) admitted(j int32) {
	g.unready[j] = true
	g.waits++
}

// opens records that a job is ready or gone, and reports whether admission is unblocked.
func (g *admissionBlock) opens(j int32) bool {
	if !g.unready[j] {
		return false
	}
	g.unready[j] = false
	g.waits--
	return g.on && g.waits == 0
}

// applyAll commits the entries of a cycle until admission is blocked.
func (k *admitter) applyAll(tx *sim.Tx, entries []*admission.Entry) {
	k.noteProgress(tx.View, entries)
	for i, e := range entries {
		if e.Status == admission.Assumed && k.block.closed() {
			k.block.held = entries[i:]
			return
		}
		k.apply(tx, e)
	}
}

// resume continues a blocked cycle. It skips withdrawn jobs and those whose domains were lost.
func (k *admitter) resume(tx *sim.Tx) bool {
	if k.block.closed() {
		return false
	}
	k.snapshot.tx = tx
	rest := k.block.held[:0]
	for _, e := range k.block.held {
		q := &k.queues[tx.Queue(e.Workload)]
		switch {
		case !q.waiting.Contains(e.Workload):
			k.trees[q.tree].dirty = true
		case e.Status == admission.Assumed && k.placer != nil && !k.snapshot.StillFits(e.Workload):
			k.keepAtHead(q, e.Workload, sim.ReasonTopology)
			k.trees[q.tree].dirty = true
		default:
			rest = append(rest, e)
		}
	}
	k.block.held = nil
	k.applyAll(tx, rest)
	return true
}
