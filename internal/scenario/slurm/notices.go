package slurm

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// noteSharedNodes says where limits on nodes are too strict. Slurm counts a node once, however many
// jobs of a user share it, and the policy counts it for each job.
func (s *siteResolver) noteSharedNodes(jobs *joblist.List) {
	limitsNodes := func(l *slurmsite.Limits) bool {
		scopes := []slurmsite.Scope{slurmsite.Group, slurmsite.PerAccount, slurmsite.PerUser}
		return slices.ContainsFunc(scopes, func(scope slurmsite.Scope) bool { return l[scope][slurmsite.Nodes] != slurmsite.Unlimited })
	}
	ofQOS := firstThat(s.site.QOS, func(q *slurmsite.QOS) bool { return limitsNodes(&q.Limits) })
	ofAssociation := firstThat(s.site.Associations, func(a *slurmsite.Association) bool { return limitsNodes(&a.Limits) })
	if ofQOS == nil && ofAssociation == nil || s.report.Errors.Len() > 0 {
		return
	}
	var largest int64
	for i := range s.cluster.Nodes {
		largest = max(largest, s.cluster.Nodes[i].Allocatable[topology.GPU])
	}
	for _, j := range jobs.DistinctTemplates() {
		leavesRoom := func(set workloads.PodSet) bool { return set.Request[topology.GPU] < largest }
		if !j.Slurm.Exclusive && slices.ContainsFunc(j.PodSets, leavesRoom) {
			s.report.Assumptions.Add(notice.KindNotModelled.Note("slurm-shared-nodes", "Slurm's limits on nodes count a shared node once; "+
				"the policy slurm counts it for each job, so small jobs wait too long"))
			return
		}
	}
}
