package nativegang

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/internal/podgroup"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// permitTimeout is not configurable in Kubernetes 1.35.
const permitTimeout = 5 * 60e9

// Declaration returns the policy native-gang, for policies.Register.
func Declaration() policies.Declaration {
	return policies.Declaration{
		Name: "native-gang",
		Doc:  "kube-scheduler's own gang scheduling, built from its specification: a PodGroup is bound whole or not at all",
		Params: []policies.Param{
			{Name: "kubernetes", Values: []string{"1.35", "1.36", "1.37"}, Default: "1.36",
				Doc: "1.36 schedules a group in one cycle; in 1.35 its pods keep their nodes in Permit for up to 5 minutes; 1.37 runs as 1.36"},
			{Name: "preemption", Values: []string{"on", "off"}, Default: "on",
				Doc: "whether a group evicts pods of lower priority if it then fits"},
			podgroup.Profile,
			{Name: "disruptionMode", Values: []string{"Pod", "PodGroup"}, Default: "Pod",
				Doc: "whether 1.36 evicts single pods or whole jobs, for jobs whose PodGroup does not say"},
			podgroup.Ties,
			{Name: "requiredLevel", Level: true,
				Doc: "from 1.36, the level that a gang requires if it names none and fits one domain of it; by default none"},
		},
		Pack:  podgroup.Pack,
		Build: func(s policies.Settings) sim.Policy { return options(s).Policy(s) },
		Unmapped: func(s policies.Settings, cfg *sim.Config) []string {
			features := append(slices.Clone(unmapped.Queues), unmapped.WorkloadPriorities, unmapped.PreferredTopology, unmapped.Slices,
				unmapped.NotPreemptable)
			if s.Get("kubernetes") == "1.35" {
				features = append(features, unmapped.RequiredTopology, wholeGroups(s), requiredLevel(s))
			} else {
				features = append(features, unmapped.Budgets)
			}
			return unmapped.Find(cfg, features...)
		},
		Assumes: func(s policies.Settings, cfg *sim.Config) []string { return options(s).PodByPodNotes(cfg) },
	}
}

// requiredLevel is the parameter for which Kubernetes 1.35 has no field.
func requiredLevel(s policies.Settings) unmapped.Feature {
	return unmapped.Feature{Name: "requiredLevel", Used: func(*sim.Config) bool { return s.Get("requiredLevel") != "" }}
}

// wholeGroups is the disruptionMode that Kubernetes 1.35 lacks.
func wholeGroups(s policies.Settings) unmapped.Feature {
	return unmapped.OfJob(unmapped.WholeGroups.Name, func(j *workloads.Job) bool {
		return cmp.Or(podsets.GroupLabel(j, podsets.DisruptionModeLabel), s.Get("disruptionMode")) == "PodGroup"
	})
}

func options(s policies.Settings) podgroup.Options {
	preemption := s.Get("preemption") == "on"
	if s.Get("kubernetes") == "1.35" {
		return podgroup.Options{Preemption: preemption, PermitTimeout: permitTimeout, WaitPercent: 100}
	}
	return podgroup.Options{Preemption: preemption, WorkloadAware: true, Topology: true,
		DefaultLevel: s.Get("requiredLevel"), DisruptionMode: s.Get("disruptionMode")}
}
