package sim

import (
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// ClaimJobByJob turns runs off, which gives the tests an oracle for them.
func (e *Engine) ClaimJobByJob() {
	e.queued.mixed++
	e.unbound.mixed++
}

// TenantRates returns the allocated and the claimed milli-GPU by tenant and model: as the engine
// keeps them, and as a walk over all jobs finds them.
func (e *Engine) TenantRates() (kept, walked []int64) {
	m := newIdleMeter(e.cfg)
	m.dt = 1
	m.extend(e)
	for model := range m.allocated {
		m.allocated[model] = e.ledger.Rates(model)[ledger.Terminating]
	}
	m.attribute(e, e.appendTerminating(nil))
	for i := range m.sums.Claimed {
		kept = append(kept, e.idle.rates.allocated[i].milli, e.idle.rates.claimed[i].milli)
		walked = append(walked, int64(m.sums.Allocated[i].Lo), int64(m.sums.Claimed[i].Lo))
	}
	return kept, walked
}

// NamespaceGPUs returns the milli-GPU that are charged to a queue's ResourceQuota, and those of all its pods that exist.
func (e *Engine) NamespaceGPUs(queue int32) (charged, existing int64) {
	for _, j := range e.active {
		jb := &e.jobs[j]
		for p := jb.podBase; p < jb.podBase+jb.slots; p++ {
			if pd := e.pods.At(p); jb.queue == queue && pd.state != PodAbsent {
				existing += e.sets[pd.set].request[topology.GPU]
			}
		}
	}
	for _, s := range e.terminating.all {
		if s.node >= 0 && e.jobs[s.job].queue == queue {
			existing += s.request[topology.GPU]
		}
	}

	ns := e.resourceQuotas.byQueue[queue]
	return ns.limit[topology.GPU] - ns.free[topology.GPU], existing
}
