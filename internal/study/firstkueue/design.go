package firstkueue

import (
	"cmp"
	"maps"
	"math"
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

	Reserved []string // the namespaces with GPU jobs that Kueue cannot manage

	reservedPercent int    // their share of the GPU time
	lacksLevel      string // says why the Topology cannot have a level that the jobs ask for, or is ""
	priorities      [][]file.SeenJobPriority
	seen            file.SeenBeforeKueue
	routes          map[string]string // for workload.queues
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
	return isOfDump(f) && file.Or(f.ResourceQuotas, false) && len(lists.Filter(f.Queues, isOfNamespace)) == len(f.Queues)
}

// seenIn returns what a dump has shown, which speaks against Kueue also on the other nodes of a what-if.
func seenIn(f *file.File) file.Seen { return file.Or(f.Seen, file.Seen{}) }

func isOfDump(f *file.File) bool { return f.Cluster.Imported && seenIn(f).JobKinds != nil }

func gpuOf(s *scenario.Scenario) string { return cmp.Or(s.GPUResource, topology.GPU.String()) }

// Of returns the design for a scenario whose only policy is kube-scheduler.
func Of(s *scenario.Scenario, o Options) *Design {
	seen := seenIn(s.Parsed())
	d := &Design{Options: o, IsOfDump: isOfDump(s.Parsed()), GPU: gpuOf(s), Integrations: []string{kube.JobIntegration},
		seen: file.Or(seen.BeforeKueue, file.SeenBeforeKueue{})}
	d.priorities = prioritiesOf(s, d.seen)
	d.Preempts = slices.ContainsFunc(d.priorities, preempts)

	// With twice the slowest start-up, Kueue evicts no job that is only pulling its image.
	slowest := max(s.SlowestStartup(), time.Duration(d.seen.SlowestStartup))
	d.Timeout = max(30*time.Minute, (2*slowest + time.Minute - 1).Truncate(time.Minute))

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
		return d.IsOfDump && !isReserved(name) && !isUnmanaged(name)
	})

	// 3. Pods outside Kueue take each free node before a gang in Kueue fits, so the largest gangs move last.
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(gangs[a], gangs[b]), cmp.Compare(a, b)) })
	for _, name := range names {
		d.Namespaces = append(d.Namespaces, d.namespace(s.Parsed(), name))
	}
	d.Shared, d.Trial = unused("shared", names), unused("kueue-trial", names)

	// 4. A level whose label some node lacks would take that node from Kueue, so the Topology has levels only if jobs ask for them.
	d.addLevels(s)
	return d
}

// isReserved reports whether Kueue refuses to start if it is to manage a namespace.
func isReserved(namespace string) bool {
	return namespace == "kube-system" || namespace == "kueue-system"
}

func unused(name string, taken []string) string {
	for slices.Contains(taken, name) {
		name += "-2"
	}
	return name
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
			own := float64(float64(j.TotalGPUs()) * float64(max(1, s.Config.Job(i).Duration%workloads.MaxTime))) // a service counts for nothing
			work[name] += own
			gangs[name] += float64(own * float64(j.Pods()))
		}
	}
	var all, reserved float64
	for _, name := range slices.Sorted(maps.Keys(gangs)) {
		gangs[name] /= work[name]
		all += work[name]
		if isReserved(name) {
			d.Reserved, reserved = append(d.Reserved, name), reserved+work[name]
		}
	}
	d.reservedPercent = int(math.Round(100 * reserved / max(1, all)))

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
	switch {
	case d.Borrows:
		n.Changes = append(n.Changes, QuotaChange{Name: l.Name, Key: l.Key, From: l.Hard})
		return
	case q == nil || q.Unlimited: // the replay of today lacks this limit, but the cluster has it
		n.Limits[d.GPU] = quantity(min(amount(l.Left), amount(cmp.Or(n.Limits[d.GPU], l.Left))))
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

// HasOwnQueues reports whether some namespace has limits.
func (d *Design) HasOwnQueues() bool {
	return slices.ContainsFunc(d.Namespaces, func(n Namespace) bool { return len(n.Limits) > 0 })
}

// WithFurtherLimits returns the namespaces whose ClusterQueues limit more than GPUs. The replay of today lacks those limits.
func (d *Design) WithFurtherLimits() (names []string) {
	for _, n := range d.Namespaces {
		if _, limitsGPUs := n.Limits[d.GPU]; len(n.Limits) > 1 || len(n.Limits) == 1 && !limitsGPUs {
			names = append(names, n.Name)
		}
	}
	return names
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
