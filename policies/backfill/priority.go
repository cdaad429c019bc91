package backfill

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// calcPeriod is Slurm's default PriorityCalcPeriod, in ns.
const calcPeriod = 5 * 60e9

// weights configures the multifactor priority. Times are ns.
type weights struct {
	age, maxAge, fairShare, halfLife int64
	isByUser                         bool // each user counts as a tenant
}

// priorities orders jobs by their own priority, then by weighted age and fair share, then by
// submission. The order changes only in update. Floating-point products are converted explicitly,
// which keeps compilers from fusing them and so gives equal results on all processors.
type priorities struct {
	weights
	updated  int64
	outdated bool
	hasCap   bool // the scenario has maxTime
	billed   topology.Resource
	round    int64  // counts updates
	all      tenant // the sum of the tenants
	tenants  []tenant
	tenantOf map[tenantKey]int32
}

// tenantKey names a tenant. Jobs without one share by queue.
type tenantKey struct {
	name  string
	queue int32
}

type tenant struct {
	usage float64 // moving average of rate, up to since
	since int64
	rate  int64 // units in use
	round int64 // in which score was computed
	score float64
}

func newPriorities(v sim.View, w weights) priorities {
	p := priorities{weights: w, billed: topology.GPU, tenantOf: map[tenantKey]int32{}, hasCap: hardware.SpecOf(v).Cap != nil}
	if v.Cluster().Capacity()[topology.GPU] == 0 {
		p.billed = topology.CPU
	}
	return p
}

func (p *priorities) tenant(v sim.View, j int32) int32 {
	var key tenantKey
	if p.fairShare > 0 {
		key.name = v.Template(j).Tenant
		if p.isByUser {
			key.name = cmp.Or(v.Template(j).User, key.name)
		}
		if key.name == "" {
			key.queue = v.Queue(j)
		}
	}
	id, known := p.tenantOf[key]
	if !known {
		id = int32(len(p.tenants))
		p.tenantOf[key], p.tenants, p.outdated = id, append(p.tenants, tenant{since: v.Now()}), true
	}
	return id
}

// use changes the units that a tenant has in use.
func (p *priorities) use(id int32, units, now int64) {
	if p.fairShare == 0 {
		return
	}
	p.accrue(&p.tenants[id], now)
	p.accrue(&p.all, now)
	p.tenants[id].rate += units
	p.all.rate += units
}

func (p *priorities) accrue(t *tenant, now int64) {
	if t.since < now {
		kept := slurmcore.Halve(float64(now-t.since) / float64(p.halfLife))
		t.usage, t.since = float64(t.usage*kept)+float64(float64(t.rate)*(1-kept)), now
	}
}

// update starts a new round of priorities if one is due, and reports whether it was.
func (p *priorities) update(now int64) bool {
	if len(p.tenants) < 2 || !p.outdated && now/calcPeriod == p.updated/calcPeriod {
		return false
	}
	p.updated, p.outdated = now, false
	p.round++
	return true
}

// score returns a tenant's weighted fair-share factor, computed once per round. The factor is
// Slurm's classic 2^(-usage/share), with equal shares for the tenants seen so far.
func (p *priorities) score(id int32, now int64) float64 {
	t := &p.tenants[id]
	if t.round != p.round {
		p.accrue(t, now)
		p.accrue(&p.all, now)
		t.round, t.score = p.round, float64(p.fairShare)
		if p.all.usage > 0 {
			t.score *= slurmcore.Halve(float64(t.usage / p.all.usage * float64(len(p.tenants))))
		}
	}
	return t.score
}

// rank is a job's place in the order.
type rank struct {
	priority int32
	job      int32 // jobs are numbered in order of submission
	score    int64
	created  int64 // 0 without a cap, which alone can make a job younger than a later one
}

func (p *priorities) rank(v sim.View, j int32, c *class) rank {
	waited := min(max(0, p.updated-v.Created(j)), p.maxAge)
	score := float64(p.score(c.tenant, v.Now())) + float64(waited)*float64(p.age)/float64(p.maxAge)
	r := rank{priority: c.priority, job: j, score: int64(score)}
	if p.hasCap {
		r.created = v.Created(j)
	}
	return r
}

func (r rank) before(o rank) bool {
	switch {
	case r.priority != o.priority:
		return r.priority > o.priority
	case r.score != o.score:
		return r.score > o.score
	case r.created != o.created:
		return r.created < o.created
	default:
		return r.job < o.job
	}
}
