package traces

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/workloads"
)

// lifecyclePolicy reads EVENT:ACTION, then optionally +TIMEOUT in seconds and @PODSET.
func lifecyclePolicy(c *context, item string) (p workloads.LifecyclePolicy, err error) {
	rule, podSet, _ := strings.Cut(item, "@")
	rule, timeout, delayed := strings.Cut(rule, "+")
	event, action, ok := strings.Cut(rule, ":")
	if !ok {
		return p, fmt.Errorf("%s is not a policy: expected EVENT:ACTION, such as PodEvicted:RestartJob "+
			"or PodPending:AbortJob+600@workers", decode.Quote(item))
	}
	p = workloads.LifecyclePolicy{
		Event:  workloads.LifecycleEvent(strings.Clone(event)),
		Action: workloads.LifecycleAction(strings.Clone(action)),
	}
	if p.PodSet, err = c.intern(podSet); err != nil {
		return p, err
	}
	if delayed {
		p.Timeout, err = seconds.parse(timeout)
	}
	return p, err
}

func policyText(p workloads.LifecyclePolicy) string {
	item := string(p.Event) + ":" + string(p.Action)
	if p.Timeout > 0 {
		item += "+" + seconds.format(p.Timeout)
	}
	if p.PodSet != "" {
		item += "@" + p.PodSet
	}
	return item
}

func parseMaxRetry(s string) (int64, error) {
	return parseInt32(s, 0, "a number of restarts", "a whole number such as 3")
}

func parseBackoffLimit(s string) (int64, error) {
	return parseInt32(s, 0, "a number of pods", "a whole number such as 6")
}
