package sim

import "github.com/gangplan/gangplan/sim/ledger"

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
