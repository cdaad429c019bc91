package kustomize

import (
	"strings"
	"testing"
)

func TestAConfigurationKeepsOnlyItsSettings(t *testing.T) {
	for _, c := range []struct{ holds, text string }{
		{"volcano-scheduler.conf", `actions: kept
# password: hidden
tiers:
- plugins:
  - {name: kept, arguments: {extender.urlPrefix: "https://a:hidden@b", token: hidden, binpack.resources: kept}}
metrics: {type: hidden, elasticsearch.password: 4711}`},
		{"volcano-scheduler.conf", "actions: [hidden"},
		{"volcano-scheduler.conf", "# password: hidden"},
		{"KubeSchedulerConfiguration", "profiles: [{schedulerName: kept}]\nextenders: [{tlsConfig: {keyData: hidden}}]\n---\nother: [hidden]"},
		{"Configuration", "namespace: kept\nmultiKueue: {clusterProfile: {execConfig: {env: [{name: kept, value: hidden}]}}}"},
		{"queues.yaml", "partitions: [{name: kept}] # from https://a:hidden@b"},
	} {
		got := Redact(c.holds, c.text)
		leaks := strings.Contains(got, "hidden") || strings.Contains(got, "4711")
		if leaks || strings.Count(got, "kept") != strings.Count(c.text, "kept") {
			t.Errorf("%s becomes\n%s", c.text, got)
		}
		if _, isEditable := Parse(Redact(c.holds, got)); isEditable {
			t.Errorf("a patch could write this back:\n%s", got)
		}
	}
}

func TestAConfigurationOfSettingsStaysAsItIs(t *testing.T) {
	for holds, text := range map[string]string{
		"volcano-scheduler.conf": `# Our tiers, since March.
actions: "enqueue, allocate"
tiers:
- plugins:
  - {name: gang,   enablePreemptable: false}
  - {name: sla, arguments: {sla-waiting-time: 1h30m}}
  - {name: binpack, arguments: {binpack.weight: "10", binpack.resources: nvidia.com/gpu}}
`,
		"Configuration": "kind: Configuration\nmetrics: {bindAddress: ':8443'}\n#waitForPodsReady:\n#  timeout: 5m\n",
	} {
		if got := Redact(holds, text); got != text {
			t.Errorf("%s becomes\n%s", text, got)
		}
	}
}
