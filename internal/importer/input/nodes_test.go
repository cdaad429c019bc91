package input

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

func TestTheNodesOfADumpComeWithoutItsRules(t *testing.T) {
	const node = "---\napiVersion: v1\nkind: Node\nmetadata: {name: %s}\nspec: %s\nstatus: {allocatable: {nvidia.com/gpu: 8, cpu: 9, memory: 9Gi}}\n"
	for name, content := range map[string]string{
		"nodes.yaml": fmt.Sprintf(node+node, "a", "{taints: [{key: gpu, effect: NoSchedule}]}", "b", "{unschedulable: true}"),
		"slurm.conf": "NodeName=a Gres=gpu:8 CPUs=9 RealMemory=9000\n",
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		c, _, err := NodesOfDump(dir)
		if err != nil {
			t.Fatal(err)
		}
		if c.Imported || len(c.Nodes) != 1 || c.Nodes[0].GPUs != 8 || c.Nodes[0].Taints != nil {
			t.Errorf("%s: cluster = %+v, want one plain node of 8 GPUs", name, c)
		}
	}
}

func TestANodeOfAMisspelledKindIsReported(t *testing.T) {
	const node = "---\napiVersion: v1\nkind: %s\nmetadata: {name: %s}\nstatus: {allocatable: {nvidia.com/gpu: 8}}\n"
	for kind, want := range map[string]int{"Node": 0, "NODE": 1} {
		path := filepath.Join(t.TempDir(), "nodes.yaml")
		if err := os.WriteFile(path, fmt.Appendf(nil, node+node, "Node", "a", kind, "b"), 0o600); err != nil {
			t.Fatal(err)
		}

		_, assumed, err := NodesOfDump(path)
		if err != nil || len(assumed) != want {
			t.Errorf("%s: sentences = %q, error = %v, want %d sentences", kind, assumed, err, want)
		}
	}
}
