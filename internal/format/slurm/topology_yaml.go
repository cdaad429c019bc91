package slurm

import (
	"regexp"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// topologyYAML matches topology.yaml, in which topology need not be the first key of an entry.
var topologyYAML = regexp.MustCompile(`(?m)^(?:[ \t]*-[ \t]+\{?[ \t]*|  )topology:[ \t]+\S(?s:.*)\b(?:tree|block|flat|ring|torus3d|cluster_default):`)

// namedTopology is an entry of topology.yaml.
type namedTopology struct {
	Topology      string
	Default       bool `yaml:"cluster_default"`
	Flat          yaml.Node
	Ring, Torus3D yaml.Node
	Tree          struct{ Switches []yaml.Node }
	Block         struct {
		Sizes  []string `yaml:"block_sizes"`
		Blocks []yaml.Node
	}
}

// topologyKeys maps the keys of a switch or block to those of topology.conf.
var topologyKeys = map[string]string{"switch": "switchname", "children": "switches", "block": "blockname", "nodes": "nodes"}

// addTopologyYAML keeps the default topology of the file, as the records of topology.conf.
func (c *Cluster) addTopologyYAML(file string, data []byte) *decode.Error {
	var all []namedTopology
	if err := yaml.Unmarshal(data, &all); err != nil || len(all) == 0 {
		return decode.Errorf(file, 1, 1, "", "expected a list of topologies as in topology.yaml: %v", err)
	}
	chosen := max(0, slices.IndexFunc(all, func(t namedTopology) bool { return t.Default }))
	var others []string
	for i := range all {
		if i != chosen {
			others = append(others, all[i].Topology)
		}
	}
	c.noteNames("default-topology-only", "all partitions use the default topology, and none of", others)
	t := &all[chosen]
	own := &topologyRecords{}
	var err *decode.Error
	if own.switches, err = yamlRecords(file, t.Tree.Switches, "switch"); err != nil {
		return err
	}
	if own.blocks, err = yamlRecords(file, t.Block.Blocks, "block"); err != nil {
		return err
	}
	for _, r := range slices.Concat(own.switches, own.blocks) {
		r.fields["topology"] = t.Topology // so that an anonymous copy, in the form of topology.conf, shows its origin
	}
	if !t.Ring.IsZero() || !t.Torus3D.IsZero() {
		c.note("flat-topology", "the topology %s is a ring or a torus, whose rules are unknown here, so the cluster is flat", decode.Printable(t.Topology))
	} else if own.switches == nil && own.blocks == nil && t.Flat.IsZero() {
		c.note("flat-topology", "the topology %s has neither switches nor blocks, so the cluster is flat", decode.Printable(t.Topology))
	}
	if own.blocks != nil && len(t.Block.Sizes) > 0 {
		own.blockSizes = &record{file: file, line: own.blocks[0].line, fields: map[string]string{"blocksizes": strings.Join(t.Block.Sizes, ",")}}
	}
	c.fromYAML = own
	return nil
}

func yamlRecords(file string, items []yaml.Node, nameKey string) (records []*record, _ *decode.Error) {
	for i := range items {
		r := &record{file: file, line: items[i].Line, fields: map[string]string{}}
		var fields map[string]string
		if items[i].Decode(&fields) != nil || fields[nameKey] == "" {
			return nil, r.errorf(nameKey, "expected a name and a hostlist, as in {%s: a, nodes: \"g[1-4]\"}", nameKey)
		}
		for key, ours := range topologyKeys {
			r.fields[ours] = fields[key]
		}
		records = append(records, r)
	}
	return records, nil
}
