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
	// Unproductive has, by model, the other accounts of badput: stalls, lost progress and checkpoints.
	Unproductive [][ledger.NumAccounts]ledger.Uint128
	Tenants      []string
	// Allocated is the time that a tenant's pods were starting, held or terminating, and Claimed the
	// free time that its pending jobs claimed or had reserved. The index is tenant x models + model.
	Allocated, Claimed []ledger.Uint128
}

func (t *IdleTime) copyFrom(o *IdleTime) {
	t.Accounts = append(t.Accounts[:0], o.Accounts...)
	t.Unproductive = append(t.Unproductive[:0], o.Unproductive...)
	t.Allocated, t.Claimed = append(t.Allocated[:0], o.Allocated...), append(t.Claimed[:0], o.Claimed...)
}

// idleMeter exists only in a run with prices. It divides the idle time among the tenants.
type idleMeter struct {
	sums, atEnd IdleTime
	tenantOf    []int32 // by job
	rates       tenantRates
	spent       []ledger.Spent // by model; settled, so never rewound

	dt                           uint64
	allocated, reserved, blocked []int64 // milli-GPU by model that extend has yet to attribute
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
	m.sums.Unproductive = make([][ledger.NumAccounts]ledger.Uint128, models)
	m.spent = make([]ledger.Spent, models)
	m.sums.Allocated, m.sums.Claimed = make([]ledger.Uint128, models*len(known)), make([]ledger.Uint128, models*len(known))
	cells := len(m.sums.Claimed)
	m.rates = tenantRates{allocated: make([]tenantRate, cells), claimed: make([]tenantRate, cells),
		reservedOn: make([][]nodeClaim, len(cfg.Cluster.Nodes))}
	m.atEnd.copyFrom(&m.sums)
	return m
}

// advance integrates up to t. Like the ledger, it keeps the sums of what may be the run's own end.
func (m *idleMeter) advance(e *Engine, t int64) {
	if e.lastTransition == e.now && e.activity.arrived == len(e.jobs) {
		m.integrate()
		m.atEnd.copyFrom(&m.sums)
	}
	m.dt = uint64(max(0, min(t, e.window.To)-max(e.now, e.window.From)))
	m.rates.clock += int64(m.dt)
	for model := range m.sums.Accounts {
		m.addAccounts(model, e.ledger.Rates(model))
	}
}

func (m *idleMeter) addAccounts(model int, rates ledger.Rates) {
	for a := range ledger.NumAccounts {
		if rates[a] != 0 && a.Idle() {
			m.sums.Accounts[model][a].AddProduct(uint64(rates[a]), m.dt)
		}
	}
	// Lost has a rate only after the end of a run that a livelock stopped.
	for _, a := range [...]ledger.Account{ledger.Checkpoint, ledger.Lost} {
		m.sums.Unproductive[model][a].AddProduct(uint64(rates[a]), m.dt)
	}
}

// addSpent adds the running time that was settled inside the window.
func (m *idleMeter) addSpent() {
	for model, spent := range m.spent {
		to := &m.sums.Unproductive[model]
		to[ledger.Lost].Add(spent.Lost)
		to[ledger.StallLocality].Add(spent.StallLocality)
		contention := ledger.StallContention
		if int64(spent.StallContention.Hi) < 0 { // as in closeWindow
			contention = ledger.StallLocality
		}
		to[contention].Add(spent.StallContention)
	}
}

// close returns the sums at the end of the window.
func (m *idleMeter) close(e *Engine) *IdleTime {
	if m == nil {
		return nil
	}
	if m.integrate(); e.atEnd.rewound {
		m.sums.copyFrom(&m.atEnd)
	}
	m.dt = uint64(max(0, e.window.To-max(e.now, e.window.From)))
	m.extend(e)
	m.addSpent()
	return new(m.sums)
}

// extend adds the time after the run's own end. The ledger may be rewound while the jobs are not,
// so it divides the ledger's rates among the jobs, and never attributes more than those.
func (m *idleMeter) extend(e *Engine) {
	for model := range m.sums.Accounts {
		rates := e.ledger.Rates(model).AfterEnd()
		m.addAccounts(model, rates)
		m.allocated[model], m.reserved[model] = rates[ledger.Held]+rates[ledger.Starting], rates[ledger.BlockedReserved]
		for _, milli := range rates[ledger.BlockedReserved+1 : ledger.NoDemand] {
			m.blocked[model] += milli
		}
	}
	list := e.appendReserved(nil)
	for _, j := range slices.Backward(e.active) {
		list = e.appendPods(list, j)
	}
	m.attribute(e, list)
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
	to[m.cell(j, int32(model))].AddProduct(uint64(milli), m.dt)
	return milli
}

func (m *idleMeter) attribute(e *Engine, list []Allocation) {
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
				if st.claimable == 0 || st.claimable>>model&1 == 1 {
					want -= m.take(m.blocked, m.sums.Claimed, j, model, want)
				}
			}
		}
		left = modelsWith(m.blocked)
	}
}
