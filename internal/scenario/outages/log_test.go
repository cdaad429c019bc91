package outages_test

import (
	"testing"
	"testing/fstest"
	"time"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

type evictions int

func (n *evictions) Record(t sim.Transition) {
	if t.Kind == sim.Evict {
		*n++
	}
}

// The job long runs from 0h to 4h, and has room for the job late beside it. That arrives within the event, which ends at 2h.
func TestADrainEndsNoJobAndAdmitsNone(t *testing.T) {
	const text = `apiVersion: gangplan/v1
kind: Scenario
cluster: {nodes: [{name: a, gpus: 8}]}
workload: {jobs: [{id: long, gpus: 4, duration: 4h}, {id: late, gpus: 4, submit: 90m, duration: 1h}]}
failures: {trace: log}
policies: [slurm]
`
	for rows, endsJob := range map[string]bool{"a,1h,2h,DRAIN": false, "a,1h,2h,DOWN": true, "a,1h,2h,DRAIN\na,70m,80m,DOWN*": true} {
		f, err := file.Parse("s.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.ResolveFS(f, fstest.MapFS{"log": {Data: []byte("node,start,end,state\n" + rows + "\n")}}, ".")
		if err != nil {
			t.Fatal(err)
		}
		var evicted evictions
		e, err := sim.New(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), &evicted)
		if err != nil {
			t.Fatal(err)
		}
		for e.Step() {
		}

		if (evicted > 0) != endsJob {
			t.Errorf("%q: %d evictions, want some: %t", rows, evicted, endsJob)
		}
		for j, row := range e.Finish().Rows() {
			if start := time.Duration(row.FirstStart); j == 1 && start.Truncate(time.Hour) != 2*time.Hour {
				t.Errorf("%q: the late job starts at %v, want 2h", rows, start)
			}
		}
	}
}
