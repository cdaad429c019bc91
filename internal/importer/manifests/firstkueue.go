package manifests

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file has the side before the first manifests of a scheduler, and what the replay of a move to Kueue cannot show.

// Empty returns the version of a path that has no objects.
func Empty(path string) *Set {
	return &Set{Path: path, dump: &kube.Dump{}, objects: map[objectKey]*object{}, isBase: true}
}

// AsBase marks the version before a change, which stands for kube-scheduler if it configures no scheduler.
func (s *Set) AsBase() { s.isBase = true }

// ConfiguresScheduler reports whether a version has the queues or the configuration of some scheduler.
func (s *Set) ConfiguresScheduler() bool { return kubernetes.ConfiguresScheduler(s.dump) }

// RanKubeScheduler reports whether the log is known to come from kube-scheduler alone.
func (s *Site) RanKubeScheduler() bool {
	policy := s.loggedPolicy()
	return policy != nil && file.PolicyName(policy.Name) == "per-pod"
}

func (s *Site) loggedPolicy() *file.Policy {
	return file.Or(s.Base.Workload.Logged, file.Logged{}).Policy
}

// startsFromLog reports whether the side before the change is the kube-scheduler that ran the log, since no manifest describes it.
func (p *pair) startsFromLog() bool { return p.before.Scheduler == "" && p.RanKubeScheduler() }

// keepLoggedCluster gives the side before the change the ResourceQuotas and the settings of kube-scheduler that the log ran under.
// Kueue leaves the choice of nodes to that kube-scheduler, so its side gets those settings too.
func (p *pair) keepLoggedCluster() {
	if !p.startsFromLog() {
		return
	}
	if p.Logged != nil && p.Logged.ResourceQuotas != nil {
		p.before.File.Queues, p.before.File.ResourceQuotas = p.Logged.Queues, p.Logged.ResourceQuotas
	}

	params := maps.Clone(p.loggedPolicy().Params)
	delete(params, "ties") // the scenario has it for both sides
	today := &p.before.File.Policies[0]
	today.Params = lists.Merged(today.Params, params)
	if p.after.Scheduler != kubernetes.Kueue || p.after.dump.Scheduler != nil {
		return
	}
	next := &p.after.File.Policies[0]
	next.Params = lists.Merged(params, next.Params)
	if params["preemption"] == "off" {
		delete(next.Params, "podPreemption")
	}
	delete(next.Params, "preemption")
}

// blocksUndeclared reports whether a version admits no job that requests a resource which its queue does not cover.
func (v *version) blocksUndeclared(resource string) bool {
	r := file.Or(v.File.Resources, file.Resources{})
	isExcluded := slices.ContainsFunc(r.ExcludeResourcePrefixes, func(prefix string) bool { return strings.HasPrefix(resource, prefix) })
	return v.Scheduler == kubernetes.Kueue && r.QuotaCheckStrategy == file.BlockUndeclared && !isExcluded
}

// findUncounted returns the resources for which jobs need no quota. A request that the log states needs one, unless the jobs run
// today under a Kueue that would have refused that request.
func (p *pair) findUncounted() []string {
	v := p.before
	if v.Scheduler != kubernetes.Kueue {
		v = p.after
	}
	stated := statedResources(p.pooled)
	isUntried := p.RanKubeScheduler() && len(p.differences) == 0
	return lists.Filter(uncountedResources(v.File), func(resource string) bool {
		return !stated[resource] || p.before.blocksUndeclared(resource) && !isUntried
	})
}

// blockedNotes names the requests for which the change makes Kueue refuse jobs, since the replay says only that those jobs do not fit.
func (p *pair) blockedNotes() notice.List {
	blocked := lists.Filter(uncountedResources(p.after.File), func(r string) bool { return !slices.Contains(p.uncounted, r) && p.after.blocksUndeclared(r) })
	if len(blocked) == 0 {
		return nil
	}
	note := notice.Doubt("uncovered-requests", "a ClusterQueue does not cover %s, so Kueue admits no job there that requests %[1]s", text.Alternatives(blocked))
	return notice.List{note.WithRemedy(". ", "Give it such a quota, or set resources.quotaCheckStrategy to IgnoreUndeclared")}
}

// MaxUnmanagedPercent is the most GPU time that jobs may have which the replay sends through Kueue, although Kueue would not manage them.
const MaxUnmanagedPercent = 10

// unseenHarms returns what a Kueue may do to the jobs without the replay showing it.
func (p *pair) unseenHarms() (changes []gate.FieldChange) {
	queue := lists.Find(p.after.keys(), func(k *objectKey) bool { return k.kind == "ClusterQueue" })
	if p.after.Scheduler != kubernetes.Kueue || queue == nil || len(p.differences) == 0 {
		return nil
	}
	at := p.after.objects[*queue]
	add := func(object, format string, args ...any) {
		changes = append(changes, gate.FieldChange{Object: object, After: new(""), Effect: gate.NotModelled,
			Reason: fmt.Sprintf(format, args...), File: at.file, Line: at.line})
	}

	blocked := lists.Filter(uncountedResources(p.after.File), func(r string) bool {
		return slices.Contains(p.uncounted, r) && p.after.blocksUndeclared(r) && !p.before.blocksUndeclared(r)
	})
	if len(blocked) > 0 && (p.startsFromLog() || p.before.Scheduler == kubernetes.Kueue) {
		add("Kueue's check of quotas", "a ClusterQueue does not cover %s, so Kueue would never admit a job that requests it, and the log shows no requests; "+
			"cover it, or set resources.quotaCheckStrategy to IgnoreUndeclared", text.Alternatives(blocked))
	}

	for _, namespace := range p.limitsBesideKueue() {
		add("Kueue beside the ResourceQuota of "+namespace, "the replay lacks that limit, and Kueue could admit jobs whose pods it refuses; "+
			"give the namespace a ClusterQueue with the same limit, which cannot borrow")
	}

	var percent int
	var kinds []string
	for _, k := range p.newlyUnmanagedKinds() {
		if !needsIntegration(k) || p.after.dump.Configuration == nil {
			percent, kinds = percent+k.Percent, append(kinds, k.Kind)
		}
	}
	if percent > MaxUnmanagedPercent {
		add("Kueue beside jobs of the kind "+text.Few(kinds, maxListed), "the manifests give Kueue no integration for those jobs, which have %d%% of the GPU time", percent)
	}
	return changes
}

// limitsBesideKueue returns the namespaces with jobs that keep a ResourceQuota on GPUs, and get no ClusterQueue that is as strict.
func (p *pair) limitsBesideKueue() (namespaces []string) {
	if p.before.unlimitedQueue() == "" {
		return nil
	}
	for _, name := range p.logged {
		limit := lists.Find(p.before.File.Queues, func(q *file.Queue) bool { return q.Name == p.before.routes[name] && !q.Unlimited })
		if limit == nil {
			continue
		}
		isItsQuota := func(k objectKey) bool { return k.kind == "ResourceQuota" && namespaceOf(k) == limit.Name }
		if p.after.statesNewQuota(limit.Name) {
			continue
		}
		stays := p.startsFromLog() || slices.ContainsFunc(p.after.keys(), isItsQuota)
		queue := lists.Find(p.after.File.Queues, func(q *file.Queue) bool { return q.Name == p.after.clusterQueueOf(p.after.routes[name]) })
		if stays && (queue == nil || mayBorrowGPUs(queue) || nominalGPUs(queue) > nominalGPUs(limit)) {
			namespaces = lists.AppendNew(namespaces, limit.Name)
		}
	}
	return namespaces
}

// NewQuotaAnnotation on the LocalQueue default of a namespace says that the namespace's ResourceQuota on GPUs changes with the move
// to Kueue. Its value is the new limit, or "none".
const NewQuotaAnnotation = "gangplan.io/new-gpu-resourcequota"

func (v *version) statesNewQuota(namespace string) bool {
	o := v.objects[objectKey{kueueGroup, "LocalQueue", namespace, file.DefaultQueue}]
	return o != nil && textAt(o.body, "metadata", "annotations", NewQuotaAnnotation) != ""
}

// newQuotaNotes names the namespaces whose ResourceQuotas the side after the change lacks only because the manifests say so.
func (p *pair) newQuotaNotes() notice.List {
	var namespaces []string
	for _, q := range p.before.File.Queues {
		if p.before.unlimitedQueue() != "" && p.after.statesNewQuota(q.Name) {
			namespaces = append(namespaces, q.Name)
		}
	}
	if namespaces == nil {
		return nil
	}
	return notice.List{notice.Doubt("new-resourcequotas", "the replay assumes that you raise or remove the ResourceQuotas of %s before those namespaces move to Kueue",
		text.Few(namespaces, maxListed))}
}

func mayBorrowGPUs(q *file.Queue) bool {
	mayBorrow := func(f file.FlavorQuota) bool {
		return file.Or(f.Quota, file.Quota{}).GPU != nil && file.Or(file.Or(f.BorrowingLimit, file.Quota{}).GPU, 1) > 0
	}
	return q.Cohort != "" && slices.ContainsFunc(q.ResourceGroups, func(g file.ResourceGroup) bool { return slices.ContainsFunc(g.Flavors, mayBorrow) })
}

func nominalGPUs(q *file.Queue) file.Milli {
	gpusOf := func(quota *file.Quota) file.Milli { return file.Or(file.Or(quota, file.Quota{}).GPU, 0) }
	total := gpusOf(q.Quota)
	for _, g := range q.ResourceGroups {
		for _, f := range g.Flavors {
			total += gpusOf(f.Quota)
		}
	}
	return total
}
