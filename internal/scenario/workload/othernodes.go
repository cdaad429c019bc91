package workload

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// The log of a whole site has the jobs of its CPU partitions. On a cluster of only the GPU nodes, they would take CPUs that they
// never had. A job without GPUs that ran on a simulated node stays, since its CPUs can block GPUs.

// mostExpandedHosts bounds the time and the memory that the distinct hostlists of a log may take together.
const mostExpandedHosts = 5_000_000

// skipOtherNodes leaves out the jobs without GPUs that ran only on nodes which a cluster lacks, and reports whether there were any.
func skipOtherNodes(t *loadedTrace, cluster *topology.Cluster) bool {
	// 1. Find the hostlists that have none of the cluster's nodes.
	hosts := t.hosts()
	if hosts == nil {
		return false
	}
	isOutside := hosts.listsOutside(cluster)

	// 2. Find the rows of their jobs.
	placements := slurm.PlacementsOf(&t.Trace)
	rows := rowsOutside(t.jobs, placements.WithoutGPUs, isOutside)
	if len(rows) == 0 || len(rows) == t.jobs.Len() {
		return false
	}

	// 3. Remove them. A job's row enters its random draws, so the others get the rows that they have in a log without these.
	t.jobs = rows.removeFrom(t.jobs)
	t.FirstRuns = renumbered(t.FirstRuns, rows)
	placements.Constraints = renumbered(placements.Constraints, rows)
	placements.WithoutGPUs = renumbered(placements.WithoutGPUs, rows)

	// 4. Count them, and correct the reader's count of the jobs without GPUs.
	t.warnings = t.warnings.Without(notice.CPUJobs)
	t.warnings.Add(notice.Warning(notice.JobsOfOtherNodes, "the replay leaves out %s without GPUs that ran on other nodes", text.Count(len(rows), "job")))
	if left := countWithoutGPUs(t.jobs); left > 0 {
		t.warnings.Add(notice.Warning(notice.CPUJobs, notice.CPUJobsFormat, left, t.jobs.Len()))
	}
	return true
}

// loggedHosts are the hosts of a log's jobs, without their domains.
type loggedHosts struct {
	withGPUs map[string]bool     // some job with GPUs ran there
	ofList   map[string][]string // for each valid hostlist of a job without GPUs
}

// hostsOfLog returns nil unless jobs with and without GPUs name their hosts, and all hosts of the former are known.
func hostsOfLog(log *slurm.Placements) *loggedHosts {
	if len(log.WithGPUs) == 0 || len(log.WithoutGPUs) == 0 {
		return nil
	}
	hosts := &loggedHosts{withGPUs: map[string]bool{}, ofList: map[string][]string{}}
	expanded := 0

	for hostlist := range log.WithGPUs {
		names := shortHostsOf(hostlist)
		expanded += len(names)
		if names == nil || expanded > mostExpandedHosts {
			return nil
		}
		for _, name := range names {
			hosts.withGPUs[name] = true
		}
	}

	for _, hostlist := range log.WithoutGPUs {
		if hosts.ofList[hostlist] != nil {
			continue
		}
		names := shortHostsOf(hostlist)
		expanded += len(names)
		if expanded > mostExpandedHosts {
			return nil
		}
		if names != nil {
			hosts.ofList[hostlist] = names
		}
	}
	return hosts
}

// shortHostsOf returns nil for a hostlist that is invalid, or that sacct has cut to fit its column.
func shortHostsOf(hostlist string) []string {
	names, invalid := slurm.Hosts(hostlist)
	if invalid != nil || strings.HasSuffix(hostlist, "+") {
		return nil
	}
	return lists.Map(names, withoutDomain)
}

func withoutDomain(host string) string {
	name, _, _ := strings.Cut(host, ".")
	return name
}

// listsOutside returns the hostlists that have no node of a cluster. The hosts of jobs with GPUs are its nodes whatever their names.
func (h *loggedHosts) listsOutside(cluster *topology.Cluster) map[string]bool {
	isListed := map[string]bool{}
	var hasLoggedNames, hasCPUNodes bool
	for i := range cluster.Nodes {
		name := withoutDomain(cluster.Nodes[i].Name)
		isListed[name] = true
		hasLoggedNames = hasLoggedNames || h.withGPUs[name]
		hasCPUNodes = hasCPUNodes || cluster.Nodes[i].Allocatable[topology.GPU] == 0
	}
	if hasCPUNodes && !hasLoggedNames { // those may be any hosts of the log
		return nil
	}

	isSimulated := func(host string) bool { return h.withGPUs[host] || hasLoggedNames && isListed[host] }
	isOutside := map[string]bool{}
	for hostlist, names := range h.ofList {
		isOutside[hostlist] = !slices.ContainsFunc(names, isSimulated)
	}
	return isOutside
}

// skippedRows are the sorted rows of the jobs that are left out.
type skippedRows []int64

// rowsOutside takes the hostlist of each row. A job that was cancelled while it waited has none. It is left out if all jobs
// that ran in its partition are.
func rowsOutside(jobs *joblist.List, hostlists map[int64]string, isOutside map[string]bool) (rows skippedRows) {
	ranInside, ranOutside := map[string]bool{}, map[string]bool{} // by partition
	withoutHosts := map[string][]int64{}                          // likewise
	for _, j := range jobs.All() {
		hostlist := hostlists[j.Row]
		switch {
		case lacksGPUs(j) && hostlist == "":
			withoutHosts[j.Partition] = append(withoutHosts[j.Partition], j.Row)
		case lacksGPUs(j) && isOutside[hostlist]:
			ranOutside[j.Partition] = true
			rows = append(rows, j.Row)
		default:
			ranInside[j.Partition] = true
		}
	}

	for partition, waiting := range withoutHosts {
		if ranOutside[partition] && !ranInside[partition] {
			rows = append(rows, waiting...)
		}
	}
	slices.Sort(rows)
	return rows
}

// newRow returns the number that a row has without the skipped ones.
func (rows skippedRows) newRow(row int64) (number int64, isSkipped bool) {
	before, isSkipped := slices.BinarySearch(rows, row)
	return row - int64(before), isSkipped
}

// removeFrom returns the other jobs with their new rows. One that depended on a skipped job is held for as long as it really was.
func (rows skippedRows) removeFrom(jobs *joblist.List) *joblist.List {
	kept := &joblist.List{}
	skipped := map[string]bool{} // the ids of jobs and arrays; a dependency is on an earlier one
	isOnSkipped := func(d workloads.JobDependency) bool { return skipped[d.Job] }

	for i := range jobs.Len() {
		j := jobs.Job(i)
		row, isSkipped := rows.newRow(j.Row)
		if isSkipped {
			array, _, _ := strings.Cut(j.ID, "_")
			skipped[j.ID] = true
			skipped[array] = true
			continue
		}

		j.Row = row
		if j.Conditions != nil && slices.ContainsFunc(j.Conditions.After, isOnSkipped) {
			j.Conditions = new(*j.Conditions)
			j.Conditions.Begin = max(j.Conditions.Begin, j.Conditions.RecordedHold)
		}
		kept.Append(&j)
	}
	return kept
}

// renumbered returns a copy of some facts by row, with the new rows.
func renumbered[T any](byRow map[int64]T, rows skippedRows) map[int64]T {
	kept := map[int64]T{}
	for row, fact := range byRow {
		if number, isSkipped := rows.newRow(row); !isSkipped {
			kept[number] = fact
		}
	}
	return kept
}

// lacksGPUs takes a job as a reader gives it, which may have a total of GPUs or shards in place of pods.
func lacksGPUs(j *workloads.Job) bool {
	return j.GPUs == 0 && j.TotalGPUs() == 0 && j.Slurm.Shards == 0
}

func countWithoutGPUs(jobs *joblist.List) (count int) {
	for i := range jobs.Len() {
		if lacksGPUs(jobs.Template(i)) {
			count++
		}
	}
	return count
}
