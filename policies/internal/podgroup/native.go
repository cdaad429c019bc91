package podgroup

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/policies/kubescheduler"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// nativePermitTimeout is not configurable in Kubernetes 1.35.
const nativePermitTimeout = 5 * 60e9

// Native returns the rules of Kubernetes' own gangs in a release. A release before 1.35 has no gangs, so jobs that ask for one
// there get the newest rules.
func Native(release string) Options {
	switch release {
	case "1.35":
		return Options{IsNative: true, PermitTimeout: nativePermitTimeout, WaitPercent: 100}
	case "1.36":
		return Options{IsNative: true, Victims: Replanning, Topology: true}
	case "1.37":
		return Options{IsNative: true, Victims: Blind, Topology: true, IsOneEntry: true}
	}
	return Options{IsNative: true, Victims: Ranked, Topology: true, IsOneEntry: true}
}

// Groups is kubescheduler.Options.Groups.
func (o Options) Groups(v sim.View) kubescheduler.Groups {
	b := &binder{Options: o}
	for j := int32(0); o.OnlyMarked && j < int32(v.Jobs()); j++ {
		if !o.IsGroup(v.Template(j)) {
			continue
		}
		if b.marked == nil {
			b.marked = make([]bool, v.Jobs())
		}
		b.marked[j] = true
	}

	if o.OnlyMarked && b.marked == nil {
		return nil
	}
	if !slices.Contains(b.marked, false) {
		b.marked = nil
	}
	return b
}

// IsGroup reports whether the pods of a job are placed together.
func (o *Options) IsGroup(j *workloads.Job) bool { return !o.OnlyMarked || podsets.InNativeGroup(j) }

// KeepsTopology reports whether the scheduler keeps a job within a domain that the job requires. Under Kueue, such a request is
// Kueue's annotation unless the job's label says otherwise.
func (o *Options) KeepsTopology(j *workloads.Job) bool {
	return o.Topology && o.IsGroup(j) && (!o.UnderKueue || podsets.GroupLabel(j, podsets.TopologyLabel) != "")
}

func isInvalid(v sim.View, j int32) bool {
	return podsets.GroupLabel(v.Template(j), podsets.PolicyLabel) == podsets.InvalidGroup
}

// Has implements kubescheduler.Groups.
func (b *binder) Has(j int32) bool { return b.marked == nil || b.marked[j] }

// HasAll implements kubescheduler.Groups.
func (b *binder) HasAll() bool { return b.marked == nil }

// Wake implements kubescheduler.Groups.
func (b *binder) Wake() { b.isFreed = true }

// EvictWhole implements kubescheduler.Groups.
func (b *binder) EvictWhole(tx *sim.Tx, j, preemptor int32) bool {
	if !b.disruptsWhole(tx.View, j) {
		return false
	}
	if pods := appendBound(nil, tx.View, j); len(pods) > 0 {
		b.evict(tx, victim{job: j, whole: true, pods: pods}, preemptor)
		tx.Commit()
	}
	return true
}
