package slurm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Obstacles names the limit behind the reason of a pending job.
func (a *admitter) Obstacles(v sim.View, j int32) []obstacle.Obstacle {
	var options []*option
	switch job := a.jobs.At(j).pending; {
	case v.NeverFits(j):
		options = a.classOf(j, 0).options
	case job != nil:
		options = job.class.options
	}

	reason := a.ReasonName(v, j)
	for _, o := range options {
		for _, e := range a.exceededBy(o, slurmcore.Requested(v.Template(j))) {
			if e.reason == reason {
				e.Limit.FlavorIsFull = !hasRoomInPartition(v, o.demand)
				return []obstacle.Obstacle{e.Obstacle}
			}
		}
	}
	return nil
}

func hasRoomInPartition(v sim.View, d *demand) bool {
	return !slices.ContainsFunc(d.sets, func(set podSet) bool {
		var room int32
		for _, node := range d.partition.Nodes {
			pods := v.Index(sim.Physical).On(set.Shape, node)
			if d.onePerNode {
				pods = min(pods, 1)
			}
			room += pods
		}
		return room < set.Count
	})
}

// RecordedObstacles names a limit that a pending job of a real cluster would exceed beside the running ones, or returns nil
// if one of its partitions has none. It prefers the limit behind the reason that Slurm has recorded. It needs no run.
func (*admitter) RecordedObstacles(site *slurmsite.Site, running []slurmsite.Request, pending slurmsite.Request, reason string) []obstacle.Obstacle {
	a := &admitter{}
	a.site = site
	a.accounts = newAccounts(site)
	a.counters = map[counterKey]*counter{}
	a.tallies = map[tallyKey]*tally{}

	parts := a.recordedParts(running)
	for i, r := range running {
		o := a.optionsOf(r)[0]
		o.limits = a.limitsOf(o, 0)
		o.count(1, parts[i])
		for _, t := range o.tallies {
			if strings.EqualFold(t.GPUType, r.GPUType) {
				t.used += r.Amounts[t.Resource]
			}
		}
	}

	var all []exceededLimit
	for _, o := range a.optionsOf(pending) {
		exceeded := a.exceededBy(o, pending.Amounts[slurmsite.Wall])
		if exceeded == nil {
			return nil
		}
		all = append(all, exceeded...)
	}
	recorded := slices.IndexFunc(all, func(e exceededLimit) bool { return e.reason == reason })
	return []obstacle.Obstacle{all[max(0, recorded)].Obstacle}
}

// recordedParts numbers the nodes of running jobs, and returns those of each. A node that the dump does not name counts as unshared.
func (a *admitter) recordedParts(running []slurmsite.Request) [][]part {
	parts, numbers := make([][]part, len(running)), map[string]int32{}
	for i, r := range running {
		for k := range int(r.Amounts[slurmsite.Nodes]) {
			name := fmt.Sprint(i, " ", k)
			if len(r.Hosts) == int(r.Amounts[slurmsite.Nodes]) {
				name = r.Hosts[k]
			}
			if _, isKnown := numbers[name]; !isKnown {
				numbers[name] = int32(len(numbers))
			}
			parts[i] = append(parts[i], part{node: numbers[name]})
		}
	}
	a.nodes.up = newNodeSet(len(numbers))
	return parts
}

// optionsOf returns options that have only what limits depend on.
func (a *admitter) optionsOf(r slurmsite.Request) []*option {
	job := &workloads.Job{Partition: r.Partition, QOS: r.QOS}
	r.Amounts[slurmsite.Wall] = 0
	return lists.Map(partitionsOf(a.site, job), func(i int) *option {
		p := &slurmsite.Partition{QOS: slurmsite.None}
		if len(a.site.Partitions) > 0 {
			p = &a.site.Partitions[i]
		}

		o := &option{association: a.accounts.find(r.Account, r.User, p.Name), amounts: r.Amounts, gpuType: r.GPUType}
		o.demand = &demand{partition: &partition{Partition: p}, nodeCount: int(r.Amounts[slurmsite.Nodes])}
		o.qos = a.site.QOSOf(job.QOS, o.association.DefaultQOS)
		return o
	})
}

// A report collects the limits that one more job of an option would exceed, but for those on run minutes.
type report struct {
	requested int64 // the job's time limit in ns, or 0
	exceeded  []exceededLimit
}

type exceededLimit struct {
	obstacle.Obstacle
	reason string // as squeue shows it
}

// A source has a limit. It is the option's partition if both fields are nil.
type source struct {
	qos         *slurmsite.QOS
	association *association
}

func (a *admitter) exceededBy(o *option, requested int64) []exceededLimit {
	b := limitBuilder{option: o, report: &report{}}
	if isOwnTime(requested) {
		b.report.requested = requested
	}
	a.addLimits(&b, requested)
	return b.report.exceeded
}

// notePartition takes 0 for no limit.
func (b *limitBuilder) notePartition(reason string, r slurmsite.Resource, most int64) {
	if b.report != nil && most > 0 {
		b.source = source{}
		b.note(reason, slurmsite.Limit{Scope: slurmsite.PerJob, Resource: r, Most: most}, 0, b.option.amounts[r])
	}
}

// reportedAs has the name and the unit of each resource in an obstacle.
var reportedAs = [slurmsite.NumResources]struct {
	name string
	unit float64
}{
	slurmsite.Jobs:   {"jobs", 1},
	slurmsite.CPU:    {"cpu", topology.Milli},
	slurmsite.Memory: {"memory", 1},
	slurmsite.Nodes:  {"nodes", 1},
	slurmsite.GPU:    {"gpu", topology.Milli},
	slurmsite.Wall:   {"hours", 3600e9},
}

func (b *limitBuilder) note(reason string, l slurmsite.Limit, used, need int64) {
	if l.Resource == slurmsite.Wall && l.Most > 0 {
		need = b.report.requested
	}
	if used+need <= l.Most {
		return
	}

	r := reportedAs[l.Resource]
	o := obstacle.Obstacle{Rule: obstacle.AtLimit, Object: b.object(l.Scope), Field: b.source.field(l)}
	o.Limit = &obstacle.Limit{Resource: r.name, Flavor: l.GPUType, FlavorIndex: -1,
		Most: float64(l.Most) / r.unit, Used: float64(used) / r.unit, Request: float64(need) / r.unit}
	if l.Scope >= slurmsite.PerJob {
		o.Rule = obstacle.TooLarge
	}
	b.report.exceeded = append(b.report.exceeded, exceededLimit{o, reason})
}

func (b *limitBuilder) object(scope slurmsite.Scope) string {
	own, qos, association := b.option.association, b.source.qos, b.source.association
	switch {
	case qos != nil && scope == slurmsite.PerUser:
		return "User " + own.User + " in QOS " + qos.Name
	case qos != nil && scope == slurmsite.PerAccount:
		return "Account " + own.Account + " in QOS " + qos.Name
	case qos != nil:
		return "QOS " + qos.Name
	case association == nil:
		return "Partition " + b.option.partition.Name
	case association.isUser:
		return "User " + association.User + " in account " + association.Account
	}
	return "Account " + association.Account
}

// field returns the name of a limit in the output of sacctmgr or scontrol.
func (s source) field(l slurmsite.Limit) string {
	isPartition := s == source{}
	switch {
	case isPartition && l.Resource == slurmsite.Wall:
		return "MaxTime"
	case isPartition:
		return "MaxNodes"
	case l.Resource == slurmsite.Wall:
		return "MaxWall"
	case s.qos == nil && l.Scope == slurmsite.PerUser:
		return "MaxJobs"
	case l.Resource == slurmsite.Jobs:
		return [slurmsite.NumScopes]string{"GrpJobs", "MaxJobsPA", "MaxJobsPU"}[l.Scope]
	}
	return [slurmsite.NumScopes]string{"GrpTRES", "MaxTRESPA", "MaxTRESPU", "MaxTRES", "MaxTRESPerNode"}[l.Scope]
}
