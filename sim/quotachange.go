package sim

import (
	"slices"

	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// quotaHistory exists if the calendar changes quota, or a default quota follows the nodes in service.
type quotaHistory struct {
	defaults []defaultQuota
	largest  *quota.Tree   // unused, with the largest quotas that ever exist
	steps    [][]quotaStep // by queue, from time 0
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
	e.service.QuotaEvents = e.raiseQuotas(e.quota)
	changes := e.service.QuotaEvents || len(e.quotas.defaults) > 0
	if changes {
		e.quotas.largest = e.quota.Unused()
	}
	e.policy.Admitter.Reset(e.tx.View)
	e.policy.Binder.Reset(e.tx.View)
	e.watchOwnCode()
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
		e.setQuota(entry.Queue, entry.Quota)
	}
	for _, q := range e.quotas.defaults {
		e.logQuota(q.owner)
	}
}

// setQuota evicts nothing: a queue above its new quota borrows, or admits nothing until it is below.
func (e *Engine) setQuota(owner int32, items []quota.Item) {
	e.quota.SetNominal(owner, items...)
	e.readLimits()
	e.logQuota(owner)
	if int(owner) >= e.quota.Len() { // a cohort, whose change all its queues see
		for q := range int32(e.quota.Len()) {
			e.signalPlace(QuotaChanged, q)
		}
		return
	}
	e.countInQueue(owner, BorrowedGPUs, 0)
	e.signalPlace(QuotaChanged, owner)
}

// logQuota records the present quota of a queue for MeanQuota. That of a cohort is not recorded.
func (e *Engine) logQuota(owner int32) {
	if int(owner) >= e.quota.Len() {
		return
	}
	var gpus int64
	for fr := quota.FR(topology.GPU); int(fr.Flavor()) < e.quota.Flavors(); fr += quota.Resources {
		gpus += e.quota.Nominal(owner, fr)
	}
	steps := e.quotas.steps[owner]
	if last := len(steps) - 1; last >= 0 && steps[last].since == e.now {
		steps = steps[:last]
	}
	e.quotas.steps[owner] = append(steps, quotaStep{e.now, gpus})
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
