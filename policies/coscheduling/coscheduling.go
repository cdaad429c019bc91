package coscheduling

import (
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/internal/param"
	"github.com/gangplan/gangplan/policies/internal/podgroup"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/sim"
)

// Declaration returns the policy coscheduling, for policies.Register.
func Declaration() policies.Declaration {
	timeout := param.Duration("permitTimeout", "60s", "how long pods keep their nodes while they wait for the rest of their group")
	reject := param.Whole("rejectPercentage", 10, 0, 100, "a group that lacks more than this share of minMember is rejected at once")
	return policies.Declaration{
		Name:   "coscheduling",
		Doc:    "Coscheduling plugin, built from its specification: pods wait in Permit until their group has minMember",
		Params: []policies.Param{timeout.Param, reject.Param, podgroup.Profile},
		Pack:   podgroup.Pack,
		Build: func(s policies.Settings) sim.Policy {
			return podgroup.Options{PermitTimeout: timeout.Get(s), WaitPercent: reject.Get(s)}.Policy(s)
		},
		Unmapped: func(_ policies.Settings, cfg *sim.Config) []string {
			return append(unmapped.Find(cfg, unmapped.Queues...), unmapped.Find(cfg, unmapped.Priorities,
				unmapped.RequiredTopology, unmapped.PreferredTopology, unmapped.Slices, unmapped.NotPreemptable)...)
		},
	}
}
