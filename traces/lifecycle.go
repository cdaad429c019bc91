package traces

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/workloads"
)

// A lifecycle policy is EVENT:ACTION, then optionally +TIMEOUT in seconds and @PODSET.

func setPolicies(c *context, j *job, s string) (err error) {
	for item := range strings.SplitSeq(s, "|") {
		rule, podSet, _ := strings.Cut(item, "@")
		rule, timeout, delayed := strings.Cut(rule, "+")
		event, action, ok := strings.Cut(rule, ":")
		if !ok {
			return fmt.Errorf("%s is not a policy: expected EVENT:ACTION, such as PodEvicted:RestartJob "+
				"or PodPending:AbortJob+600@workers", decode.Quote(item))
		}
		p := workloads.LifecyclePolicy{
			Event:  workloads.LifecycleEvent(strings.Clone(event)),
			Action: workloads.LifecycleAction(strings.Clone(action)),
		}
		if p.PodSet, err = c.intern(podSet); err != nil {
			return err
		}
		if delayed {
			if p.Timeout, err = seconds.parse(timeout); err != nil {
				return err
			}
		}
		j.Policies = append(j.Policies, p)
	}
	return nil
}

func getPolicies(j *job) string {
	items := make([]string, len(j.Policies))
	for i, p := range j.Policies {
		items[i] = string(p.Event) + ":" + string(p.Action)
		if p.Timeout > 0 {
			items[i] += "+" + seconds.format(p.Timeout)
		}
		if p.PodSet != "" {
			items[i] += "@" + p.PodSet
		}
	}
	return strings.Join(items, "|")
}

func setMaxRetry(_ *context, j *job, s string) error {
	n, err := strconv.ParseInt(s, 10, 32)
	if err != nil || n < 0 {
		return fmt.Errorf("%s is not a number of restarts: expected a whole number such as 3", decode.Quote(s))
	}
	j.MaxRetry = int32(n)
	return nil
}

func setBackoffLimit(_ *context, j *job, s string) error {
	n, err := strconv.ParseInt(s, 10, 32)
	if err != nil || n < 0 {
		return fmt.Errorf("%s is not a number of pods: expected a whole number such as 6", decode.Quote(s))
	}
	j.BackoffLimit = new(int32(n))
	return nil
}

func getBackoffLimit(j *job) string {
	if j.BackoffLimit == nil {
		return ""
	}
	return strconv.Itoa(int(*j.BackoffLimit))
}
