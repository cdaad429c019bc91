package scenario

import (
	"maps"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

func TestEachModelGetsAFlavorUnlessThatTakesAGuess(t *testing.T) {
	const (
		onA    = "{id: a, duration: 1h, pods: 1, gpusPerPod: 8, gpuModels: [a]}"
		onB    = "{id: b, duration: 1h, pods: 1, gpusPerPod: 8, gpuModels: [b]}"
		onBoth = "{id: c, duration: 1h, pods: 3, gpusPerPod: 8}"
	)

	for name, c := range map[string]struct {
		jobs, fields string
		want         map[string]int64 // the GPUs of the first queue, by flavor
	}{
		"no quota":               {onA, "", map[string]int64{"a": 8, "b": 16}},
		"another size":           {onA, "scale: {cluster: 2}", map[string]int64{"a": 16, "b": 32}},
		"a quota in one pool":    {onB, "queues: [{name: q, quota: {gpu: 12}}]", map[string]int64{"b": 12}},
		"a quota in two pools":   {onA + "," + onB, "queues: [{name: q, quota: {gpu: 8}}]", nil},
		"a quota above its pool": {onA, "queues: [{name: q, quota: {gpu: 12}}]", nil},
		"the quota of an event":  {onA, "events: [{at: 1h, do: setQuota, queue: default, quota: {gpu: 8}}]", nil},
		"a job on two pools":     {onBoth, "", nil},
	} {
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1alpha1, kind: Scenario, modelFlavors: true, policies: [backfill],
			cluster: {nodes: [{name: a, gpus: 8, gpuModel: a}, {name: b, count: 2, gpus: 8, gpuModel: b}]},
			workload: {jobs: [`+c.jobs+"]}, "+c.fields+"}"))
		if err != nil {
			t.Fatal(err)
		}
		s, err := Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}

		got := map[string]int64{}
		for _, group := range s.Config.Queues[0].Groups {
			for _, given := range group.Flavors {
				got[s.Config.Flavors[given.Flavor].Name] = given.Quota[topology.GPU].Nominal / topology.Milli
			}
		}
		if !maps.Equal(got, c.want) {
			t.Errorf("%s: quotas = %v, want %v", name, got, c.want)
		}
		if ignored := s.NotesOn(s.Policies[0]).IgnoredSettings(); len(ignored) > 0 {
			t.Errorf("%s: backfill ignores %q, want nothing", name, ignored)
		}
	}
}
