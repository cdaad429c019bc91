package scenario

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/userlimit"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
)

// resolveUserLimits returns nil if no user has a limit. The Config must have its jobs.
func resolveUserLimits(given *file.UserLimits, c *sim.Config, r *stage.Report) *userlimit.Limits {
	if given == nil || given.GPU == nil && len(given.AtMost) == 0 || r.Errors.Len() > 0 {
		return nil
	}
	if !HasUsers(c) {
		r.Fail(decode.At("userLimits"), "no job has a user: expected a log with such a column, which --columns user=NAME can name, or listed jobs with the field user")
	}

	limits := &userlimit.Limits{Common: int64(file.Or(given.GPU, file.Milli(userlimit.None))), Own: map[string]int64{}}
	for user, least := range given.AtLeast {
		limits.Own[user] = max(limits.Common, int64(least))
	}
	for _, user := range slices.Sorted(maps.Keys(given.AtMost)) {
		if _, isTwice := given.AtLeast[user]; isTwice {
			r.Fail(decode.At("userLimits", "atMost", user), "this user is also in atLeast: expected one limit for each user")
		}
		limits.Own[user] = min(limits.Common, int64(given.AtMost[user]))
	}
	return limits
}

// HasUsers reports whether some job has a user, for whom its tenant may stand.
func HasUsers(c *sim.Config) bool {
	for j := range c.DistinctTemplates() {
		if userlimit.UserOf(j) != "" {
			return true
		}
	}
	return false
}
