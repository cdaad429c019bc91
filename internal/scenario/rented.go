package scenario

import (
	"iter"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// The defaults of a rented pool. docs/concepts/rented.md gives their sources.
const (
	defaultBoot   = file.Duration(5 * time.Minute)
	defaultIdle   = file.Duration(10 * time.Minute)
	defaultNotice = file.Duration(2 * time.Minute)
)

// resolveRented adds times and prices to the pools whose nodes the cluster has.
func resolveRented(given []file.RentedPool, start time.Time, cluster *clusters.Cluster, r *stage.Report) (pools []rental.Pool) {
	for i := range given {
		g, p := &given[i], decode.At("rented", i)
		if !(g.NodeHour > 0 && g.NodeHour <= highestPrice) {
			r.Fail(p.To("nodeHour"), "%g: expected the price of one node for one hour, above 0", g.NodeHour)
		}
		boot, idle := file.Or(g.Boot, defaultBoot), file.Or(g.Idle, defaultIdle)
		pools = append(pools, rental.Pool{
			Name: g.Name, Nodes: cluster.Rented[i], NodeHour: g.NodeHour,
			After: int64(g.After), Boot: int64(boot), Idle: int64(idle), Atomic: g.Atomic,
			Stock: resolveStock(p.To("stock"), g.Stock, start, r), Notice: int64(file.Or(g.Notice, defaultNotice)),
		})
		if g.Boot == nil || g.Idle == nil {
			r.Assume("rented-delays", "pool %s: a node boots in %s, and is removed when it has been empty for %s", g.Name, boot, idle)
		}
		if g.Stock == nil && g.Max > 0 {
			r.Assume("rented-stock", "pool %s: its nodes are never out of stock, and never taken away", g.Name)
		}
	}
	return pools
}

func resolveStock(p decode.Path, given []file.Stock, start time.Time, r *stage.Report) (stock []rental.Stock) {
	for i, entry := range given {
		at, ok := fromTimeZero(p.To(i, "at"), entry.At, start, r)
		if !ok {
			return nil
		}
		if i > 0 && at <= stock[i-1].At {
			r.Fail(p.To(i, "at"), "%s: expected a time after that of the entry before, %s", entry.At, given[i-1].At)
		}
		stock = append(stock, rental.Stock{At: at, Nodes: entry.Nodes})
	}
	return stock
}

// notePoolLimits warns where the pools do less than a user may expect.
func notePoolLimits(c *sim.Config, r *stage.Report) {
	pools := rental.PoolsOf(c)
	if r.Errors.Len() > 0 || rental.OwnedNodes(c.Cluster, pools) == len(c.Cluster.Nodes) {
		return
	}
	owned := lists.Sum(rental.OwnedGPUs(c.Cluster, pools))
	hasDefaultQuota := r.Assumptions.Has(notice.WholeClusterQuota)
	if limit, limited := TotalGPUQuota(c); limited && limit <= owned && !hasDefaultQuota {
		r.Warnings.Add(notice.Doubt("quotas-exclude-pool", "the quotas add up to %s GPUs and %s are owned, so policies that obey them rent little",
			text.Number(float64(limit)/topology.Milli, 0), text.Number(float64(owned)/topology.Milli, 0)).
			WithRemedy(": ", "raise the quotas"))
	}
	if c.Slurm != nil && c.Slurm.Topology.Plugin == slurmsite.Block {
		r.Doubt("pool-ignores-blocks", "the pool does not see Slurm's blocks, so under slurm a job may wait for a whole block "+
			"although nodes could be rented")
	}
	requiresLevel := func(s workloads.PodSet) bool { return s.Topology.Mode == workloads.TopologyRequired }
	for job := range c.DistinctTemplates() {
		if len(job.PodSets) > 1 && slices.ContainsFunc(job.PodSets, requiresLevel) {
			r.Doubt("pool-ignores-roles", "some jobs have several roles and a required level; the pool does not see that a launcher or driver "+
				"can tie its job to a domain without room")
		}
		if podsets.HasTermsBeyondOwnHosts(job, c.Cluster.Levels[c.Cluster.HostLevel()]) {
			r.Doubt("pool-ignores-terms", "some jobs require pod affinity, anti-affinity or a spread; the pool does not see these constraints, "+
				"and may launch too few nodes for them")
		}
	}
}

// podWithholder is an Admitter whose real counterpart may create no pods for a job until its nodes exist.
type podWithholder interface {
	// WithholdsPods returns the setting that would let a pool see the jobs, or "" if it does so already.
	WithholdsPods(jobs iter.Seq[*workloads.Job], isAtomic bool) (remedy string)
}

const noPodsToScale notice.Code = "no-pods-to-scale"

// unseenDemand warns where a pool reacts to jobs that a real autoscaler, which watches Pending pods, would not see.
func unseenDemand(choice PolicyChoice, c *sim.Config) notice.List {
	for _, pool := range rental.PoolsOf(c) {
		admitter, mayWithhold := choice.Declaration.New(choice.Params).Admitter.(podWithholder)
		if !mayWithhold || len(pool.Nodes) == 0 {
			continue
		}
		if remedy := admitter.WithholdsPods(c.DistinctTemplates(), pool.Atomic); remedy != "" {
			n := notice.KindNotModelled.Note(noPodsToScale, "%s creates no pods for a job that lacks nodes, so a real autoscaler may rent none", choice.Label)
			n.Policies = []string{choice.Label}
			return notice.List{n.Weighing(notice.MayReverse).WithRemedy("; ", "it needs %s", remedy)}
		}
	}
	return nil
}

// TotalGPUQuota returns the nominal milli-GPUs of all queues and cohorts. They limit nothing if some queue
// admits GPUs without quota.
func TotalGPUQuota(c *sim.Config) (total int64, isLimit bool) {
	add := func(groups []quota.Group) (covers bool) {
		for _, g := range groups {
			covers = covers || g.Covers[topology.GPU]
			for _, f := range g.Flavors {
				total += f.Quota[topology.GPU].Nominal
			}
		}
		return covers
	}
	isLimit = true
	for i := range c.Queues {
		covers := add(c.Queues[i].Resolved())
		isBlocked := c.Check.BlockUndeclared && c.Queues[i].Name != workload.OutsideKueue
		isLimit = isLimit && (covers || isBlocked)
	}
	for i := range c.Cohorts {
		add(c.Cohorts[i].Groups)
	}
	return total, isLimit && total > 0
}
