package record

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario"
)

// This file divides the hosts of a sacct log into pools, by the classes of jobs that ran on them. It fits nothing to the waits.

// A class is well known once it has had the chance to reach all the hosts that it may use.
const (
	fewestPlacements  = 20
	placementsPerHost = 5
)

// Pools are the hosts of a log, divided so that each class of jobs may use some pools whole.
type Pools struct {
	count   int
	ofHost  map[string]int
	classes []*classHosts     // by name
	typeOf  map[string]string // the GPUs of a host, if its allocations name a type
}

// classHosts is where the jobs of a class ran. A job has one placement on each of its hosts.
type classHosts struct {
	slurm.Class
	hosts      map[string]bool
	placements int64
}

func (c *classHosts) isWellKnown() bool { return reachesAllHosts(c.placements, len(c.hosts)) }

func reachesAllHosts(placements int64, hosts int) bool {
	return placements >= max(fewestPlacements, placementsPerHost*int64(hosts))
}

// HasHosts reports whether the log of a scenario names the hosts of its jobs.
func HasHosts(s *scenario.Scenario) bool { return len(s.Placements().Records) > 0 }

// PoolsOf returns the pools of a log, or nil if it shows fewer than two. It fails on an invalid or huge hostlist.
func PoolsOf(log slurm.Placements) (*Pools, error) {
	// 1. Collect the hosts of each class.
	p := &Pools{ofHost: map[string]int{}, typeOf: map[string]string{}}
	if err := p.collect(log); err != nil {
		return nil, err
	}

	// 2. The narrowest classes come first, since a partition of all nodes would hide the pools within it.
	known := lists.Filter(p.classes, (*classHosts).isWellKnown)
	slices.SortStableFunc(known, func(a, b *classHosts) int { return cmp.Compare(len(a.hosts), len(b.hosts)) })
	for _, class := range known {
		p.addPool(class)
	}

	// 3. The remaining hosts form the last pool.
	p.addPool(p.classes...)
	if p.count < 2 {
		return nil, nil
	}
	return p, nil
}

func (p *Pools) collect(log slurm.Placements) error {
	var class *classHosts
	expanded := 0
	for _, at := range slices.SortedFunc(maps.Keys(log.Records), comparePlacements) {
		hosts, err := hostsOf(at.NodeList)
		if err != nil {
			return err
		}
		expanded += len(hosts)
		if expanded > slurm.MostExpandedHosts {
			return fmt.Errorf("its hostlists have more than %d names in all", slurm.MostExpandedHosts)
		}

		if class == nil || class.Class != at.Class {
			class = &classHosts{Class: at.Class, hosts: map[string]bool{}}
			p.classes = append(p.classes, class)
		}
		class.placements += int64(*log.Records[at]) * int64(len(hosts))

		gpuType := at.AllocatedType
		if _, isSlice := slurm.ParseMIG(gpuType); isSlice {
			gpuType = ""
		}
		for _, host := range hosts {
			class.hosts[host] = true
			p.typeOf[host] = cmp.Or(p.typeOf[host], gpuType)
		}
		if err := limits.Nodes.Check(int64(len(p.typeOf))); err != nil {
			return fmt.Errorf("it names %w", err)
		}
	}
	return nil
}

func comparePlacements(a, b slurm.Placement) int {
	texts := func(p slurm.Placement) []string {
		return []string{p.Partition, p.Constraints, p.GPUType, p.NodeList, p.AllocatedType}
	}
	return slices.Compare(texts(a), texts(b))
}

func hostsOf(nodeList string) ([]string, error) {
	if strings.HasSuffix(nodeList, "+") {
		return nil, fmt.Errorf("sacct has cut %s to fit its column: export the log with -P", decode.Quote(nodeList))
	}
	return slurm.Hosts(nodeList)
}

// addPool makes one pool of those hosts of some classes that are in none yet, if there are any.
func (p *Pools) addPool(classes ...*classHosts) {
	before := len(p.ofHost)
	for _, class := range classes {
		for host := range class.hosts {
			if _, isTaken := p.ofHost[host]; !isTaken {
				p.ofHost[host] = p.count
			}
		}
	}
	if len(p.ofHost) > before {
		p.count++
	}
}

// usedBy returns the pools that a class may use, which are all in which it ran.
func (p *Pools) usedBy(class *classHosts) map[int]bool {
	used := map[int]bool{}
	for host := range class.hosts {
		used[p.ofHost[host]] = true
	}
	return used
}
