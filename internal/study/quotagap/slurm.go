package quotagap

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// slurmLayers returns the limits GrpTRES of the accounts, and those of the QOS.
func slurmLayers(s *scenario.Scenario) []layer {
	given, models := s.Parsed().Slurm, s.Config.Cluster.Models
	parents := record.AccountParents(given.Accounts)
	parentOf := func(name string) string { return parents[name] }

	var ofAccounts, ofQOS []*limit
	for i, qos := range given.QOS {
		place := Place{Kind: OfQOS, Owner: qos.Name, Path: fmt.Sprintf("slurm.qos[%d]", i)}
		ofQOS = append(ofQOS, groupLimit(place, &qos.GrpTRES, models, func(j *workloads.Job) bool { return limitingQOS(s.Config.Slurm, j) == qos.Name }))
	}

	accounts := map[string]*limit{}
	for i, account := range given.Accounts {
		place := Place{Kind: OfAccount, Owner: account.Name, Path: fmt.Sprintf("slurm.accounts[%d]", i)}
		l := groupLimit(place, &account.GrpTRES, models, func(j *workloads.Job) bool {
			return slices.Contains(lineage(cmp.Or(j.Account, j.Tenant), parentOf), account.Name)
		})
		l.yieldTo(ofQOS)
		if l.amounts != nil || l.children != nil {
			accounts[account.Name], ofAccounts = l, append(ofAccounts, l)
		}
	}
	ofAccounts = nest(ofAccounts, func(l *limit) *limit { return nearest(accounts, lineage(parentOf(l.name), parentOf)) })

	return []layer{{limits: ofAccounts}, {limits: ofQOS}}
}

// yieldTo frees the jobs of an account whose QOS limits all the same resources, since Slurm then ignores the account's limit.
func (l *limit) yieldTo(ofQOS []*limit) {
	overriding := lists.Filter(ofQOS, func(qos *limit) bool {
		isLeftOpen := func(a amount) bool { return qos.stated(a.Resource) == nil }
		return l.children == nil && !slices.ContainsFunc(l.amounts, isLeftOpen)
	})
	isOfAccount := l.holds
	l.holds = func(j *workloads.Job) bool {
		return isOfAccount(j) && !slices.ContainsFunc(overriding, func(qos *limit) bool { return qos.holds(j) })
	}
}

// groupLimit has a child for each GPU type. A type is what a job names, as in --gres=gpu:h100:8.
func groupLimit(owner Place, tres *file.SlurmTRES, models []string, holds func(*workloads.Job) bool) *limit {
	owner.Path += ".grpTRES."
	l := &limit{name: owner.Owner, flavor: new(topology.Flavor), holds: holds}
	l.amounts = appendAmount(l.amounts, owner, GPU, GPU, tres.GPU)
	l.amounts = appendAmount(l.amounts, owner, CPU, CPU, tres.CPU)
	l.amounts = appendAmount(l.amounts, owner, Memory, Memory, tres.Memory)
	l.amounts = appendAmount(l.amounts, owner, Nodes, Nodes, tres.Node)

	for _, gpuType := range slices.Sorted(maps.Keys(tres.GPUTypes)) {
		typed := &limit{name: owner.Owner + "/" + gpuType, flavor: &topology.Flavor{Models: hardware.SameModels(gpuType, models)}}
		typed.holds = func(j *workloads.Job) bool { return holds(j) && record.NamesGPUType(j, gpuType) }
		owner.Flavor = gpuType
		typed.amounts = appendAmount(nil, owner, GPU, "gpuTypes"+file.Entry(gpuType), new(tres.GPUTypes[gpuType]))
		if len(typed.flavor.Models) > 0 {
			l.children = append(l.children, typed)
		}
	}
	return l
}

// limitingQOS names the first QOS of a job or its partition that has a GrpTRES, or is "".
func limitingQOS(site *slurmsite.Site, j *workloads.Job) string {
	own := site.QOSOf(j.QOS, defaultQOS(site, j))
	name, _, _ := strings.Cut(j.Partition, ",")
	partition := lists.Find(site.Partitions, func(p *slurmsite.Partition) bool { return p.Name == name || name == "" && p.Default })

	for _, qos := range site.QOSOrder(cmp.Or(partition, &slurmsite.Partition{QOS: slurmsite.None}), own) {
		if qos.Limits[slurmsite.Group] != slurmsite.NoLimits()[slurmsite.Group] || len(qos.Further) > 0 {
			return qos.Name
		}
	}
	return ""
}

// defaultQOS is that of the job's user in its account, or else that of the account. It may be slurmsite.None.
func defaultQOS(site *slurmsite.Site, j *workloads.Job) int {
	for _, user := range []string{j.User, ""} {
		isOwn := func(a *slurmsite.Association) bool { return a.Account == cmp.Or(j.Account, j.Tenant) && a.User == user }
		if association := lists.Find(site.Associations, isOwn); association != nil {
			return association.DefaultQOS
		}
	}
	return slurmsite.None
}
