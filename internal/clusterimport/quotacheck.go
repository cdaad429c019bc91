package clusterimport

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/traces/kube"
	"github.com/gangplan/gangplan/workloads"
)

// readQuotaCheck chooses the strategy for resources that a ClusterQueue does not cover. Kueue
// blocks by default, but an admitted Workload with such a request shows that this cluster does not.
// Synthetic jobs have arbitrary requests and are never blocked.
func (im *importer) readQuotaCheck() {
	if len(im.Jobs) == 0 || len(im.dump.Queues) == 0 {
		return
	}
	im.file.Resources = &scenario.Resources{QuotaCheckStrategy: scenario.BlockUndeclared}
	if c := im.dump.Configuration; c != nil {
		im.readResources(&c.T)
	}
	if im.file.Resources.QuotaCheckStrategy == scenario.IgnoreUndeclared {
		return
	}
	undeclared, admitted := im.undeclared(), im.admitted()
	for _, u := range undeclared {
		if admitted[u.job.ID] {
			im.noteNameOnce("resource was not counted (%s): admitted Workloads request it, though their ClusterQueue has no quota for it",
				"resources were not counted (%s): admitted Workloads request them, though their ClusterQueue has no quota for them", u.resource)
			im.file.Resources = &scenario.Resources{QuotaCheckStrategy: scenario.IgnoreUndeclared}
		}
	}
	if im.file.Resources.QuotaCheckStrategy == scenario.BlockUndeclared {
		for _, u := range undeclared {
			im.noteName("Workload requests "+u.resource+", for which its ClusterQueue has no quota (%s): it is not admitted",
				"Workloads request "+u.resource+", for which their ClusterQueues have no quota (%s): they are not admitted", u.job.ID)
		}
	}
}

// quotaCheckGate must be enabled for Kueue to honour quotaCheckStrategy.
const quotaCheckGate = "QuotaCheckStrategy"

func (im *importer) readResources(c *kube.Configuration) {
	if c.Resources == nil {
		return
	}
	out := im.file.Resources
	enabled, set := c.FeatureGates[quotaCheckGate]
	if c.Resources.QuotaCheckStrategy == scenario.IgnoreUndeclared && (enabled || !set) {
		out.QuotaCheckStrategy = scenario.IgnoreUndeclared
	}
	for _, prefix := range c.Resources.ExcludeResourcePrefixes {
		if slices.ContainsFunc(counted, func(r topology.Resource) bool { return strings.HasPrefix(r.String(), prefix) }) {
			out.ExcludeResourcePrefixes = append(out.ExcludeResourcePrefixes, prefix)
		}
	}
}

// counted are the resources that always need quota.
var counted = []topology.Resource{topology.GPU, topology.CPU, topology.Memory}

type jobRequest struct {
	job      *workloads.Job
	resource string
}

// undeclared returns the requests that a job's ClusterQueue does not cover.
func (im *importer) undeclared() (list []jobRequest) {
	covers := map[string][quota.Resources]bool{}
	for i := range im.file.Queues {
		covers[im.file.Queues[i].Name] = covered(&im.file.Queues[i])
	}
	of := map[string]string{}
	for _, l := range im.file.LocalQueues {
		of[l.Name] = l.ClusterQueue
	}
	for i := range im.Jobs {
		has, known := covers[of[im.Jobs[i].Queue]]
		for _, r := range counted {
			excluded := slices.ContainsFunc(im.file.Resources.ExcludeResourcePrefixes, func(prefix string) bool { return strings.HasPrefix(r.String(), prefix) })
			if known && !has[r] && !excluded && requests(&im.Jobs[i], r) {
				list = append(list, jobRequest{&im.Jobs[i], r.String()})
			}
		}
	}
	return list
}

// admitted returns the jobs that have an admission in the cluster.
func (im *importer) admitted() map[string]bool {
	ids := map[string]bool{}
	for i := range im.dump.Workloads {
		if w := &im.dump.Workloads[i]; w.T.Status.Admission != nil {
			ids[w.Namespace+"/"+w.Name] = true
		}
	}
	return ids
}

// covered returns the resources for which a queue has quota.
func covered(q *scenario.Queue) (has [quota.Resources]bool) {
	for _, g := range q.ResourceGroups {
		for _, f := range g.Flavors {
			for r, given := range map[topology.Resource]bool{topology.GPU: f.Quota.GPU != nil, topology.CPU: f.Quota.CPU != nil,
				topology.Memory: f.Quota.Memory != nil, topology.Pods: f.Quota.Pods != nil} {
				has[r] = has[r] || given
			}
		}
	}
	return has
}

func requests(j *workloads.Job, r topology.Resource) bool {
	for i := range j.PodSets {
		if j.PodSets[i].Request[r] > 0 {
			return true
		}
	}
	return false
}
