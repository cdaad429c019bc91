package runner

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// traits has what a role depends on in a resolved scenario.
type traits struct {
	study.Burden
	quotaGPUs int64 // milli-GPU; 0 without a limit to compare
}

func traitsOf(s *scenario.Scenario) traits {
	t := traits{Burden: study.BurdenOf(s)}
	total, isLimit := scenario.TotalGPUQuota(s.Config)
	if isLimit && len(s.Parsed().Rented) == 0 { // quota beyond the owned nodes is meant for the pools
		t.quotaGPUs = total - unlimitedGPUs(s)
	}
	return t
}

// unlimitedGPUs returns the milli-GPU that only stand for the cluster, beside the quotas that teams have for single GPU models.
func unlimitedGPUs(s *scenario.Scenario) (milli int64) {
	for _, queue := range hardware.Of(s.Config).UnlimitedParts {
		milli += quotas.GPUsOf(&s.Config.Queues[queue])
	}
	return milli
}

// assignRoles compares the scenarios that differ on one axis alone. of has the variant of each cell.
func (p *Plan) assignRoles(of []*variant) {
	cells := p.study.Cells()
	for axis := range p.Axes {
		a := &p.Axes[axis]
		if len(a.Values) < 2 || a.Sets(sweep.SeedPath) {
			continue
		}

		var roles []sweep.Role
		firstOfLine := map[string]traits{}
		for i, at := range cells {
			line := fmt.Sprint(at[:axis], at[axis+1:])
			first, isKnown := firstOfLine[line]
			if !isKnown {
				firstOfLine[line] = of[i].traits
				continue
			}
			roles = lists.AppendNew(roles, roleBetween(first, of[i].traits))
		}
		a.Role = firstRole(roles)
	}
}

func roleBetween(a, b traits) sweep.Role {
	switch {
	case a.GPUs != b.GPUs:
		return sweep.SizeRole
	case a.HasOtherLoad(b.Burden):
		return sweep.DemandRole
	case a.Fabric != b.Fabric:
		return sweep.NetworkRole
	}
	return sweep.ChoiceRole
}

// firstRole returns the role of an axis whose values differ in several ways, or "" if no two of them can be compared.
func firstRole(roles []sweep.Role) sweep.Role {
	for _, role := range []sweep.Role{sweep.SizeRole, sweep.DemandRole, sweep.NetworkRole, sweep.ChoiceRole} {
		if slices.Contains(roles, role) {
			return role
		}
	}
	return ""
}
