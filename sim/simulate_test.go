package sim_test

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// onPendingPod calls f in a Binder cycle with one pending pod of 1 GPU and one node of 4.
func onPendingPod(t *testing.T, f func(tx *sim.Tx)) {
	t.Helper()
	runScript(t, sim.Config{Cluster: hosts(4), Jobs: []workloads.Job{gang("A", 1, 1, 10)}}, new(script).then(0, f))
}

func TestDryRunRollsBack(t *testing.T) {
	var during, after int64
	onPendingPod(t, func(tx *sim.Tx) {
		tx.DryRun(func(tx *sim.Tx) {
			tx.Assume(0, 0)
			during = freeGPUs(tx, 0)
		})
		after = freeGPUs(tx, 0)
	})
	same(t, "free milli-GPU during and after", [2]int64{during, after}, [2]int64{3000, 4000})
}

func TestDryRunRefusesACommit(t *testing.T) {
	defer func() {
		if _, ok := recover().(*sim.InvariantError); !ok {
			t.Error("want a panic with an InvariantError")
		}
	}()
	onPendingPod(t, func(tx *sim.Tx) {
		tx.DryRun(func(tx *sim.Tx) {
			tx.Assume(0, 0)
			tx.Commit()
		})
	})
}
