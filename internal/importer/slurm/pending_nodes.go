package slurm

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
)

// The resources of a snapshot.
const gpu, cpu, memory = "gres/gpu", "cpu", "memory"

// present is a site at the time of its dump.
type present struct {
	site    *scenario.Scenario
	rules   *slurm.Rules
	at      time.Time
	jobs    []*liveJob // sorted byTurn
	running []slurmsite.Request

	nodes        map[string]*shownNode // empty unless scontrol has shown them
	countsMemory bool                  // Slurm allocates memory, and not only CPUs
	findRoom     stuck.Search
}

// A shownNode is a node as scontrol show nodes has it.
type shownNode struct {
	*slurm.Node
	features  []string
	allocated stuck.Amounts // it lacks gpu if Slurm does not track GPUs there

	keptBy         *liveJob // a running job with --exclusive=user, or nil
	isReserved     bool
	mayServeShards bool // so that GPUs which look free are in use: Slurm counts shards apart from their GPUs
}

func (s *Files) presentOf(site *scenario.Scenario) *present {
	byID, at := s.liveJobs()
	at = latest(at, site.LogCovers().To)
	jobs := slices.SortedFunc(maps.Values(byID), byTurn)

	p := &present{site: site, rules: &s.rules, at: at, jobs: jobs, nodes: map[string]*shownNode{}}
	running := lists.Filter(jobs, func(j *liveJob) bool { return !j.isPending })
	p.running = lists.Map(running, func(j *liveJob) slurmsite.Request { return j.Request })

	snapshot := &stuck.Snapshot{At: at, IsGPU: func(resource string) bool { return resource == gpu }}
	if len(running) < len(jobs) {
		snapshot.Nodes = p.readNodes(s.Nodes)
		s.nameCompletingJobs(snapshot.Nodes)
		snapshot.Jobs = p.occupants(running, snapshot.Nodes)
		p.markKeptNodes(running)
	}
	p.findRoom = snapshot.NewSearch()
	return p
}

// markKeptNodes marks the nodes that a running job keeps for its user.
func (p *present) markKeptNodes(running []*liveJob) {
	for _, j := range lists.Filter(running, func(j *liveJob) bool { return j.options["exclusive"] == "user" }) {
		hosts, _ := slurm.Hosts(j.nodeList)
		for _, host := range hosts {
			if n := p.nodes[host]; n != nil {
				n.keptBy = j
			}
		}
	}
}

func (p *present) isEligible(j *liveJob) bool {
	isHeld := j.isFromSqueue && stuck.IsHold(j.reason)
	return !isHeld && !j.eligible.IsZero() && !j.eligible.After(p.at)
}

// readNodes returns the nodes whose allocations the dump shows.
func (p *present) readNodes(all []slurm.Node) (nodes []stuck.Node) {
	entries := shownEntries(p.rules)
	for i := range all {
		e, isShown := entries[all[i].Name]
		if !isShown {
			continue
		}
		n := shownAs(&all[i], e)
		p.nodes[n.Name] = n
		p.countsMemory = p.countsMemory || n.allocated[memory] > 0

		gpus := int64(n.GPUs - n.SlicedGPUs)
		for _, slices := range n.Slices { // to Slurm, each is a GPU
			gpus += slices.Count
		}
		offers := stuck.Amounts{gpu: gpus * topology.Milli, cpu: n.CPUs * topology.Milli, memory: n.Memory}
		closed, _ := closedBecause(get(e, "State"), get(e, "Reason"))
		nodes = append(nodes, stuck.Node{Name: n.Name, Allocatable: offers, Closed: closed})
	}
	return nodes
}

func shownAs(node *slurm.Node, e slurm.Entry) *shownNode {
	n := &shownNode{Node: node, features: list(get(e, "AvailableFeatures")), allocated: allocatedOn(e)}
	state := get(e, "State")
	n.isReserved = strings.Contains(state, "RESERVED") || strings.Contains(state, "MAINT")

	n.mayServeShards = n.Shards > 0 && n.allocated[cpu] > 0
	if tracksShards := strings.Contains(get(e, "CfgTRES"), "gres/shard"); tracksShards {
		n.mayServeShards = strings.Contains(get(e, "AllocTRES"), "gres/shard")
	}
	return n
}

// allocatedOn takes a value that it cannot read as 0.
func allocatedOn(node slurm.Entry) stuck.Amounts {
	cpus, _ := strconv.ParseUint(get(node, "CPUAlloc"), 10, 32)
	allocated := stuck.Amounts{cpu: int64(cpus) * topology.Milli, memory: bytesOf(get(node, "AllocMem"))}
	if strings.Contains(get(node, "CfgTRES"), gpu+"=") {
		tres, _ := slurm.ParseTRES(get(node, "AllocTRES"))
		allocated[gpu] = tres.GPUs * topology.Milli
	}
	return allocated
}

// occupants divides what is allocated on each node among the running jobs. Slurm shows only the total of a job.
//
//  1. A job on one node has its total there.
//  2. A job on several has what is left on them, if that adds up to its total, and otherwise equal shares.
//  3. Where the shares do not match a node, or the dump hides jobs, one unnamed occupant has what is left.
func (p *present) occupants(running []*liveJob, nodes []stuck.Node) (occupants []*stuck.Job) {
	left := map[string]stuck.Amounts{}
	for name, n := range p.nodes {
		left[name] = maps.Clone(n.allocated)
	}

	var wide []*stuck.Job
	totals := map[*stuck.Job]stuck.Amounts{}
	for _, j := range running {
		hosts, _ := slurm.Hosts(j.nodeList) // without them, its share is among the unnamed
		job := &stuck.Job{Name: j.id}
		for _, host := range lists.Filter(hosts, func(host string) bool { return p.nodes[host] != nil }) {
			job.Bound = append(job.Bound, stuck.Pod{Node: host, Requests: p.share(j, int64(len(hosts)))})
		}
		occupants = append(occupants, job)
		if len(hosts) > 1 {
			wide, totals[job] = append(wide, job), p.share(j, 1)
		} else {
			take(left, job)
		}
	}

	unmatched := divideAmong(wide, totals, left)
	for _, job := range wide {
		job.Bound = lists.Filter(job.Bound, func(pod stuck.Pod) bool { return !unmatched[pod.Node] })
		take(left, job)
	}
	for _, n := range nodes {
		rest := left[n.Name]
		maps.DeleteFunc(rest, func(_ string, amount int64) bool { return amount <= 0 })
		if len(rest) > 0 {
			occupants = append(occupants, &stuck.Job{Name: "the unidentified jobs on " + n.Name, Bound: []stuck.Pod{{Node: n.Name, Requests: rest}}})
		}
	}
	return occupants
}

// divideAmong corrects the equal shares of jobs with several nodes by what is left on those. It returns the nodes on
// which the shares still exceed that.
func divideAmong(wide []*stuck.Job, totals map[*stuck.Job]stuck.Amounts, left map[string]stuck.Amounts) (unmatched map[string]bool) {
	jobsOn := map[string]int{}
	for _, job := range wide {
		for _, pod := range job.Bound {
			jobsOn[pod.Node]++
		}
	}

	after := map[string]stuck.Amounts{}
	for node := range jobsOn {
		after[node] = maps.Clone(left[node])
	}
	for _, job := range wide {
		sharesNodes := slices.ContainsFunc(job.Bound, func(pod stuck.Pod) bool { return jobsOn[pod.Node] > 1 })
		for resource, total := range totals[job] {
			onItsNodes := lists.Map(job.Bound, func(pod stuck.Pod) int64 { return left[pod.Node][resource] })
			if sharesNodes || lists.Sum(onItsNodes) != total {
				continue
			}
			for i, pod := range job.Bound {
				pod.Requests[resource] = onItsNodes[i]
			}
		}
		take(after, job)
	}

	unmatched = map[string]bool{}
	for node, amounts := range after {
		unmatched[node] = slices.Min(slices.Collect(maps.Values(amounts))) < 0
	}
	return unmatched
}

// take subtracts the pods of a job from the resources that are tracked on their nodes.
func take(left map[string]stuck.Amounts, job *stuck.Job) {
	for _, pod := range job.Bound {
		for resource := range left[pod.Node] {
			left[pod.Node][resource] -= pod.Requests[resource]
		}
	}
}

// share divides the TRES of a job equally among some nodes, and rounds GPUs and CPUs up to whole ones.
func (p *present) share(j *liveJob, nodes int64) stuck.Amounts {
	whole := func(milli int64) int64 { return (milli/topology.Milli + nodes - 1) / nodes * topology.Milli }
	each := stuck.Amounts{gpu: whole(j.Amounts[slurmsite.GPU]), cpu: whole(j.Amounts[slurmsite.CPU])}
	if p.countsMemory {
		each[memory] = j.Amounts[slurmsite.Memory] / nodes
	}
	return each
}
