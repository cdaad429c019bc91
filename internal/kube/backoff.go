package kube

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/workloads"
)

// failureRule is a rule of a Job's podFailurePolicy. Simulated pods have no exit codes.
type failureRule struct {
	Action     string           `yaml:"action"`
	Conditions []failurePattern `yaml:"onPodConditions"`

	_ struct{} `quiet:"onExitCodes name"`
}

type failurePattern struct {
	Type   string `yaml:"type"`
	Status string `yaml:"status"`
}

const defaultBackoffLimit = 6

// disruptionAction returns the action of a Job's first rule that matches a pod that is preempted or lost with its node, or "".
func disruptionAction(c *Controller) string {
	isDisruption := func(p failurePattern) bool {
		return p.Type == "DisruptionTarget" && (p.Status == "" || p.Status == "True")
	}
	for _, rule := range c.Spec.FailurePolicy.Rules {
		if slices.ContainsFunc(rule.Conditions, isDisruption) {
			return rule.Action
		}
	}
	return ""
}

// backoffLimit returns how many pods a batch Job may lose to preemptions or with their nodes, or nil for any number.
func backoffLimit(c *Controller) *int32 {
	switch action := disruptionAction(c); {
	case action == "Ignore":
		return nil
	case action == "FailJob":
		return new(int32(0))
	case c.Spec.BackoffLimit == nil:
		return new(int32(defaultBackoffLimit))
	}
	return c.Spec.BackoffLimit
}

// jobSetFailurePolicy says what happens to a JobSet when one of its Jobs fails.
type jobSetFailurePolicy struct {
	MaxRestarts int32 `yaml:"maxRestarts" min:"0"`
	Rules       []struct {
		Action  string   `yaml:"action"`
		Reasons []string `yaml:"onJobFailureReasons"`
		Targets []string `yaml:"targetReplicatedJobs"`

		_ struct{} `quiet:"name onJobFailureMessagePatterns"`
	} `yaml:"rules"`

	_ struct{} `quiet:"restartStrategy"`
}

// restarts returns how often a JobSet restarts after a Job of a name has lost too many pods. The first
// rule that matches decides. limited is false if it restarts any number of times.
func (p *jobSetFailurePolicy) restarts(name string, job *Controller) (n int32, limited bool) {
	reason := "BackoffLimitExceeded"
	if disruptionAction(job) == "FailJob" {
		reason = "PodFailurePolicy"
	}
	for _, rule := range p.Rules {
		forReason := len(rule.Reasons) == 0 || slices.Contains(rule.Reasons, reason)
		forJob := len(rule.Targets) == 0 || slices.Contains(rule.Targets, name)
		switch {
		case !forReason || !forJob:
		case rule.Action == "FailJobSet":
			return 0, true
		default:
			return p.MaxRestarts, !strings.HasSuffix(rule.Action, "IgnoreMaxRestarts")
		}
	}
	return p.MaxRestarts, true
}

// limitFailures gives a JobSet the limits of its Jobs and of its failure policy. A simulated job counts all
// its pods together, so where the Jobs differ, it fails when the JobSet surely would have.
func (s *jobSetSpec) limitFailures(g *gang) {
	var pods, restarts int64 // that it survives between two restarts; that it may have
	for i := range s.Jobs {
		r := &s.Jobs[i]
		limit := backoffLimit(&r.Template)
		n, limited := s.Failure.restarts(r.Name, &r.Template)
		if limit == nil || !limited {
			return
		}
		pods = min(pods+int64(*limit)*orOne(r.Replicas), math.MaxInt32)
		restarts = max(restarts, int64(n))
	}
	if pods > 0 || restarts == 0 {
		g.backoffLimit = new(int32(min((pods+1)*(restarts+1)-1, math.MaxInt32)))
		return
	}
	// Pods that are lost together cause one restart.
	g.maxRetry = int32(min(restarts+1, math.MaxInt32))
	g.policies = []workloads.LifecyclePolicy{
		{Event: workloads.PodEvicted, Action: workloads.RestartJob},
		{Event: workloads.PodFailed, Action: workloads.RestartJob},
	}
}
