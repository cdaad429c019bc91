package nativegang

import (
	"slices"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/internal/podgroup"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/sim"
)

// permitTimeout is not configurable in Kubernetes 1.35.
const permitTimeout = 5 * 60e9

// Declaration returns the policy native-gang, for policies.Register.
func Declaration() policies.Declaration {
	return policies.Declaration{
		Name: "native-gang",
		Doc:  "kube-scheduler's own gang scheduling, built from its specification: a PodGroup is bound whole or not at all",
		Params: []policies.Param{
			{Name: "kubernetes", Values: []string{"1.35", "1.36"}, Default: "1.36",
				Doc: "1.36 schedules a group in one cycle; in 1.35 its pods keep their nodes in Permit for up to 5 minutes"},
			{Name: "preemption", Values: []string{"on", "off"}, Default: "on",
				Doc: "whether a group evicts whole jobs of lower priority if it then fits"},
			podgroup.Profile,
		},
		Pack:  podgroup.Pack,
		Build: func(s policies.Settings) sim.Policy { return options(s).Policy(s) },
		Unmapped: func(s policies.Settings, cfg *sim.Config) []string {
			features := append(slices.Clone(unmapped.Queues), unmapped.Budgets, unmapped.PreferredTopology, unmapped.Slices,
				unmapped.NotPreemptable)
			if !options(s).Topology {
				features = append(features, unmapped.RequiredTopology)
			}
			return unmapped.Find(cfg, features...)
		},
		Assumes: func(s policies.Settings, cfg *sim.Config) []string {
			if o := options(s); o.Preemption && o.PermitTimeout > 0 && unmapped.Priorities.Used(cfg) {
				return []string{"victims are whole jobs, as in 1.36; the real 1.35 preempts pod by pod"}
			}
			return nil
		},
	}
}

func options(s policies.Settings) podgroup.Options {
	o := podgroup.Options{Preemption: s.Get("preemption") == "on", Topology: true}
	if s.Get("kubernetes") == "1.35" {
		o.PermitTimeout, o.WaitPercent, o.Topology = permitTimeout, 100, false
	}
	return o
}
