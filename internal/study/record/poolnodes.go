package record

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// This file puts the Pools of a log on the nodes of a scenario. A pool becomes a GPU model, because every policy keeps a job
// on its models, and a purchase chooses among them.

// PoolNodes are the nodes of a scenario, divided by pool.
type PoolNodes struct {
	pools *Pools
	kinds []*poolKind
}

// A poolKind is the nodes of one pool that have one GPU model.
type poolKind struct {
	pool  int
	model string // "" if neither the nodes nor the log name one
	name  string // its GPU model in the scenario

	hosts []string // as the log names them
	nodes []string // as the scenario does, with those on which no job ran
}

// On joins the hosts with the nodes of an unscaled scenario. The error says why they do not fit.
func (p *Pools) On(s *scenario.Scenario) (*PoolNodes, error) {
	hosts := slices.SortedFunc(maps.Keys(p.ofHost), clusters.CompareNames)
	nodes, unused, err := nodesOfHosts(hosts, s)
	if err != nil {
		return nil, err
	}

	// 1. A pool with several GPU models keeps them apart.
	divided := &PoolNodes{pools: p}
	for i, host := range hosts {
		kind := divided.kindOf(p.ofHost[host], cmp.Or(statedModel(&nodes[i]), p.typeOf[host]))
		kind.hosts = append(kind.hosts, host)
		kind.nodes = append(kind.nodes, nodes[i].Name)
	}

	// 2. A node on which no job ran joins the only pool of its model. Nothing shows who may use any other.
	for i := range unused {
		if alike := divided.ofModel(statedModel(&unused[i])); len(alike) == 1 && alike[0].model != "" {
			alike[0].nodes = append(alike[0].nodes, unused[i].Name)
		}
	}

	// 3. A kind has the name of its model if that is its alone. A typed request still finds a model before a plus sign.
	for _, kind := range divided.kinds {
		firstHosts := decode.Printable(slurm.Ranges(kind.hosts)[0])
		switch {
		case kind.model == "":
			kind.name = firstHosts
		case len(divided.ofModel(kind.model)) > 1:
			kind.name = kind.model + "+" + firstHosts
		default:
			kind.name = kind.model
		}
	}
	return divided, nil
}

// nodesOfHosts returns the node of each host, and the other nodes with GPUs. Hosts take the places of the nodes of a shape in
// their order, and find those of a file by name.
func nodesOfHosts(hosts []string, s *scenario.Scenario) (nodes, unused []topology.Node, err error) {
	all := lists.Filter(s.Config.Cluster.Nodes[:s.Nodes()], func(n topology.Node) bool { return n.Allocatable[topology.GPU] > 0 })
	if len(hosts) > len(all) {
		return nil, nil, fmt.Errorf("jobs with GPUs ran on %s, and --nodes has %d", text.Count(len(hosts), "host"), len(all))
	}
	if s.Parsed().Cluster.Synthetic != nil {
		return all[:len(hosts)], all[len(hosts):], nil
	}

	byName := map[string]topology.Node{}
	for _, n := range all {
		byName[n.Name] = n
	}
	for _, host := range hosts {
		n, isListed := byName[host]
		if !isListed {
			return nil, nil, fmt.Errorf("jobs ran on %s, and --nodes has no node with GPUs of that name", decode.Quote(host))
		}
		nodes = append(nodes, n)
		delete(byName, host)
	}
	unused = slices.SortedFunc(maps.Values(byName), func(a, b topology.Node) int { return clusters.CompareNames(a.Name, b.Name) })
	return nodes, unused, nil
}

func statedModel(n *topology.Node) string {
	if n.GPUModel == topology.UnnamedModel {
		return ""
	}
	return n.GPUModel
}

func (d *PoolNodes) kindOf(pool int, model string) *poolKind {
	for _, kind := range d.kinds {
		if kind.pool == pool && kind.model == model {
			return kind
		}
	}
	kind := &poolKind{pool: pool, model: model}
	d.kinds = append(d.kinds, kind)
	return kind
}

func (d *PoolNodes) ofModel(model string) []*poolKind {
	return lists.Filter(d.kinds, func(kind *poolKind) bool { return kind.model == model })
}

// String lists the nodes of each kind, as in h100=8,b[01-04]=4.
func (d *PoolNodes) String() string {
	pair := func(kind *poolKind) string { return fmt.Sprintf("%s=%d", kind.name, len(kind.nodes)) }
	return strings.Join(lists.Map(d.kinds, pair), ",")
}

// AddTo returns a file in which each class of jobs keeps to its pools. The file's own rules keep their indexes for --vary.
func (d *PoolNodes) AddTo(f *file.File) (*file.File, error) {
	hostlists := map[string]string{}
	for _, kind := range d.kinds {
		hostlists[kind.name] = strings.Join(slurm.Ranges(kind.nodes), ",")
	}

	rules := slices.Clone(f.Workload.Rules)
	for _, class := range d.pools.classes {
		if models := d.modelsOf(class); models != nil {
			selector := file.JobSelector{Class: new(file.JobClass(class.Class))}
			rules = append(rules, file.Rule{When: selector, Set: file.JobChanges{GPUModels: models}, Generated: true})
		}
	}
	return With(f, "cluster.gpuModels", file.Block(hostlists), "workload.rules", file.Block(rules))
}

// modelsOf returns the names of the kinds that a class may use. A requested GPU type still holds within a pool.
func (d *PoolNodes) modelsOf(class *classHosts) []string {
	used := d.pools.usedBy(class)
	kinds := lists.Filter(d.kinds, func(kind *poolKind) bool { return used[kind.pool] })
	names := lists.Map(kinds, func(kind *poolKind) string { return kind.name })

	ofType := hardware.SameModels(class.GPUType, names)
	if ofType != nil {
		return ofType
	}
	return names
}
