package slurm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// search looks for room in each partition of an eligible job, and takes the result that comes closest to a start.
// If the dump cannot tell which nodes the job may use in one of them, the wait gets only that reason.
func (p *present) search(j *liveJob, wait stuck.Gang, rank int) stuck.Gang {
	partitions, err := p.partitionsOf(j)
	var results []stuck.Gang
	for _, partition := range partitions {
		var among map[string]string
		among, err = p.usableNodes(j, partition)
		if err != nil {
			break
		}
		results = append(results, p.searchAmong(j, partition, among, wait, rank))
	}
	if err != nil {
		wait.NoAnswer = err.Error()
		return wait
	}

	// Slurm refuses a job that can never start, so the search has misjudged the shape of such a one.
	results = lists.Filter(results, func(g stuck.Gang) bool { return g.Never == nil })
	if results == nil {
		return wait
	}
	return slices.MinFunc(results, func(a, b stuck.Gang) int { return cmp.Compare(distanceFromStart(a), distanceFromStart(b)) })
}

func distanceFromStart(g stuck.Gang) int {
	switch {
	case !g.LacksRoom():
		return 0
	case g.FitsAlone:
		return 1
	}
	return 2
}

func (p *present) searchAmong(j *liveJob, partition *slurmsite.Partition, among map[string]string, wait stuck.Gang, rank int) stuck.Gang {
	sharing := strings.ToUpper(get(p.entryOf(partition), "OverSubscribe"))
	nodes := min(j.nodes, int64(len(among))+1) // one node too many shows as much as any number
	if required, _ := slurm.Hosts(j.options["nodelist"]); len(required) > 0 {
		nodes = int64(len(required))
	}

	pod := stuck.Pod{State: stuck.Unscheduled, Requests: p.share(j, nodes), Selects: &workloads.PodSet{}, Among: among}
	gpusPerNode, _ := slurm.SubmitLine{"gres": j.options["gres"], "gpus-per-node": j.options["gpus-per-node"]}.GPUs(1)
	pod.Requests[gpu] = cmp.Or(gpusPerNode*topology.Milli, pod.Requests[gpu])
	pod.Requests[cpu] = max(pod.Requests[cpu], int64(j.options.Count("cpus-per-gpu"))*pod.Requests[gpu])
	var mostMemory int64
	if p.countsMemory {
		pod.Requests[memory], mostMemory = p.memoryOnNode(j, partition, pod.Requests)
	}
	if strings.HasPrefix(sharing, "FORCE") && sharing != "FORCE:1" {
		delete(pod.Requests, cpu)
	}

	job := &stuck.Job{Name: j.id, Needs: int(nodes), Waiting: slices.Repeat([]stuck.Pod{pod}, int(nodes)), OnePerNode: true}
	job.IsAlone = j.options.Has("exclusive") || sharing == "EXCLUSIVE" || strings.EqualFold(get(p.entryOf(partition), "Exclusive"), "NODE")
	wait.Needs, wait.UnderSlurm = job.Needs, new(*wait.UnderSlurm)
	g := p.findRoom(job, wait, rank)

	promisesRoom := g.RoomWithout != nil || !g.LacksRoom()
	if promisesRoom && mostMemory > pod.Requests[memory] {
		pod.Requests[memory] = mostMemory // all its pods share this map
		larger := p.findRoom(job, wait, rank)
		differs := larger.Cause != g.Cause || !slices.Equal(larger.RoomWithout, g.RoomWithout)
		g.UnderSlurm.MayNeedMoreMemory = differs && larger.Never == nil // Slurm refuses a job that can never start
	}

	if s := g.Shortage; s != nil {
		fixesGPUs := gpusPerNode > 0 || j.Amounts[slurmsite.GPU] == topology.Milli
		fixesShortage := s.IsGPU || s.Resource == stuck.WholeNode || nodes == 1
		isOnOneNode := nodes == 1 && (j.options["nodes"] == "1" || j.options["nodelist"] != "")
		g.UnderSlurm.AssumesEqualShares = !isOnOneNode && !(fixesGPUs && fixesShortage)
	}
	if promisesRoom {
		g.Ahead = p.ahead(j, partition, among)
	}
	if g.Ahead == nil && p.startsWithRoom(j) && !g.UnderSlurm.MayNeedMoreMemory {
		g.InTheWay = g.RoomWithout
	}

	// Slurm may speak of unavailable nodes where the search has met none.
	meetsClosedNodes := g.ClosedNodes != nil || g.OpenNodes != nil || g.NeedsNodes != nil
	g.IsReasonUnmodelled = !j.isInLine() && !meetsClosedNodes
	g.YieldToScheduler()
	return g
}

// ahead returns the pending jobs that Slurm tries first on some of the nodes, by the tier of their partition and then
// by their turn. A log without priorities shows none.
func (p *present) ahead(j *liveJob, own *slurmsite.Partition, among map[string]string) []string {
	cluster := p.site.Config.Cluster
	isShared := func(node int32) bool {
		closed, isUsable := among[cluster.Nodes[node].Name]
		return isUsable && closed == ""
	}
	tiers := map[string]int64{}
	for _, partition := range p.site.Config.Slurm.Partitions {
		if slices.ContainsFunc(partition.Nodes, isShared) {
			tiers[partition.Name] = partition.Tier
		}
	}

	first := lists.Filter(p.jobs, func(other *liveJob) bool {
		goesFirstIn := func(partition string) bool {
			tier, competes := tiers[partition]
			return competes && cmp.Or(cmp.Compare(tier, own.Tier), byTurn(j, other)) > 0
		}
		isRival := other != j && other.priority > 0 && other.isPending && p.isEligible(other) && other.isInLine()
		return isRival && other.options["reservation"] == j.options["reservation"] && slices.ContainsFunc(list(other.Partition), goesFirstIn)
	})
	return lists.Map(first, func(other *liveJob) string { return other.id })
}

// startsWithRoom reports whether Slurm says that a job is next, and nothing that the search ignores can hold it.
func (p *present) startsWithRoom(j *liveJob) bool {
	isNext := j.isFromSqueue && j.reason == "Resources"
	isHeterogeneous := strings.Contains(j.id, "+")
	needsBlock := j.nodes > 1 && strings.Contains(get(p.rules.Config["topologyplugin"], "TopologyPlugin"), "block")
	needsMore := j.options["licenses"] != "" || strings.Contains(j.options["gres"], ",")
	return isNext && !isHeterogeneous && !needsBlock && !needsMore && len(list(j.Partition)) == 1
}
