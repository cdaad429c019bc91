package sim

import (
	"slices"

	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// quotaHistory exists for a calendar that changes quota.
type quotaHistory struct {
	largest *quota.Tree   // unused, with the largest quotas that ever exist
	steps   [][]quotaStep // by queue, from time 0
}

type quotaStep struct{ since, gpus int64 }

// raiseQuotas gives a tree the largest quotas of the calendar, and reports whether there are any.
func (e *Engine) raiseQuotas(t *quota.Tree) (changes bool) {
	for i := range e.cfg.Calendar {
		entry := &e.cfg.Calendar[i]
		for _, item := range entry.Quota {
			item.Amount = max(item.Amount, t.Nominal(entry.Queue, item.FR))
			t.SetNominal(entry.Queue, item)
			changes = true
		}
	}
	return changes
}

// resetControllers shows the controllers the largest quotas, from which they learn what can never
// be admitted, and then sets those of time 0.
func (e *Engine) resetControllers() {
	changes := e.raiseQuotas(e.quota)
	if changes {
		e.quotas.largest = e.quota.Unused()
	}
	e.policy.Admitter.Reset(e.tx.View)
	e.policy.Binder.Reset(e.tx.View)
	if !changes {
		return
	}
	initial := quota.NewTree(e.cfg.Queues, e.cfg.Cohorts)
	e.quotas.steps = make([][]quotaStep, len(e.cfg.Queues))
	for i := range e.cfg.Calendar {
		entry := e.cfg.Calendar[i]
		if entry.Do != DoSetQuota {
			continue
		}
		entry.Quota = slices.Clone(entry.Quota)
		for k, item := range entry.Quota {
			entry.Quota[k].Amount = initial.Nominal(entry.Queue, item.FR)
		}
		e.setQuota(&entry)
	}
}

// setQuota evicts nothing: a queue above its new quota borrows, or admits nothing until it is below.
func (e *Engine) setQuota(entry *CalendarEntry) {
	q := entry.Queue
	e.quota.SetNominal(q, entry.Quota...)
	var gpus int64
	for fr := quota.FR(topology.GPU); int(fr.Flavor()) < e.quota.Flavors(); fr += quota.Resources {
		gpus += e.quota.Nominal(q, fr)
	}
	e.quotas.steps[q] = append(e.quotas.steps[q], quotaStep{e.now, gpus})
	e.countInQueue(q, BorrowedGPUs, 0)
	e.signalPlace(QuotaChanged, q)
}

// QuotaChanges reports whether a QuotaChanged signal can occur in the run.
func (v View) QuotaChanges() bool { return v.e.quotas.largest != nil }

// MeanQuota returns the mean nominal quota, in milli-GPU, of a queue between two times. It returns
// false if the queue keeps the quota of Config.Queues, or if the times are equal.
func (r *Result) MeanQuota(queue int, from, to int64) (milli float64, changes bool) {
	if r.quotas == nil || r.quotas[queue] == nil || from == to {
		return 0, false
	}
	end := to
	for _, step := range slices.Backward(r.quotas[queue]) {
		start := max(from, step.since)
		if step.since <= r.End && start < end {
			milli += float64(float64(step.gpus) * float64(end-start))
			end = start
		}
	}
	return milli / float64(to-from), true
}
