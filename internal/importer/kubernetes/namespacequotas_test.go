package kubernetes

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestTheAnnotationOfANamespaceIsTheMaxOfItsQueue(t *testing.T) {
	const byNamespace, eight = "{name: tag, value: namespace, create: true}", `{"nvidia.com/gpu": "8"}`
	const job = `--- {apiVersion: batch/v1, kind: Job, metadata: {name: a, namespace: lab, annotations: {gangplan.io/duration: 1h}},
  spec: {template: {spec: {schedulerName: yunikorn, containers: [{name: c, resources: {limits: {nvidia.com/gpu: 8}}}]}}}}
`
	for name, c := range map[string]struct {
		rules, queues, quota string
		want                 string // the entries below root
		stops                bool
	}{
		"a queue for each namespace": {byNamespace, "", eight, "root.llm(max.gpu=8) root.lab", false},
		"after the provided queue":   {"{name: provided}, " + byNamespace, "", eight, "root.llm(max.gpu=8) root.lab", false},
		"a queue of its own":         {byNamespace, "{name: llm}", eight, "root.llm", false},
		"a number":                   {byNamespace, "", `{"nvidia.com/gpu": 8}`, "", false},
		"no quantity":                {byNamespace, "", `{"nvidia.com/gpu": "many"}`, "", false},
		"no rule creates a queue":    {"{name: provided}", "{name: all}", eight, "root.all", false},
		"a queue for each user":      {"{name: user, create: true}", "", eight, "", true},
		"and no limit on GPUs":       {"{name: user, create: true}", "", `{"cpu": "8"}`, "", false},
	} {
		im := importedText(t, racksOf(1, 2)+job+
			"--- {partitions: [{name: default, placementrules: ["+c.rules+"], queues: [{name: root, queues: ["+c.queues+"]}]}]}\n"+
			"--- {apiVersion: v1, kind: Namespace, metadata: {name: llm, annotations: {yunikorn.apache.org/namespace.quota: '"+c.quota+"'}}}\n")

		entries := strings.ReplaceAll(im.File.Policies[0].Params["queues"], ",", "")
		got := strings.TrimSpace(strings.TrimPrefix(entries, "root"))
		stops := im.File.Facts.Has(notice.FactUnplacedQuotas)
		if got != c.want || stops != c.stops {
			t.Errorf("%s: entries = %q and stops = %v, want %q and %v", name, got, stops, c.want, c.stops)
		}
	}
}
