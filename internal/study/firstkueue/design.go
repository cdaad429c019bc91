package firstkueue

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Options are the further changes that a first Kueue can have.
type Options struct {
	Borrows  bool             // the namespaces lose their limits on GPUs
	Locality bool             // each gang prefers one domain of the lowest level
	Raised   map[string]int64 // the milli-GPU by which the limit of a namespace rises
}

// A Design has all that the files say about one site.
type Design struct {
	Options

	// IsOfDump is false for a log alone, which shows no namespaces and no kinds. Its files reach only the trial's namespace.
	IsOfDump bool

	Shared     string      // the ClusterQueue of the namespaces without limits
	Trial      string      // the namespace for a first try
	Namespaces []Namespace // in the order in which they move to Kueue

	GPU          string             // the resource
	Integrations []string           // sorted
	Kinds        []file.SeenJobKind // that Kueue will manage
	Unmanaged    []file.SeenJobKind
	Timeout      time.Duration // of waitForPodsReady
	Preempts     bool

	Levels     []Level      // above the host, the highest first
	Unlabelled []NodeLabels // the nodes that lack the labels of some levels

	seen   file.SeenBeforeKueue
	routes map[string]string // for workload.queues
}

// A Namespace has GPU jobs that Kueue will manage.
type Namespace struct {
	Name   string
	Limits map[string]string // the quantities of its own ClusterQueue, by resource; empty if it uses the shared queue

	Changes   []QuotaChange             // that its ResourceQuotas need before it moves
	Uncovered []file.SeenNamespaceLimit // limits that no ClusterQueue can state
}

// A QuotaChange gives a ResourceQuota another limit.
type QuotaChange struct {
	Name, Key string
	From, To  string // To is "" if the limit goes
}

// A Level is one of the Topology.
type Level struct {
	Name, Label string
	IsMadeUp    bool // the input does not show which label the nodes have for it
}

// NodeLabels are the labels that a node has to get.
type NodeLabels struct {
	Node   string
	Labels map[string]string
}

// HasFiles reports whether a scenario shows enough for the files. It does not if it has queues other than the ResourceQuotas of
// a dump, because nothing then shows to which namespaces those limits belong.
func HasFiles(s *scenario.Scenario) bool {
	f := s.Parsed()
	if f.Queues == nil {
		return !f.DescribesSlurm()
	}
	seen := seenIn(f)
	isOfNamespace := func(q file.Queue) bool {
		isSeen := slices.ContainsFunc(file.Or(seen.BeforeKueue, file.SeenBeforeKueue{}).Limits, func(l file.SeenNamespaceLimit) bool {
			return l.Namespace == q.Name && l.Resource == gpuOf(s)
		})
		return q.Unlimited || isSeen && q.Earlier == nil && file.Or(q.Quota, file.Quota{}).GPU != nil
	}
	return seen.JobKinds != nil && file.Or(f.ResourceQuotas, false) && len(lists.Filter(f.Queues, isOfNamespace)) == len(f.Queues)
}

func seenIn(f *file.File) file.Seen {
	if !f.Cluster.Imported {
		return file.Seen{}
	}
	return file.Or(f.Seen, file.Seen{})
}

func gpuOf(s *scenario.Scenario) string { return cmp.Or(s.GPUResource, topology.GPU.String()) }

// Of returns the design for a scenario whose only policy is kube-scheduler.
func Of(s *scenario.Scenario, o Options) *Design {
	seen := seenIn(s.Parsed())
	d := &Design{Options: o, IsOfDump: seen.JobKinds != nil, GPU: gpuOf(s), Integrations: []string{kube.JobIntegration}, Timeout: timeoutOf(s),
		Preempts: prioritiesOf(s).preempts(), seen: file.Or(seen.BeforeKueue, file.SeenBeforeKueue{})}

	// 1. Kueue manages the kinds that it can admit whole, in the namespaces that have GPU jobs of those kinds.
	var names []string
	for _, k := range seen.JobKinds {
		if !kube.AdmitsWhole(k.Integration) {
			d.Unmanaged = append(d.Unmanaged, k)
			continue
		}
		d.Kinds = append(d.Kinds, k)
		d.Integrations = lists.AppendNew(d.Integrations, k.Integration)
		names = append(names, k.Namespaces...)
	}
	slices.Sort(d.Integrations)

	// 2. A log beside the dump may have further namespaces, whose jobs had left the cluster by the time of the dump.
	gangs := d.readJobs(s, names)
	isUnmanaged := func(name string) bool {
		return !slices.Contains(names, name) && slices.ContainsFunc(d.Unmanaged, func(k file.SeenJobKind) bool { return slices.Contains(k.Namespaces, name) })
	}
	names = lists.Filter(lists.Distinct(slices.Concat(names, slices.Collect(maps.Keys(gangs)))), func(name string) bool {
		return name != "kube-system" && name != "kueue-system" && !isUnmanaged(name) // Kueue does not start if it manages the first two
	})

	// 3. Pods outside Kueue take each free node before a gang in Kueue fits, so the largest gangs move last.
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(gangs[a], gangs[b]), cmp.Compare(a, b)) })
	for _, name := range names {
		d.Namespaces = append(d.Namespaces, d.namespace(s.Parsed(), name))
	}
	d.Shared, d.Trial = unused("shared", names), unused("kueue-trial", names)

	// 4. A level whose label some node lacks would take that node from Kueue, so the Topology has levels only if jobs ask for them.
	if o.Locality || asksForLevel(s) {
		d.addLevels(s)
	}
	return d
}

func unused(name string, taken []string) string {
	for slices.Contains(taken, name) {
		name += "-2"
	}
	return name
}

// timeoutOf returns twice the slowest start-up, so that Kueue evicts no job that is only pulling its image.
func timeoutOf(s *scenario.Scenario) time.Duration {
	timeout := 30 * time.Minute
	for i := range s.Config.NumJobs() {
		if s.Config.Template(i).Startup > 0 { // a template has only the sign
			timeout = max(timeout, (2*time.Duration(s.Config.Job(i).Startup) + time.Minute - 1).Truncate(time.Minute))
		}
	}
	return timeout
}

// readJobs finds the routes that the jobs need in the replay. For each namespace with GPU jobs, it returns the mean number of
// pods of a job, weighted by GPU time. ofDump has the namespaces of the dump's own jobs.
func (d *Design) readJobs(s *scenario.Scenario, ofDump []string) (gangs map[string]float64) {
	d.routes = map[string]string{}
	if !d.IsOfDump {
		return nil
	}

	teamsAreNamespaces := false
	for j := range s.Config.DistinctTemplates() {
		teamsAreNamespaces = teamsAreNamespaces || slices.Contains(ofDump, strings.ToLower(j.Tenant))
	}
	namespaceOf := func(j *workloads.Job) string {
		if j.Namespace == "" && teamsAreNamespaces && kube.IsNamespaceName(strings.ToLower(j.Tenant)) {
			return strings.ToLower(j.Tenant)
		}
		return j.Namespace
	}

	gangs = map[string]float64{}
	work := map[string]float64{}
	for i := range s.Config.NumJobs() {
		j := s.Config.Template(i)
		name := namespaceOf(j)
		if name == "" {
			d.routes[file.AllOtherNames] = ""
		} else if j.TotalGPUs() > 0 {
			own := float64(float64(j.TotalGPUs()) * float64(max(1, s.Config.Job(i).Duration)))
			work[name] += own
			gangs[name] += float64(own * float64(j.Pods()))
		}
	}
	for name := range gangs {
		gangs[name] /= work[name]
	}

	// A job that has ended may name a queue that never existed. The README asks to remove that label.
	for j := range s.Config.DistinctTemplates() {
		if key := submittedWithoutQueues(j); j.RecordedQueue != "" && j.RecordedQueue != file.DefaultQueue && namespaceOf(j) != "" {
			d.routes[key] = namespaceOf(j)
		}
	}
	return gangs
}

// namespace gives a namespace the limits of its ResourceQuotas, less what its services use. Without those limits, Kueue would admit
// a job whose pods the API server refuses, and that job would keep its nodes until the timeout.
func (d *Design) namespace(f *file.File, name string) Namespace {
	n := Namespace{Name: name, Limits: map[string]string{}}
	for _, l := range d.seen.Limits {
		switch {
		case l.Namespace != name:
		case l.Resource == "":
			n.Uncovered = append(n.Uncovered, l)
		case l.Resource == d.GPU:
			d.limitGPUs(&n, f, l)
		case n.Limits[l.Resource] == "" || amount(l.Left) < amount(n.Limits[l.Resource]):
			n.Limits[l.Resource] = l.Left
		}
	}
	return n
}

// limitGPUs takes the limit from the scenario, in which a what-if or an advice may have changed it.
func (d *Design) limitGPUs(n *Namespace, f *file.File, l file.SeenNamespaceLimit) {
	q := lists.Find(f.Queues, func(q *file.Queue) bool { return q.Name == n.Name })
	if q == nil || q.Unlimited || d.Borrows {
		n.Changes = append(n.Changes, QuotaChange{Name: l.Name, Key: l.Key, From: l.Hard})
		return
	}

	// Beside a log, the scenario's quota is already lower by the services.
	hard := float64(int64(*q.Quota.GPU)+d.Raised[n.Name])/topology.Milli + f.HeldByServices(file.GPULimit{Owner: n.Name})
	services := max(amount(l.Hard)-amount(l.Left), f.HeldByServices(file.GPULimit{Owner: n.Name}))
	n.Limits[d.GPU] = quantity(max(0, hard-services))
	if hard > amount(l.Hard) {
		n.Changes = append(n.Changes, QuotaChange{Name: l.Name, Key: l.Key, From: l.Hard, To: quantity(hard)})
	}
}

// amount reads a quantity that an import has written. Those have no suffix.
func amount(quantity string) float64 {
	n, _ := strconv.ParseFloat(quantity, 64)
	return n
}

func quantity(n float64) string { return strconv.FormatFloat(n, 'f', -1, 64) }

// asksForLevel reports whether some job names a level above the host. Kueue admits no such job to a Topology without that level.
func asksForLevel(s *scenario.Scenario) bool {
	c := s.Config.Cluster
	isAboveHost := func(set workloads.PodSet) bool { return slices.Contains(c.Levels[:c.HostLevel()], set.Topology.Level) }
	for j := range s.Config.DistinctTemplates() {
		if slices.ContainsFunc(j.PodSets, isAboveHost) {
			return true
		}
	}
	return false
}

func (d *Design) addLevels(s *scenario.Scenario) {
	c := s.Config.Cluster
	labels, _ := s.LevelLabels()
	for k, name := range c.Levels[:c.HostLevel()] {
		isOnNode := func(n topology.Node) bool { return n.Labels[labels[k]] != "" }
		if slices.ContainsFunc(c.Nodes, isOnNode) {
			d.Levels = append(d.Levels, Level{Name: name, Label: labels[k]})
		} else {
			d.Levels = append(d.Levels, Level{Name: name, Label: file.MadeUpLabelPrefix + name, IsMadeUp: true})
		}
	}

	// As in the replay of today, a node without a label is alone in its domain.
	f := s.Parsed()
	for _, n := range f.Cluster.Nodes {
		own := lists.Merged(f.Cluster.LabelSets[n.LabelSet], n.Labels)
		missing := map[string]string{}
		for _, level := range d.Levels {
			if own[level.Label] == "" && own[hostnameLabel] != "" {
				missing[level.Label] = own[hostnameLabel]
			}
		}
		if len(missing) > 0 {
			d.Unlabelled = append(d.Unlabelled, NodeLabels{n.Name, missing})
		}
	}
}

// HasOwnQueues reports whether some namespace has limits.
func (d *Design) HasOwnQueues() bool {
	return slices.ContainsFunc(d.Namespaces, func(n Namespace) bool { return len(n.Limits) > 0 })
}

// queueOf returns the ClusterQueue of a namespace.
func (d *Design) queueOf(namespace string) string {
	if n := lists.Find(d.Namespaces, func(n *Namespace) bool { return n.Name == namespace }); n != nil && len(n.Limits) > 0 {
		return n.Name
	}
	return d.Shared
}

// MovesEveryTeam reports whether the replay sends jobs through Kueue whose namespaces the input does not show.
func (d *Design) MovesEveryTeam() bool {
	_, movesOthers := d.routes[file.AllOtherNames]
	return movesOthers || !d.IsOfDump
}

// LabelledJob names a job that has ended, and that named a queue of Kueue. It may be "".
func (d *Design) LabelledJob() string { return d.seen.LabelledFinished }

// OldKubernetes returns the cluster's release if Kueue is not tested on it, and otherwise "".
func (d *Design) OldKubernetes() string { return d.seen.OldKubernetes }
