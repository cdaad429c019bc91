package scenario

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/clusters"
)

func TestScaleNodes(t *testing.T) {
	const site = `cluster: {nodes: [{name: v, count: 2, gpus: 8, gpuModel: v100}, {name: h, gpus: 8, gpuModel: h100}, {name: s, gpus: 4, gpuModel: h100}]}
workload: {jobs: [{id: j, gpus: 1, duration: 1h}]}
events: [{at: 1h, do: down, node: s}]
scale: `
	for scale, want := range map[string]string{
		"{nodes: {v100: 0, h: 3}}":             "[h s h-x2 h-x3]",
		"{cluster: 2, nodes: {v100: 0, s: 0}}": "[h h-x2]",
		"{nodes: {h100: 1}}":                   "several kinds of node have that GPU model",
		"{nodes: {h: -1}}":                     "-1",
		"{nodes: {h: 2000000000}}":             "expected 0 to",
		"{nodes: {v100: 0, h: 0, s: 0}}":       "no node is left",
	} {
		s, err := resolveText(site + scale)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(clusters.NamesOf(s.Config.Cluster.Nodes))
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", scale, got, want)
		}
	}
}
