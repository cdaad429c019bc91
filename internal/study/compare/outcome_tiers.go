package compare

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

// tierPrefix begins the name by which a Protection selects a tier, as that of a target does.
const tierPrefix = "tier."

// ProtectableNames returns the names of a scenario's queues, and then those of its tiers.
func ProtectableNames(c *sim.Config) (names []string) {
	for i := range c.Queues {
		names = append(names, c.Queues[i].Name)
	}
	for _, name := range hardware.Of(c).Tiers.Names() {
		names = append(names, tierPrefix+name)
	}
	return names
}

// Selects reports whether a scenario has the queue or tier of a protection.
func (p Protection) Selects(c *sim.Config) bool {
	isSelected := func(t tier.Tier) bool { return p.selectsTier(c, t.Priority) }
	return p.selectsQueue(c) || slices.ContainsFunc(hardware.Of(c).Tiers, isSelected)
}

func (p Protection) selectsQueue(c *sim.Config) bool {
	return slices.ContainsFunc(c.Queues, func(q quota.Queue) bool { return q.Name == p.Queue })
}

// selectsTier is false for the name of a queue, even if that begins with tierPrefix.
func (p Protection) selectsTier(c *sim.Config, priority int32) bool {
	name, isOfTier := strings.CutPrefix(p.Queue, tierPrefix)
	if !isOfTier || p.selectsQueue(c) {
		return false
	}
	tiers := hardware.Of(c).Tiers
	return tiers != nil && tiers.NumberOf(name) == tiers.At(priority).Number()
}

// tiers compares the jobs of each tier as those of a queue, the highest first. It takes the tiers before the change, unless that adds some.
func (f *fates) tiers(protected []Protection) (all []gate.Queue) {
	tiersOf := func(v *Version) tier.List { return hardware.Of(v.Configs[0]).Tiers }
	side := f.before
	if len(tiersOf(f.after)) > len(tiersOf(f.before)) {
		side = f.after
	}
	if tiersOf(side) == nil {
		return nil
	}

	_, groups := lists.Keyed(f.ofJob, side.priorityOf)
	for _, t := range tiersOf(side) {
		members := groups[t.Priority]
		if members == nil {
			continue
		}
		row := f.judge(t.String(), members)
		row.Violated = slices.ContainsFunc(protected, func(p Protection) bool { return p.isViolatedBy(&row) && f.hasTierOf(p, members) })
		all = append(all, row)
	}
	return all
}

func (v *Version) priorityOf(m fate) int32 { return v.Configs[m.seed].Template(m.job).Priority }

// hasTierOf reports whether a protection selects the tier of some jobs on either side.
func (f *fates) hasTierOf(p Protection, members []fate) bool {
	for _, side := range []*Version{f.before, f.after} {
		priorities, _ := lists.Keyed(members, side.priorityOf)
		if slices.ContainsFunc(priorities, func(priority int32) bool { return p.selectsTier(side.Configs[0], priority) }) {
			return true
		}
	}
	return false
}
