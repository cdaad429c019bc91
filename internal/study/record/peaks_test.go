package record

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
)

// The peaks of 8, 16 and 4 leave 292 of the 320 GPUs.
func TestQuietQueuesShareWhatThePeaksLeave(t *testing.T) {
	peaks := PeaksOf(daily(t, twoJobs(7200)+"%[1]d,1,16,0,b\n%[1]d,1,4,0,c\n%[1]d,1,0,0,cpu\n", ""))
	if want := "a=8,b=162,c=150,cpu=0"; peaks == nil || peaks.Flag() != want {
		t.Errorf("peaks = %+v, want %s", peaks, want)
	}
}

// The second job of b waits for the first, which has all or nearly all of the 320 GPUs.
func TestAPeakOfAllUsableGPUsIsNoEvidentQuota(t *testing.T) {
	for _, gpus := range []string{"320", "312"} {
		peaks := PeaksOf(daily(t, twoJobs(7200)+"%[1]d.5,0.1,"+gpus+",0,b\n%[1]d.5,0.1,8,360,b\n", ""))
		if want := []string{"a=8"}; peaks == nil || !slices.Equal(peaks.WaitedAt, want) || peaks.Flag() != "a=8,b=320" {
			t.Errorf("a peak of %s: peaks = %+v, want waits at %v, and the whole cluster for b", gpus, peaks, want)
		}
	}
}

func TestAQuietQueueGainsOnlyGPUsOfItsPools(t *testing.T) {
	quiet := func(gpus int64, models ...int) *groupQuota {
		return &groupQuota{milli: gpus * topology.Milli, models: models}
	}
	busy := func(gpus int64, models ...int) *groupQuota {
		return &groupQuota{milli: gpus * topology.Milli, models: models, isLimit: true}
	}

	for name, c := range map[string]struct {
		quotas []*groupQuota
		want   []int64
	}{
		"one pool":        {[]*groupQuota{busy(8, 0), quiet(2, 0)}, []int64{8, 8}},
		"another pool":    {[]*groupQuota{busy(8, 0), quiet(2, 1)}, []int64{8, 32}},
		"both pools":      {[]*groupQuota{quiet(2, 0, 1), busy(16, 0)}, []int64{32, 16}},
		"nothing is left": {[]*groupQuota{busy(12, 0), quiet(10, 0)}, []int64{12, 10}},
	} {
		shareUnused(c.quotas, unusedByModel(c.quotas, []int64{16 * topology.Milli, 32 * topology.Milli}))
		got := lists.Map(c.quotas, func(q *groupQuota) int64 { return q.milli / topology.Milli })
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: quotas = %v, want %v", name, got, c.want)
		}
	}
}
