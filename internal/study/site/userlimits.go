package site

import (
	"cmp"
	"context"
	"strconv"

	"github.com/gangplan/gangplan/internal/study/record"
)

// withUserLimitsApart takes the limits for users out of the stated quotas. Each kind of limit is a fact of its own, so the log may
// still show the kind that the user has left out.
func (r *reading) withUserLimitsApart(stated Facts) (_ Facts, err error) {
	stated.StatedQuotas, stated.StatedUserLimits, err = record.SplitQuotas(r.root.On(r.given), stated.StatedQuotas)
	return stated, err
}

// inferUserLimits gives the users the limit at which they waited, if the single jobs then come closer to the log. Whoever had more keeps
// that peak as a limit, so every logged job can still run.
func inferUserLimits(ctx context.Context, c *cluster) (*cluster, error) {
	if c.facts.StatedUserLimits != "" || c.given.UserLimits != nil || c.hasSchedulersObjects() {
		return c, nil
	}
	s := c.asLogged()
	if s == nil {
		return c, nil
	}
	shown, limit := c.facts.Shown, record.UserLimitIn(s)
	shown.UserLimits = record.UserQuotas(limit)
	if shown.UserLimits == "" {
		return c, nil
	}
	if limit.Jobs > 0 {
		shown.UserJobs = strconv.FormatInt(limit.Jobs, 10)
	}

	unlimited, err := c.fitOf(ctx, s)
	if err != nil {
		return nil, err
	}
	limited, err := c.try(ctx, shown, func(fit record.Fit) bool { return fit.DelaysTheSameJobs(unlimited) && !fit.NeverRunsMuch() })
	if err != nil || limited == c || limit.Jobs == 0 {
		return limited, err
	}

	// If users also waited at that number of running jobs while they had fewer GPUs, the limit is on jobs. A raise of the GPUs would do nothing.
	if rest := record.UserLimitIn(limited.asLogged()); rest != nil && rest.Jobs == limit.Jobs {
		return c, nil
	}
	return limited, nil
}

// setUserLimits follows setLimits, since a tenant that becomes a queue no longer stands for a user.
func (c *cluster) setUserLimits() error {
	c.limits.users = cmp.Or(c.facts.StatedUserLimits, c.facts.Shown.UserLimits)
	if c.limits.users == "" {
		return nil
	}
	return record.StateUserLimits(c.evaluator, c.limits.users)
}
