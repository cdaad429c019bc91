package slurm

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// unlisted is the domain of the nodes that the topology omits.
const unlisted = "unlisted"

// BlocksAsDomains is the code of the one note of a Cluster that states an assumption, and nothing that was left out.
const BlocksAsDomains notice.Code = "blocks-as-nvlink-domains"

// rackScale matches the GPUs whose NVLink joins hosts.
var rackScale = regexp.MustCompile(`(?i)gb[23]00`)

// leaf is a switch or block with nodes, and their path.
type leaf struct {
	*record
	path []string
}

// place sets Levels and each node's Path. Without a list of nodes, the topology is that list.
func (c *Cluster) place() *decode.Error {
	if c.fromYAML != nil {
		c.topologyRecords = *c.fromYAML
	}
	leaves, err := c.leaves()
	if err != nil || leaves == nil {
		return err
	}
	listed := len(c.Nodes) > 0
	var unknown, twice, outside, domains []string
	for _, l := range leaves {
		hosts, err := l.hosts("nodes")
		if err == nil && !listed {
			err = c.add(Node{GPUs: -1, source: l.record}, hosts)
		}
		if err != nil {
			return err
		}
		for _, name := range hosts {
			if i, ok := c.index[name]; !ok {
				unknown = append(unknown, name)
			} else if n := &c.Nodes[i]; n.Path == nil {
				if n.Path = l.path; c.blocks != nil && rackScale.MatchString(n.GPUModel) {
					n.NVLinkDomain, domains = l.get("blockname"), append(domains, l.get("blockname"))
				}
			} else if !slices.Equal(n.Path, l.path) {
				twice = append(twice, name)
			}
		}
	}
	for i := range c.Nodes {
		if n := &c.Nodes[i]; n.Path == nil {
			n.Path, outside = slices.Repeat([]string{unlisted}, len(c.Levels)), append(outside, n.Name)
		}
	}
	c.noteNames(BlocksAsDomains, "blocks of GB200 or GB300 hosts are NVLink domains", domains)
	c.noteNames("unknown-topology-nodes", "nodes of the topology that are not in the list of nodes were left out", unknown)
	c.noteNames("several-switches", "nodes under several switches or blocks are under the first", twice)
	c.noteNames("nodes-outside-topology", "nodes that the topology omits are in the domain "+unlisted, outside)
	return nil
}

func (c *Cluster) leaves() ([]leaf, *decode.Error) {
	switch {
	case c.blocks != nil && c.switches != nil:
		return nil, c.blocks[0].errorf("", "expected either blocks or switches, not both")
	case c.blocks != nil:
		return c.blockLeaves()
	case c.switches != nil:
		return c.treeLeaves()
	}
	return nil, nil
}

// blockLeaves adds a level for each size of BlockSizes after the first. Such a block joins
// consecutive base blocks.
func (c *Cluster) blockLeaves() (leaves []leaf, err *decode.Error) {
	c.Levels = []string{"block"}
	for _, b := range c.blocks {
		leaves = append(leaves, leaf{b, []string{b.get("blockname")}})
	}
	if c.blockSizes == nil && c.aggregated != nil {
		c.blockSizes = c.aggregatedSizes()
	}
	if c.blockSizes == nil {
		first, err := c.blocks[0].hosts("nodes")
		if size := cmp.Or(int(wholeNumber(c.blocks[0].get("blocksize"))), len(first)); size > 0 {
			c.BlockSizes = []int{size}
		}
		return leaves, err
	}
	base, last := 0, 0
	for s := range strings.SplitSeq(c.blockSizes.get("blocksizes"), ",") {
		size, _ := strconv.Atoi(s)
		if size <= last || size%max(1, last) != 0 {
			return nil, c.blockSizes.errorf("BlockSizes", "%s: expected ascending sizes, each a multiple of the one before", decode.Quote(s))
		}
		c.BlockSizes = append(c.BlockSizes, size)
		if base, last = cmp.Or(base, size), size; size == base {
			continue
		}
		level := "block" + strconv.Itoa(size)
		c.Levels = slices.Insert(c.Levels, 0, level)
		for i := range leaves {
			leaves[i].path = slices.Insert(leaves[i].path, 0, level+"-"+strconv.Itoa(i/(size/base)))
		}
	}
	return leaves, nil
}

// aggregatedSizes returns the BlockSizes that scontrol show topology implies, which lists each larger
// block instead.
func (c *Cluster) aggregatedSizes() *record {
	sizes := []string{c.blocks[0].get("blocksize")}
	for _, b := range c.aggregated {
		sizes = append(sizes, b.get("blocksize"))
	}
	slices.SortFunc(sizes, func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
	first := c.aggregated[0]
	return &record{file: first.file, line: first.line, fields: map[string]string{"blocksizes": strings.Join(slices.Compact(sizes), ",")}}
}

var tierNames = []string{"leaf", "spine", "core", "tier4", "tier5", "tier6", "tier7", "tier8"}

// treeLeaves makes a level of each tier of switches. Where a branch skips a tier, the switch
// below stands in.
func (c *Cluster) treeLeaves() (leaves []leaf, err *decode.Error) {
	parents, err := c.parents()
	if err != nil {
		return nil, err
	}
	tiers, top := map[string]int{}, 0
	for _, s := range c.switches {
		for name, tier := s.get("switchname"), 0; name != ""; name, tier = parents[name], tier+1 {
			if tier == len(tierNames) {
				return nil, s.errorf("Switches", "a cycle, or more than %d tiers of switches", tier)
			}
			tiers[name], top = max(tiers[name], tier), max(top, tier)
		}
	}
	c.Levels = slices.Clone(tierNames[:top+1])
	slices.Reverse(c.Levels)
	for _, s := range c.switches {
		if s.get("switches") != "" {
			continue // scontrol lists the nodes of upper switches too
		}
		name, path := s.get("switchname"), make([]string, top+1)
		for tier := range path {
			if p := parents[name]; p != "" && tiers[p] == tier {
				name = p
			}
			path[top-tier] = name
		}
		leaves = append(leaves, leaf{s, path})
	}
	return leaves, nil
}

func (c *Cluster) parents() (map[string]string, *decode.Error) {
	parents := map[string]string{}
	for _, s := range c.switches {
		parents[s.get("switchname")] = ""
	}
	var several []string
	for _, s := range c.switches {
		children, err := s.hosts("switches")
		if err != nil {
			return nil, err
		} else if s.get("switches", "nodes") == "" {
			return nil, s.errorf("SwitchName", "expected Nodes= or Switches=")
		}
		for _, child := range children {
			if parent, ok := parents[child]; !ok {
				return nil, s.errorf("Switches", "%s has no line with SwitchName", decode.Quote(child))
			} else if parent == "" {
				parents[child] = s.get("switchname")
			} else if parent != s.get("switchname") {
				several = append(several, child)
			}
		}
	}
	c.noteNames("several-switches", "switches with several parents are under the first", several)
	return parents, nil
}

// TopologyNeedsNoPlugin reports, after Finish, whether the topology holds whatever TopologyPlugin says. From 25.05 on,
// Slurm ignores that setting beside a topology.yaml, and scontrol show topology prints only what is in effect.
func (c *Cluster) TopologyNeedsNoPlugin() bool {
	return slices.ContainsFunc(slices.Concat(c.switches, c.blocks), func(r *record) bool {
		isFromYAML := r.get("topology") != ""
		isShown := r.get("level", "blockindex") != ""
		return isFromYAML || isShown
	})
}
