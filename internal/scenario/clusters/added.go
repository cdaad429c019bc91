package clusters

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

// An addition is some equal nodes that join the declared ones.
type addition struct {
	at      decode.Path // of its entry in the scenario
	name    string      // begins the names of its nodes and racks
	model   string      // "" is the model of the declared node that they are like
	gpus    int         // of each node
	count   int
	perRack int // 0 is as many as the rack of that declared node has

	perNVLink int               // nodes of an NVLink domain; 0 is as for that node, if it has their model
	site      string            // their domain at each level above the rack; "" is that of that node
	labels    map[string]string // override those of that node
}

// addNodes appends the nodes of an addition to the list, and returns their names.
//
// A scenario says little about new nodes, so they are like a declared one in all else. They thus accept
// the jobs that it accepts: they have its labels, taints and partitions, and its other resources per GPU.
// They fill racks of their own beside its rack, as the copies of scale.cluster do.
func (cluster *Cluster) addNodes(list *nodeList, a addition, r *stage.Report) (names []string) {
	if err := limits.Nodes.Check(int64(len(list.nodes)) + int64(a.count)); err != nil {
		r.Fail(a.at, "the cluster would have %v", err)
		return nil
	}
	like := likeNode(cluster.Declared, a.model)
	perRack := cmp.Or(a.perRack, rackSize(cluster.Declared, like))
	template := resized(like, a.gpus)
	template.GPUModel = cmp.Or(a.model, like.GPUModel)
	perNVLink := a.perNVLink
	if template.GPUModel == like.GPUModel {
		perNVLink = cmp.Or(perNVLink, nvlinkSize(cluster.Declared, like, perRack))
	} else {
		relabel(template.Labels, like.GPUModel, template.GPUModel)
	}
	template.Labels = lists.Merged(template.Labels, a.labels)
	aboveRack := like.Path[:max(0, len(like.Path)-1)]
	if a.site != "" {
		aboveRack = slices.Repeat([]string{a.site}, len(aboveRack))
	}

	known, report := len(list.nodes), list.report
	list.nodes = slices.Clip(list.nodes)
	for k := range a.count {
		node, rack := template, fmt.Sprintf("%s-rack-%d", a.name, k/perRack)
		node.Name = fmt.Sprintf("%s-%d", a.name, k)
		if a.site != "" && a.count <= perRack {
			rack = a.site // a single rack needs no number
		}
		if len(like.Path) > 0 {
			node.Path = append(slices.Clone(aboveRack), rack)
		}
		if perNVLink > 0 {
			domain := rack
			if perNVLink < perRack {
				domain += fmt.Sprint("-", k%perRack/perNVLink)
			}
			node.Labels = lists.Merged(node.Labels, map[string]string{topology.NVLinkDomainLabel: domain})
		}
		list.nodes, names = append(list.nodes, node), append(names, node.Name)
		cluster.likes[node.Name] = like.Name
	}
	list.report = func(node int, field, msg string) {
		if node < known {
			report(node, field, msg)
			return
		}
		r.Fail(a.at, "its nodes cannot be added: %s", msg)
	}
	return names
}

// likeNode returns the last node of a GPU model. Without any, it takes the model with the most GPUs.
func likeNode(c *topology.Cluster, model string) *topology.Node {
	wanted := slices.Index(c.Models, model)
	if gpus := c.GPUsByModel(); wanted < 0 && len(gpus) > 0 {
		wanted = slices.Index(gpus, slices.Max(gpus))
	}
	last := len(c.Nodes) - 1
	for int(c.Nodes[last].Model) != wanted { // both are -1 in a cluster without GPUs
		last--
	}
	return &c.Nodes[last]
}

// rackSize counts the nodes that have the same parent as one of them.
func rackSize(c *topology.Cluster, like *topology.Node) (nodes int) {
	for i := range c.Nodes {
		if slices.Equal(c.Nodes[i].Path, like.Path) {
			nodes++
		}
	}
	return nodes
}

// nvlinkSize returns how many new nodes share an NVLink domain, or 0. A domain that fills its rack fills a new one too.
func nvlinkSize(c *topology.Cluster, like *topology.Node, perRack int) (nodes int) {
	domain := topology.NVLinkDomain(like)
	for i := range c.Nodes {
		if domain != "" && topology.NVLinkDomain(&c.Nodes[i]) == domain {
			nodes++
		}
	}
	if nodes == rackSize(c, like) {
		return perRack
	}
	return nodes
}

// ofHardware matches the keys of the labels that describe a machine type or its GPUs.
var ofHardware = regexp.MustCompile(`(instance-(type|family|gpu-.+)|machine-family|/gpu\.(family|machine|memory|compute\..+))$`)

// relabel makes the labels of a node true for another GPU model. It removes those whose new value is unknown.
func relabel(own map[string]string, from, to string) {
	for key, value := range own {
		switch {
		case slices.Contains(labels.OfGPUModel, key), from != "" && strings.EqualFold(value, from):
			own[key] = to
		case ofHardware.MatchString(key):
			delete(own, key)
		}
	}
}

// resized returns a node with a number of GPUs, without the labels that tell where the original is.
func resized(like *topology.Node, gpus int) topology.Node {
	node := *like
	node.Labels = maps.Clone(like.Labels)
	domain := topology.NVLinkDomain(like)
	maps.DeleteFunc(node.Labels, func(key, value string) bool {
		return key == "kubernetes.io/hostname" || domain != "" && value == domain
	})

	had, has := like.Allocatable[topology.GPU], int64(gpus)*topology.Milli
	if had == 0 {
		node.Allocatable = topology.DefaultAllocatable(int64(gpus))
		return node
	}
	inProportion := func(amount int64) int64 { return int64(float64(amount) * float64(has) / float64(had)) }
	node.Allocatable[topology.GPU] = has
	node.Allocatable[topology.CPU] = inProportion(like.Allocatable[topology.CPU])
	node.Allocatable[topology.Memory] = inProportion(like.Allocatable[topology.Memory])
	node.Extended = maps.Clone(like.Extended)
	for name, amount := range node.Extended {
		node.Extended[name] = inProportion(amount)
	}
	return node
}
