package levers

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// whyPodsStallWithTAS returns which jobs have a hard rule between pods, or "". Kueue pins each pod to a
// node without regard to such rules, and kube-scheduler then refuses that node.
func (s *Setup) whyPodsStallWithTAS() string {
	rules := s.podRules()
	if len(rules) == 0 {
		return ""
	}
	if at := slices.IndexFunc(rules, func(r file.SeenPodRule) bool { return r.Field == podsets.GroupConstraintField }); at >= 0 {
		return "Kueue does not read the " + rules[at].Field + " of jobs such as " + rules[at].Job + ", so their pods can stay Pending " +
			"(first give those jobs the annotation kueue.x-k8s.io/podset-required-topology with the same key)"
	}
	named := lists.Map(rules, func(r file.SeenPodRule) string { return "the " + r.Field + " of job " + r.Job })
	return "Kueue would ignore " + strings.Join(named, " and ") + " when it assigns nodes: such pods can stay Pending"
}

// podRules returns the rules that the import saw, which hold whatever log is replayed, or else the first
// rule among the replayed jobs.
func (s *Setup) podRules() []file.SeenPodRule {
	if seen := s.Seen(); seen != nil && len(seen.PodRules) > 0 {
		return seen.PodRules
	}
	for i := range s.Config.NumJobs() {
		if field := hardRuleOf(s.Config.Template(i)); field != "" {
			return []file.SeenPodRule{{Job: s.Config.Job(i).ID, Field: field}}
		}
	}
	return nil
}

// hardRuleOf returns the field of a job's first hard rule between pods, or "".
func hardRuleOf(j *workloads.Job) string {
	affinity, antiAffinity, spread := j.Affinity, j.AntiAffinity, j.Spread
	for i := range j.PodSets {
		if own := j.PodSets[i].Terms; own != nil {
			if !j.OnePodPerNode { // whose term only gives a job of a log as many nodes as it had
				antiAffinity = slices.Concat(antiAffinity, own.AntiAffinity)
			}
			affinity = slices.Concat(affinity, own.Affinity)
			spread = slices.Concat(spread, own.Spread)
		}
	}
	isRequired := func(t workloads.PodTerm) bool { return t.Weight == 0 }
	switch {
	case podsets.HidesTopologyFromKueue(j):
		return podsets.GroupConstraintField
	case slices.ContainsFunc(antiAffinity, isRequired):
		return "podAntiAffinity"
	case slices.ContainsFunc(affinity, isRequired):
		return "podAffinity"
	case slices.ContainsFunc(spread, func(c workloads.SpreadConstraint) bool { return !c.Soft }):
		return "topologySpreadConstraints"
	}
	return ""
}
