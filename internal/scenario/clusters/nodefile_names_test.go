package clusters

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestNodeTablesWithOtherNames(t *testing.T) {
	const machine = "0123456789abcdef01234567"
	for text, want := range map[string]string{
		"sn,cpu_milli,memory_mib,gpu,model\na,96000,393216,8,G2":     "a 8 G2 96 384 [host] []",
		machine + ",T4,96,512,2\n":                                   machine + " 2 T4 96 512 [host] []",
		"Host,Rack,GPU,GPU Count,CPUs,RAM (GB)\na,r,H100,8E+00,4,16": `a 8 H100 4 16 [Rack host] [the columns ["Rack"]`,
		"Host,GPUs,RAM (GB)\na,8,\"2,048\"":                          "a 8  0 2048 [host] []",
		"Host,GPUs,RAM (GB)\na,8,512 GB":                             "a 8  0 512 [host] []",
		"Host;GPUs;RAM (GB)\na;8;1,5 TB":                             "a 8  0 1536 [host] []",
		"name,gpus,memory\na,8,1890.7GiB":                            "a 8  0 1890 [host] []",
		"name,gpus,cpus,mem_gb\na,8,96,384":                          "a 8  96 384 [host] []",
		"name,gpus,cpus,mem\na,8,Xeon,384":                           "a 8  0 0 [cpus mem host]",
		"name,gpus,nodes\na,8,32":                                    `a 8  0 0 [nodes host] [column "nodes" was read as a topology level`,
		"name,gpus,rack,zone\na,8,r,z\nb,8,s,z":                      `a 8  0 0 [rack zone host] [level "zone" is below "rack"`,
		"name,gpus,zone,rack\na,8,z,r\nb,8,z,s":                      "a 8  0 0 [zone rack host] []",
	} {
		f := nodeFile{errs: &file.ErrorList{}}
		if err := f.read(strings.NewReader(text), "auto"); err != nil {
			t.Fatal(err)
		}
		n := f.Nodes[0]
		got := fmt.Sprintf("%s %d %s %d %d %v %v", n.Name, n.GPUs, n.GPUModel, n.CPU/1000, n.Memory>>30, f.Levels, f.warnings)
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestSlurmBlocksOfNVL72AreNVLinkDomains(t *testing.T) {
	f := nodeFile{errs: &file.ErrorList{}}
	err := f.read(strings.NewReader("BlockName=x Nodes=a\nBlockName=y Nodes=b\n"+
		"NodeName=a,c Gres=gpu:nvidia_gb200:4\nNodeName=b Gres=gpu:b200:8"), "auto")
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range f.Nodes {
		if want := map[string]string{"a": "x"}[n.Name]; n.NVLinkDomain != want {
			t.Errorf("%s is in %q, want %q", n.Name, n.NVLinkDomain, want)
		}
	}
}
