package kube

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/workloads"
)

// volcanoPolicy is an entry in the policies of a Volcano Job or of a task.
type volcanoPolicy struct {
	Action   string   `yaml:"action"`
	Event    string   `yaml:"event"`
	Events   []string `yaml:"events"`
	ExitCode *int32   `yaml:"exitCode"`
	Timeout  string   `yaml:"timeout"`
}

// events lists the events of a policy, with * replaced by those that a simulation has.
func (p *volcanoPolicy) events() []string {
	all := slices.Clone(p.Events)
	if p.Event != "" {
		all = append(all, p.Event)
	}
	if slices.Contains(all, "*") {
		return []string{"PodEvicted", "PodFailed", "PodPending", "TaskCompleted"}
	}
	return all
}

// addPolicies converts the policies of a task, or those of the job if podSet is empty.
func (m *Manifests) addPolicies(o *Object, at Path, list []volcanoPolicy, podSet string, g *gang) (err error) {
	for i := range list {
		given := &list[i]
		policy := workloads.LifecyclePolicy{Action: workloads.LifecycleAction(given.Action), PodSet: podSet}
		if given.Timeout != "" {
			if policy.Timeout, err = duration.Parse(given.Timeout); err != nil {
				return o.Fail(at.To(i, "timeout"), "%s: expected a duration such as 90s or 10m", decode.Quote(given.Timeout))
			}
		}
		if given.ExitCode != nil {
			m.dump.unknown.add("policies of a Volcano Job for an exitCode: simulated pods fail without one")
		}
		if given.Action == "" {
			m.dump.unknown.add("policies of a Volcano Job without an action, as in dumps of earlier versions: dump the cluster again")
			continue
		}
		for _, event := range given.events() {
			policy.Event = workloads.LifecycleEvent(event)
			switch {
			case event == "TaskCompleted" && policy.Action == workloads.CompleteJob: // all tasks end together
			case policy.Event == workloads.PodPending && policy.Timeout == 0: // Volcano skips it too
			case policy.Validate() == nil:
				g.policies = append(g.policies, policy)
			default:
				m.dump.unknown.add("the policy of a Volcano Job with the event " + decode.Printable(event) +
					" and the action " + decode.Printable(given.Action))
			}
		}
	}
	return nil
}
