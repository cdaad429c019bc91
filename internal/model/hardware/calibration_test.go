package hardware

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/workloads"
)

func TestAJobWithoutARecordGetsTheMeanSpeedOfItsShape(t *testing.T) {
	job := func(pods int32) *workloads.Job {
		return &workloads.Job{Model: &workloads.ModelProfile{Name: "m"}, PodSets: []workloads.PodSet{{Count: pods}}}
	}
	var c Calibration
	c.Record(1, job(2), Progress{uint128.Product(50, 1<<32), 100})
	c.Record(2, job(2), Progress{uint128.Product(300, 1<<32), 300})
	for _, k := range []struct {
		id   uint64
		pods int32
		want int64
	}{{1, 2, 500}, {2, 2, 1000}, {3, 2, 750}, {3, 4, 1000}} {
		if got, _ := c.IdealWork(k.id, job(k.pods), 1000).Shr32(); got != k.want {
			t.Errorf("%+v: %d ns", k, got)
		}
	}
}
