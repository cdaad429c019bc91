package kubernetes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sort"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// ForLog prepares a scenario in the folder dir for the log of withLog, which replaces the jobs of its dump, and returns any other as it is.
// The end that those jobs gave the run goes with them. Their services keep their GPUs, as the pods of a Deployment do,
// and their quotas. Those that the cluster of the log cannot have had are only listed, for LaterServices.
func ForLog(f, withLog *file.File, dir string, cache *workload.Traces) (*file.File, error) {
	services, withoutPods := servicesOf(f, dir)
	if services == nil {
		return f, nil
	}

	// 1. The log is read on the nodes alone, since the user may be about to change the rest for it.
	alone := &file.File{APIVersion: file.APIVersion, Kind: file.Kind, Cluster: f.Cluster, Resources: f.Resources, Until: services.Until}
	alone.Workload.Trace, alone.Encoding = withLog.Workload.Trace, withLog.Encoding
	logged, err := scenario.ResolveSharing(alone, dir, cache)
	if err != nil {
		return nil, err
	}

	// 2. Drop what the jobs of the dump gave the scenario.
	var changes quickstart.Changes
	changes.Set("--trace", "workload.services", "null")
	if isDerived := f.Until == services.Until; isDerived {
		until := "null"
		if end := endOfRun(logged.Config.NumJobs(), logged.Config.Job); end != 0 {
			until = end.String()
		}
		changes.Set("--trace", "until", until)
	}
	if withoutPods != nil {
		const fact = "the services of which the import lists no running pod (%s) hold no GPUs: if they do run, import the dump again"
		changes.AddNotes("--trace", f, notice.List{notice.KindGuessed.Note(notice.Stated, fact, text.Few(withoutPods, maxListed))})
	}

	// 3. A notebook that began after the log will end soon, and would block a whole node in every run.
	ofOtherLog := LaterServices(f)
	lacking := Services{
		pods:    notInLog(slices.Concat(services.Pods, ofOtherLog.pods), logged.Config),
		queueOf: lists.Merged(queuesOfJobs(f, dir), ofOtherLog.queueOf),
	}
	first, last := submissionsOf(logged)
	earlier, later := lacking.splitAt(last)
	notebooks, later := later.splitNotebooks(f.Cluster.Nodes)
	if notebooks.pods != nil {
		sentence := fmt.Sprintf("the services of one GPU that started after the log (%s) are left out, as notebooks that will end", notebooks.names())
		changes.Set("--trace", "assumed", file.Block(appendOnce(slices.Clone(f.Assumed), sentence)))
	}
	f, err = changes.Apply(f)
	if err != nil {
		return nil, err
	}

	// 4. Any other later service may only have restarted, as a rollout restarts all pods of a Deployment. The oldest of those services
	// held their GPUs throughout, as far as the logged jobs left them room. The rest are new.
	jobs := later.jobsByAge()
	withOldest := func(count int) (*file.File, error) {
		restarted, fresh := later.splitOff(jobs[:count])
		released, err := releaseNodes(f, services.Pods, slices.Concat(notebooks.pods, fresh.pods)).Apply(f)
		if err != nil {
			return nil, err
		}
		ofHeld := Services{slices.Concat(earlier.pods, restarted.pods), lacking.queueOf}.Changes(released)
		fresh.list(ofHeld)
		return ofHeld.Apply(released)
	}
	fit := func(count int) bool {
		restarted, _ := later.splitOff(jobs[:count])
		beside, invalid := withOldest(count)
		return invalid == nil && restarted.fitBesideLog(beside, withLog, dir, cache)
	}

	// 5. A service that began during the log holds its GPUs throughout, as it will from now on. The assumptions name it if the
	// logged jobs used those GPUs. Beside a log without dates, any service may have begun during it.
	_, duringLog := earlier.splitAt(first)
	if first.IsZero() {
		duringLog = earlier
	}
	if len(duringLog.pods) > 0 {
		if beside, invalid := withOldest(0); invalid == nil && !duringLog.fitBesideLog(beside, withLog, dir, cache) {
			sentence := fmt.Sprintf("the services that seem to have begun during the log (%s) hold their GPUs from the start of the replay", duringLog.names())
			var named quickstart.Changes
			named.Set("--trace", "assumed", file.Block(appendOnce(slices.Clone(f.Assumed), sentence)))
			if f, err = named.Apply(f); err != nil {
				return nil, err
			}
		}
	}

	if len(jobs) == 0 || fit(len(jobs)) {
		return withOldest(len(jobs))
	}
	return withOldest(sort.Search(len(jobs)-1, func(count int) bool { return !fit(count + 1) }))
}

// Services are some services of a dump that a log lacks. The zero value has none.
type Services struct {
	pods    []file.ServicePod
	queueOf map[string]string // of each job in the dump
}

// Changes returns those that take the GPUs of the services from the nodes and the limits of a scenario.
func (s Services) Changes(f *file.File) *quickstart.Changes {
	changes := &quickstart.Changes{}
	s.pods = lists.Filter(s.pods, func(p file.ServicePod) bool { return !p.NoJob || p.Queue != "" }) // nothing is left to take for the others
	if len(s.pods) == 0 {
		return changes
	}
	sentence := fmt.Sprintf("the services that the log lacks (%s) keep their GPUs throughout: those are not part of the capacity", s.names())
	ofJobs := lists.Filter(s.pods, func(p file.ServicePod) bool { return !isSubtracted(p) })
	changes.Set("--trace", "cluster.nodes", file.BlockOrNull(nodesWithout(f.Cluster.Nodes, ofJobs)))
	changes.Set("--trace", "assumed", file.Block(appendOnce(slices.Clone(f.Assumed), sentence)))
	changes.Set("--trace", "workload.services", "null") // so that no later command takes their GPUs again
	s.charge(changes, f)
	return changes
}

// Words names the services as a what-if, and is nil if there are none.
func (s Services) Words() []string {
	switch jobs := s.jobs(); len(jobs) {
	case 0:
		return nil
	case 1:
		return []string{fmt.Sprintf("the service %s that started after the log", jobs[0])}
	default:
		return []string{fmt.Sprintf("the %d services that started after the log", len(jobs))}
	}
}

func (s Services) jobs() []string {
	return lists.Distinct(lists.Map(s.pods, func(p file.ServicePod) string { return p.Job }))
}

func (s Services) names() string { return text.Few(s.jobs(), maxListed) }

// split returns the services for whose job a function is true, and the others.
func (s Services) split(is func(job string) bool) (matching, others Services) {
	matching = Services{lists.Filter(s.pods, func(p file.ServicePod) bool { return is(p.Job) }), s.queueOf}
	others = Services{lists.Filter(s.pods, func(p file.ServicePod) bool { return !is(p.Job) }), s.queueOf}
	return matching, others
}

// isSubtracted reports whether the import has made a node smaller by a pod of workload.services.pods.
func isSubtracted(p file.ServicePod) bool { return p.NoJob || p.Queue != "" }

// servicesOf returns nil unless a scenario has the jobs of a dump, and that dump has services. withoutPods is as in servicesOfTrace.
func servicesOf(f *file.File, dir string) (services *file.Services, withoutPods []string) {
	mayHaveServices := f.Cluster.Imported && f.Until != 0 && f.Workload.Trace.IsHistory()
	listed := f.Workload.Services

	// An import that marks the nodes of services lists those in queues too. Some of them have made their nodes smaller already.
	listsAll := f.Queues == nil || slices.ContainsFunc(f.Cluster.Nodes, func(n file.Node) bool { return n.HasServices })
	if !mayHaveServices || listed != nil && listsAll {
		return listed, nil
	}
	s, err := scenario.Resolve(f, dir)
	if err != nil { // the jobs that are replaced need not exist any more
		return listed, nil
	}
	if services, withoutPods = servicesOfTrace(s, listed); services.Until != 0 {
		return services, withoutPods
	}
	return listed, nil
}

// notInLog returns the pods of the services of which a log has neither the job nor a pod, so that no GPU counts twice.
func notInLog(pods []file.ServicePod, log *sim.Config) []file.ServicePod {
	serviceOf := map[string]string{}
	for _, p := range pods {
		serviceOf[plainName(p.Job)] = p.Job
		serviceOf[plainName(cmp.Or(p.Name, p.Job))] = p.Job
	}

	isLogged := map[string]bool{}
	for i := range log.NumJobs() {
		j := log.Job(i)
		isLogged[serviceOf[plainName(j.ID)]] = true
		isLogged[serviceOf[plainName(j.Namespace+"/"+j.ID)]] = true
	}
	return lists.Filter(pods, func(p file.ServicePod) bool { return !isLogged[p.Job] })
}

// plainName leaves out what sources spell differently: the default namespace, and the number of a name that recurs.
func plainName(id string) string {
	name, _, _ := strings.Cut(id, "#")
	return strings.TrimPrefix(name, "default/")
}

// nodesWithout returns a copy of the nodes that lacks the requests of some pods.
func nodesWithout(nodes []file.Node, pods []file.ServicePod) []file.Node {
	_, podsOn := lists.Keyed(pods, func(p file.ServicePod) string { return p.Node })
	nodes = slices.Clone(nodes)
	for i := range nodes {
		n := &nodes[i]
		n.Resources = maps.Clone(n.Resources)
		var milliGPUs file.Milli
		for _, p := range podsOn[n.Name] {
			// A node without a CPU or a memory has the default, so some of each must stay.
			n.CPU = max(n.CPU-p.CPU, min(n.CPU, 1))
			n.Memory = max(n.Memory-p.Memory, min(n.Memory, 1<<20))
			for name, amount := range p.Resources {
				if listed, isListed := n.Resources[name]; isListed {
					n.Resources[name] = max(0, listed-amount)
				}
			}
			milliGPUs += gpusOf(p, n)
		}
		n.GPUs = max(0, n.GPUs-int(milliGPUs/topology.Milli))
		n.HasServices = n.HasServices || milliGPUs >= topology.Milli
	}
	return nodes
}

// gpusOf returns the physical GPUs that a pod holds on its node.
func gpusOf(p file.ServicePod, n *file.Node) (gpus file.Milli) {
	for name, amount := range p.Resources {
		gpus += file.Milli(amount) * shareOf(n, name)
	}
	return gpus
}

// shareOf returns the part of a physical GPU that one unit of a resource is.
func shareOf(n *file.Node, resource string) file.Milli {
	if kube.ResourceOf(resource) == topology.GPU {
		return cmp.Or(n.GPUShares[resource], topology.Milli)
	}
	return n.GPUShares[resource]
}
