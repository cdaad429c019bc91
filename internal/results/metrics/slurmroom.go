package metrics

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A LimitRoom is a limit of Slurm on the GPUs that the running jobs of an account or a QOS have together.
type LimitRoom struct {
	Account string   `json:"account,omitempty"` // "" for the limit of a whole QOS
	QOS     string   `json:"qos,omitempty"`     // "" for the limit of a whole account
	GPUs    float64  `json:"gpus"`
	Classes []string `json:"classes"` // the classes of TeamUse that the limit applies to
}

// slurmClasses divides jobs into the classes that can have other limits, and collects those limits.
type slurmClasses struct {
	site   *slurmsite.Site // may be nil
	known  map[slurmJob]string
	limits []LimitRoom
}

type slurmJob struct{ account, user, qos, partition string }

// of returns the class of a job. It is "" if the job has neither an account, a QOS nor a partition.
func (c *slurmClasses) of(j *workloads.Job) string {
	job := slurmJob{j.Account, cmp.Or(j.User, j.Tenant), j.QOS, j.Partition}
	class, isKnown := c.known[job]
	if !isKnown {
		class = c.add(job)
		c.known[job] = class
	}
	return class
}

// add gives the limits of a job its class. As in Slurm, the first QOS with a limit of some kind overrides the later ones, and a QOS
// with a limit for the whole group overrides the limits of the accounts.
func (c *slurmClasses) add(job slurmJob) (class string) {
	nameOf := func(account, qos string) string { return strings.TrimRight(account+"/"+qos+"/"+job.partition, "/") }
	site := c.site
	if site == nil {
		return nameOf(job.account, job.qos)
	}

	// A job that lists several partitions may escape the QOS of each.
	partition := lists.Find(site.Partitions, func(p *slurmsite.Partition) bool { return p.Name == job.partition || job.partition == "" && p.Default })
	partition = cmp.Or(partition, &slurmsite.Partition{QOS: slurmsite.None})
	own := site.AssociationOf(job.account, job.user, partition.Name)
	account, qos := job.account, site.QOSOf(job.qos, site.Associations[own].DefaultQOS)
	if own > 0 {
		account = site.Associations[own].Account
	}
	if job.qos == "" && site.Associations[own].DefaultQOS != slurmsite.None {
		job.qos = qos.Name
	}
	class = nameOf(account, job.qos)

	var hasGroupLimit, hasAccountLimit bool
	for _, q := range site.QOSOrder(partition, qos) {
		hasGroupLimit = hasGroupLimit || c.join(class, LimitRoom{QOS: q.Name}, q.Limits[slurmsite.Group])
		hasAccountLimit = hasAccountLimit || account != "" && c.join(class, LimitRoom{Account: account, QOS: q.Name}, q.Limits[slurmsite.PerAccount])
	}
	for at := own; at != slurmsite.None && !hasGroupLimit; at = site.Associations[at].Parent {
		if a := &site.Associations[at]; a.User == "" {
			c.join(class, LimitRoom{Account: a.Account}, a.Limits[slurmsite.Group])
		}
	}
	return class
}

// join adds a class to the limit of an owner, and reports whether that limits GPUs.
func (c *slurmClasses) join(class string, owner LimitRoom, most slurmsite.Amounts) bool {
	if most[slurmsite.GPU] == slurmsite.Unlimited {
		return false
	}
	at := slices.IndexFunc(c.limits, owner.HasOwnerOf)
	if at < 0 {
		owner.GPUs = float64(most[slurmsite.GPU]) / topology.Milli
		at, c.limits = len(c.limits), append(c.limits, owner)
	}
	c.limits[at].Classes = lists.AppendNew(c.limits[at].Classes, class)
	return true
}

// HasOwnerOf reports whether two limits are of the same account and QOS.
func (l LimitRoom) HasOwnerOf(other LimitRoom) bool {
	return l.Account == other.Account && l.QOS == other.QOS
}

// Covers reports whether the limit applies to a use.
func (l LimitRoom) Covers(u TeamUse) bool { return slices.Contains(l.Classes, u.Class) }

// IgnoresSlurmLimits reports whether the policy ignores the limits in Room.Limits. s may be nil.
func (s *Setup) IgnoresSlurmLimits() bool {
	isLimit := func(rule string) bool { return slices.Contains(s.Ignores, notice.SiteRule(rule).Name) }
	return s != nil && slices.ContainsFunc([]string{"QOS limits", "association limits", "limits as quotas", "limits on resources (the scenario's queues apply)"}, isLimit)
}
