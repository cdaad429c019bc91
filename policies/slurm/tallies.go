package slurm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/topology"
)

// What a job counts against a slurmsite.Limit is not the same for all jobs of an option. GPUs count by the
// types that the job gets, and run minutes fall while it runs.

// tally is what the running jobs under one slurmsite.Limit use, in the units of amountFor. For run minutes
// it is that times seconds.
type tally struct {
	*slurmsite.Limit
	used int64
}

type tallyKey struct {
	limit *slurmsite.Limit
	owner string // the user or account, for a limit on each of them
}

func (a *admitter) tallyOf(l *slurmsite.Limit, owner string) *tally {
	key := tallyKey{l, owner}
	if a.tallies[key] == nil {
		a.tallies[key] = &tally{Limit: l}
	}
	return a.tallies[key]
}

// addFurtherLimits applies the limits on GPU types and run minutes, by the hierarchy of limitsOf. requested is
// the time that the option's jobs request, or 0.
func (a *admitter) addFurtherLimits(b *limitBuilder, requested int64) {
	o := b.option
	length := a.lengthIn(o.partition, b.maxTime, requested)
	var defined []slurmsite.Limit // by an earlier QOS
	add := func(kind string, l *slurmsite.Limit, owner string) {
		var t *tally
		if l.Scope < slurmsite.PerJob {
			t = a.tallyOf(l, owner)
			b.tallies = append(b.tallies, t)
		}
		// Slurm checks a type only if the job names it. Other jobs count once they have GPUs of the type.
		namesType := l.GPUType == "" || strings.EqualFold(l.GPUType, o.gpuType)
		if !namesType || slices.ContainsFunc(defined, l.SameKind) {
			return
		}
		most, need := l.Most, o.amounts[l.Resource]
		if l.Scope == slurmsite.PerNode {
			need /= int64(max(1, o.nodeCount))
		}
		reason := reasonName(kind, l.Scope, l.Resource)
		if b.report != nil && !l.RunMinutes {
			b.note(reason, *l, cmp.Or(t, &tally{}).used, need)
		}
		if l.RunMinutes {
			most, need = min(inTallyUnits(l, most), mostRunMinutes)*60, inTallyUnits(l, need)*o.countedSeconds(length)
			reason = runMinutesReason(kind, l)
		}
		if l.RunMinutes && !isOwnTime(requested) {
			need = min(need, most) // Slurm gives such a job the time that the limit allows
		}
		if need > most {
			b.refuse(reason)
		} else if t != nil && need > 0 {
			b.checks = append(b.checks, check{&t.used, most - need, reason, nil})
		}
	}

	owners := [slurmsite.NumScopes]string{slurmsite.PerAccount: o.association.Account, slurmsite.PerUser: o.association.User}
	for _, q := range a.site.QOSOrder(o.partition.Partition, o.qos) {
		b.source = source{qos: q}
		for i := range q.Further {
			add("QOS", &q.Further[i], owners[q.Further[i].Scope])
		}
		defined = append(defined, q.Further...)
	}
	// The group limits of all accounts above a user bind together. Of the others the nearest holds.
	for at := o.association; at != nil; at = at.parent {
		b.source = source{association: at}
		for i := range at.Further {
			l := &at.Further[i]
			add("Assoc", l, "")
			if l.Scope != slurmsite.Group {
				defined = append(defined, *l)
			}
		}
	}
}

// mostRunMinutes keeps a limit in seconds from overflowing.
const mostRunMinutes = 1 << 56

// inTallyUnits counts memory in MiB for run minutes, since bytes times seconds would overflow.
func inTallyUnits(l *slurmsite.Limit, amount int64) int64 {
	if l.RunMinutes && l.Resource == slurmsite.Memory {
		return amount >> 20
	}
	return amount
}

// countedSeconds returns what some ns of a time limit count as, with the usage factor.
func (o *option) countedSeconds(length int64) int64 {
	seconds := max(0, length) / 1e9
	if o.qos == nil {
		return seconds
	}
	const longest = 1 << 31
	return int64(min(float64(float64(seconds)*o.qos.UsageFactor), longest))
}

func runMinutesReason(kind string, l *slurmsite.Limit) string {
	resource := [slurmsite.NumResources]string{slurmsite.CPU: "CPU", slurmsite.Memory: "Mem", slurmsite.Nodes: "Node", slurmsite.GPU: "GRES"}[l.Resource]
	switch l.Scope {
	case slurmsite.PerAccount:
		return "Max" + resource + "RunMinsPerAccount"
	case slurmsite.PerUser:
		return "Max" + resource + "RunMinsPerUser"
	}
	return kind + "Grp" + resource + "RunMinutes"
}

// gpusOfType returns the milli-GPUs of a type that a running job has.
func (a *admitter) gpusOfType(r *run, gpuType string) (gpus int64) {
	o := r.option
	for _, pt := range r.parts {
		has := o.gpuType
		if has == "" {
			has = a.view.Cluster().Nodes[pt.node].GPUModel
		}
		if strings.EqualFold(has, gpuType) {
			gpus += int64(pt.pods) * o.sets[pt.set].Request[topology.GPU]
		}
	}
	return gpus
}

// amountFor returns the amount of a limit's resource that a running job has.
func (a *admitter) amountFor(r *run, l *slurmsite.Limit) int64 {
	if l.GPUType != "" {
		return a.gpusOfType(r, l.GPUType)
	}
	return inTallyUnits(l, r.option.amounts[l.Resource])
}

// countInTallies adds a job to its tallies, or removes it if jobs is -1.
func (a *admitter) countInTallies(r *run, jobs int64) {
	for _, t := range r.option.tallies {
		amount := jobs * a.amountFor(r, t.Limit)
		if t.RunMinutes {
			amount *= r.secondsLeft
		}
		t.used += amount
	}
}

// lowerRunMinutes counts only what is left of each time limit at the last calculation.
func (a *admitter) lowerRunMinutes() {
	for _, r := range a.nodes.running {
		left := r.option.countedSeconds(slurmcore.After(r.start, r.requested) - a.calculated)
		if left >= r.secondsLeft || r.option.tallies == nil {
			continue
		}
		a.countInTallies(r, -1)
		r.secondsLeft = left
		a.countInTallies(r, 1)
		a.reconsider()
	}
}

// runMinutesFall reports whether the next calculation may lower some run minutes.
func (a *admitter) runMinutesFall() bool {
	return a.limitsRunMinutes && slices.ContainsFunc(a.nodes.running, func(r *run) bool { return r.option.tallies != nil && r.secondsLeft > 0 })
}
