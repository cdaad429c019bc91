package slurm

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

func TestHosts(t *testing.T) {
	for list, want := range map[string]string{
		"gpu[08-10,12],login": "[gpu08 gpu09 gpu10 gpu12 login]", "r[1-2]n[9-10]x": "[r1n9x r1n10x r2n9x r2n10x]",
		"gpu[01-0": "not a hostlist", "n[2-1]": "descending", "n[1-9999][1-9999]": "--max-nodes",
	} {
		if got := fmt.Sprint(Hosts(list)); !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", list, got, want)
		}
	}
}

func read(text string) (c Cluster, err error) {
	src, err := tableread.Open(strings.NewReader(text), "t", limits.ScenarioBytes)
	if err != nil {
		return c, err
	}
	if err := cmp.Or(c.Add(src), c.Finish(8)); err != nil {
		return c, err
	}
	return c, nil
}

var clusters = map[string]string{
	// An empty Gres overrides the default, and MemSpecLimit is not for jobs.
	"NodeName=DEFAULT Gres=gpu:8 RealMemory=4096\nNodeName=a Boards=2 SocketsPerBoard=2 CoresPerSocket=3 MemSpecLimit=1024\n" +
		"NodeName=b CPUs=1 Gres=\"\"": "[] a:8:12:3[] b:0:1:4[] ",
	// Two slices of 3g fill a card, and an A30 has four compute slices.
	"NodeName=a Gres=gpu:a100:2,gpu:nvidia_a100_3g.40gb:16\nNodeName=b Gres=gpu:a30_1g.6gb:8(S:0)":                "[] a:10a100:0:0[] b:2a30:0:0[] ",
	"BlockName=x Nodes=a BlockSize=1\nBlockName=y Nodes=b BlockSize=1\nAggregatedBlock=x,y Nodes=a,b BlockSize=2": "[block2 block] a:8:0:0[block2-0 x] b:8:0:0[block2-0 y] ",

	`{"nodes": [{"name": "a", "cpus": 8, "effective_cpus": 6, "real_memory": {"set": true, "number": 2048}, "gres": "gpu:h100:4(S:0)",
	  "state": "idle", "state_flags": ["DRAIN"]}]}`: "[] a:4h100:6:2[] nodes that are down or drained",
	"{\"nodes\": [{\"name\": \"a\", \"real_memory\": 1},\n{\"cpus\": 1}]}": "t:2:1: name: missing",
	`{"sinfo": []}`: "t:1:1: nodes: expected a list of nodes: use scontrol show nodes",

	"- topology: t\n  flat: true\n- cluster_default: true\n  topology: u\n  block:\n    block_sizes: [1, 2]\n" +
		"    blocks: [{block: x, nodes: a}, {block: y, nodes: b}]": "[block2 block] a:8:0:0[block2-0 x] b:8:0:0[block2-0 y] all partitions use the default",
	"- topology: t\n  tree:\n    switches:\n    - {switch: s, children: l}\n    - {switch: l, nodes: a}": "[spine leaf] a:8:0:0[s l] ",
	"- topology: t\n  tree:\n    switches:\n    - {nodes: a}":                                            "t:4:1: switch: expected a name",

	"NodeName=a Arch=x\n   CPUEfctv=6 CPUTot=8\n   Gres=gpu:h100:4(S:0,1),shard:h100:8\n   AllocTRES= RealMemory=2048\n" +
		"   State=IDLE+DRAIN\n   Reason=Gres=gpu:1\n\nNodeName=b Gres=(null)": "[] a:4h100:6:2[] b:0:0:0[] nodes that are down or drained count as available: a",
	"NodeName=DEFAULT Sockets=2 CoresPerSocket=4\nnodename=a \\\nGres=gpu:2 # two\nPartitionName=p State=DOWN": "[] a:2:8:0[] ",
	"PARTITION NODES GRES NODELIST\np* 2 gpu:4 a[1-2]\nq 1 gpu:4 a2":                                           "[] a1:4:0:0[] a2:4:0:0[] ",
	"NODELIST|CPUS|GRES\na[1-2]|32+|gpu:4":                                                                     `t:2:1: cpus: "32+"`,
	"NODELIST|STATE|GRES\na|idle#|gpu:4|":                                                                      "[] a:4:0:0[] ",
	"NODELIST GRES\na gpu:nvidia_h100_80gb":                                                                    "t:2:1: gres: ",
	"SwitchName=l Nodes=a\nSwitchName=m Nodes=b\nSwitchName=s Switches=l\nSwitchName=c Switches=s,m":           "[core spine leaf] a:8:0:0[c s l] b:8:0:0[c m m] ",
	"SwitchName=l Nodes=a\nSwitchName=s Switches=l\nSwitchName=t Switches=l":                                   "[spine leaf] a:8:0:0[s l] switches with several parents",
	"SwitchName=s Switches=t\nSwitchName=t Switches=s":                                                         "t:1:1: Switches: a cycle",
	"SwitchName=s Switches=t":                                                                                  `t:1:1: Switches: "t" has no line`,
	"BlockName=x Nodes=a\nBlockName=y Nodes=b\nBlockName=z Nodes=c\nBlockSizes=1,2":                            "[block2 block] a:8:0:0[block2-0 x] b:8:0:0[block2-0 y] c:8:0:0[block2-1 z] ",
}

func TestClusters(t *testing.T) {
	for text, want := range clusters {
		c, err := read(text)
		got := fmt.Sprint(c.Levels, " ")
		for _, n := range c.Nodes {
			got += fmt.Sprintf("%s:%d%s:%d:%d%v ", n.Name, n.GPUs, n.GPUModel, n.CPUs, n.Memory>>30, n.Path)
		}
		if got += strings.Join(c.Notes.Strings(), "; "); err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, want) || !Describes([]byte(text)) {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

// FuzzCluster covers hostlists, nodes and topologies.
func FuzzCluster(f *testing.F) {
	for text := range clusters {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		c, err := read(text)
		for _, n := range c.Nodes {
			if err == nil && (n.Name == "" || n.GPUs < 0 || len(n.Path) != len(c.Levels)) {
				t.Fatalf("node %+v under %v", n, c.Levels)
			}
		}
	})
}

func FuzzTRES(f *testing.F) {
	f.Add("cpu=1.50K,gres/gpu:h100=8,gres/gpu=8,mem=62.50G,node=2")
	f.Fuzz(func(t *testing.T, list string) {
		if r, err := ParseTRES(list); err == nil && min(r.Nodes, r.GPUs, r.CPUs, r.Memory) < 0 {
			t.Fatalf("%+v", r)
		}
	})
}
