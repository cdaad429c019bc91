package slurm

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
)

// Which node a job on one node gets depends on whether it gives a number of tasks. sacct does not show that
// for #SBATCH lines, so the import replays the recorded allocations, and takes the rule that explains more.

// placedRun is one attempt of a job on known nodes.
type placedRun struct {
	start, end time.Time
	nodes      []int // indexes of the cluster's nodes
	each       room  // on each of them
	partition  string
	gpuType    string // that it asked for, or ""
}

type room struct{ cpus, gpus, memory int64 }

// mostJudged bounds the work of the replay, in jobs times nodes.
const mostJudged = 20_000_000

// nodeChoice sets the rule for the choice of a node.
func (m *ruleImport) nodeChoice(log *importedLog) {
	if m.out.Topology.Plugin != "" {
		return // the plugin chooses
	}
	runs := m.placedRuns(log)
	slices.SortStableFunc(runs, func(a, b placedRun) int { return a.start.Compare(b.start) })
	byEnd := slices.SortedStableFunc(slices.Values(runs), func(a, b placedRun) int { return a.end.Compare(b.end) })
	nodes, inPartition := m.cluster.Nodes, m.partitionMembers()
	used := make([]room, len(nodes))
	take := func(r *placedRun, sign int64) {
		for _, node := range r.nodes {
			used[node] = room{used[node].cpus + sign*r.each.cpus, used[node].gpus + sign*r.each.gpus, used[node].memory + sign*r.each.memory}
		}
	}

	var lead, judged int // lead counts the jobs that only the fullest node explains, less those that only the first does
	var candidates []slurmsite.Candidate
	for i := range runs {
		r := &runs[i]
		for ; len(byEnd) > 0 && !byEnd[0].end.After(r.start); byEnd = byEnd[1:] {
			take(&byEnd[0], -1)
		}
		if len(r.nodes) == 1 && judged < mostJudged {
			judged += len(nodes)
			candidates = candidates[:0]
			members, got := inPartition[r.partition], int32(r.nodes[0])
			for node := range nodes {
				n := &nodes[node]
				allowed := (members == nil || members[n.Name]) && (r.gpuType == "" || strings.EqualFold(n.GPUModel, r.gpuType))
				if allowed && hasRoom(n, used[node], r.each) {
					candidates = append(candidates, slurmsite.Candidate{Node: int32(node), FreeCPU: n.CPUs - used[node].cpus})
				}
			}
			if slurmsite.FullestNode(candidates) == got {
				lead++
			}
			if firstNode(candidates) == got {
				lead--
			}
		}
		take(r, 1)
	}
	if lead > 0 {
		m.out.Scheduler.NodeChoice = "fullest"
	}
}

func hasRoom(n *slurm.Node, used, need room) bool {
	hasMemory := n.Memory == 0 || used.memory+need.memory <= n.Memory
	return hasMemory && used.cpus+need.cpus <= n.CPUs && used.gpus+need.gpus <= int64(n.GPUs)
}

// firstNode returns the first node of the shortest run of consecutive candidates, which is what the rule for
// the fullest node gives if all have equal room. It overwrites their room.
func firstNode(candidates []slurmsite.Candidate) int32 {
	for i := range candidates {
		candidates[i].FreeCPU = 1
	}
	return slurmsite.FullestNode(candidates)
}

// partitionMembers has no entry for a partition with all nodes.
func (m *ruleImport) partitionMembers() map[string]map[string]bool {
	members := map[string]map[string]bool{}
	for _, p := range m.out.Partitions {
		hosts, _ := slurm.Hosts(p.Nodes) // the import has written the list
		for _, name := range hosts {
			if members[p.Name] == nil {
				members[p.Name] = map[string]bool{}
			}
			members[p.Name][name] = true
		}
	}
	return members
}

// placedRuns returns no runs for a log that lacks the columns, which then shows no rule.
func (m *ruleImport) placedRuns(log *importedLog) (runs []placedRun) {
	index := map[string]int{}
	for i := range m.cluster.Nodes {
		index[m.cluster.Nodes[i].Name] = i
	}
	needed, further := []string{"Start", "End", "AllocTRES", "NodeList"}, []string{"JobID", "Elapsed", "ReqTRES", "Partition"}
	err := eachAttempt(log, needed, further, func(cell func(string) string) {
		start, end, started := recordedPeriod(cell)
		got, badTRES := slurm.ParseTRES(cell("AllocTRES"))
		hosts, badHosts := slurm.Hosts(cell("NodeList"))
		isStep := strings.Contains(cell("JobID"), ".")
		if !started || !end.After(start) || isStep || cmp.Or(badTRES, badHosts) != nil || len(hosts) == 0 {
			return
		}
		asked, _ := slurm.ParseTRES(cell("ReqTRES")) // without the column it has no type
		n := int64(len(hosts))
		r := placedRun{start: start, end: end, each: room{got.CPUs / n, got.GPUs / n, got.Memory / n},
			partition: strings.Clone(cell("Partition")), gpuType: strings.Clone(asked.GPUType)}
		for _, name := range hosts {
			node, known := index[name]
			if !known {
				return
			}
			r.nodes = append(r.nodes, node)
		}
		runs = append(runs, r)
	})
	if err != nil {
		return nil
	}
	return runs
}
