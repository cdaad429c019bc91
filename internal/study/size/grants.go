package size

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file lists the GPU quotas that the scheduler of a scenario enforces, in one form for all schedulers.

// A QuotaKind says what holds a GPU quota.
type QuotaKind int

// The kinds.
const (
	OfQueue   QuotaKind = iota // a queue of the scenario
	OfEntry                    // a queue of Volcano or YuniKorn, in the policy's parameter queues
	OfAccount                  // an account of Slurm
)

// A QuotaPlace says where a scenario states one GPU quota.
type QuotaPlace struct {
	Kind   QuotaKind
	Owner  string // the name of the queue or account
	Flavor string // "" unless the quota is in a resource group, or on a GPU type of Slurm
	Path   string // of the field, for an override
}

// A grant is the GPUs that some jobs may use at once.
type grant struct {
	QuotaPlace
	name  string // as the user knows the quota
	milli int64

	isUnlimited bool // its jobs may use any GPU that they can reach
	isFixed     bool // it covers its GPUs, but is never raised

	flavor *topology.Flavor // has all nodes if the quota is for no flavor
	holds  func(*workloads.Job) bool
}

// grantsOf returns nil if the first policy of a scenario has no quotas. Each job is held by some grant, unless a queue of Kueue
// bars it from all GPUs.
func grantsOf(s *scenario.Scenario) []grant {
	policy := &s.Policies[0]
	switch root := policy.Root(); {
	case root == "slurm" && s.Parsed().Slurm != nil && s.Parsed().Queues == nil:
		return accountGrants(s.Parsed().Slurm.Accounts, s.Config.Cluster.Models)
	case root == "gang", root == "gang-topology":
		return append(queueGrants(s, true), cohortGrants(s)...)
	case s.HasResourceQuotas(policy):
		return queueGrants(s, false)
	}

	params := policy.Declaration.Complete(policy.Params)
	entries, _ := clauses.Parse(params["queues"]) // the scenario has validated them
	isOwnQueue := func(c *clauses.Clause) bool { return c.Text(clauses.FromQuota) != "true" }
	switch {
	case slices.ContainsFunc(entries, isOwnQueue):
		return entryGrants(s, entries)
	case params["quotaLimits"] == "on":
		return queueGrants(s, false)
	}
	return nil
}

// limitsInPolicy reports whether some policy of a scenario has its GPU quotas in its parameter queues, as an imported Volcano
// or YuniKorn has.
func limitsInPolicy(s *scenario.Scenario) bool {
	alone := *s
	for i := range s.Policies {
		alone.Policies = s.Policies[i : i+1]
		if slices.ContainsFunc(grantsOf(&alone), func(g grant) bool { return g.Kind == OfEntry }) {
			return true
		}
	}
	return false
}

// queueGrants returns the quotas of the scenario's queues. Kueue lends only what the other quotas of a cohort leave unused, whereas
// the other schedulers let a queue that borrows take any free GPU.
func queueGrants(s *scenario.Scenario, isKueue bool) (grants []grant) {
	c := s.Config
	for i := range s.Parsed().Queues {
		given := &s.Parsed().Queues[i]
		resolved := lists.Find(c.Queues, func(q *quota.Queue) bool { return q.Name == given.Name })
		if resolved == nil { // Slurm's rules have replaced the queues
			return nil
		}

		own := statedGrants(s, i)
		isBarred := isKueue && c.Check.BlockUndeclared && given.ResourceGroups != nil
		takesAnyGPU := given.Unlimited || given.RunsOnIdleGPUs() || !isKueue && !quotas.CannotBorrow(resolved)
		if takesAnyGPU || own == nil && !isBarred {
			own = []grant{{isUnlimited: true, flavor: new(topology.Flavor)}}
		}

		for _, g := range own {
			g.holds = func(j *workloads.Job) bool { return queueOfJob(c, j) == resolved }
			g.isFixed = resolved.Stopped
			grants = append(grants, g)
		}
	}
	return grants
}

// statedGrants returns the GPU quotas that the i-th queue of a scenario states, without their jobs.
func statedGrants(s *scenario.Scenario, i int) (grants []grant) {
	queue := &s.Parsed().Queues[i]
	if queue.Quota != nil && queue.Quota.GPU != nil {
		flavor := new(topology.Flavor)
		if queue.GPUModel != "" {
			flavor.Models = []string{queue.GPUModel}
		}
		place := QuotaPlace{Owner: queue.Name, Path: fmt.Sprintf("queues[%d].quota.gpu", i)}
		return []grant{{QuotaPlace: place, name: queue.Name, milli: int64(*queue.Quota.GPU), flavor: flavor}}
	}

	for g, group := range queue.ResourceGroups {
		for f, given := range group.Flavors {
			if given.Quota.GPU == nil {
				continue
			}

			name := queue.Name
			if len(group.Flavors) > 1 {
				name += "/" + given.Name
			}
			path := fmt.Sprintf("queues[%d].resourceGroups[%d].flavors[%d].quota.gpu", i, g, f)
			place := QuotaPlace{Owner: queue.Name, Flavor: given.Name, Path: path}
			grants = append(grants, grant{QuotaPlace: place, name: name, milli: int64(*given.Quota.GPU), flavor: flavorNamed(s, given.Name)})
		}
	}
	return grants
}

// cohortGrants returns the quotas that Kueue's cohorts have of their own.
func cohortGrants(s *scenario.Scenario) (grants []grant) {
	add := func(given *file.Quota, flavor *topology.Flavor) {
		if given != nil && given.GPU != nil {
			grants = append(grants, grant{milli: int64(*given.GPU), isFixed: true, flavor: flavor, holds: noJob})
		}
	}
	for _, cohort := range s.Parsed().Cohorts {
		add(cohort.Quota, new(topology.Flavor))
		for _, group := range cohort.ResourceGroups {
			for _, given := range group.Flavors {
				add(given.Quota, flavorNamed(s, given.Name))
			}
		}
	}
	return grants
}

func noJob(*workloads.Job) bool { return false }

// flavorNamed returns one with all nodes if the scenario does not list the flavor.
func flavorNamed(s *scenario.Scenario, name string) *topology.Flavor {
	if listed := lists.Find(s.Config.Flavors, func(f *topology.Flavor) bool { return f.Name == name }); listed != nil {
		return listed
	}
	return new(topology.Flavor)
}

// A limitTree has the queues or accounts of a scheduler in which a limit holds for all that is below it.
type limitTree struct {
	limits   map[string]grant              // by owner, without their jobs
	parentOf func(name string) string      // "" for the root
	leafOf   func(j *workloads.Job) string // in which a job is
}

// topmostOf returns the highest queue or account with a limit at or above a name, or "".
func (t limitTree) topmostOf(name string) (topmost string) {
	for ; name != ""; name = t.parentOf(name) {
		if _, isLimited := t.limits[name]; isLimited {
			topmost = name
		}
	}
	return topmost
}

// grants returns one unlimited grant for the jobs that are below no limit, and then the topmost limits.
func (t limitTree) grants() []grant {
	grants := []grant{{isUnlimited: true}}
	for _, owner := range slices.Sorted(maps.Keys(t.limits)) {
		if t.topmostOf(owner) == owner {
			grants = append(grants, t.limits[owner])
		}
	}
	for i := range grants {
		owner := grants[i].Owner
		grants[i].flavor = new(topology.Flavor)
		grants[i].holds = func(j *workloads.Job) bool { return t.topmostOf(t.leafOf(j)) == owner }
	}
	return grants
}

// accountGrants returns the limits GrpTRES of Slurm's accounts. models are those of the cluster.
func accountGrants(accounts []file.SlurmAccount, models []string) []grant {
	parents := record.AccountParents(accounts)
	newTree := func() limitTree {
		return limitTree{
			limits:   map[string]grant{},
			parentOf: func(name string) string { return parents[name] },
			leafOf:   func(j *workloads.Job) string { return j.Tenant },
		}
	}

	// 1. Collect the limits on all GPUs, and those on each type. A type is what a job names, as in --gres=gpu:h100:8.
	untyped, typed := newTree(), map[string]limitTree{}
	for i, account := range accounts {
		path := fmt.Sprintf("slurm.accounts[%d].grpTRES.", i)
		if limit := account.GrpTRES.GPU; limit != nil {
			place := QuotaPlace{Kind: OfAccount, Owner: account.Name, Path: path + "gpu"}
			untyped.limits[account.Name] = grant{QuotaPlace: place, name: account.Name, milli: int64(*limit)}
		}
		for gpuType, limit := range account.GrpTRES.GPUTypes {
			if _, isKnown := typed[gpuType]; !isKnown {
				typed[gpuType] = newTree()
			}
			place := QuotaPlace{Kind: OfAccount, Owner: account.Name, Flavor: gpuType, Path: path + "gpuTypes" + file.Entry(gpuType)}
			typed[gpuType].limits[account.Name] = grant{QuotaPlace: place, name: account.Name + "/" + gpuType, milli: int64(limit)}
		}
	}

	// 2. A limit on a type counts if no limit on all GPUs has it already. It takes its jobs from the unlimited ones.
	grants := untyped.grants()
	var ofTypes []grant
	for _, gpuType := range slices.Sorted(maps.Keys(typed)) {
		flavor := &topology.Flavor{Models: hardware.SameModels(gpuType, models)}
		for _, g := range typed[gpuType].grants() {
			if g.isUnlimited || len(flavor.Models) == 0 || untyped.topmostOf(g.Owner) != "" {
				continue
			}
			isBelow := g.holds
			g.flavor = flavor
			g.holds = func(j *workloads.Job) bool { return isBelow(j) && record.NamesGPUType(j, gpuType) }
			ofTypes = append(ofTypes, g)
		}
	}
	hasNoLimit := grants[0].holds
	grants[0].holds = func(j *workloads.Job) bool {
		return hasNoLimit(j) && !slices.ContainsFunc(ofTypes, func(g grant) bool { return g.holds(j) })
	}
	return append(grants, ofTypes...)
}

// entryGrants returns the capabilities of Volcano's queues, or the maxima of YuniKorn's.
func entryGrants(s *scenario.Scenario, entries []*clauses.Clause) []grant {
	const root = "root"
	key, field, guarantee := "capability", "capability", "guarantee"
	tree := limitTree{
		limits:   map[string]grant{},
		parentOf: func(string) string { return "" }, // the capability of a parent holds only with Volcano's hierarchy
		leafOf:   func(j *workloads.Job) string { return j.Queue },
	}
	if s.Policies[0].Root() == "yunikorn" {
		key, field, guarantee = "max", "resources.max", "guaranteed"
		tree.parentOf = func(path string) string { return path[:max(0, strings.LastIndexByte(path, '.'))] }
		tree.leafOf = func(j *workloads.Job) string { return root + "." + strings.TrimPrefix(j.Queue, root+".") }
	}

	var shares []grant
	for _, entry := range entries {
		if entry.Name == root {
			continue
		}
		limit := entry.Limits(key)[topology.GPU]
		if !limit.Set {
			milli := max(entry.Limits(guarantee)[topology.GPU].N, entry.Limits("deserved")[topology.GPU].N)
			shares = append(shares, grant{name: entry.Name, milli: milli, isFixed: true, flavor: new(topology.Flavor), holds: noJob})
			continue
		}

		path := fmt.Sprintf("policies[0].queues%s.%s.gpu", file.Entry(entry.Name), field)
		place := QuotaPlace{Kind: OfEntry, Owner: entry.Name, Path: path}
		isClosed := entry.Text("state") == "Closed" // Volcano refuses any change of such a queue
		tree.limits[entry.Name] = grant{QuotaPlace: place, name: entry.Name, milli: limit.N, isFixed: isClosed}
	}

	// A queue without a limit keeps the GPUs that it is promised, also if the log lacks its jobs. A limit above it has them already.
	isOutsideLimits := func(g grant) bool { return g.milli > 0 && tree.topmostOf(g.name) == "" }
	return append(tree.grants(), lists.Filter(shares, isOutsideLimits)...)
}
