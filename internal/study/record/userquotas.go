package record

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/userlimit"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/audit"
)

// This file has the entries of --quotas that limit users: user:* for all of them, and user:NAME for one.

const userPrefix = "user:"

// byUser takes the tenant for the user in a log without users.
var byUser = grouping{kind: "user", of: userlimit.UserOf}

// ofTeamsAndUsers divides some rows. Queues of the log that have names such as user:ann win.
func (rows quotaRows) ofTeamsAndUsers(s *scenario.Scenario) (teams, users quotaRows) {
	isOfUser := func(row quotaRow) bool { return strings.HasPrefix(row.Name, userPrefix) }
	users = lists.Filter(rows, isOfUser)
	if _, queues := groupsNamedIn(slices.Clone(users).today(), s); len(users) == 0 || queues != nil {
		return rows, nil
	}
	return slices.DeleteFunc(slices.Clone(rows), isOfUser), users
}

// SplitQuotas divides the value of --quotas into one for StateQuotas and one for StateUserLimits. Either may be "". It fails if
// the value is invalid, or a limit for users has a date.
func SplitQuotas(e *study.Evaluator, given string) (ofTeams, ofUsers string, err error) {
	if given == "" {
		return "", "", nil
	}
	rows, invalid := quotaRowsIn(given, e.Base.Encoding, e.Base.Workload.Trace)
	namesUser := slices.ContainsFunc(rows, func(row quotaRow) bool { return strings.HasPrefix(row.Name, userPrefix) })
	if invalid != nil || !namesUser { // StateQuotas reports that, after any fault of the scenario
		return given, "", nil
	}
	s, _, err := AsLogged(e)
	if err != nil {
		return "", "", err
	}

	teams, users := rows.ofTeamsAndUsers(s)
	for _, own := range users.byName() {
		if len(own) > 1 {
			return "", "", fmt.Errorf("--quotas: %s has limits from several dates: expected one limit for each user, and --from to select the jobs that had it", own[0].Name)
		}
	}
	if len(teams) > 0 {
		ofTeams = given
	}
	return ofTeams, strings.Join(lists.Map(users.today(), Quota.pair), ","), nil
}

var errOwnUserLimits = errors.New("--quotas: the scenario limits its users already: expected a change of that limit, as in --set userLimit=16")

// StateUserLimits gives an evaluator's scenario the limits of a list such as user:*=8,user:ann=24. They replace those that the log has
// shown. A list without user:* must name every user, and its most frequent limit is then that for each user.
func StateUserLimits(e *study.Evaluator, list string) error {
	if e.Base.UserLimits != nil && !e.Base.Facts.Has(notice.FactUserLimits) {
		return errOwnUserLimits
	}
	s, _, err := AsLogged(e)
	if err != nil {
		return err
	}
	quotas, err := parseQuotas(list)
	if err != nil {
		return err
	}
	for i := range quotas {
		quotas[i].Name = strings.TrimPrefix(quotas[i].Name, userPrefix)
	}
	if !scenario.HasUsers(s.Config) {
		return errors.New("--quotas: the log names no users: expected such a column, which --columns user=NAME can name")
	}

	// 1. Check the names. A misspelt one would leave its user with another limit.
	p := &Proposal{Quotas: quotas, grouping: byUser, groups: byUser.namesIn(s)}
	named := lists.Map(quotas, func(q Quota) string { return q.Name })
	unknown, err := p.unknownAmong(lists.Filter(named, func(name string) bool { return name != allOthers }))
	if err != nil {
		return err
	}
	missing := lists.Filter(p.groups, func(user string) bool { return !slices.Contains(named, user) })
	if len(missing) > 0 && !hasAllOthers(quotas) {
		return fmt.Errorf("--quotas: the log also has the %s %s: expected GPUs for each; 'user:*=GPUS' gives one value to all others",
			text.Plural(len(missing), "user", "users"), text.Few(missing, 5))
	}
	facts := e.Base.Facts.Without(notice.FactUserLimits, notice.FactUserJobs, notice.FactUnknownUsers)
	if len(unknown) > 0 && s.TraceFormat != "" {
		facts = facts.With(notice.Fact{Code: notice.FactUnknownUsers, Value: text.Few(unknown, 5)})
	}

	// 2. A stored match rests on the earlier limits.
	pairs := []string{"userLimits", file.Block(userLimitsOf(quotas)), "facts", file.BlockOrNull(facts)}
	if e.Base.Record != nil && e.Base.Record.Match != nil {
		pairs = append(pairs, "record.match", "null")
	}
	e.Base, err = With(e.Base, pairs...)
	return err
}

// userLimitsOf takes at least one quota. The names lack their prefix.
func userLimitsOf(quotas []Quota) *file.UserLimits {
	alike := lists.GroupBy(quotas, func(q Quota) float64 { return q.GPUs })
	common := slices.MaxFunc(alike, func(a, b []Quota) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(b[0].GPUs, a[0].GPUs)) })[0]
	if ofAll := lists.Find(quotas, func(q *Quota) bool { return q.Name == allOthers }); ofAll != nil {
		common = *ofAll
	}

	limits := &file.UserLimits{GPU: new(file.Milli(milliOf(common.GPUs))), AtLeast: map[string]file.Milli{}, AtMost: map[string]file.Milli{}}
	for _, q := range quotas {
		if q.GPUs > common.GPUs {
			limits.AtLeast[q.Name] = file.Milli(milliOf(q.GPUs))
		} else if q.GPUs < common.GPUs {
			limits.AtMost[q.Name] = file.Milli(milliOf(q.GPUs))
		}
	}
	if len(limits.AtLeast) == 0 {
		limits.AtLeast = nil
	}
	if len(limits.AtMost) == 0 {
		limits.AtMost = nil
	}
	return limits
}

// UserLimitIn returns the limit at which the users of a log waited, and which its scenario lacks. It is nil if the audit names none.
func UserLimitIn(s *scenario.Scenario) *metrics.RecordedLimit {
	// Without a column of users, the tenants stand for them, unless they are known to be teams.
	tenantsAreTeams := s.TraceFormat == "sacct" || hardware.Of(s.Config).TenantsAreTeams
	if !scenario.HasUsers(s.Config) || !namesUsers(s) && tenantsAreTeams {
		return nil
	}
	a := auditRecordWith((*audit.Cache).UpToQuotas, s)
	if a.Audit == nil {
		return nil
	}
	for _, cause := range a.Causes {
		if l := cause.Evidence.Limit; l != nil && l.Kind == metrics.OfUser {
			return l
		}
	}
	return nil
}

// UserQuotas writes a limit of users with its exceptions, as a list for StateUserLimits. It is "" if the limit is nil, or may be one on running jobs that the users have set
// themselves: a chain of jobs, the throttle of an array, or the peak of a single user whose jobs have one size.
func UserQuotas(l *metrics.RecordedLimit) string {
	if l == nil || l.GPUs == 0 || l.Jobs == 1 || l.OfArrays || l.Jobs > 0 && len(l.Names) == 1 {
		return ""
	}
	pairs := []string{Quota{userPrefix + allOthers, l.GPUs}.pair()}
	for _, e := range l.Exceptions {
		pairs = append(pairs, Quota{userPrefix + e.Name, e.GPUs}.pair())
	}
	return strings.Join(pairs, ",")
}
