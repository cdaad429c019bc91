package sim

import (
	"slices"

	"github.com/gangplan/gangplan/sim/ledger"
)

// Prices make a run record IdleTime. They change no decision and no digest.
type Prices struct {
	Currency string
	GPUHour  []float64 // one for each of Cluster.Models
}

// IdleTime divides the idle time of the measurement window by GPU model, in milli-GPU x ns.
type IdleTime struct {
	Accounts [][ledger.NumAccounts]ledger.Uint128 // by model; only idle accounts are filled
	Tenants  []string
	// Allocated is the time that a tenant's pods were starting, held or terminating, and Claimed the
	// free time that its pending jobs claimed or had reserved. The index is tenant x models + model.
	Allocated, Claimed []ledger.Uint128
}

func (t *IdleTime) copyFrom(o *IdleTime) {
	t.Accounts = append(t.Accounts[:0], o.Accounts...)
	t.Allocated, t.Claimed = append(t.Allocated[:0], o.Allocated...), append(t.Claimed[:0], o.Claimed...)
}

// idleMeter exists only in a run with prices. It divides the ledger's rates among the tenants, and
// so never attributes more than the ledger has.
type idleMeter struct {
	sums, atEnd IdleTime
	tenantOf    []int32 // by job
	list        []Allocation

	dt                           uint64
	allocated, reserved, blocked []int64 // milli-GPU by model that have no tenant yet
}

func newIdleMeter(cfg *Config) *idleMeter {
	if cfg.Prices == nil {
		return nil
	}
	models, known := len(cfg.Cluster.Models), map[string]int32{}
	m := &idleMeter{tenantOf: make([]int32, cfg.NumJobs()),
		allocated: make([]int64, models), reserved: make([]int64, models), blocked: make([]int64, models)}
	for j := range cfg.NumJobs() {
		name := cfg.Template(j).Tenant
		if _, ok := known[name]; !ok {
			known[name], m.sums.Tenants = int32(len(m.sums.Tenants)), append(m.sums.Tenants, name)
		}
		m.tenantOf[j] = known[name]
	}
	m.sums.Accounts = make([][ledger.NumAccounts]ledger.Uint128, models)
	m.sums.Allocated, m.sums.Claimed = make([]ledger.Uint128, models*len(known)), make([]ledger.Uint128, models*len(known))
	m.atEnd.copyFrom(&m.sums)
	return m
}

// advance integrates up to t. Like the ledger, it keeps the sums of what may be the run's own end.
func (m *idleMeter) advance(e *Engine, t int64) {
	if e.lastTransition == e.now && e.activity.arrived == len(e.jobs) {
		m.atEnd.copyFrom(&m.sums)
	}
	m.add(e, t, false)
}

// close extends the sums to the end of the window.
func (m *idleMeter) close(e *Engine) *IdleTime {
	if m == nil {
		return nil
	}
	if e.atEnd.rewound {
		m.sums.copyFrom(&m.atEnd)
	}
	m.add(e, e.window.To, true)
	return new(m.sums)
}

func (m *idleMeter) add(e *Engine, t int64, ended bool) {
	dt := min(t, e.window.To) - max(e.now, e.window.From)
	if dt <= 0 {
		return
	}
	m.dt = uint64(dt)
	for model := range m.sums.Accounts {
		rates := e.ledger.Rates(model)
		if ended {
			rates = rates.AfterEnd()
		}
		m.allocated[model] = rates[ledger.Held] + rates[ledger.Starting] + rates[ledger.Terminating]
		m.reserved[model], m.blocked[model] = rates[ledger.BlockedReserved], 0
		for a := range ledger.NumAccounts {
			if a.Idle() {
				m.sums.Accounts[model][a].AddProduct(uint64(rates[a]), m.dt)
			}
			if a > ledger.BlockedReserved && a < ledger.NoDemand {
				m.blocked[model] += rates[a]
			}
		}
	}
	if !ended {
		m.attribute(e, e.appendTerminating(m.list[:0]))
	}
	m.attribute(e, e.appendReserved(m.list[:0]))
	for _, j := range slices.Backward(e.active) { // recent admissions are the likeliest to be idle
		if jb := &e.jobs[j]; jb.running && jb.ready+jb.done == jb.pods {
			continue
		}
		if m.attribute(e, e.appendPods(m.list[:0], j)); modelsWith(m.allocated)|modelsWith(m.reserved) == 0 {
			break
		}
	}
	m.attributeClaims(e, &e.unbound)
	m.attributeClaims(e, &e.queued)
}

func modelsWith(milli []int64) (models uint64) {
	for model, n := range milli {
		if n > 0 {
			models |= 1 << model
		}
	}
	return models
}

// take moves up to want milli-GPU of a model to the tenant of a job, and returns the amount.
func (m *idleMeter) take(from []int64, to []ledger.Uint128, j int32, model int, want int64) int64 {
	milli := max(0, min(want, from[model]))
	from[model] -= milli
	to[int(m.tenantOf[j])*len(from)+model].AddProduct(uint64(milli), m.dt)
	return milli
}

func (m *idleMeter) attribute(e *Engine, list []Allocation) {
	m.list = list
	for _, a := range list {
		switch model := int(e.cfg.Cluster.Nodes[a.Node].Model); {
		case model < 0:
		case a.Account == ledger.BlockedReserved:
			m.take(m.reserved, m.sums.Claimed, a.Job, model, a.GPUs)
		case a.Account.Idle():
			m.take(m.allocated, m.sums.Allocated, a.Job, model, a.GPUs)
		}
	}
}

// attributeClaims repeats the walk of Engine.claim, without asking for reasons.
func (m *idleMeter) attributeClaims(e *Engine, l *waitList) {
	left := modelsWith(m.blocked)
	for j := range l.accepting(&left) {
		for _, st := range e.sets[e.jobs[j].setBase:][:e.jobs[j].sets] {
			want := e.jobs[j].claimOf(st.setState)
			for model := range m.blocked {
				if st.models == 0 || st.models>>model&1 == 1 {
					want -= m.take(m.blocked, m.sums.Claimed, j, model, want)
				}
			}
		}
		left = modelsWith(m.blocked)
	}
}
