package kueue

import (
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
)

// admissionBlock implements waitForPodsReady.blockAdmission. Kueue's only scheduling loop blocks
// mid-cycle while an admitted gang is not ready. It neither nominates nor preempts meanwhile, and
// then resumes with the same entries, whichever jobs have arrived.
type admissionBlock struct {
	on    bool
	waits int
	held  []*admission.Entry // remaining entries of the blocked cycle
}

func (g *admissionBlock) reset(v sim.View) {
	g.on = v.PodsReady().Enabled && v.PodsReady().BlockAdmission
	g.waits, g.held = 0, nil
}

func (g *admissionBlock) closed() bool { return g.waits > 0 }

func (g *admissionBlock) admitted(wl *workload) {
	if g.on {
		wl.unready = true
		g.waits++
	}
}

// opens records that a workload is ready or gone, and reports whether admission is unblocked.
func (g *admissionBlock) opens(wl *workload) bool {
	if !g.on || !wl.unready {
		return false
	}
	wl.unready = false
	g.waits--
	return g.waits == 0
}

// applyAll commits the entries of a cycle until admission is blocked.
func (k *admitter) applyAll(tx *sim.Tx, entries []*admission.Entry) {
	k.noteProgress(entries)
	for i, e := range entries {
		if e.Status == admission.Assumed || e.Requeue == admission.PendingPreemption {
			k.isQuiet = false
		}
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
	k.snapshot.begin(tx, false)
	rest := k.block.held[:0]
	for _, e := range k.block.held {
		q := k.queueOf(e.Workload)
		switch {
		case !k.waits(e.Workload):
			k.markDirty(q.tree)
		case e.Status == admission.Assumed && k.placer != nil && !k.snapshot.StillFits(e.Workload):
			k.keepAtHead(q, e.Workload, sim.ReasonTopology)
			k.markDirty(q.tree)
		default:
			rest = append(rest, e)
		}
	}
	k.block.held = nil
	k.applyAll(tx, rest)
	return true
}
