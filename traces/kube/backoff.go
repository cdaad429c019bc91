package kube

import "slices"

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

// backoffLimit returns how many pods a batch Job may lose with their nodes, or nil for any number.
// The first rule that matches such a disruption decides.
func backoffLimit(c *Controller) *int32 {
	isDisruption := func(p failurePattern) bool {
		return p.Type == "DisruptionTarget" && (p.Status == "" || p.Status == "True")
	}
	rules := c.Spec.FailurePolicy.Rules
	first := slices.IndexFunc(rules, func(r failureRule) bool { return slices.ContainsFunc(r.Conditions, isDisruption) })
	switch {
	case first >= 0 && rules[first].Action == "Ignore":
		return nil
	case first >= 0 && rules[first].Action == "FailJob":
		return new(int32(0))
	case c.Spec.BackoffLimit == nil:
		return new(int32(defaultBackoffLimit))
	}
	return c.Spec.BackoffLimit
}
