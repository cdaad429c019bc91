package sim

import (
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// reclaim releases the quota of reclaimable pods: completed ones, and those that no wave needs.
func (e *Engine) reclaim(j int32) {
	jb, released := &e.jobs[j], false
	before := jb.charge(e.quota)
	for s := jb.setBase; jb.charged && s < jb.setBase+jb.sets; s++ {
		st := &e.sets[s]
		if pods := st.charged - (st.count - st.done); pods > 0 {
			e.releasePods(s, int64(pods))
			st.charged, released = st.charged-pods, true
		}
	}
	if released {
		e.count(j, ChargedGPUs, jb.charge(e.quota)-before)
		e.signal(QuotaReclaimed, j, -1, 0, jb.queue)
	}
}

// releasePods releases the quota of some pods of a PodSet, in its own flavors if it was given any.
func (e *Engine) releasePods(s int32, pods int64) {
	st, charge := &e.sets[s], e.spec(s).Charged()
	jb := &e.jobs[st.job]
	e.unusedQuota.rate -= pods * st.request[topology.GPU]
	release := func(resource int, amount int64) {
		for i := range jb.holds {
			it := &jb.holds[i]
			if e.quota.Resource(it.FR) == resource && (st.flavors == 0 || st.flavors>>e.quota.Flavor(it.FR)&1 == 1) {
				less := min(amount, it.Amount)
				it.Amount, amount = it.Amount-less, amount-less
				e.quota.Free(jb.queue, it.FR, less)
			}
		}
	}
	for r, amount := range charge.Request {
		release(r, pods*amount)
	}
	for i, name := range e.quota.Extended() {
		release(quota.Resources+i, pods*charge.Extended[name])
	}
}
