package quotagap

import (
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A sharedNodes is some nodes with all the limits whose jobs use them.
type sharedNodes struct {
	nodes  map[int32]bool
	limits []*limit
	idle   []*limit // the others that are meant for some of the nodes

	// isUneven says that the jobs of some limit cannot use all of the nodes.
	isUneven bool
}

// divideNodes joins the limits whose jobs share nodes. idle has those that are fixed, admit no GPU, or have no jobs.
func divideNodes(c *sim.Config, limits []*limit) (parts []*sharedNodes, idle []*limit) {
	finder := needs.NewFinder(c.Site(), needs.InLog)
	open := openNodes(c)
	for _, l := range limits {
		if !l.isActive() {
			idle = append(idle, l)
			continue
		}

		joined := &sharedNodes{nodes: usableNodes(c.Cluster, finder, l.flavor, l.jobs, open), limits: []*limit{l}}
		var apart []*sharedNodes
		for _, part := range parts {
			if part.overlaps(joined) {
				joined.join(part)
			} else {
				apart = append(apart, part)
			}
		}
		parts = append(apart, joined)
	}
	return parts, idle
}

func (p *sharedNodes) join(other *sharedNodes) {
	p.isUneven = p.isUneven || other.isUneven || !maps.Equal(p.nodes, other.nodes)
	p.limits = append(p.limits, other.limits...)
	maps.Copy(p.nodes, other.nodes)
}

// ofNodes has the resources that every node counts.
var ofNodes = map[string]topology.Resource{GPU: topology.GPU, CPU: topology.CPU, Memory: topology.Memory}

// within returns those of the nodes that have a flavor, without limits.
func (p *sharedNodes) within(cluster *topology.Cluster, flavor *topology.Flavor) *sharedNodes {
	nodes := maps.Clone(p.nodes)
	maps.DeleteFunc(nodes, func(i int32, _ bool) bool { return !flavor.Has(&cluster.Nodes[i]) })
	return &sharedNodes{nodes: nodes}
}

// capacity returns what the nodes offer of a resource. It is unlimited if no node of the cluster counts that.
func (p *sharedNodes) capacity(cluster *topology.Cluster, resource string) (sum int64) {
	counted, isCounted := ofNodes[resource]
	if resource == Nodes {
		return int64(len(p.nodes))
	}
	if !isCounted && !slices.ContainsFunc(cluster.Nodes, func(n topology.Node) bool { return n.Extended[resource] > 0 }) {
		return unlimited
	}

	for i := range p.nodes {
		if node := &cluster.Nodes[i]; isCounted {
			sum += node.Allocatable[counted]
		} else {
			sum += node.Extended[resource]
		}
	}
	return sum
}

// openNodes reports for each node whether it is in service, is never reserved, and offers whole GPUs alone.
func openNodes(c *sim.Config) []bool {
	service := scenario.InService(c)
	open := make([]bool, len(c.Cluster.Nodes))
	for i := range open {
		open[i] = service.Has(int32(i)) && needs.SlicesOf(&c.Cluster.Nodes[i]) == nil
	}

	var reserved []int32
	for _, entry := range c.Calendar {
		if entry.Do == sim.DoReserve {
			reserved = append(reserved, entry.Nodes...)
		}
	}
	if c.Slurm != nil {
		for _, reservation := range c.Slurm.Reservations {
			reserved = append(reserved, reservation.Nodes...)
		}
	}
	for _, node := range reserved {
		open[node] = false
	}
	return open
}

// usableNodes returns the open nodes of a flavor that some of the jobs can use. A tainted one counts only if all of them tolerate
// its taints, as they do the taint that many sites put on every GPU node.
func usableNodes(cluster *topology.Cluster, finder *needs.Finder, flavor *topology.Flavor, jobs []*workloads.Job, open []bool) map[int32]bool {
	sets := map[*needs.NodeSet]bool{}
	byTolerations := map[string]*workloads.PodSet{}
	for _, j := range jobs {
		sets[finder.NodesOf(j)] = true
		for i := range j.PodSets {
			if pods := &j.PodSets[i]; pods.Request[topology.GPU] > 0 {
				byTolerations[fmt.Sprint(pods.Tolerated())] = pods
			}
		}
	}

	admitsAll := func(n *topology.Node) bool {
		for _, pods := range byTolerations {
			if !needs.EntersThrough(flavor, pods, n) {
				return false
			}
		}
		return true
	}
	usable := map[int32]bool{}
	for set := range sets {
		for _, node := range set.Nodes {
			if open[node] && !usable[node] && admitsAll(&cluster.Nodes[node]) {
				usable[node] = true
			}
		}
	}
	return usable
}

func (p *sharedNodes) overlaps(other *sharedNodes) bool {
	for node := range other.nodes {
		if p.nodes[node] {
			return true
		}
	}
	return false
}

func (p *sharedNodes) hasNodeOf(cluster *topology.Cluster, flavor *topology.Flavor) bool {
	for node := range p.nodes {
		if flavor.Has(&cluster.Nodes[node]) {
			return true
		}
	}
	return false
}
