package size

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// The demand.Services of a new cluster are not simulated, but take their GPUs away from the other jobs. As jobs, they would
// end, and make room that the others never get.

// servicesOf returns the services of a new cluster, with the copies that more demand adds, and without those of a warm start.
func servicesOf(s *scenario.Scenario) (jobs []workloads.Job) {
	services := hardware.Of(s.Config).Services
	if s.Expected == nil || services == nil {
		return nil
	}

	for j := range s.Config.NumJobs() {
		job := s.Config.Job(j)
		if !job.Carried && services.Has(&job) {
			jobs = append(jobs, job)
		}
	}
	return jobs
}

func milliGPUsOf(jobs []workloads.Job) int64 {
	return lists.Sum(lists.Map(jobs, func(j workloads.Job) int64 { return j.TotalGPUs() }))
}

// withoutServices returns a scenario with the other jobs alone. It is nil if there is no service, or if an event or another job names one.
func withoutServices(s *scenario.Scenario) *scenario.Scenario {
	if servicesOf(s) == nil {
		return nil
	}
	f := new(*s.Parsed())
	isService := hardware.Of(s.Config).Services.IDs
	f.Workload.Jobs = lists.Filter(f.Workload.Jobs, func(entry file.Job) bool { return !isService[file.Numbered(entry.ID, 0, entry.Count)] })
	others, invalid := s.WithFile(f)
	for invalid != nil && dropSettingsWithoutJobs(f, invalid) {
		others, invalid = s.WithFile(f)
	}
	if invalid != nil {
		return nil
	}
	others.Policies = s.Policies
	return others
}

// dropSettingsWithoutJobs removes the rules and factors of demand that an error refuses, and reports whether there were any. The file
// was valid with its services, so they applied to nothing else. --quotas makes such a rule for a team that only runs a service.
func dropSettingsWithoutJobs(f *file.File, invalid error) bool {
	refusals, _ := errors.AsType[decode.Errors](invalid)
	isRefused := func(path ...any) bool {
		return slices.ContainsFunc(refusals, func(e *decode.Error) bool { return e.Field == decode.Dotted(path) })
	}

	var rules []file.Rule
	for i, rule := range f.Workload.Rules {
		if !isRefused("workload", "rules", i, "when") {
			rules = append(rules, rule)
		}
	}
	factors := maps.Clone(f.Scale.TenantDemand)
	maps.DeleteFunc(factors, func(tenant string, _ float64) bool { return isRefused("scale", "tenantDemand", tenant) })

	hasDropped := len(rules) < len(f.Workload.Rules) || len(factors) < len(f.Scale.TenantDemand)
	f.Workload.Rules, f.Scale.TenantDemand = rules, factors
	return hasDropped
}

// besideServices returns a candidate with the other jobs alone, on what its services leave of the nodes and the quotas. A candidate
// stays as it is if it has no room beside them, and its run then shows that. So it does if a target needs them as jobs.
func besideServices(candidate *scenario.Scenario, targets []Target) *scenario.Scenario {
	others := withoutServices(candidate)
	if others == nil {
		return candidate
	}
	lacksItsJobs := func(t Target) bool { return !hasGroup(others.Config, t.Metric) }
	if slices.ContainsFunc(targets, lacksItsJobs) {
		return candidate
	}

	services := servicesOf(candidate)
	c := new(*others.Config)
	c.Cluster = new(*c.Cluster)
	c.Cluster.Nodes = slices.Clone(c.Cluster.Nodes)
	c.Queues = slices.Clone(c.Queues)
	for i := range services {
		if !takeNodes(c, &services[i]) || !takeQuota(c, &services[i]) {
			return candidate
		}
	}
	if c.Cluster.Capacity()[topology.GPU] == 0 {
		return candidate
	}
	others.Config = c
	return others
}

// hasGroup reports whether some job is in the group that a metric names. It is true for a metric of the whole run.
func hasGroup(c *sim.Config, metric string) bool {
	prefix, _ := metrics.Scope(metric)
	if prefix == "" {
		return true
	}
	kind, name, _ := strings.Cut(strings.TrimSuffix(prefix, "."), ".")

	if metrics.GroupKind(kind) == metrics.ByModel {
		models := metrics.ModelGroups(c)
		return models != nil && hardware.SelectedModel(name, models.Names) != ""
	}

	if _, isOfTier := metrics.TierOf(metric, c); isOfTier {
		return true
	}

	groups := map[string]bool{}
	for job := range c.Templates() {
		switch metrics.GroupKind(kind) {
		case metrics.ByTenant:
			groups[job.Tenant] = true
		case metrics.ByQueue:
			groups[queueOfJob(c, job).Name] = true
		case metrics.BySize:
			groups[metrics.SizeName(metrics.SizeClass(job.TotalGPUs()))] = true
		case metrics.ByPriority:
			groups[strconv.Itoa(int(job.Priority))] = true
		}
	}
	isOnlyPriority := metrics.GroupKind(kind) == metrics.ByPriority && len(groups) == 1 // a run makes no group of that
	return groups[name] && !isOnlyPriority
}

func queueOfJob(c *sim.Config, job *workloads.Job) *quota.Queue {
	return &c.Queues[record.QueueOf(c, job)]
}

// takeNodes packs the pods of a service onto the last owned nodes, and reports whether all fit.
func takeNodes(c *sim.Config, service *workloads.Job) bool {
	owned := c.Cluster.Nodes[:rental.OwnedNodes(c.Cluster, rental.PoolsOf(c))]
	for _, set := range service.PodSets {
		pods := set.Count
		for i := range slices.Backward(owned) {
			node := &owned[i]
			isSpare := slices.ContainsFunc(c.Spares, func(pool sim.SparePool) bool { return slices.Contains(pool.Spares, int32(i)) })
			if isSpare || !needs.Selects(&set, node) {
				continue
			}
			for ; pods > 0 && set.Request.FitsIn(&node.Allocatable); pods-- {
				node.Allocatable = node.Allocatable.Minus(set.Request)
			}
		}
		if pods > 0 {
			return false
		}
	}
	return true
}

// takeQuota lowers the GPU quota of a service's queue, and reports whether that queue can hold the service.
func takeQuota(c *sim.Config, service *workloads.Job) bool {
	queue := queueOfJob(c, service)
	if !slices.ContainsFunc(queue.Resolved(), func(g quota.Group) bool { return g.Covers[topology.GPU] }) {
		return true
	}

	lacking := service.TotalGPUs()
	takeFrom := func(nominal *int64) {
		taken := min(lacking, *nominal)
		*nominal -= taken
		lacking -= taken
	}
	if queue.Groups == nil {
		takeFrom(&queue.Nominal[topology.GPU])
	}
	queue.Groups = slices.Clone(queue.Groups)
	for i := range queue.Groups {
		group := &queue.Groups[i]
		group.Flavors = slices.Clone(group.Flavors)
		for k := range group.Flavors {
			takeFrom(&group.Flavors[k].Quota[topology.GPU].Nominal)
		}
	}
	return lacking == 0 || !quotas.CannotBorrow(queue)
}

// addServices puts the GPUs that besideServices has taken from a whole cluster back into the bill and the shares of a run.
func (seed *Seed) addServices(r *sim.Result, whole *scenario.Scenario) {
	left := float64(r.Config.Cluster.Capacity()[topology.GPU]) / float64(whole.Config.Cluster.Capacity()[topology.GPU])
	for _, split := range []*Split{&seed.Split, &seed.WindowSplit} {
		split.Useful = 1 - float64((1-split.Useful)*left)
		split.AllocatedIdle *= left
		split.Blocked *= left
		split.Free *= left
	}

	if floor := seed.models.Floor; floor != nil {
		seed.models.Floor = new(*floor)
		seed.models.Floor.Load = 1 - float64((1-floor.Load)*left)
	}

	billed := *r
	billed.Config = new(*r.Config)
	billed.Config.Cluster = whole.Config.Cluster
	seed.bill, seed.ownedGPUs = metrics.BillOf(&billed), whole.OwnedGPUs()
	seed.isBesideServices = true
}

// lacksRoomBesideServices reports whether some job fits only if the services end, as they do in the cells of a sweep.
func (p *Point) lacksRoomBesideServices() bool {
	return p.Seeds[0].isBesideServices && p.Undone.NeverFits.Jobs > 0
}

// serviceLegend says which GPUs of each size the other jobs do not get.
func (f *PolicyResult) serviceLegend(q *Question) []string {
	if !f.decisive().Seeds[0].isBesideServices {
		return nil
	}
	milli := milliGPUsOf(servicesOf(q.given))
	return []string{fmt.Sprintf("Services hold %g GPUs throughout. The target is for the other jobs.", float64(milli)/topology.Milli)}
}
