package loops

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

// A setting is a change of a scheduler that can end a loop.
type setting struct {
	action   string   // an imperative clause
	cost     string   // a clause on what the site gives up
	policies []string // the built-in policies that have it
	change   change
}

// A change edits a copy of a configuration and the parameters of its policy. It reports whether anything differs afterwards.
type change func(c *sim.Config, params map[string]string) bool

var (
	kueue   = []string{"gang", "gang-topology"}
	volcano = []string{"volcano"}
)

// settings is in the order of what a site gives up, so those that keep most of its preemption come first.
var settings = []setting{
	{"set reclaimWithinCohort to LowerPriority in each queue that has Any",
		"a queue no longer takes its quota back from borrowing jobs of equal or higher priority",
		kueue, inQueues(func(p *quota.Preemption) {
			if p.Reclaim == quota.Any {
				p.Reclaim = quota.LowerPriority
			}
		})},
	{"set withinClusterQueue to LowerPriority in each queue that has LowerOrNewerEqualPriority",
		"a job no longer preempts newer jobs of its own priority",
		kueue, inQueues(func(p *quota.Preemption) {
			if p.Within == quota.LowerOrNewerEqual {
				p.Within = quota.LowerPriority
			}
		})},
	{"turn off Kueue's fair sharing",
		"Kueue no longer evens out how much each queue borrows",
		kueue, turnOff("fairSharing")},
	{"set borrowWithinCohort to Never in each queue",
		"a job that has to borrow no longer preempts jobs of other queues",
		kueue, inQueues(func(p *quota.Preemption) { p.WhileBorrow = false })},
	{"turn off kube-scheduler's preemption",
		"a pod of high priority waits for a free node",
		kueue, turnOff("podPreemption")},
	{"set reclaimWithinCohort to Never in each queue",
		"a queue waits for the quota that it has lent until the borrowing jobs end",
		kueue, inQueues(func(p *quota.Preemption) { *p = quota.Preemption{Within: p.Within} })},
	{"set withinClusterQueue to Never in each queue",
		"an urgent job waits for the running jobs of its own queue",
		kueue, inQueues(func(p *quota.Preemption) { p.Within = quota.Never })},
	{"turn off all preemption in Kueue's queues",
		"urgent jobs and queues that have lent their quota wait for running jobs to end",
		kueue, inQueues(func(p *quota.Preemption) { *p = quota.Preemption{} })},
	{"raise the timeout of waitForPodsReady to 30 minutes",
		"a job whose pods cannot start holds its quota for that long",
		kueue, lengthenTimeout},

	{"remove reclaim from Volcano's actions",
		"a queue waits for the share that it has lent until the borrowing jobs end",
		volcano, withoutActions("reclaim")},
	{"remove preempt from Volcano's actions",
		"an urgent job waits for the running jobs of its own queue",
		volcano, withoutActions("preempt")},
	{"remove preempt and reclaim from Volcano's actions",
		"urgent jobs and queues that have lent their share wait for running jobs to end",
		volcano, withoutActions("preempt", "reclaim")},

	{"turn off YuniKorn's preemption",
		"a queue below its guarantee waits for running jobs to end",
		[]string{"yunikorn"}, turnOff("preemption")},
	{"turn off kube-scheduler's preemption",
		"a pod of high priority waits for a free node",
		[]string{"per-pod", "coscheduling", "native-gang"}, turnOff("preemption")},
}

// applyTo returns a scenario of one policy with the setting. It returns nil if the policy lacks the setting, or has it already.
func (st setting) applyTo(s *scenario.Scenario) *scenario.Scenario {
	policy := s.Policies[0]
	if !slices.Contains(st.policies, policy.Root()) {
		return nil
	}

	config := new(*s.Config)
	policy.Params = maps.Clone(policy.Declaration.Complete(policy.Params))
	if !st.change(config, policy.Params) {
		return nil
	}
	changed := new(*s)
	changed.Config, changed.Policies = config, []scenario.PolicyChoice{policy}
	return changed
}

func inQueues(edit func(*quota.Preemption)) change {
	return func(c *sim.Config, _ map[string]string) (differs bool) {
		c.Queues = slices.Clone(c.Queues)
		for i := range c.Queues {
			before := c.Queues[i].Preemption
			edit(&c.Queues[i].Preemption)
			differs = differs || c.Queues[i].Preemption != before
		}
		return differs
	}
}

func turnOff(param string) change {
	return func(_ *sim.Config, params map[string]string) bool {
		wasOn := params[param] == "on"
		params[param] = "off"
		return wasOn
	}
}

// withoutActions applies only if Volcano has all of some actions.
func withoutActions(removed ...string) change {
	return func(_ *sim.Config, params map[string]string) bool {
		actions := lists.Distinct(lists.Map(strings.Split(params["actions"], ","), strings.TrimSpace))
		kept := lists.Filter(actions, func(action string) bool { return !slices.Contains(removed, action) })
		params["actions"] = strings.Join(kept, ", ")
		return len(actions)-len(kept) == len(removed)
	}
}

// lengthenTimeout applies only to a timeout that is short enough for a loop.
func lengthenTimeout(c *sim.Config, _ map[string]string) bool {
	isShort := c.PodsReady.Enabled && c.PodsReady.Timeout < int64(time.Minute)
	c.PodsReady.Timeout = int64(30 * time.Minute)
	return isShort
}
