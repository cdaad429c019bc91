package kubernetes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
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
// and their quotas.
func ForLog(f, withLog *file.File, dir string, cache *workload.Traces) (*file.File, error) {
	services := servicesOf(f, dir)
	if services == nil {
		return f, nil
	}

	// The log is read on the nodes alone, since the user may be about to change the rest for it.
	alone := &file.File{APIVersion: file.APIVersion, Kind: file.Kind, Cluster: f.Cluster, Resources: f.Resources, Until: services.Until}
	alone.Workload.Trace, alone.Encoding = withLog.Workload.Trace, withLog.Encoding
	logged, err := scenario.ResolveSharing(alone, dir, cache)
	if err != nil {
		return nil, err
	}

	var changes quickstart.Changes
	changes.Set("--trace", "workload.services", "null")
	if isDerived := f.Until == services.Until; isDerived {
		until := "null"
		if end := endOfRun(logged.Config.NumJobs(), logged.Config.Job); end != 0 {
			until = end.String()
		}
		changes.Set("--trace", "until", until)
	}
	if pods := withoutLater(notInLog(services.Pods, logged.Config), lastSubmission(logged)); pods != nil {
		jobs := lists.Distinct(lists.Map(pods, func(p file.ServicePod) string { return p.Job }))
		sentence := fmt.Sprintf("the services that the log lacks (%s) keep their GPUs throughout: those are not part of the capacity", text.Few(jobs, maxListed))
		ofJobs := lists.Filter(pods, func(p file.ServicePod) bool { return p.Queue == "" })
		changes.Set("--trace", "cluster.nodes", file.Block(nodesWithout(f.Cluster.Nodes, ofJobs)))
		changes.Set("--trace", "assumed", file.Block(appendOnce(slices.Clone(f.Assumed), sentence)))
		chargeServices(&changes, f, dir, pods)
	}
	return changes.Apply(f)
}

// servicesOf returns nil unless a scenario has the jobs of a dump, and some of those never end.
func servicesOf(f *file.File, dir string) *file.Services {
	mayHaveServices := f.Cluster.Imported && f.Until != 0 && f.Workload.Trace.IsHistory()
	if f.Workload.Services != nil || !mayHaveServices {
		return f.Workload.Services
	}
	s, err := scenario.Resolve(f, dir)
	if err != nil { // the jobs that are replaced need not exist any more
		return nil
	}
	if services := servicesOfTrace(s); services.Until != 0 {
		return services
	}
	return nil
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

// sinceLayout is that of ServicePod.Since, in UTC.
const sinceLayout = "2006-01-02T15:04"

// lastSubmission returns the zero time for a log without dates.
func lastSubmission(log *scenario.Scenario) time.Time {
	jobs := log.Config.NumJobs()
	if jobs == 0 || log.Start.IsZero() {
		return time.Time{}
	}
	return log.Start.Add(time.Duration(log.Config.Job(jobs - 1).Submit))
}

// withoutLater drops the services whose pods all started after the last submission of a log, such as yesterday's notebook. They
// held no GPUs while its jobs waited. It drops none if that time is zero.
func withoutLater(pods []file.ServicePod, last time.Time) []file.ServicePod {
	ranInLog := map[string]bool{}
	for _, p := range pods {
		since, err := time.Parse(sinceLayout, p.Since)
		areDated := err == nil && !last.IsZero()
		if isLater := areDated && since.After(last); !isLater {
			ranInLog[p.Job] = true
		}
	}
	return lists.Filter(pods, func(p file.ServicePod) bool { return ranInLog[p.Job] })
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
