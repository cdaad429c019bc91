package manifests

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
)

// This file says which jobs Kueue manages. A job that names no queue gets the LocalQueue default of its namespace. Without
// that LocalQueue, or without the integration for its kind, the job goes straight to kube-scheduler.

// namespacesWithoutQueue returns the namespace of each name of the log whose jobs are known to name no queue. A log without a
// column for the queue does not show that, unless it is from a cluster that had no queues.
func (p *pair) namespacesWithoutQueue() map[string]string {
	isHistory := p.Base.Cluster.Imported && p.Base.Workload.Trace.IsHistory()
	if !isHistory && !p.RanKubeScheduler() {
		return nil
	}

	namespaces, teams := map[string]string{}, map[string]string{}
	var named []string
	for j := range p.pooled.Config.DistinctTemplates() {
		switch name := workload.SubmittedTo(j); {
		case j.RecordedQueue != "" || podsets.LabelledQueue(j) != "":
			named = append(named, name)
		case j.Namespace != "":
			namespaces[name] = j.Namespace
		default:
			teams[name] = strings.ToLower(name)
		}
	}

	// A log without namespaces has them as its teams, if the manifests give some team a LocalQueue default.
	for _, team := range teams {
		key := objectKey{kueueGroup, "LocalQueue", team, file.DefaultQueue}
		if p.before.objects[key] != nil || p.after.objects[key] != nil {
			maps.Copy(namespaces, teams)
			break
		}
	}
	maps.DeleteFunc(namespaces, func(name, namespace string) bool {
		return slices.Contains(named, name) || p.RanKubeScheduler() && p.namesQueueToday(namespace)
	})
	return namespaces
}

// namesQueueToday reports whether the jobs of a namespace must have begun to name a queue since a move to Kueue. Today's manifests
// then have only other LocalQueues than default for it, or the LocalQueues are kept elsewhere.
func (p *pair) namesQueueToday(namespace string) bool {
	if p.before.Scheduler != kubernetes.Kueue {
		return false
	}
	keepsThemElsewhere := len(p.before.dump.LocalQueues)+len(p.after.dump.LocalQueues) == 0
	return keepsThemElsewhere || p.before.hasLocalQueueIn(namespace) && p.before.defaultQueueOf(namespace) == workload.OutsideKueue
}

func (v *version) hasLocalQueueIn(namespace string) bool {
	return slices.ContainsFunc(v.File.LocalQueues, func(l file.LocalQueue) bool { return strings.HasPrefix(l.Name, namespace+"/") })
}

// defaultQueueOf returns where a Kueue sends the jobs of a namespace that name no queue. It returns "" if they wait for ever.
func (v *version) defaultQueueOf(namespace string) string {
	if local := namespace + "/" + file.DefaultQueue; v.clusterQueueOf(local) != "" {
		return local
	}

	c := v.dump.Configuration
	lacksClusterQueue := v.objects[objectKey{kueueGroup, "LocalQueue", namespace, file.DefaultQueue}] != nil
	if v.selects(namespace) && (lacksClusterQueue || c != nil && c.T.ManagesJobsWithoutQueue) {
		return ""
	}
	return workload.OutsideKueue
}

// selects reports whether the Kueue of a version manages the jobs of a namespace.
func (v *version) selects(namespace string) bool {
	c := v.dump.Configuration
	if c == nil || c.T.ManagedNamespaces == nil {
		return true
	}
	isSelected, _ := v.dump.SelectsNamespace(c.T.ManagedNamespaces, namespace)
	return isSelected
}

const namespacesOutside notice.Code = "namespaces-outside-kueue"

// outsideNotes names the namespaces whose jobs stay outside Kueue after the change, and the kinds that Kueue may not manage.
func (p *pair) outsideNotes() (notes notice.List) {
	var outside, unselected []string
	for _, name := range p.logged {
		switch namespace := p.namespaces[name]; {
		case p.after.routes[name] != workload.OutsideKueue:
		case p.after.selects(namespace):
			outside = lists.AppendNew(outside, namespace)
		default:
			unselected = lists.AppendNew(unselected, namespace)
		}
	}
	if unselected != nil {
		code := namespacesOutside
		if !p.after.hasJobs() {
			code = gate.UnusedQueue
		}
		notes.Add(notice.Doubt(code, "the jobs of %s stay outside Kueue, because the Configuration's managedJobsNamespaceSelector does not select them",
			text.Few(unselected, maxListed)))
	}
	switch names := text.Few(outside, maxListed); {
	case outside == nil:
	case !p.after.hasJobs(), slices.ContainsFunc(outside, p.after.hasLocalQueueIn):
		notes.Add(notice.Doubt(gate.UnusedQueue, "the jobs of %s name no queue and get no LocalQueue default, so they stay outside Kueue and test none of its queues", names).
			WithRemedy(". ", "If they will name a queue, state it with --queue NAME=QUEUE"))
	default:
		notes.Add(notice.Doubt(namespacesOutside, "the jobs of %s stay outside Kueue, because they name no queue and get no LocalQueue default", names))
	}
	if p.movesEveryTeam {
		notes.Add(notice.Doubt("every-team-moves", "the log shows no namespaces, so gangplan sends the jobs of every team through Kueue"))
	}

	kinds := p.unmanagedKinds(p.after)
	if len(kinds) > 0 && p.missingIntegrations() == nil {
		notes.Add(notice.Doubt("unmanaged-kinds", "the manifests give Kueue no integration for jobs of the kind %s, but the replay sends those jobs through Kueue too",
			text.Few(lists.Map(kinds, func(k file.SeenJobKind) string { return k.Kind }), maxListed)))
	}
	return notes
}

// unselectsUnknownJobs reports whether the change takes a namespace from Kueue whose LocalQueue the replay passes by.
func (p *pair) unselectsUnknownJobs() bool {
	return slices.ContainsFunc(p.before.File.LocalQueues, func(l file.LocalQueue) bool {
		return p.after.clusterQueueOf(l.Name) == "" && p.bypasses(l.Name)
	})
}

// hasJobs reports whether some job of the log goes to a queue of the version.
func (v *version) hasJobs() bool {
	return slices.ContainsFunc(v.File.Queues, func(q file.Queue) bool { return v.used[q.Name] })
}

// movedBy returns the namespaces whose jobs go through the Kueue of a version.
func (p *pair) movedBy(v *version) map[string]bool {
	moved := map[string]bool{}
	for _, name := range p.logged {
		namespace, _, _ := strings.Cut(name, "/")
		if v.Scheduler == kubernetes.Kueue && v.clusterQueueOf(v.routes[name]) != "" {
			moved[namespace] = true
		}
	}
	return moved
}

// unmanagedKinds returns the kinds of job for which a version has no integration, with only those namespaces whose jobs it moves to Kueue.
func (p *pair) unmanagedKinds(v *version) (kinds []file.SeenJobKind) {
	frameworks := []string{kube.JobIntegration}
	if c := v.dump.Configuration; c != nil {
		frameworks = c.T.Frameworks()
	}
	moved := p.movedBy(v)
	for _, k := range file.Or(cmp.Or(p.Logged, p.Base).Seen, file.Seen{}).JobKinds {
		k.Namespaces = lists.Filter(k.Namespaces, func(namespace string) bool { return moved[namespace] })
		if len(k.Namespaces) > 0 && !slices.Contains(frameworks, k.Integration) {
			kinds = append(kinds, k)
		}
	}
	return kinds
}

// newlyUnmanagedKinds returns the part of unmanagedKinds that is the change's doing.
func (p *pair) newlyUnmanagedKinds() []file.SeenJobKind {
	earlier := p.unmanagedKinds(p.before)
	return lists.Filter(p.unmanagedKinds(p.after), func(k file.SeenJobKind) bool {
		return !slices.ContainsFunc(earlier, func(old file.SeenJobKind) bool { return old.Kind == k.Kind && len(old.Namespaces) >= len(k.Namespaces) })
	})
}

// needsIntegration reports whether a Configuration is wrong without the integration for a kind. A site may well leave out those
// for bare pods and services, which would make Kueue hold every pod of a namespace.
func needsIntegration(k file.SeenJobKind) bool { return kube.AdmitsWhole(k.Integration) }

// missingIntegrations finds a Configuration that lacks the integration for a kind of the logged jobs.
func (u *update) missingIntegrations() (all []outage) {
	isOfKueue := func(v any) bool { return strings.HasPrefix(textAt(v, "apiVersion"), kueueConfigGroup+"/") }
	key := lists.Find(u.to.keys(), func(k *objectKey) bool {
		return slices.ContainsFunc(objectAndEntries(u.to.objects[*k].body), isOfKueue)
	})
	if u.imported == nil || key == nil {
		return nil
	}
	for _, k := range lists.Filter(u.imported.newlyUnmanagedKinds(), needsIntegration) {
		all = append(all, outage{key: *key, reason: fmt.Sprintf("lacks %s under integrations.frameworks, so Kueue would not manage the %ss of %s",
			k.Integration, k.Kind, text.Few(k.Namespaces, maxListed))})
	}
	return all
}
