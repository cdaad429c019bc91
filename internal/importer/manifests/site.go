package manifests

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/topology"
)

// Site is what manifests do not say.
type Site struct {
	Base      *file.File // the cluster and the jobs, without queues
	Dir       string     // to which the paths of Base are relative
	Nodes     *Nodes     // those of Base as objects; nil if they come from no dump
	Scheduler string     // the one to simulate if the manifests configure several; may be ""
	Traces    *workload.Traces

	like      *scenario.Scenario // if not nil, it reads the inputs of Base in place of Dir and Traces
	onlyKueue bool               // Base keeps its nodes, its jobs and its policy; see onlykueue.go

	Logged *file.File // the scenario from which Base was made, with its own queues; may be nil

	Releases map[string]string // of the schedulers for which the manifests name none; see CheckReleases

	// SharedNames are those in workload.queues that were stated for several logs, so that this one need not have them.
	SharedNames []string
}

// Change is two versions of the manifests of a site.
type Change struct {
	Before, After *scenario.Scenario // each has one policy
	Review        gate.Review        // without an outcome
	LoggedNames   []string           // the queues or tenants of the log, as workload.queues may name them

	nodes *Nodes
}

// version is a Set with its import.
type version struct {
	*Set
	*kubernetes.Settings

	sampled *kubernetes.Settings // on Nodes.sample
	routes  map[string]string    // as workload.queues
	used    map[string]bool      // the queues that have jobs in the log

	clusterQueues map[string]string // caches clusterQueueOf
}

// pair holds what both versions share. It follows from today's version, under which the logged jobs did run.
type pair struct {
	*Site
	*update
	before, after *version

	pooled  *scenario.Scenario // of Base
	nodes   *Nodes
	cluster file.Cluster

	stated        map[string]bool // see statedResources
	tolerated     []file.Taint    // by every job
	uncounted     []string        // the resources for which jobs need no quota
	logged        []string        // the names to which the log's jobs are submitted
	unmatched     []string        // the names in the log that lead to no queue in either version
	unmatchedJobs int

	namespaces     map[string]string // see namespacesWithoutQueue
	movesEveryTeam bool              // the log is from kube-scheduler and shows no namespaces, so all its jobs go to the only ClusterQueue
}

// Compare lists the changed fields, and makes a scenario of each version. The run times of a log are those under
// the first. An error in a manifest has its file and line.
func (s *Site) Compare(before, after *Set) (*Change, error) {
	p, err := s.newPair(before, after)
	if err != nil {
		return nil, err
	}
	p.stated = statedResources(p.pooled)
	for _, v := range []*version{p.before, p.after} {
		v.Settings, err = p.settingsOf(p.asSimulated(v.Set), p.nodes)
		if err != nil {
			return nil, err
		}
		if installed, isAssumed := p.releaseIn(v.Set, kubeSchedulerProgram); !isAssumed {
			v.Settings.UseKubernetes(installed.String())
		}
		if installed, isAssumed := p.releaseIn(v.Set, volcanoProgram); !isAssumed {
			v.Settings.UseVolcano(installed.String())
		}
	}
	p.keepLoggedCluster()
	if err := p.routeJobs(); err != nil {
		return nil, err
	}
	c := &Change{Review: gate.Review{Before: p.before.side(), After: p.after.side(), Changes: p.changes()}, nodes: p.nodes}
	c.LoggedNames = withAndWithoutNamespace(p.logged)
	c.Review.Outages = p.outages()
	c.Review.Repaired = p.repaired()
	c.Review.Quotas = changedQuotas(before, after)
	c.Review.UnusedRecipients = p.unusedRecipients(c.Review.Quotas)
	if err := p.setScenarios(c); err != nil {
		return nil, err
	}
	otherReleases := lists.Map(p.releaseFacts(p.before).With(p.releaseFacts(p.after)...), notice.Fact.Note)
	c.Review.Findings = notice.Findings(slices.Concat(p.notes(c.Review.Changes), p.nodes.restored, p.releaseNotes(p.after.Scheduler),
		p.untestedGateNotes(), otherReleases))
	return c, p.checkTimeouts(c)
}

func (p *pair) setScenarios(c *Change) error {
	today, next, err := p.files()
	if err != nil {
		return err
	}
	c.Before, err = p.resolve(today)
	if err != nil {
		return err
	}
	c.After, err = p.resolve(next)
	return err
}

// asSimulated returns the objects for the runs of a review. Quotas that the log cannot test are lifted, and a
// ClusterQueue that the change breaks is stopped. Today's queues do admit jobs, since the logged ones ran.
func (p *pair) asSimulated(s *Set) map[objectKey]*object {
	objects := maps.Clone(s.objects)
	for key, o := range s.objects {
		if limitsOf(key, o.body) == nil {
			continue
		}
		body := mappingOf(cloned(o.body))
		p.liftUnstatedQuotas(key, body)
		if key.group == kueueGroup && key.kind == "ClusterQueue" && breaksQueue(p.before.Set, s, key) {
			maps.Copy(mappingOf(body["spec"]), fields{"stopPolicy": "Hold", "namespaceSelector": fields{}})
		}
		objects[key] = &object{file: o.file, line: o.line, body: body}
	}
	return objects
}

func (s *Site) resolve(f *file.File) (*scenario.Scenario, error) {
	if s.like != nil {
		return s.like.WithFile(f)
	}
	return scenario.ResolveSharing(f, s.Dir, s.Traces)
}

func (v *version) side() gate.Side {
	return gate.Side{Path: v.Path, Scheduler: cmp.Or(v.Scheduler, kubernetes.KubeScheduler)}
}

func (s *Site) newPair(before, after *Set) (p *pair, err error) {
	p = &pair{Site: s, nodes: s.Nodes}
	unrouted := *s.Base
	unrouted.Workload.Queues, unrouted.Manifests = nil, ""
	if file.AreOfCluster(unrouted.PriorityClasses) { // the jobs keep the classes that the log names, since each version has its own defaults
		unrouted.PriorityClasses, unrouted.Preemption = nil, nil
	}
	if p.pooled, err = s.resolve(&unrouted); err != nil {
		return nil, err
	}
	if p.nodes == nil {
		p.nodes = generateNodes(s.Base, p.pooled.Config.Cluster, before, after)
	}
	if s.onlyKueue { // no field that it takes depends on the number of nodes
		p.nodes = p.nodes.sample()
	}
	before, after = before.on(p.nodes), after.on(p.nodes)
	p.update = &update{from: before, to: after, differences: differences(before, after), releases: s.Releases, imported: p}
	if p.before, err = p.newVersion(before); err != nil {
		return nil, err
	}
	if p.after, err = p.newVersion(after); err != nil {
		return nil, err
	}
	losesLastQuota := p.before.unlimitedQueue() != ""
	if p.after.Scheduler == "" && (losesLastQuota || after.isBase) {
		p.after.Scheduler = kubernetes.KubeScheduler
	}
	if p.after.Scheduler == "" {
		return nil, fmt.Errorf("%s configures no scheduler: expected the queues or the configuration of %s",
			after.Path, text.Alternatives(kubernetes.SchedulerNames()))
	}
	if err := p.checkScheduler(); err != nil {
		return nil, err
	}
	if p.cluster, err = p.nodes.Cluster(before, after); err != nil {
		return nil, err
	}
	p.cluster.Objects = s.Base.Cluster.Objects
	if p.nodes.areGenerated {
		for i := range p.cluster.Nodes {
			p.cluster.Nodes[i].GPUModel = p.pooled.Config.Cluster.Nodes[i].GPUModel
		}
	}
	p.tolerated, p.uncounted = p.toleratedTaints(), p.findUncounted()
	return p, nil
}

// checkScheduler refuses a choice that would go unused. One version suffices, since a change may replace the scheduler.
func (p *pair) checkScheduler() error {
	if p.Scheduler == "" || kubernetes.Configures(p.from.dump, p.Scheduler) || kubernetes.Configures(p.to.dump, p.Scheduler) {
		return nil
	}
	return fmt.Errorf("--scheduler %s: the manifests do not configure it: add its queues or its configuration, or omit the flag to simulate %s",
		p.Scheduler, p.after.Scheduler)
}

func (p *pair) newVersion(s *Set) (*version, error) {
	written, err := p.importOf(s.dump.Clone(), p.nodes)
	if err != nil {
		return nil, err
	}
	if err := written.Validate(); err != nil {
		return nil, err
	}
	v := &version{Set: s, used: map[string]bool{}}
	if v.Settings, err = p.settingsOf(s.objects, p.nodes); err != nil {
		return nil, err
	}
	v.sampled, err = p.settingsOf(s.objects, p.nodes.sample())
	return v, err
}

func (p *pair) settingsOf(objects map[objectKey]*object, nodes *Nodes) (*kubernetes.Settings, error) {
	d, err := dumpOf(objects)
	if err != nil {
		return nil, err
	}
	return p.importOf(d, nodes)
}

func (p *pair) importOf(d *kube.Dump, nodes *Nodes) (*kubernetes.Settings, error) {
	if len(d.Queues) > 0 { // a version alone would make Kueue the scheduler
		d.KueueVersion = cmp.Or(d.KueueVersion, p.Releases[kueueProgram.key()])
	}
	guessesTimeout := d.Configuration == nil && d.KueueVersion == ""
	settings, err := nodes.importWith(d, p.Scheduler)
	if err != nil {
		return nil, err
	}

	// A guess must not stand against what the other version states: a change that adds a timeout would only seem to shorten one.
	isStatedByOther := kubernetes.StatesPodsReady(p.from.dump) || kubernetes.StatesPodsReady(p.to.dump)
	if guessesTimeout && isStatedByOther {
		settings.File.WaitForPodsReady = nil
	}
	return settings, nil
}

// notes says what was assumed to bring the manifests, the nodes and the log together. changes has one item for
// each difference.
func (p *pair) notes(changes []gate.FieldChange) (notes notice.List) {
	if p.unmatched != nil {
		notes.Add(notice.Doubt("unmatched-queues", "the manifests have no queue for %s of the log (%s), so those never run",
			text.Count(p.unmatchedJobs, "job"), text.Few(p.unmatched, maxListed)).WithRemedy(": ", "--queue NAME=QUEUE assigns them"))
	}
	if unknown := p.flavorsWithoutNodes(); unknown != nil && p.nodes.guessesLabels {
		notes.Add(notice.Doubt(gate.UnknownNodeLabels, "gangplan assumes that no node has the new labels of flavor %s", text.Few(unknown, maxListed)).
			WithRemedy(": ", "give --nodes the output of kubectl get nodes -o json"))
	}
	var unused []string
	for i, d := range p.differences {
		if changes[i].Effect != gate.Unrelated && p.unusedQueue(d) != "" {
			unused = append(unused, p.unusedQueue(d))
		}
	}
	if unused != nil {
		notes.Add(notice.Doubt(gate.UnusedQueue, "the log has no job of %s, so the runs do not show what the change does to its users",
			text.Few(lists.Distinct(unused), maxListed)))
	}
	notes.Add(p.blockedNotes()...)
	notes.Add(p.newQuotaNotes()...)
	notes.Add(p.outsideNotes()...)
	notes.Add(p.nodes.guesses.notes()...)
	if p.tolerated != nil {
		keys := lists.Distinct(lists.Map(p.tolerated, func(t file.Taint) string { return t.Key }))
		notes.Add(notice.Warning("tolerated-taints", "the log has no tolerations, so its jobs tolerate today's taints (%s)", text.Few(keys, maxListed)))
	}
	if slices.ContainsFunc(p.uncounted, func(r string) bool { return p.before.blocksUndeclared(r) || p.after.blocksUndeclared(r) }) {
		notes.Add(notice.Warning("uncounted-resources", "jobs need no quota for %s, which some queue does not cover", text.List(p.uncounted)))
	}
	if p.needsLatencies() {
		notes.Add(notice.Warning("timing-for-timeouts", "pods start with the latencies of the timing kubernetes, since waitForPodsReady changes"))
	}
	return notes
}

// flavorsWithoutNodes names the flavors whose labels are new, and are those of no node.
func (p *pair) flavorsWithoutNodes() (names []string) {
	for _, f := range p.after.File.Flavors {
		flavor := topology.Flavor{Labels: f.NodeLabels}
		hasLabels := func(labels map[string]string) bool { return flavor.Has(&topology.Node{Labels: labels}) }
		isKnown := slices.ContainsFunc(p.before.File.Flavors, func(old file.Flavor) bool { return hasLabels(old.NodeLabels) })
		if !isKnown && !slices.ContainsFunc(p.cluster.Nodes, func(n file.Node) bool { return hasLabels(n.Labels) }) {
			names = append(names, f.Name)
		}
	}
	return names
}
