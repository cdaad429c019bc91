package htmlreport

import (
	"maps"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/waitreason"
	"github.com/gangplan/gangplan/internal/review/explain"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// The backlog of this scenario is too deep to ask every job at every instant.
const backlog = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}},
policies: [{name: gang-topology}, {name: backfill}], workload: {synthetic: {mix: llm, load: 1.3, jobs: 600}}}`

func TestTheLongestWaitsHaveTheMainReasonsOfExplain(t *testing.T) {
	s := must(scenario.Resolve(must(file.Parse("s.yaml", []byte(backlog))), ""))
	for i, own := range pageOf(t, s).timeline.panels {
		replay := func(w study.Watcher) (*sim.Result, error) {
			return must(study.Run(t.Context(), s.Config, study.Choices(s)[i:i+1], study.Options{Watcher: w}))[0].Result, nil
		}
		worst := must((&explain.Question{Worst: "wait", Top: waitreason.Longest}).Answer(own.name, s.Config, replay)).Jobs
		if len(own.longWaits) != len(worst) {
			t.Fatalf("%s: the page lists %d waits, want %d", own.name, len(own.longWaits), len(worst))
		}

		for rank, job := range worst {
			got := own.longWaits[rank]
			longest := slices.Max(slices.Collect(maps.Values(job.WaitByReason)))
			if named := job.WaitByReason[own.reasons[got.job].Name]; got.job != job.Index || got.nanos != *job.Wait || 10*named < 8*longest {
				t.Errorf("%s: the page has %+v, want job %d with %d ns and the main one of %v", own.name, got, job.Index, *job.Wait, job.WaitByReason)
			}
		}
	}
}
