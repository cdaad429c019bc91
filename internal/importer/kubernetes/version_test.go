package kubernetes

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestADumpNamesASchedulerThatIsNewerThanItsRules(t *testing.T) {
	const cluster = `{apiVersion: v1, kind: Node, metadata: {name: a}, status: {allocatable: {cpu: 64, memory: 1Ti, nvidia.com/gpu: 8}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: s, namespace: kube-system}, spec: {nodeName: a, containers: [{name: s, image: "IMAGE"}]}}
`
	const queues = `---
{apiVersion: v1, kind: ConfigMap, metadata: {name: yunikorn-configs}, data: {queues.yaml: "partitions: [{name: default, queues: [{name: root, queues: [{name: a}]}]}]"}}
`
	for _, c := range []struct {
		image, more string
		isNamed     bool
	}{
		{"registry.k8s.io/kube-scheduler:v1.39.0", "", true},
		{"registry.k8s.io/kube-scheduler:v1.36.4", "", false},
		{"registry.k8s.io/kube-scheduler:v1.39.0", queues, false},
		{"apache/yunikorn:scheduler-1.10.0", queues, true},
		{"apache/yunikorn:scheduler-1.8.0", queues, false},
	} {
		im := importedText(t, strings.Replace(cluster, "IMAGE", c.image, 1)+c.more)
		if got := im.File.Facts.Has(notice.FactOtherRelease); got != c.isNamed {
			t.Errorf("%s under %s: named = %v, want %v", c.image, im.File.Policies[0].Name, got, c.isNamed)
		}
	}
}
