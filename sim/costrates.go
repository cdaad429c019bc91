package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/sim/ledger"
)

// The engine reports each change of a tenant's idle GPUs, so that an instant with prices costs no
// more than its changes. A nil idleMeter ignores the reports.

// tenantRates are the idle milli-GPU by tenant and model, indexed like the sums of IdleTime.
type tenantRates struct {
	clock              int64 // ns of the window that have passed
	allocated, claimed []tenantRate
	single             []jobClaim    // of this instant, outside the claim runs
	reservedOn         [][]nodeClaim // by node, in the order of reserving
}

type tenantRate struct{ milli, since int64 }

type jobClaim struct {
	job, model int32
	milli      int64
}

// nodeClaim is a current reservation, and the part of it that is free.
type nodeClaim struct {
	serial      int64
	job         int32
	want, milli int64
}

// change integrates a rate up to the clock before it adds to it.
func (r *tenantRate) change(sum *ledger.Uint128, clock, by int64) {
	sum.AddProduct(uint64(r.milli), uint64(clock-r.since))
	r.milli, r.since = r.milli+by, clock
}

func (m *idleMeter) integrate() {
	for i := range m.rates.claimed {
		m.rates.allocated[i].change(&m.sums.Allocated[i], m.rates.clock, 0)
		m.rates.claimed[i].change(&m.sums.Claimed[i], m.rates.clock, 0)
	}
}

func (m *idleMeter) cell(j, model int32) int {
	return int(m.tenantOf[j])*len(m.sums.Accounts) + int(model)
}

// allocate adds GPUs, or removes them, that a job's pods have in an account.
func (m *idleMeter) allocate(j, model int32, in ledger.Account, milli int64) {
	if m != nil && in.Idle() {
		i := m.cell(j, model)
		m.rates.allocated[i].change(&m.sums.Allocated[i], m.rates.clock, milli)
	}
}

// claim adds free GPUs, or removes them, that a job claims or has reserved.
func (m *idleMeter) claim(j, model int32, milli int64) {
	if m != nil {
		i := m.cell(j, model)
		m.rates.claimed[i].change(&m.sums.Claimed[i], m.rates.clock, milli)
	}
}

// claimOnce is a claim that lasts until the next call of dropClaims.
func (m *idleMeter) claimOnce(j, model int32, milli int64) {
	if m != nil {
		m.claim(j, model, milli)
		m.rates.single = append(m.rates.single, jobClaim{j, model, milli})
	}
}

func (m *idleMeter) dropClaims() {
	if m != nil {
		for _, c := range m.rates.single {
			m.claim(c.job, c.model, -c.milli)
		}
		m.rates.single = m.rates.single[:0]
	}
}

// dropIdleRuns empties the runs that did not claim in this instant, whose members would count.
func dropIdleRuns(l *waitList) {
	for _, lane := range l.lanes {
		for i := range lane.runs {
			r := &lane.runs[i]
			for !r.claimed && r.last != nil {
				r.last.leaveRun()
			}
			r.claimed = false
		}
	}
}

// setReserved sets the milli-GPU that a reservation wants; 0 ends it. divideNode must follow.
func (m *idleMeter) setReserved(x *reservation, want int64) {
	list := m.rates.reservedOn[x.Node]
	i, found := slices.BinarySearchFunc(list, x.serial, func(c nodeClaim, serial int64) int { return cmp.Compare(c.serial, serial) })
	if !found {
		list = slices.Insert(list, i, nodeClaim{serial: x.serial, job: x.Job})
	}
	list[i].want, m.rates.reservedOn[x.Node] = want, list
}

// divideNode gives the free GPUs of a node to its reservations, oldest first.
func (m *idleMeter) divideNode(w *clusterState, node int32) {
	list, free := m.rates.reservedOn[node], w.claimable(node)
	for i := range list {
		c := &list[i]
		if milli := min(free, c.want); milli != c.milli {
			m.claim(c.job, w.nodes.model[node], milli-c.milli)
			c.milli = milli
		}
		free -= c.milli
	}
	m.rates.reservedOn[node] = slices.DeleteFunc(list, func(c nodeClaim) bool { return c.want == 0 })
}
