package sim_test

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// The job's node fails for good after an hour. Whichever of the two spares is cordoned, the other one takes
// its place, so the job starts again at once and ends after three hours.
func TestCordonedSpareIsTheLastChoice(t *testing.T) {
	for _, cordon := range []string{"node: n-1", "node: n-2", "node: n-1, for: 9h", "node: n-2, for: 9h"} {
		f, err := file.Parse("test", []byte(`apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {nodes: [{name: n, count: 3, gpus: 8}]}
workload: {jobs: [{id: j, gpus: 8, duration: 2h}]}
events: [{at: 1m, do: cordon, `+cordon+`}, {at: 1h, do: down, node: n-0}]
policies: [gang]`))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, "")
		if err != nil {
			t.Fatal(err)
		}
		s.Config.Spares = []sim.SparePool{{Nodes: []int32{0}, Spares: []int32{1, 2}}}
		e, err := sim.New(s.Config, s.Policies[0].Declaration.New(nil), nil)
		if err != nil {
			t.Fatal(err)
		}
		if row := e.Run().Row(0); row.Finish != 3*3600e9 {
			t.Errorf("with a cordon of %s the job ends at %d ns, want 3h", cordon, row.Finish)
		}
	}
}
