package kube

import (
	"slices"
	"strings"
	"testing"
)

func TestEachCloneOfADumpHasTheSameDemand(t *testing.T) {
	const job = `{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {unheardOf: 1, template: {spec: {containers: [{name: c}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: s}}`
	original := &Dump{}
	if err := original.Add("job.yaml", strings.NewReader(job)); err != nil {
		t.Fatal(err)
	}
	ignored := slices.Clone(original.Ignored)
	original.unknown.add("a field of another object")

	var notModelled [][]string
	for range 2 {
		d := original.Clone()
		objects := d.manifests
		demand, err := d.Demand(nil)
		if err != nil || len(demand.Jobs) != 1 {
			t.Fatalf("demand = %+v, %v, want one job", demand, err)
		}
		if objects[0].node != nil {
			t.Error("the import keeps the object of a job in memory")
		}
		notModelled = append(notModelled, d.unknown.list)
	}
	if len(notModelled[0]) < 2 || !slices.Equal(notModelled[0], notModelled[1]) {
		t.Errorf("the imports do not model %q, want the job's unknown field in both", notModelled)
	}
	if !slices.Equal(original.Ignored, ignored) {
		t.Errorf("the original ignores %v, want %v", original.Ignored, ignored)
	}
}
