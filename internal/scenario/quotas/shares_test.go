package quotas

import (
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

func TestSharesDivideWhatTheClusterGains(t *testing.T) {
	queues := &Queues{Factor: 2, Queues: []quota.Queue{{Name: "a"}, {Name: "b"}, {Name: "c"}, {Name: "none"}}}
	for i := range 3 {
		queues.Queues[i].Nominal[topology.GPU] = 8 * topology.Milli
	}
	f, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {nodes: []}\nworkload: {trace: jobs.csv}"))
	if err != nil {
		t.Fatal(err)
	}
	divideGain(queues, map[string]float64{"a": 2, "b": 1}, stage.NewReport(f))
	for i, want := range []int64{24, 16, 8, 0} {
		if got := GPUsOf(&queues.Queues[i]) / topology.Milli; got != want {
			t.Errorf("queue %d has %d GPUs, want %d", i, got, want)
		}
	}
	for name, weight := range map[string]float64{"a": 0, "b": math.NaN(), "none": 1, "unknown": 1} {
		if checkShares(queues, map[string]float64{name: weight}, stage.NewReport(f)) {
			t.Errorf("%s: %v is accepted", name, weight)
		}
	}
}
