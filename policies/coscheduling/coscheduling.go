package coscheduling

import (
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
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
	preemption := policies.Param{Name: "preemption", Values: []string{"on", "off"}, Default: "on",
		Doc: "whether kube-scheduler's DefaultPreemption evicts pods of lower priority"}
	minResources := policies.Param{Name: "minResources", Values: []string{"on", "off"}, Default: "off",
		Doc: "whether PodGroups set minResources: a group then neither waits in Permit nor preempts while the cluster has too little free"}
	profile := policies.Param{Name: "profile", Values: []string{"spread", "pack"}, Default: "spread",
		Doc: "node scoring: spread is kube-scheduler's default, pack is MostAllocated with GPU weight 5"}
	ties := policies.Param{Name: "ties", Values: []string{"first", "random"}, Default: "first",
		Doc: "choice among nodes with equal scores: the first in the cluster, or one at random (seeded)"}
	options := func(s policies.Settings) podgroup.Options {
		return podgroup.Options{PermitTimeout: timeout.Get(s), WaitPercent: reject.Get(s),
			Preemption: s.Get(preemption.Name) == "on", MinResources: s.Get(minResources.Name)}
	}
	return policies.Declaration{
		Name:   "coscheduling",
		Doc:    "Coscheduling plugin, built from its specification: pods wait in Permit until their group has minMember",
		Params: []policies.Param{timeout.Param, reject.Param, profile, preemption, minResources, ties},
		Pack: func(s policies.Settings) map[string]string {
			if s.Get(profile.Name) == "pack" {
				return nil
			}
			return map[string]string{profile.Name: "pack"}
		},
		Build: func(s policies.Settings) sim.Policy {
			scores := plugins.SpreadProfile()
			if s.Get(profile.Name) == "pack" {
				scores = plugins.PackProfile()
			}
			perPod, _ := policies.Lookup("per-pod")
			p := perPod.New(nil)
			p.Binder, p.NoGangs = options(s).Binder(scores, s.Get(ties.Name) == "random"), false
			p.Namespaced = false // no recording shows how the plugin treats a group with refused pods
			return p
		},
		Assumes: func(s policies.Settings, cfg *sim.Config) []string { return options(s).PodByPodNotes(cfg) },
		Unmapped: func(_ policies.Settings, cfg *sim.Config) []string {
			return append(unmapped.Find(cfg, unmapped.Queues...), unmapped.Find(cfg, unmapped.WorkloadPriorities, unmapped.WholeGroups,
				unmapped.RequiredTopology, unmapped.PreferredTopology, unmapped.Slices,
				unmapped.NotPreemptable)...)
		},
	}
}
