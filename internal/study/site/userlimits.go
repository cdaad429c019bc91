package site

import (
	"cmp"
	"context"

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
	shown := c.facts.Shown
	shown.UserLimits = record.UserLimitsIn(s)
	if shown.UserLimits == "" {
		return c, nil
	}

	unlimited, err := c.fitOf(ctx, s)
	if err != nil {
		return nil, err
	}
	return c.try(ctx, shown, func(limited record.Fit) bool { return limited.DelaysTheSameJobs(unlimited) && !limited.NeverRunsMuch() })
}

// setUserLimits follows setLimits, since a tenant that becomes a queue no longer stands for a user.
func (c *cluster) setUserLimits() error {
	c.limits.users = cmp.Or(c.facts.StatedUserLimits, c.facts.Shown.UserLimits)
	if c.limits.users == "" {
		return nil
	}
	return record.StateUserLimits(c.evaluator, c.limits.users)
}
