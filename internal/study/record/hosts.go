package record

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file reads the nodes of a cluster from the hosts of a sacct log.

// lastMinute of a job does not count, since a log may show the next job on its GPUs before it has ended.
const lastMinute = int64(time.Minute)

// Hosts are the nodes on which the jobs with GPUs of a log ran, in the order of their names.
type Hosts []*loggedHost

type loggedHost struct {
	name, model string
	gpus        int64

	use        []demand.Step
	largestJob int64 // the most GPUs that one job had on this host alone
	placements int64
}

// HostsOf fails if a log has no hosts, an invalid or huge hostlist, or parts of GPUs.
func HostsOf(uses []slurm.HostUse, log slurm.Placements) (Hosts, error) {
	// 1. Each host on which a job with GPUs ran is a node, with the model of its allocations.
	hosts, err := collectHosts(uses)
	if err != nil {
		return nil, err
	}

	// 2. It has the most GPUs that were in use at once.
	for _, h := range hosts {
		h.gpus = max(1, h.largestJob, demand.Peak(h.use))
	}

	// 3. Some hosts were never full, and uneven jobs overstate others. So like hosts take their most common size, unless
	// a single job proves a larger one.
	pools, err := PoolsOf(log)
	if err != nil {
		return nil, err
	}
	poolOf := file.Or(pools, Pools{}).ofHost
	likeness := func(h *loggedHost) [3]string {
		return [3]string{h.model, strings.TrimRight(h.name, "0123456789"), strconv.Itoa(poolOf[h.name])}
	}
	for _, alike := range lists.GroupBy(hosts, likeness) {
		size := commonSize(alike)
		for _, h := range alike {
			h.gpus = max(size, h.largestJob)
		}
	}
	return hosts, nil
}

func collectHosts(uses []slurm.HostUse) (Hosts, error) {
	if len(uses) == 0 {
		return nil, errors.New("the log names no host of a job with GPUs: expected the output of sacct with the column NodeList")
	}

	byName := map[string]*loggedHost{}
	expanded := 0
	for _, use := range uses {
		_, isSlice := slurm.ParseMIG(use.GPUType)
		if isSlice || use.GPUs == 0 {
			return nil, errors.New("the log has MIG slices or shards, which do not show the GPUs of a host: expected a file of nodes, or a dump")
		}
		names, err := hostsOf(use.NodeList)
		if err != nil {
			return nil, err
		}
		expanded += len(names) - 1
		if expanded > slurm.MostExpandedHosts {
			return nil, fmt.Errorf("the log's hostlists have more than %d names in all: expected a shorter log", slurm.MostExpandedHosts)
		}

		for _, name := range names {
			if byName[name] == nil {
				byName[name] = &loggedHost{name: name}
			}
			byName[name].add(use, len(names))
		}
		if err := limits.Nodes.Check(int64(len(byName))); err != nil {
			return nil, fmt.Errorf("the log names %w", err)
		}
	}
	return slices.SortedFunc(maps.Values(byName), func(a, b *loggedHost) int { return clusters.CompareNames(a.name, b.name) }), nil
}

// add takes a job that ran on some hosts. sacct does not say how it divided its GPUs, so each has an equal part.
func (h *loggedHost) add(use slurm.HostUse, hosts int) {
	h.model = cmp.Or(h.model, use.GPUType)
	h.placements++
	if hosts == 1 {
		h.largestJob = max(h.largestJob, use.GPUs)
	}
	if use.Duration > lastMinute {
		h.use = demand.Hold(h.use, use.Start, use.Duration-lastMinute, use.GPUs/int64(hosts))
	}
}

// commonSize returns the GPUs that most of some hosts have, and in a tie the larger number.
func commonSize(hosts []*loggedHost) int64 {
	bySize := lists.GroupBy(hosts, func(h *loggedHost) int64 { return h.gpus })
	most := slices.MaxFunc(bySize, func(a, b []*loggedHost) int {
		return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a[0].gpus, b[0].gpus))
	})
	return most[0].gpus
}

// hardware is as in "8 h100" or "4 GPUs".
func (h *loggedHost) hardware() string {
	if h.model == "" {
		return text.Count(int(h.gpus), "GPU")
	}
	return fmt.Sprintf("%d %s", h.gpus, decode.Printable(h.model))
}

func (hosts Hosts) kinds() [][]*loggedHost { return lists.GroupBy(hosts, (*loggedHost).hardware) }

// AreWellKnown reports whether each kind of node had enough jobs to reach all of its hosts.
func (hosts Hosts) AreWellKnown() bool {
	for _, kind := range hosts.kinds() {
		placements := lists.Sum(lists.Map(kind, func(h *loggedHost) int64 { return h.placements }))
		if !reachesAllHosts(placements, len(kind)) {
			return false
		}
	}
	return true
}

// String lists the kinds, as in "3 nodes of 8 h100 and 6 nodes of 2 t4".
func (hosts Hosts) String() string {
	describe := func(kind []*loggedHost) string { return text.Count(len(kind), "node") + " of " + kind[0].hardware() }
	return text.List(lists.Map(hosts.kinds(), describe))
}

// Cluster has the hosts in one rack, since a log shows no network.
func (hosts Hosts) Cluster() *file.Cluster {
	nodeOf := func(h *loggedHost) file.Node { return file.Node{Name: h.name, GPUs: int(h.gpus), GPUModel: h.model} }
	return &file.Cluster{Levels: []string{"host"}, Nodes: lists.Map(hosts, nodeOf)}
}

// Facts returns those of a scenario with these nodes.
func (hosts Hosts) Facts() notice.Facts {
	facts := notice.Facts{{Code: notice.FactHosts, Value: text.OneLine(hosts.String())}}
	if !hosts.AreWellKnown() {
		facts = append(facts, notice.Fact{Code: notice.FactFewHosts})
	}
	return facts
}

// CountHosts returns on how many hosts the jobs with GPUs of sacct or PBS ran, as far as their hostlists can be expanded.
func CountHosts(log slurm.Placements) int {
	isNamed := map[string]bool{}
	expanded := 0
	for _, hostlist := range slices.Sorted(maps.Keys(log.WithGPUs)) {
		names, _ := hostsOf(hostlist) // an invalid one has none
		expanded += len(names)
		if expanded > slurm.MostExpandedHosts {
			break
		}
		for _, name := range names {
			isNamed[name] = true
		}
	}
	return len(isNamed)
}
