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
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim/quota"
)

// routeJobs finds the queue of the log's jobs in each version. A job keeps the queue to which it is submitted today,
// so it waits for ever if the change removes or renames that queue.
func (p *pair) routeJobs() error {
	p.before.routes, p.after.routes = map[string]string{}, map[string]string{}
	if w := &p.Base.Workload; w.Trace == nil || w.Jobs != nil { // listed jobs name the scenario's queues
		p.before.routes, p.after.routes = w.Queues, w.Queues
		return nil
	}
	jobs := map[string]int{} // by workload.SubmittedTo
	for j := range p.pooled.Config.NumJobs() {
		jobs[workload.SubmittedTo(p.pooled.Config.Template(j))]++
	}
	names := slices.Sorted(maps.Keys(jobs))
	p.logged, p.namespaces = names, p.namespacesWithoutQueue()
	if err := p.checkStated(names); err != nil {
		return err
	}
	for _, name := range names {
		today, next := p.queuesOf(name, names)
		today, next = p.withDefaulting(p.before, name, today), p.withDefaulting(p.after, name, next)
		isGuessed := p.namespaces[name] == "" && p.after.find(name) == "" && p.statedQueue(name) == "" && next != ""
		p.movesEveryTeam = p.movesEveryTeam || isGuessed && p.RanKubeScheduler() && p.after.Scheduler == kubernetes.Kueue
		losesQueue := today != "" && p.before.Scheduler == p.after.Scheduler && p.before.unlimitedQueue() == "" && !p.after.createsQueues()
		if p.before.File.Queues != nil {
			p.before.routes[name] = cmp.Or(today, gate.NoQueue)
		}
		if p.after.File.Queues != nil || losesQueue {
			p.after.routes[name] = cmp.Or(next, gate.NoQueue)
		}
		p.before.used[p.before.clusterQueueOf(today)] = true
		p.after.used[p.after.clusterQueueOf(next)] = true
		hasQueues := len(p.before.File.Queues)+len(p.after.File.Queues) > 0
		if hasQueues && today == "" && next == "" {
			p.unmatched = append(p.unmatched, cmp.Or(name, "no name"))
			p.unmatchedJobs += jobs[name]
		}
	}
	if len(p.unmatched) == len(names) {
		queues := lists.Map(file.FirstNonNil(p.before.File.Queues, p.after.File.Queues), func(q file.Queue) string { return q.Name })
		return fmt.Errorf("no job of the log is in a queue of the manifests (%s); the log has %s: name the column with --columns queue=COLUMN, "+
			"or pair the names with --queue NAME=QUEUE or workload.queues", text.Few(queues, maxListed), text.Few(p.unmatched, maxListed))
	}
	return nil
}

// idleQuotaFacts names the namespaces with a ResourceQuota if none of them has a job. The log may have other names for them.
func (p *pair) idleQuotaFacts(v *version) notice.Facts {
	if v.unlimitedQueue() == "" || p.logged == nil {
		return nil
	}
	var namespaces []string
	for _, q := range v.File.Queues {
		if q.Unlimited {
			continue
		}
		if v.used[q.Name] {
			return nil
		}
		namespaces = append(namespaces, q.Name)
	}
	return notice.Facts{{Code: notice.FactIdleQuotas, Value: text.Few(namespaces, maxListed)}}
}

// queuesOf returns the queue of one of all the names of a log in each version, or "".
func (p *pair) queuesOf(name string, all []string) (today, next string) {
	stated := p.statedQueue(name)
	today = cmp.Or(p.before.find(name), p.before.find(stated))
	if today == "" {
		today = cmp.Or(p.before.createQueue(name), p.before.fallback(name, all))
	}
	isResubmitted := today == "" || p.before.Scheduler != p.after.Scheduler
	switch {
	case p.after.find(stated) != "":
		return today, p.after.find(stated)
	case (isResubmitted || p.before.find(name) == "") && p.after.find(name) != "":
		return today, p.after.find(name)
	case p.after.clusterQueueOf(today) != "" && today != p.before.unlimitedQueue():
		return today, today
	case isResubmitted && p.after.find(today) != "":
		return today, p.after.find(today)
	case isResubmitted:
		return today, cmp.Or(p.after.createQueue(name), p.after.fallback(name, all))
	}
	return today, p.after.createQueue(name)
}

// statedQueue returns the queue that the user gives a name of the log, or "".
func (p *pair) statedQueue(name string) string {
	return cmp.Or(p.Base.Workload.Queues[name], p.Base.Workload.Queues[workload.WithoutNamespace(name)], p.Base.Workload.Queues[file.AllOtherNames])
}

// withDefaulting returns the queue that Kueue itself gives the jobs of a name, if those are known to name none. Otherwise it
// returns likeliest.
func (p *pair) withDefaulting(v *version, name, likeliest string) string {
	stated := p.statedQueue(name)
	if v.Scheduler != kubernetes.Kueue || p.namespaces[name] == "" || stated != "" && v.find(stated) != "" {
		return likeliest
	}
	return v.defaultQueueOf(p.namespaces[name])
}

const maxListed = 4

func withAndWithoutNamespace(names []string) []string {
	return lists.Distinct(slices.Concat(names, lists.Map(names, workload.WithoutNamespace)))
}

// checkStated rejects a mistyped entry of workload.queues, which would have no effect.
func (p *pair) checkStated(names []string) error {
	names = withAndWithoutNamespace(names)
	for _, name := range slices.Sorted(maps.Keys(p.Base.Workload.Queues)) {
		queue := p.Base.Workload.Queues[name]
		if name != file.AllOtherNames && !slices.Contains(names, name) && !slices.Contains(p.SharedNames, name) {
			return fmt.Errorf("%s=%s: no job of the log has the queue or tenant %q%s", name, queue, name, text.Hint(name, names))
		}
		if p.before.find(queue) == "" && p.after.find(queue) == "" {
			return fmt.Errorf("%s=%s: the manifests have no queue %q", name, queue, queue)
		}
	}
	return nil
}

// clusterQueueOf returns the queue that has a name, or to which a LocalQueue of that name leads, or "".
func (v *version) clusterQueueOf(name string) string {
	if v.clusterQueues == nil {
		v.clusterQueues = map[string]string{}
		for _, q := range v.File.Queues {
			v.clusterQueues[q.Name] = q.Name
		}
		for _, l := range v.File.LocalQueues {
			v.clusterQueues[l.Name] = l.ClusterQueue
		}
	}
	return v.clusterQueues[name]
}

// find returns the LocalQueue or queue that a name in a log most likely means, or "".
func (v *version) find(submitted string) string {
	queues := lists.Map(v.File.Queues, func(q file.Queue) string { return q.Name })
	locals := lists.Map(v.File.LocalQueues, func(l file.LocalQueue) quota.LocalQueue {
		return quota.LocalQueue{Name: l.Name, ClusterQueue: l.ClusterQueue}
	})
	return workload.FindQueue(submitted, queues, locals)
}

// fallback returns the queue of a name that matches none, or "". That is the only queue if no name of the log
// matches, and Volcano's or YuniKorn's default queue for a job without any name.
func (v *version) fallback(name string, all []string) string {
	isFound := func(name string) bool { return v.find(name) != "" }
	switch {
	case len(v.File.Queues) == 1 && !slices.ContainsFunc(all, isFound):
		return v.find(v.File.Queues[0].Name)
	case name == "" && v.Scheduler != kubernetes.Kueue && len(all) > 1:
		return cmp.Or(v.find(file.DefaultQueue), v.createQueue(file.DefaultQueue))
	}
	return ""
}

// bypasses reports whether jobs go straight to the ClusterQueue of one of today's LocalQueues.
func (p *pair) bypasses(localQueue string) bool {
	return p.before.Scheduler == p.after.Scheduler && p.before.routesTo(p.before.clusterQueueOf(localQueue))
}

func (v *version) routesTo(queue string) bool {
	return slices.Contains(slices.Collect(maps.Values(v.routes)), queue)
}

// unusedQueue returns today's queue in which a difference lies if no job of the log uses it, or else "".
func (p *pair) unusedQueue(d difference) string {
	name := strings.TrimPrefix(d.key.namespace+"/"+d.key.name, "/")
	if !strings.HasSuffix(d.key.kind, "Queue") {
		name = ""
	}
	if d.key.kind == "Namespace" && slices.Contains(p.before.File.Facts, notice.Fact{Code: notice.FactNamespaceQuota, Value: d.key.name}) {
		name = d.key.name
	}
	if d.key.kind == "ResourceQuota" {
		return p.unusedNamespace(namespaceOf(d.key))
	}
	for i, step := range d.path {
		if item, isItem := step.(itemName); isItem && d.path[i-1] == "queues" {
			name = strings.TrimPrefix(strings.TrimPrefix(name+"."+string(item), "."), "root.")
		}
	}
	queue := p.before.clusterQueueOf(strings.ToLower(name))
	if p.before.used[queue] {
		return ""
	}
	return queue
}

// unusedNamespace is unusedQueue for a ResourceQuota. A new one counts too, since its namespace had no limit before.
func (p *pair) unusedNamespace(namespace string) string {
	for _, v := range []*version{p.before, p.after} {
		isSimulated := v.unlimitedQueue() != "" && v.clusterQueueOf(namespace) != ""
		if isSimulated && !v.used[namespace] {
			return namespace
		}
	}
	return ""
}

// unlimitedQueue returns the queue of the namespaces without a ResourceQuota, or "" if the queues are those of a scheduler.
func (v *version) unlimitedQueue() string {
	if v.File.ResourceQuotas == nil {
		return ""
	}
	return lists.Find(v.File.Queues, func(q *file.Queue) bool { return q.Unlimited }).Name
}

// createQueue adds a queue without limits if the scheduler would, and returns its name or "". Volcano creates its
// default queue, and YuniKorn those of its placement rules. A namespace needs no ResourceQuota.
func (v *version) createQueue(submitted string) string {
	if v.unlimitedQueue() != "" {
		namespace, _, _ := strings.Cut(submitted, "/")
		return cmp.Or(v.find(namespace), v.unlimitedQueue())
	}
	name := strings.ToLower(workload.WithoutNamespace(strings.TrimSuffix(submitted, "/")))
	byYuniKorn := name != "" && v.createsQueues()
	byVolcano := v.Scheduler == "volcano" && name == file.DefaultQueue
	if v.File.Queues == nil || !byYuniKorn && !byVolcano {
		return ""
	}
	if v.clusterQueueOf(name) == "" {
		v.clusterQueues[name] = name
		v.File.Queues = append(v.File.Queues, file.Queue{Name: name, Cohort: v.File.Queues[0].Cohort, Quota: &file.Quota{GPU: new(file.Milli)}})
	}
	return name
}

// createsQueues reports whether a placement rule of YuniKorn creates the queues that the configuration lacks.
func (v *version) createsQueues() bool {
	if v.Scheduler != "yunikorn" {
		return false
	}
	hasConfiguration := false
	for _, o := range v.objects {
		for _, partition := range partitionsOf(o.body) {
			hasConfiguration = true
			if slices.ContainsFunc(listAt(partition, "placementrules"), func(rule any) bool { return valueAt(rule, "create") == true }) {
				return true
			}
		}
	}
	return !hasConfiguration // the built-in one has such a rule
}

// addNoQueue gives a scenario the queue in which jobs without one wait.
func addNoQueue(f *file.File) {
	q := file.Queue{Name: gate.NoQueue, StopPolicy: "Hold", Quota: &file.Quota{GPU: new(file.Milli), Pods: new(int64(1))}}
	if len(f.Flavors) > 0 {
		q.ResourceGroups = []file.ResourceGroup{{Flavors: []file.FlavorQuota{{Name: f.Flavors[0].Name, Quota: q.Quota}}}}
		q.Quota = nil
	}
	f.Queues = append(slices.Clip(f.Queues), q)
}
