package file

import "testing"

func TestAQueuesQuotaIsThatOfItsOnlyFlavor(t *testing.T) {
	const text = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
workload: {jobs: [{id: j, gpus: 1, duration: 1h}]}
flavors: [{name: host}, {name: old}, {name: new}]
queues:
  - {name: one, resourceGroups: [{flavors: [{name: host, quota: {cpu: 8}}]}, {flavors: [{name: old, quota: {gpu: 8}}]}]}
  - {name: two, resourceGroups: [{flavors: [{name: old, quota: {gpu: 4}}, {name: new, quota: {gpu: 4}}]}]}
`
	with := func(name string) (*File, error) {
		f, err := Parse("test", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		override, err := Set("--set", PathOf(name), "12")
		if err != nil {
			t.Fatal(err)
		}
		return f.With(override)
	}

	f, err := with("quota.one")
	if err != nil {
		t.Fatal(err)
	}
	if queue := f.Queues[0]; queue.Quota != nil || *queue.ResourceGroups[1].Flavors[0].Quota.GPU != 12_000 {
		t.Errorf("queue = %+v, want 12 GPUs in the flavor old", queue)
	}
	if _, err := with("quota.two"); err == nil {
		t.Error("quota.two chose one of two flavors")
	}
}
