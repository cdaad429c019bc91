package sim_test

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// The job's node fails for good after an hour. Whichever of the two spares is cordoned, the other one takes
// its place, so the job starts again at once and ends after three hours.
func TestCordonedSpareIsTheLastChoice(t *testing.T) {
	const hour = 3600 * sec
	for _, spare := range []int32{1, 2} {
		for _, ends := range []bool{false, true} {
			job := gang("j", 1, 8, 7200)
			s := randomCase{policy: "gang", cfg: sim.Config{
				Timing:   sim.Instant,
				Cluster:  hosts(8, 8, 8),
				Queues:   []quota.Queue{{Name: job.Queue}},
				Jobs:     []workloads.Job{job},
				Spares:   []sim.SparePool{{Nodes: []int32{0}, Spares: []int32{1, 2}}},
				Actions:  []sim.Action{{Time: hour, Do: sim.DoDown, Node: 0, Job: -1}},
				Calendar: []sim.CalendarEntry{{Do: sim.DoCordon, At: 60 * sec, For: 9 * hour, Ends: ends, Nodes: []int32{spare}}},
			}}
			_, result := s.simulate(t)
			if finish := result.Row(0).Finish; finish != 3*hour {
				t.Errorf("spare %d is cordoned (for a time: %v), and the job ends at %d ns, want 3h", spare, ends, finish)
			}
		}
	}
}
