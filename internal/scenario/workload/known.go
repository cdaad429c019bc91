package workload

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// CPUs and memory delay a job only if both the requests and the nodes are known. A pod that asks for at most its GPUs' share
// of a node finds that share wherever it finds the GPUs. So where one side is a guess, the requests are lowered to that
// share. They are not dropped, because kube-scheduler scores the nodes by them.

var hostResources = []topology.Resource{topology.CPU, topology.Memory}

// doubtfulExcess is the part by which the requests must exceed their shares for the caveat to stand in the headline. It
// keeps a few launchers and small CPU jobs out of it.
const doubtfulExcess = 0.05

// shapeTrace gives the jobs of a trace their pods and requests. It returns the result of shapeJobs.
func shapeTrace(jobs *joblist.List, log *Log, spec Spec, on Platform, r *stage.Report) (podGPUs int64) {
	cluster := on.Cluster
	trustsGuesses := !spec.Workload.Trace.ReadRequests
	usual := requestsPerGPU(spec, on)
	share := smallestShare(cluster)

	// 1. Guess no more for a GPU than every node has.
	guess := usual
	if !trustsGuesses {
		for _, resource := range hostResources {
			guess[resource] = min(guess[resource], share[resource])
		}
	}
	log.GuessPerGPU = guess

	// 2. Make the pods, with the requests that the log or the scenario states.
	podGPUs = shapeJobs(jobs, spec.Workload.Gang, guess, !trustsGuesses, cluster, r)
	divideTotals(jobs, cluster, r)
	resolveAllocations(jobs, log.Format, cluster, r)

	// 3. Keep those from waiting for guessed nodes, and from waiting for guessed requests.
	if !trustsGuesses {
		var excess [topology.NumResources]float64
		for _, resource := range hostResources {
			isGuessed := cluster.Guessed[resource] && !spec.Cluster.Imported // a site's own limits count the real requests
			if isGuessed {
				excess[resource] = lowerRequests(jobs, resource, share, on.Queues.Listed)
			}
			hasDropped := dropGuesses(jobs, resource, !isGuessed)
			log.LowersRequests = log.LowersRequests || hasDropped || excess[resource] > 0
		}
		askForNodes(excess, spec, r)
	}

	// 4. Guess the rest.
	fillPods(jobs, guess, cluster, r)
	log.LowersRequests = log.LowersRequests || guess != usual && r.Assumptions.Has(notice.DefaultRequests)
	return podGPUs
}

// smallestShare returns the CPUs and memory that every node has for each of its GPUs.
func smallestShare(cluster *clusters.Cluster) topology.Resources {
	share := topology.Resources{topology.CPU: maxPerGPU, topology.Memory: maxPerGPU}
	for _, kind := range slices.Concat(nodeKinds(cluster.Declared), nodeKinds(cluster.Cluster)) {
		gpus := kind.allocatable[topology.GPU] / topology.Milli
		for _, resource := range hostResources {
			if gpus > 0 {
				share[resource] = min(share[resource], kind.allocatable[resource]/gpus)
			}
		}
	}
	return share
}

// lowerRequests cuts each request to the share of its pod's GPUs. Quotas still count the whole request. It returns what it
// has cut, weighted by run time, as a part of all shares.
func lowerRequests(jobs *joblist.List, resource topology.Resource, perGPU topology.Resources, hasQuotas bool) float64 {
	shareOf := func(s *workloads.PodSet) int64 {
		if s.Request[topology.GPU] == 0 {
			return 0
		}
		return requestsOf(s.Request[topology.GPU], perGPU)[resource]
	}

	var shares, excess float64
	for _, j := range jobs.All() {
		for k := range j.PodSets {
			s := &j.PodSets[k]
			podTime := float64(s.Count) * float64(max(1, j.Duration))
			shares += float64(podTime * float64(shareOf(s)))
			excess += float64(podTime * float64(max(0, s.Request[resource]-shareOf(s))))
		}
	}

	if excess > 0 {
		keepTotals(jobs, resource)
	}
	for s := range distinctPodSets(jobs) {
		if s.Request[resource] <= shareOf(s) {
			continue
		}
		booked := &s.QuotaCPU
		if resource == topology.Memory {
			booked = &s.QuotaMemory
		}
		if hasQuotas && *booked == nil {
			*booked = new(s.Request[resource])
		}
		s.Request[resource] = shareOf(s)
		s.None[resource] = s.Request[resource] == 0
	}
	return excess / max(1, shares)
}

// keepTotals leaves the real requests with each job, since they may explain its recorded wait.
func keepTotals(jobs *joblist.List, resource topology.Resource) {
	for _, j := range jobs.DistinctTemplates() {
		total := &j.CPU
		if resource == topology.Memory {
			total = &j.Memory
		}
		var sum float64
		for _, s := range j.PodSets {
			sum += float64(float64(s.Count) * float64(s.Request[resource]))
		}
		*total = int64(min(sum, workloads.MaxQuantity))
	}
}

// dropGuesses makes a missing request zero where any guess could delay a job: in a pod without GPUs, which has no share, and
// beside real requests on real nodes. It reports whether there was such a pod.
func dropGuesses(jobs *joblist.List, resource topology.Resource, areNodesKnown bool) (hasDropped bool) {
	binds := false
	for s := range distinctPodSets(jobs) {
		binds = binds || areNodesKnown && s.Request[resource] > 0
	}

	for s := range distinctPodSets(jobs) {
		if lacksRequest(s, resource) && (binds || s.Request[topology.GPU] == 0) {
			s.None[resource] = true
			hasDropped = true
		}
	}
	return hasDropped
}

// askForNodes takes the results of lowerRequests.
func askForNodes(excess [topology.NumResources]float64, spec Spec, r *stage.Report) {
	var names []string
	if excess[topology.CPU] > 0 {
		names = append(names, "CPUs")
	}
	if excess[topology.Memory] > 0 {
		names = append(names, "memory")
	}
	if names == nil {
		return
	}

	remedy := "give each node its cpu and memory"
	if spec.Cluster.Synthetic != nil {
		remedy = "give --nodes a file with the columns name, gpus, cpus and memory"
	}
	n := notice.Warning("unknown-node-shape", "the jobs may run short of %s, which the simulation ignores until it knows the nodes' shape", text.List(names))
	if slices.Max(excess[:]) >= doubtfulExcess {
		n.Weight = notice.MayReverse
	}
	r.Warnings.Add(n.WithRemedy(": ", "%s", remedy))
}
