package scenario

import (
	"slices"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

func TestQueuesWithAResourceQuota(t *testing.T) {
	const on = "resourceQuotas: true\n"
	for name, c := range map[string]struct {
		fields string
		want   []int32
	}{
		"without the field":               {"queues: [{name: a, quota: {gpu: 8}}]", nil},
		"the default queue":               {on, nil},
		"a queue without a quota":         {on + "queues: [{name: a}]", nil},
		"a stated quota of all 32 GPUs":   {on + "queues: [{name: a, quota: {gpu: 32}}]", []int32{0}},
		"one that stands for the cluster": {on + "queues: [{name: a, quota: {gpu: 32}, unlimited: true}, {name: b, quota: {gpu: 8}}]", []int32{1}},
		"one that no longer does":         {on + "queues: [{name: a, quota: {gpu: 24}, unlimited: true}]", []int32{0}},
		"one that an event states":        {on + "queues: [{name: a}]\nevents: [{at: 1m, do: setQuota, queue: a, quota: {gpu: 8}}]", []int32{0}},
	} {
		s, err := resolveWithLog(c.fields, "")
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := s.Config.ResourceQuotas; !slices.Equal(got, c.want) {
			t.Errorf("%s: limited queues = %v, want %v", name, got, c.want)
		}
	}
}

func TestResourceQuotasEnterTheHashOnlyIfOn(t *testing.T) {
	hash := func(field string) string {
		s, err := resolveWithLog(field+"\nqueues: [{name: a, quota: {gpu: 8}}]", "")
		if err != nil {
			t.Fatal(err)
		}
		return s.Hash()
	}
	absent, off, on := hash(""), hash("resourceQuotas: false"), hash("resourceQuotas: true")
	if off != absent || on == absent {
		t.Errorf("the hashes are %s without the field, %s with false and %s with true", absent, off, on)
	}
}

func TestALogOnAnImportedClusterFindsItsNamespaces(t *testing.T) {
	const log = `submit_seconds,duration_seconds,gpus,namespace,queue,tenant
0,60,1,ml,,
1,60,1,,ml,
2,60,1,,,ml
3,60,1,web,web,ml
4,60,1,,,
`
	f, err := file.Parse("s.yaml", []byte(`apiVersion: gangplan/v1
kind: Scenario
cluster: {imported: true, nodes: [{name: n, gpus: 8}]}
queues: [{name: others, quota: {gpu: 8}, unlimited: true}, {name: ml, quota: {gpu: 4}}]
workload: {trace: log.csv}
`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := ResolveFS(f, fstest.MapFS{"log.csv": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}

	for j, want := range []string{"ml", "ml", "ml", "others", "others"} {
		if got := s.Config.Job(j).Queue; got != want {
			t.Errorf("queue of job %d = %q, want %q", j, got, want)
		}
	}
}

func TestAnUnlimitedQueueFollowsTheCluster(t *testing.T) {
	const queues = "resourceQuotas: true\nqueues: [{name: others, unlimited: true}, {name: ml, quota: {gpu: 8}}]\n"
	for quotas, ofTeam := range map[string]int64{
		"fixed":        8,
		"proportional": 16,
		"proportional, quotaShares: {others: 1, ml: 1}": 16,
		"proportional, quotaShares: {others: 1}":        8,
	} {
		s, err := resolveWithLog(queues+"scale: {cluster: 2, quotas: "+quotas+"}", "")
		if err != nil {
			t.Fatalf("%s: %v", quotas, err)
		}

		for queue, want := range []int64{64, ofTeam} {
			if got := s.Config.Queues[queue].Nominal[topology.GPU] / topology.Milli; got != want {
				t.Errorf("%s: queue %d has %d GPUs, want %d", quotas, queue, got, want)
			}
		}
		if got := s.Config.ResourceQuotas; !slices.Equal(got, []int32{1}) {
			t.Errorf("%s: limited queues = %v, want only 1", quotas, got)
		}
	}
}
