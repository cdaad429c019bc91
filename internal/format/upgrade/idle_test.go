package upgrade

import (
	"strings"
	"testing"

	"gopkg.in/yaml.v3"
)

func TestAResultGetsTheMetricsOfIdleTime(t *testing.T) {
	const accounts = `"gpu_hours.held":8,"gpu_hours.blocked_quota":16,"gpu_hours.no_demand":100`
	const window = `"window.gpu_hours.held":1,"window.gpu_hours.blocked_quota":2,"window.gpu_hours.blocked_shape":4`
	for _, c := range []struct{ name, old, path, want string }{
		{"a key keeps its place", `"metrics":{"gpu_hours.idle":1,"cost.idle":null,"z":2}`, "metrics", `{"gpu_hours.unused":1,"cost.unused":null,"z":2}`},
		{"rented nodes stay idle", `"metrics":{"rented.idle_gpu_hours":1,"cost.rented.idle":2}`, "metrics", `{"rented.idle_gpu_hours":1,"cost.rented.idle":2}`},
		{"a target is renamed", `"targets":["window.idle_gpu_hours 5","idle"]`, "targets", `["window.unused_gpu_hours 5","idle"]`},
		{"a cost is renamed", `"cost":{"idle":3,"wasted_by_cause":{}}`, "cost.unused", `3`},
		{"a point of a plan is renamed", `"after":{"idle_gpu_hours":3,"share_of_capacity":{}}`, "after.unused_gpu_hours", `3`},
		{"the window has the idle hours", `"metrics":{` + accounts + `,` + window + `}`, "metrics.idle_gpu_hours", `7`},
		{"or else the whole run", `"metrics":{` + accounts + `}`, "metrics.idle_gpu_hours", `24`},
		{"the held hours alone give none", `"metrics":{"window.gpu_hours.held":1}`, "metrics.idle_gpu_hours", `null`},
	} {
		old := []byte("{" + c.old + "}")
		summary, err := Summary(old)
		if err != nil {
			t.Fatal(err)
		}
		for _, upgraded := range [][]byte{summary, Cell(old), Cell(Cell(old))} {
			if got := valueAt(upgraded, c.path); got != c.want {
				t.Errorf("%s: %s = %s, want %s", c.name, c.path, got, c.want)
			}
		}
	}
}

func TestADocumentGetsTheMetricsOfIdleTime(t *testing.T) {
	for old, want := range map[string]string{
		"kind: Study, name: cost.idle, metrics: [cost.idle]":      "kind: Study, name: cost.idle, metrics: [cost.unused]",
		"kind: Corpus, scenarios: {a: {metrics: {cost.idle: 5}}}": "kind: Corpus, scenarios: {a: {metrics: {cost.unused: 5}}}",
		"kind: Baseline, policies: [{metrics: {gpu_hours.held: [1, 2], gpu_hours.blocked_gate: [0.5, 4], gpu_hours.idle: [9, 9]}}]": "" +
			"kind: Baseline, policies: [{metrics: {gpu_hours.held: [1, 2], gpu_hours.blocked_gate: [0.5, 4], gpu_hours.unused: [9, 9], " +
			`idle_gpu_hours: ["1.5", "6"]}}]`,
	} {
		var document yaml.Node
		if err := yaml.Unmarshal([]byte("{apiVersion: gangplan/v1alpha1, "+old+"}"), &document); err != nil {
			t.Fatal(err)
		}
		Document(document.Content[0])

		got, err := yaml.Marshal(&document)
		if err != nil || !strings.Contains(string(got), want) {
			t.Errorf("got %s, want %s: %v", got, want, err)
		}
	}
}
