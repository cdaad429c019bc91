package kubernetes

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestANamespaceQueueStopsTheAnswer(t *testing.T) {
	const site = `--- {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: training}}
--- {apiVersion: batch.volcano.sh/v1alpha1, kind: Job, metadata: {name: a, namespace: llm, annotations: {gangplan.io/duration: 1h}},
  spec: {queue: %s, schedulerName: volcano, tasks: [{name: w, replicas: 1, template: {spec: {containers: [{name: c, resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}
`
	const object = "--- {apiVersion: scheduling.volcano.sh/v1beta1, kind: NamespaceQueue, metadata: {name: training, namespace: llm}, spec: {capability: {%s: 8}}}\n"
	for name, c := range map[string]struct {
		objects string
		stops   bool
	}{
		"a job names one":        {fmt.Sprintf(site, "namespace/training"), true},
		"one limits GPUs":        {fmt.Sprintf(site+object, "training", "nvidia.com/gpu"), true},
		"one limits only CPUs":   {fmt.Sprintf(site+object, "training", "cpu"), false},
		"a Queue of the cluster": {fmt.Sprintf(site, "training"), false},
	} {
		im := importedText(t, racksOf(1, 2)+c.objects)
		if stops := im.File.Facts.Has(notice.FactNamespaceQueues); stops != c.stops {
			t.Errorf("%s: stops = %v, want %v", name, stops, c.stops)
		}
	}
}
