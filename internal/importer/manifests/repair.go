package manifests

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/results/gate"
)

// FaultIn returns the fault in the manifests under a path that an error reports. It returns nil for any other error,
// such as a missing file or a folder that is not rendered.
func FaultIn(path string, err error) *decode.Error {
	fault, _ := errors.AsType[*decode.Error](err)
	several, _ := errors.AsType[decode.Errors](err)
	if len(several) > 0 {
		fault = several[0]
	}
	names, _ := kube.Files(path) // an unreadable path has no such fault
	if fault == nil || fault.Line == 0 || fault.Msg == errTooDeep.Error() || !slices.Contains(names, fault.File) {
		return nil
	}
	return fault
}

// Repair is Compare for a base with a fault, which cannot be simulated. Both scenarios are those of after. before is
// nil if it could not be read, and fault is nil if the base is only empty.
func (s *Site) Repair(before, after *Set, fault *decode.Error) (*Change, error) {
	c, err := s.Compare(after, after)
	if err != nil {
		return nil, err
	}
	u := &update{from: &Set{dump: &kube.Dump{}}, to: after.on(c.nodes), releases: s.Releases}
	if before != nil {
		u.from = before.on(c.nodes)
		u.differences = differences(before, after)
		c.Review.Changes = u.cuts(fault)
		c.Review.Quotas = changedQuotas(before, after)
	}
	c.Review.Outages = u.outages()
	c.Review.Findings = append(c.Review.Findings, u.releaseNotes(c.Review.After.Scheduler)...)
	if fault == nil {
		c.Review.EmptyBase = true
		c.Review.Before.Path = ""
		c.Review.Quotas = changedQuotas(&Set{}, after)
		return c, nil
	}
	c.Review.InvalidBase, _, _ = strings.Cut(fault.Error(), "\n")
	c.Review.Before = gate.Side{Path: fault.File, Scheduler: c.Review.After.Scheduler}
	return c, nil
}

// cuts returns the lowered GPU quotas and the removed queues as unmodelled changes, so that none passes unseen along
// with a repair. Lowering a lendingLimit or removing the faulty queue can be the repair itself.
func (u *update) cuts(fault *decode.Error) (all []gate.FieldChange) {
	isFaulty := func(object string) bool { return strings.Contains(fault.Error(), object+" ") }
	for _, d := range u.differences {
		field := d.path.String()
		lowersQuota := d.lowersGPUs(resourceOfQuota(d)) && !strings.HasSuffix(field, "lendingLimit") || u.cutsNamespace(d) || u.cutsUnknownKind(d)
		removesQueue := field == "" && d.after == nil && d.key.isPolicy() && strings.HasSuffix(d.key.kind, "Queue")
		isRepair := isFaulty(d.key.String()) || isFaulty("ClusterQueue/"+textAt(d.before, "spec", "clusterQueue"))
		if lowersQuota || removesQueue && !isRepair {
			o := cmp.Or(u.to.objects[d.key], u.from.objects[d.key])
			all = append(all, d.reported(o, gate.NotModelled, "merge the repair first"))
		}
	}
	return all
}
