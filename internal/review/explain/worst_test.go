package explain

import (
	"errors"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

func TestTheStoredTableRanksJobsAsAReplayDoes(t *testing.T) {
	const text = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {nodes: [{name: a, gpus: 8}]}, policies: [gang], until: 10h,
  queues: [{name: q, preemption: {withinClusterQueue: LowerPriority}}],
  workload: {jobs: [{id: huge, gpus: 16, duration: 1h}, {id: first, gpus: 8, duration: 1h}, {id: second, submit: 1m, gpus: 8, duration: 20h},
    {id: waiting, submit: 2h, gpus: 8, duration: 1h}, {id: urgent, submit: 3h, gpus: 8, duration: 1h, priority: 9},
    {id: future, submit: 30h, gpus: 8, duration: 1h}]}}`
	s := must(scenario.Resolve(must(file.Parse("s.yaml", []byte(text))), ""))
	outcomes := must(study.Run(t.Context(), s.Config, study.Choices(s), study.Options{}))
	dir := t.TempDir()
	must(study.Save(dir, *study.Manifest("test", s), outcomes))
	stored := must(rundir.OpenAll(dir))[0]

	replay := func(study.Watcher) (*sim.Result, error) { return outcomes[0].Result, nil }
	noReplay := func(study.Watcher) (*sim.Result, error) { return nil, errors.New("the table needs no replay") }
	for ranking, want := range map[string][]int32{"wait": {3, 2, 0, 1, 4}, "requeues": {2, 0, 1, 3, 4}} {
		ofReplay := must((&Question{Worst: ranking, Top: 9}).worst(s.Config, replay))
		ofTable, err := (&Question{Worst: ranking, Top: 9, Stored: stored}).worst(s.Config, noReplay)
		if err != nil || !slices.Equal(ofReplay, want) || !slices.Equal(ofTable, want) {
			t.Errorf("by %s: the replay gives %v and the table %v (%v), want %v", ranking, ofReplay, ofTable, err, want)
		}
	}
}
