package levers

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

func TestHardRulesOfReplayedJobsRuleOutTopology(t *testing.T) {
	required := []workloads.PodTerm{{Level: "host"}}
	hard := []workloads.SpreadConstraint{{Level: "host"}}
	inPodSet := func(terms workloads.Terms) workloads.Job {
		return workloads.Job{PodSets: []workloads.PodSet{{}, {Terms: &terms}}}
	}
	for i, c := range []struct {
		job  workloads.Job
		want string
	}{
		{workloads.Job{AntiAffinity: required}, "podAntiAffinity of job j"},
		{workloads.Job{Affinity: required}, "podAffinity of job j"},
		{workloads.Job{Spread: hard}, "topologySpreadConstraints of job j"},
		{inPodSet(workloads.Terms{AntiAffinity: required}), "podAntiAffinity"},
		{inPodSet(workloads.Terms{Affinity: required}), "podAffinity"},
		{inPodSet(workloads.Terms{Spread: hard}), "topologySpreadConstraints"},
		{workloads.Job{OnePodPerNode: true, PodSets: inPodSet(workloads.Terms{AntiAffinity: required}).PodSets}, ""},
		{workloads.Job{AntiAffinity: []workloads.PodTerm{{Weight: 1}}, Spread: []workloads.SpreadConstraint{{Soft: true}}}, ""},
	} {
		c.job.ID = "j"
		s := &Setup{File: &file.File{}, Scenario: &scenario.Scenario{Config: &sim.Config{Jobs: []workloads.Job{{}, c.job}}}}
		if why := s.whyPodsStallWithTAS(); !strings.Contains(why, c.want) || (why == "") != (c.want == "") {
			t.Errorf("case %d: %q, want %q", i, why, c.want)
		}
	}
}
