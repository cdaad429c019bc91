package metrics

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// StepName names a step of the default comparison, each of which adds one thing to the step before.
type StepName string

// The steps, in their order. kube-scheduler has no queues, so with quotas DefaultStep is Kueue, and GangStep is absent.
const (
	DefaultStep  StepName = "default"
	PackingStep  StepName = "packing"
	GangStep     StepName = "gang"
	TopologyStep StepName = "topology"
)

// Step is the place of a run among the steps, with the facts of the scenario that their answer states.
type Step struct {
	Name     StepName `json:"name"`
	HasGangs bool     `json:"has_gangs"` // some job has several pods
	// Oversubscription is the highest ratio of an uplink, or 0 if no uplink can slow a job.
	Oversubscription float64 `json:"oversubscription,omitempty"`
	// OperatorSeconds is notice.after, or 0 without an operator.
	OperatorSeconds float64 `json:"operator_seconds,omitempty"`
}

// AsStep returns a copy of the setup of a configuration, for one of the steps.
func (s Setup) AsStep(name StepName, c *sim.Config, oversubscription float64) *Setup {
	s.Step = &Step{Name: name, HasGangs: hasGangs(c), OperatorSeconds: float64(c.Notice.After) / 1e9}
	if s.Step.HasGangs && !slices.ContainsFunc([]Exclusion{NoFabric, OneRack, FullUplinks, NoModels}, s.Excludes) {
		s.Step.Oversubscription = oversubscription
	}
	return &s
}
