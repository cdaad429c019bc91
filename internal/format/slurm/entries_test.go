package slurm

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// fullNode has every optional field that slurm_sprint_node_table prints in the development version of 26.11.
const fullNode = `NodeName=secret1 Arch=x86_64 CpuBind=cores CoresPerSocket=16
   CPUAlloc=1 CPUEfctv=30 CPUTot=32 CPULoad=0.50
   AvailableFeatures=secret
   ActiveFeatures=secret
   Gres=gpu:h100:4(S:0-1)
   GresDrain=N/A
   GresUsed=gpu:h100:1(IDX:0)
   NodeAddr=secret NodeHostName=secret BcastAddr=secret Port=7001 Version=26.11.0
   OS=Linux 6.1.0-secret #1 SMP
   RealMemory=256000 AllocMem=10240 FreeMem=N/A Sockets=2 Boards=1
   CoreSpecCount=2 CPUSpecList=0-1 MemSpecLimit=1000
   RestrictedCoresPerGPU=2(2-9)
   State=MIXED+DRAIN+RESERVED ThreadsPerCore=1 TmpDisk=0 Weight=7 Owner=secret(1000) MCS_label=secret
   NextState=RESUME
   Partitions=secret
   BootTime=None SlurmdStartTime=None
   LastBusyTime=2026-03-02T08:00:00 ResumeAfterTime=None SuspendTime=INFINITE
   CfgTRES=cpu=30,gres/gpu=4
   AllocTRES=cpu=1,gres/gpu=1
   CurrentWatts=n/a AveWatts=n/a
   Reason=secret fan [secret@2026-03-02T08:00:00]
          count=3
   Comment=secret
   Extra=secret
   InstanceId=987654321 InstanceType=secret
   ReservationName=secret
   TLSCertTokenSet=Yes TLSCertLastRenewal=2026-03-02T08:00:00
   Topology=secret:secret
   Parameters=secret
`

func TestANodeEndsWhereTheNextEntryBegins(t *testing.T) {
	for name, node := range map[string]string{
		"the newest":             fullNode,
		"on one line":            strings.ReplaceAll(fullNode, "\n  ", ""),
		"24.11":                  strings.Replace(fullNode, "   Reason", "   \n   Reason", 1),
		"24.11 without spaces":   strings.Replace(fullNode, "   Reason", "\n   Reason", 1), // as release 0.10 anonymised it
		"a comment of two lines": strings.Replace(fullNode, "   Extra", "secret\n   Extra", 1),
	} {
		original := node + "\n" + strings.Replace(node, "secret1", "secret2", 1) + "\nReservationName=secret Nodes=secret1\n"
		anonymous, err := new(Anonymizer).File("n", []byte(original), false)
		if err != nil || strings.Contains(string(anonymous), "secret") || strings.Contains(string(anonymous), "987654321") {
			t.Errorf("%s: got %v, and names in:\n%s", name, err, anonymous)
		}

		for text, reason := range map[string]string{original: "secret fan", string(anonymous): ""} {
			var rules Rules
			rules.readSettings("n", text)
			if len(rules.Nodes) != 2 || len(rules.Reservations) != 1 || rules.Nodes[1].Get("reason") != reason {
				t.Errorf("%s: rules = %+v, want two nodes with the reason %q, and one reservation", name, rules, reason)
			}

			nodes := nodesIn(t, text)
			if len(nodes) != 2 || nodes[1].GPUs != 4 || nodes[1].CPUs != 30 || nodes[1].Memory != 255000*mebibyte {
				t.Errorf("%s: nodes = %+v, want two with 4 GPUs, 30 CPUs and 255000 MiB", name, nodes)
			}
		}
	}
}

func nodesIn(t *testing.T, text string) []Node {
	t.Helper()
	path := filepath.Join(t.TempDir(), "nodes.txt")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	var c Cluster
	err := tableread.WithFile(path, func(src *tableread.Source) error {
		if err := c.Add(src); err != nil {
			return err
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return c.Nodes
}

func TestTheFirstKeyGivesTheKind(t *testing.T) {
	for text, want := range map[string][]string{
		"BlockName=b Nodes=a\nBlockSizes=":                                  {"blockname"},
		"ReservationName=r PartitionName=p\n     NodeName=a CoreIDs=0-3":    {"reservationname"},
		"NodeName=a\n\n  PartitionName=p\n  DownNodes=b State=DOWN":         {"nodename", "partitionname", "downnodes"},
		"NodeName=a CPUAlloc=0\n  NodeName=b CPUAlloc=0\n  PartitionName=p": {"nodename", "nodename", "partitionname"},
	} {
		var entries entryReader
		for at, line := range linesOf("f", text) {
			entries.read(at, line)
		}
		if got := lists.Map(entries.named(), func(r record) string { return r.kind }); !slices.Equal(got, want) {
			t.Errorf("%q: kinds = %q, want %q", text, got, want)
		}
	}
}

func TestANodeInJSONKeepsItsReason(t *testing.T) {
	records, err := parseFile("n", []byte(`{"nodes": [{"name": "a", "real_memory": 1, "state": ["DRAIN"], "reason": "Xid 79"}]}`))
	if err != nil || records[0].get("reason") != "Xid 79" {
		t.Errorf("got %+v and %v, want the reason Xid 79", records, err)
	}
}
