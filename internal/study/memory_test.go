package study

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

func liveBytes() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// A run is refused by its least need, so that must never be too high.
func TestARunTakesItsLeastNeed(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, jobs := range []string{"count: 5000, pods: 1", "count: 2, pods: 20000"} {
		f, err := file.Parse("burst.yaml", fmt.Appendf(nil, `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 1, gpus: 8}}
workload: {jobs: [{id: j, %s, gpusPerPod: 1, duration: 1h}]}
`, jobs))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, "")
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Select([]string{"all"}); err != nil {
			t.Fatal(err)
		}
		least := estimateNeed(s.Config, "").Least
		for _, c := range Choices(s) {
			before := liveBytes()
			e, err := sim.New(s.Config, c.New(), nil)
			if err != nil {
				t.Fatal(err)
			}
			e.Step()
			taken := liveBytes() - before
			runtime.KeepAlive(e)
			if taken < least {
				t.Errorf("%s, %s: the run takes %d bytes, and its least need is %d", jobs, c.Label, taken, least)
			}
		}
	}
}
