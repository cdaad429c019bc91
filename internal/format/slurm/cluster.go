package slurm

import (
	"cmp"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// Node is a host. CPUs and Memory are 0 if no file gives them.
type Node struct {
	Name, GPUModel string
	GPUs           int      // -1 until it is known
	CPUs, Memory   int64    // Memory in bytes
	Path           []string // by Cluster.Levels
	NVLinkDomain   string   // "" if it is the host

	Slices     map[string]Slices // by MIG profile
	SlicedGPUs int               // those of GPUs that the slices are cut from
	Shards     int64             // of all its GPUs

	source *record
	state  string
	types  []string // of its whole GPUs
}

// Line returns the line that first names the node.
func (n *Node) Line() int { return n.source.line }

// Cluster collects nodes and their topology from several files. Call Add, then Finish.
type Cluster struct {
	Nodes  []Node
	Levels []string // above the host, highest first
	Notes  notice.List

	Future     []string // the nodes that Finish has left out
	BlockSizes []int    // under topology/block, from the base block up
	// JoinsTypes makes Finish give a node with several types of GPU a model such as a100+t4, and not the first.
	JoinsTypes bool

	index map[string]int // of Nodes
	topologyRecords
	fromYAML *topologyRecords // takes precedence, as it does in Slurm
}

// topologyRecords are the lines of topology.conf or of scontrol show topology.
type topologyRecords struct {
	switches, blocks []*record
	aggregated       []*record // blocks that join base blocks
	blockSizes       *record
}

// Add reads the output of sinfo, scontrol show nodes (also as JSON) or scontrol show topology, or
// topology.conf, topology.yaml or the nodes of slurm.conf.
func (c *Cluster) Add(src *tableread.Source) *decode.Error {
	data, readErr := io.ReadAll(src)
	if readErr != nil {
		return decode.Errorf(src.Name, 0, 0, "", "cannot be read: %v", readErr)
	}
	if topologyYAML.Match(data) {
		return c.addTopologyYAML(src.Name, data)
	}
	c.NoteIncludes(src.Name, data)
	records, err := parseFile(src.Name, data)
	defaults := map[string]string{}
	for i := 0; i < len(records) && err == nil; i++ {
		switch r := &records[i]; {
		case r.kind == "switchname":
			c.switches = append(c.switches, r)
		case r.kind == "blockname":
			c.blocks = append(c.blocks, r)
		case r.kind == "aggregatedblock":
			c.aggregated = append(c.aggregated, r)
		case r.kind == "blocksizes":
			c.blockSizes = r
		case r.get("file", "autodetect", "count") != "" && !r.isShownNode(): // gres.conf
		case strings.EqualFold(r.get("nodename"), "DEFAULT"):
			maps.Copy(defaults, r.fields)
		default:
			for key, value := range defaults {
				if _, own := r.fields[key]; !own { // an empty value overrides the default too
					r.fields[key] = value
				}
			}
			err = c.addNodes(r)
		}
	}
	return err
}

// NoteIncludes says so if the text of a file has Include lines.
func (c *Cluster) NoteIncludes(name string, data []byte) {
	if include.Match(data) {
		c.note(notice.SlurmInclude, "%s: Include is not followed", name)
	}
}

func (c *Cluster) note(code notice.Code, format string, args ...any) {
	c.Notes.Add(notice.Warning(code, format, args...))
}

func (c *Cluster) addNodes(r *record) *decode.Error {
	hosts, err := r.hosts("nodename", "nodelist", "hostnames")
	if err != nil || r.get("nodes") == "0" {
		return err
	}
	if count := r.get("nodes"); tableread.Digits(count) && count != strconv.Itoa(len(hosts)) {
		return r.errorf("nodelist", "%d names for %s nodes: the column was cut; use %s", len(hosts), count, SinfoCommand)
	}
	n := Node{GPUs: -1, source: r, state: r.get("state")}
	if err := n.setResources(r); err != nil {
		return err
	}
	return c.add(n, hosts)
}

// add merges nodes by name: sinfo lists a node once for each partition.
func (c *Cluster) add(n Node, names []string) *decode.Error {
	if c.index == nil {
		c.index = map[string]int{}
	}
	for _, n.Name = range names {
		i, known := c.index[n.Name]
		if !known {
			c.index[n.Name], c.Nodes = len(c.Nodes), append(c.Nodes, n)
			continue
		}
		old := &c.Nodes[i]
		if min(old.GPUs, n.GPUs) >= 0 && old.GPUs != n.GPUs {
			return n.source.errorf("gres", "node %s has %d GPUs, but %d in %s:%d",
				decode.Quote(n.Name), n.GPUs, old.GPUs, old.source.file, old.source.line)
		}
		old.GPUs, old.GPUModel = max(old.GPUs, n.GPUs), cmp.Or(old.GPUModel, n.GPUModel)
		old.CPUs, old.Memory = leastKnown(old.CPUs, n.CPUs), leastKnown(old.Memory, n.Memory)
		old.state = strings.TrimPrefix(old.state+"+"+n.state, "+")
		old.Shards = max(old.Shards, n.Shards)
		if len(n.types) > len(old.types) {
			old.types = n.types
		}
		if old.Slices == nil {
			old.Slices, old.SlicedGPUs = n.Slices, n.SlicedGPUs
		}
	}
	if err := limits.Nodes.Check(int64(len(c.Nodes))); err != nil {
		return n.source.errorf("", "the cluster has %v", err)
	}
	return nil
}

// leastKnown merges two amounts, of which 0 is unknown. The smaller one leaves out what is reserved for the
// system, which sinfo does not show.
func leastKnown(a, b int64) int64 { return min(cmp.Or(a, b), cmp.Or(b, a)) }

func (n *Node) setResources(r *record) (err *decode.Error) {
	number := func(unit, most float64, keys ...string) int64 {
		v, ok := amount(cmp.Or(r.get(keys...), "0"), unit, most)
		if !ok { // sinfo adds a + if the nodes of a row differ
			err = r.errorf(keys[len(keys)-1], "%s: expected one number, as from %s", decode.Quote(r.get(keys...)), SinfoCommand)
		}
		return v
	}
	const most = 1 << 12
	n.CPUs = number(1, maxCount, "cpuefctv", "cputot", "procs", "cpus")
	if n.CPUs == 0 && r.get("sockets", "socketsperboard", "corespersocket") != "" {
		factor := func(key string) int64 { return max(1, number(1, most, key)) }
		sockets := cmp.Or(number(1, most, "sockets"), factor("boards")*factor("socketsperboard"))
		n.CPUs = sockets * factor("corespersocket") * factor("threadspercore")
	}
	if n.Memory = number(mebibyte, maxBytes, "realmemory", "memory"); n.Memory == mebibyte {
		n.Memory = 0 // Slurm's default, on clusters that do not allocate memory
	}
	if reserved := number(mebibyte, maxBytes, "memspeclimit"); reserved < n.Memory {
		n.Memory -= reserved
	}
	return cmp.Or(err, n.setGres(r))
}

var unavailable = regexp.MustCompile(`(?i)(^|[^_])down|drain|drng|fail|maint|fut`)

// Finish places the nodes in the topology. gpus is the number for nodes whose files give none;
// with 0 they are an error.
func (c *Cluster) Finish(gpus int) *decode.Error {
	if err := c.place(); err != nil {
		return err
	}
	c.dropFutureNodes()
	var down, mixed, joined, unknown []string
	for i := range c.Nodes {
		n := &c.Nodes[i]
		if n.GPUs < 0 {
			if n.GPUs = gpus; gpus == 0 {
				return n.source.errorf("gres", "the GPUs of node %s are not given: add the output of "+
					"scontrol show nodes, or set cluster.from.gpus (cluster import --gpus)", decode.Quote(n.Name))
			}
		}
		if unavailable.MatchString(n.state) {
			down = append(down, n.Name)
		}
		for _, state := range n.unknownStates() {
			unknown = append(unknown, n.Name+" ("+state+")")
		}
		if len(n.types) > 1 && c.JoinsTypes {
			n.GPUModel, joined = strings.Join(slices.Sorted(slices.Values(n.types)), "+"), append(joined, n.Name)
		} else if len(n.types) > 1 {
			mixed = append(mixed, n.Name)
		}
	}
	c.noteNames("down-nodes-available", "nodes that are down or drained count as available", down)
	c.noteNames("unknown-node-state", "nodes in a state that gangplan does not know count as available", unknown)
	c.noteNames("mixed-gpu-types", "nodes with several GPU types have all their GPUs under the first", mixed)
	c.noteNames("mixed-gpu-types", "on nodes with several GPU types, a job of any of them may take all GPUs", joined)
	return nil
}

// dropFutureNodes leaves out the nodes that are only defined for later use, unless there are no others.
func (c *Cluster) dropFutureNodes() {
	isFuture := func(n Node) bool { return strings.HasPrefix(strings.ToLower(n.state), "fut") }
	if !slices.ContainsFunc(c.Nodes, func(n Node) bool { return !isFuture(n) }) {
		return
	}
	for _, n := range c.Nodes {
		if isFuture(n) {
			c.Future = append(c.Future, n.Name)
		}
	}
	c.Nodes, c.index = slices.DeleteFunc(c.Nodes, isFuture), nil
	c.noteNames("future-nodes", "nodes in State=FUTURE do not exist yet, and were left out", slices.Clone(c.Future))
}

func (c *Cluster) noteNames(code notice.Code, what string, names []string) {
	if len(names) > 0 {
		for i := range names {
			names[i] = decode.Printable(names[i])
		}
		slices.Sort(names)
		c.note(code, "%s: %s", what, text.Few(slices.Compact(names), 5))
	}
}
