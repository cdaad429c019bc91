package metrics

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// TeamsOfJobs returns the function that names the team of the job at a position, as an answer shows it, and whether there are
// several teams.
//
// A team is a tenant. The teams are the queues if no job has a tenant, and if the tenants are the many users of a few queues,
// since a platform lead gives quota to queues and not to people. Only the log's own jobs decide that, so that both sides of a
// what-if have the same teams. An added job of a tenant that the log lacks is in a new team of that name.
func TeamsOfJobs(c *sim.Config) (teamOf func(job int) string, areSeveral bool) {
	ofTemplate, areSeveral := teamsOfTemplates(c)
	return func(j int) string { return ofTemplate(j, c.Template(j)) }, areSeveral
}

// teamsOfTemplates is TeamsOfJobs for a caller that has looked up each job's template already.
func teamsOfTemplates(c *sim.Config) (teamOf func(j int, template *workloads.Job) string, areSeveral bool) {
	own := owners{areTeams: hardware.Of(c).TenantsAreTeams}
	isAdded := addedIn(c)
	if isAdded == nil {
		for job := range c.DistinctTemplates() {
			own.add(job)
		}
	}
	for j := range isAdded {
		if !isAdded[j] {
			own.add(c.Template(j))
		}
	}

	if !own.teamsAreQueues() {
		return func(_ int, job *workloads.Job) string { return job.Tenant }, len(own.tenants) > 1 || isAdded != nil
	}
	return func(j int, job *workloads.Job) string {
		if isAdded != nil && isAdded[j] && job.Tenant != "" && !own.tenants[job.Tenant] {
			return job.Tenant
		}
		return queueInLog(job)
	}, len(own.queues) > 1 || isAdded != nil
}

func queueInLog(j *workloads.Job) string { return cmp.Or(j.RecordedQueue, j.Queue) }

// owners has the tenants and the queues of some jobs.
type owners struct {
	tenants, queues map[string]bool
	pairs           map[[2]string]bool // a tenant and a queue that it uses

	areTeams    bool // the log calls the tenants so
	hasUsers    bool // some job names its user
	hasAccounts bool // some job has a tenant that is not its user
}

func (o *owners) add(j *workloads.Job) {
	if o.pairs == nil {
		o.tenants, o.queues, o.pairs = map[string]bool{}, map[string]bool{}, map[[2]string]bool{}
	}
	o.tenants[j.Tenant], o.queues[queueInLog(j)], o.pairs[[2]string{j.Tenant, queueInLog(j)}] = true, true, true
	o.hasUsers = o.hasUsers || j.User != ""
	o.hasAccounts = o.hasAccounts || j.User != "" && j.Tenant != j.User
}

// teamsAreQueues is false for teams that each use several queues, such as one for production and one for tests. If the log does
// not say whether its tenants are users, they count as users only if most keep to one queue, or to a few of many.
func (o *owners) teamsAreQueues() bool {
	if len(o.tenants) <= 1 {
		return o.tenants[""]
	}
	areMany := len(o.tenants) > mostTeams && len(o.tenants) >= 2*len(o.queues)
	keepToFewQueues := 2*len(o.pairs) <= 3*len(o.tenants) || 4*len(o.pairs) <= len(o.tenants)*len(o.queues)
	return len(o.queues) > 1 && areMany && !o.areTeams && !o.hasAccounts && (o.hasUsers || keepToFewQueues)
}
