package quotagap

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/scenario"
)

const withHierarchy = "{name: capacity, enableHierarchy: true}"

// volcanoSite has eight nodes, and a job in the queue llm.
func volcanoSite(t *testing.T, plugin, seen, queues string) *scenario.Scenario {
	t.Helper()
	return resolved(t, fmt.Sprintf(`cluster: {synthetic: {hosts: 8, gpus: 8, cpu: 128}}
queues: [{name: llm, unlimited: true}]
workload: {jobs: [{id: x, queue: llm, pods: 1, gpusPerPod: 4, cpuPerPod: 4, duration: 1h}]}
seen: {%s}
policies: [{name: volcano, tiers: [{plugins: [gang, predicates, %s]}], queues: [%s]}]
`, seen, plugin, queues))
}

func TestNoRaiseHaltsVolcano(t *testing.T) {
	const (
		llm     = "{name: llm, capability: {gpu: 40}}"
		lostGPU = ", volcanoTotal: {gpu: 63, cpu: 1024, memory: 8000Gi}"
		root56  = "{name: root, capability: {gpu: 56}}, "
		root64  = "{name: root, capability: {gpu: 64}}, "
	)
	for name, c := range map[string]struct {
		plugin, seen, queues string
		want                 []string // the quantities
		followsTarget        bool
	}{
		"a node stays spare":         {withHierarchy, "volcanoRelease: '1.13'", llm, []string{"56"}, true},
		"beside a lost GPU":          {withHierarchy, "volcanoRelease: '1.13'" + lostGPU, llm, []string{"55"}, true},
		"in an unknown release":      {withHierarchy, "", llm, []string{"56"}, true},
		"root is the bound in 1.13":  {withHierarchy, "volcanoRelease: '1.13'" + lostGPU, root64 + llm, []string{"64"}, false},
		"the nodes are that in 1.12": {withHierarchy, "volcanoRelease: '1.12'" + lostGPU, root64 + llm, []string{"55"}, true},
		"the GPUs of root":           {withHierarchy, "volcanoRelease: '1.13'", root56 + "{name: org, capability: {gpu: 40}}, {name: llm, parent: org}", []string{"56"}, false},
		"the CPUs of root":           {withHierarchy, "volcanoRelease: '1.13'", "{name: root, capability: {gpu: 64, cpu: 800}}, {name: llm, capability: {gpu: 40, cpu: 640}}", []string{"64", "800"}, false},
		"a queue at the ceiling":     {withHierarchy, "volcanoRelease: '1.13'", root56 + "{name: llm, capability: {gpu: 56}}", nil, false},
		"a later release":            {withHierarchy, "volcanoRelease: '1.14'" + lostGPU, llm, []string{"64"}, false},
		"queues without a hierarchy": {"capacity", "volcanoRelease: '1.13'" + lostGPU, llm, []string{"64"}, false},
		"a child that deserves more": {withHierarchy, "volcanoRelease: '1.12'",
			"{name: org, capability: {gpu: 56}, deserved: {gpu: 44}}, {name: llm, parent: org, capability: {gpu: 40}, deserved: {gpu: 48}}", nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			gap := Of(volcanoSite(t, c.plugin, c.seen, c.queues))
			var got []string
			for _, a := range gap.Amounts() {
				got = append(got, a.Quantity(a.To))
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("raise (-want +got):\n%s", diff)
			}
			if gap.FollowsTarget() != c.followsTarget || (gap.Stays == WouldHalt) != (c.want == nil) {
				t.Errorf("follows a target = %t and stays because %q, want %t", gap.FollowsTarget(), gap.Stays, c.followsTarget)
			}
		})
	}
}

func TestQuotasThatGrowBeforeTheNodesCanHaltVolcano(t *testing.T) {
	for _, c := range []struct {
		release string
		factor  float64
		want    bool
	}{{"1.13", 2, true}, {"1.13", 1.5, false}, {"1.14", 2, false}} {
		s := volcanoSite(t, withHierarchy, "volcanoRelease: '"+c.release+"'", "{name: llm, capability: {gpu: 40}}")
		if got := HaltsBeforeNodes(s, c.factor); got != c.want {
			t.Errorf("%+v: halts = %t", c, got)
		}
	}
}
