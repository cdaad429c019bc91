package workload

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/topology"
)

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
		if names == nil || expanded > slurm.MostExpandedHosts {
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
		if expanded > slurm.MostExpandedHosts {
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

// listsOutside returns the hostlists that have none of some nodes. The hosts of jobs with GPUs are among those, whatever their names.
func (h *loggedHosts) listsOutside(nodes []topology.Node) map[string]bool {
	isListed := map[string]bool{}
	var hasLoggedNames, hasCPUNodes bool
	for i := range nodes {
		name := withoutDomain(nodes[i].Name)
		isListed[name] = true
		hasLoggedNames = hasLoggedNames || h.withGPUs[name]
		hasCPUNodes = hasCPUNodes || !hasGPUs(nodes[i])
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

func hasGPUs(n topology.Node) bool { return n.Allocatable[topology.GPU] > 0 }
