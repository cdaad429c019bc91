package kube

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

const (
	beforeLog = "2026-01-01T00:00:00Z"
	duringLog = "2026-03-10T00:00:00Z"
	afterLog  = "2026-05-01T00:00:00Z"
)

func march() Period {
	return Period{parseTime("2026-03-01T00:00:00Z"), parseTime("2026-03-31T00:00:00Z")}
}

// gpuNode writes a node that has had a state of readiness since a time.
func gpuNode(metadata, spec, ready, since string) string {
	return fmt.Sprintf("---\n{apiVersion: v1, kind: Node, metadata: {%s}, spec: {%s}, status: {allocatable: {nvidia.com/gpu: 8}, "+
		"conditions: [{type: Ready, status: '%s', lastTransitionTime: '%s'}]}}\n", metadata, spec, ready, since)
}

// firstRestored returns the first of some nodes, as a log has it.
func firstRestored(t *testing.T, nodes string, log LogPeriod) *Node {
	t.Helper()
	var d Dump
	if err := d.Add("nodes.yaml", strings.NewReader(nodes)); err != nil {
		t.Fatal(err)
	}
	d.RestoreHardware(log)
	return &d.Nodes[0].T
}

func TestANodeCountsIfItServedInAnyOfTheLog(t *testing.T) {
	cordoned := func(since string) string {
		return "unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule, timeAdded: '" + since + "'}]"
	}
	const old, young = "name: a", "name: a, creationTimestamp: '" + afterLog + "'"
	undated := func() Period { return Period{} }

	for name, c := range map[string]struct {
		node   string
		log    LogPeriod
		counts bool
	}{
		"cordoned before":            {gpuNode(old, cordoned(beforeLog), "True", beforeLog), march, false},
		"cordoned during":            {gpuNode(old, cordoned(duringLog), "True", beforeLog), march, true},
		"cordoned after":             {gpuNode(old, cordoned(afterLog), "True", beforeLog), march, true},
		"cordoned without a date":    {gpuNode(old, "unschedulable: true", "True", beforeLog), march, true},
		"cordoned before, lost then": {gpuNode(old, cordoned(beforeLog), "Unknown", duringLog), march, false},
		"lost before, cordoned then": {gpuNode(old, cordoned(duringLog), "Unknown", beforeLog), march, false},
		"created after, and closed":  {gpuNode(young, cordoned(afterLog), "True", afterLog), march, false},
		"created after, and serves":  {gpuNode(young, "", "True", afterLog), march, true},
		"a log without dates":        {gpuNode(young, cordoned(beforeLog), "True", afterLog), undated, true},
	} {
		if got := firstRestored(t, c.node, c.log).isInService(); got != c.counts {
			t.Errorf("%s: counts = %v, want %v", name, got, c.counts)
		}
	}
}

func TestARestoredNodeLosesTheTaintsOfItsOutage(t *testing.T) {
	const shutdown = "node.cloudprovider.kubernetes.io/shutdown"
	const taints = "taints: [{key: " + shutdown + ", effect: NoSchedule}, {key: example.com/repair, effect: NoSchedule}, " +
		"{key: team, value: llm, effect: NoSchedule, timeAdded: '" + beforeLog + "'}]"
	stopped := func(labels string) string {
		return gpuNode("name: a, labels: {"+labels+"}", taints, "Unknown", duringLog)
	}
	plain := gpuNode("name: b", "", "True", beforeLog)
	ofTeam := gpuNode("name: b", "taints: [{key: team, value: llm, effect: NoSchedule}]", "True", beforeLog)

	for name, c := range map[string]struct {
		nodes string
		want  []string
	}{
		"no peer has any":        {stopped("") + plain, nil},
		"a peer has that of llm": {stopped("") + ofTeam, []string{"team"}},
		"a label repeats it":     {stopped("team: llm") + plain, []string{"team"}},
		"no peer of its kind":    {stopped("cloud.google.com/gke-nodepool: llm") + plain, []string{"example.com/repair", "team"}},
		"in service":             {gpuNode("name: a", taints, "True", beforeLog) + plain, []string{shutdown, "example.com/repair", "team"}},
	} {
		got := lists.Map(firstRestored(t, c.nodes, march).Spec.Taints, func(t Taint) string { return t.Key })
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: taints = %q, want %q", name, got, c.want)
		}
	}
}
