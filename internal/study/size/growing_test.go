package size

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

func TestWhichQueuesKeepGrowing(t *testing.T) {
	const (
		oneNode   = "cluster: {nodes: [{name: a, gpus: 8, gpuModel: a100}]}\n"
		twoModels = "cluster: {nodes: [{name: a, gpus: 8, gpuModel: a100}, {name: h, count: 3, gpus: 8, gpuModel: h100}]}\n"
		twoNodes  = "cluster: {nodes: [{name: a, gpus: 8}, {name: b, gpus: 8}]}\n"
		hourly    = "workload: {jobs: [{id: j, count: 500, submitEvery: 1h, "
		halfLoad  = hourly + "gpus: 8, duration: 30m}"
	)
	for _, c := range []struct {
		name, scenario, part string
		byLoad, byBacklog    bool
	}{
		{"a load of 0.9", oneNode + hourly + "gpus: 8, duration: 54m}]}", "", false, false},
		{"a load of 1.1", oneNode + hourly + "gpus: 8, duration: 66m}]}", "", true, false},
		{"a few jobs", oneNode + "workload: {jobs: [{id: j, count: 8, submitEvery: 1h, gpus: 8, duration: 90m}]}", "", false, false},
		{"one GPU model", twoModels + hourly + "gpus: 8, duration: 90m, gpuModels: [a100]}]}", "the nodes of a100", true, false},
		{"a quota", twoModels + "queues: [{name: q, quota: {gpu: 8}}]\n" + hourly + "gpus: 8, duration: 90m}]}", "the quota of q", true, false},
		{"jobs that leave three GPUs unused", oneNode + hourly + "gpus: 5, duration: 90m}]}", "", false, true},
		{"those jobs and a late outage", oneNode + "outage: 1@17d+2d\n" + hourly + "gpus: 5, duration: 80m}]}", "", false, true},
		{"a late outage", oneNode + "outage: 1@17d+4d\n" + halfLoad + "]}", "", false, false},
		{"an outage of the last week", oneNode + "outage: 1@13d+8d\n" + halfLoad + "]}", "", false, false},
		{"a late project", oneNode + halfLoad + ", {id: p, count: 30, submit: 17d, submitEvery: 1h, gpus: 8, duration: 4h}]}", "", false, false},
		{"a project that is draining", oneNode + halfLoad + ", {id: p, count: 50, submit: 12d, gpus: 8, duration: 4h}]}", "", false, false},
		{"a node that goes late", twoNodes + "events: [{at: 16d, do: retire, nodes: b}]\n" + hourly + "gpus: 5, duration: 2h}]}", "", false, true},
	} {
		e := &study.Evaluator{Base: parse(t, "policies: [backfill]\n"+c.scenario)}
		variant := &study.Variant{Load: func() (*scenario.Scenario, error) { return e.ResolveAsIs(e.Base) }}
		outcome, s, err := e.Evaluate(t.Context(), study.Trial{Variant: variant, Policy: "backfill"})
		if err != nil {
			t.Fatal(err)
		}

		NoteGrowingQueue(s, outcome)
		got := outcome.Setup.GrowingQueue
		if got == nil {
			if c.byLoad || c.byBacklog {
				t.Errorf("%s: the queue does not grow", c.name)
			}
			continue
		}
		if got.Part != c.part || (got.Load > 1) != c.byLoad || (got.Backlog > 0) != c.byBacklog {
			t.Errorf("%s: got %+v, want the part %q, a load = %v, a backlog = %v", c.name, got, c.part, c.byLoad, c.byBacklog)
		}
	}
}
