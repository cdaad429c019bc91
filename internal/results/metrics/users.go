package metrics

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// This file measures the users of a log in which all share one account. A single tenant shows nothing of who gains or loses there.
// The users stay out of Run.Groups, so that they decide no verdict, target or recommendation.

// ByUser is the kind of the groups in Run.Users.
const ByUser GroupKind = "user"

// hasUsersOfOneTenant reports whether all jobs have the same tenant, and several users have submitted them.
func hasUsersOfOneTenant(c *sim.Config) bool {
	var tenant, user string
	isFirst, hasSeveralUsers := true, false
	for job := range c.DistinctTemplates() {
		if isFirst {
			tenant, isFirst = job.Tenant, false
		}
		if job.Tenant != tenant {
			return false
		}

		if user == "" {
			user = job.User
		}
		hasSeveralUsers = hasSeveralUsers || job.User != "" && job.User != user
	}
	return hasSeveralUsers
}

// addToUser is add for the job's user.
func (g *groupings) addToUser(j int, row *sim.JobRow, final bool) {
	user := g.run.Config.Template(j).User
	if g.users[user] == nil {
		g.users[user] = &delays{}
	}
	g.users[user].addJob(g.run, j, row, final)
}

// measureUsers gives each user only the figures that a ranking reads, because a log can have thousands of users.
func (g *groupings) measureUsers() (users []Group) {
	if g == nil {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(g.users)) {
		sums := g.users[name]
		delay, hasDelay := sums.jobDelay()
		undone, hasUndone := sums.undoneHours()
		users = append(users, Group{Kind: ByUser, Name: name, Metrics: Values{
			{Name: groupJobs, Number: float64(sums.jobs)},
			newValue(JobDelay, delay, hasDelay),
			newValue(UndoneWork, undone, hasUndone),
		}})
	}
	return users
}

// groupsToEdit returns the groups and the users of a run. It copies the users first, since copies of the run share them.
func (r *Run) groupsToEdit() (all []*Group) {
	for i := range r.Groups {
		all = append(all, &r.Groups[i])
	}

	r.Users = slices.Clone(r.Users)
	for i := range r.Users {
		r.Users[i].Metrics = slices.Clone(r.Users[i].Metrics)
		all = append(all, &r.Users[i])
	}
	return all
}
