package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestAQuotaOfTheWholeClusterIsNotBlamed(t *testing.T) {
	for isCluster, want := range map[bool]string{true: "admitted jobs have booked the GPUs that are still free", false: "the queue lacks quota"} {
		c := seeds("a", delays(1000)...)
		r := c.Runs[0]
		r.Metrics = r.Metrics.With(metrics.Values{{Name: bookedQuota, Number: 80}})
		r.WaitingTime = &metrics.WaitingTime{QuotaIsCluster: isCluster, Metrics: metrics.Values{{Name: quotaWait, Number: 1e6}}}
		if got := c.MainWaitCauses()[0].Label; !strings.Contains(got, want) {
			t.Errorf("want %q in %q", want, got)
		}
	}
}

func TestALimitOfTheSchedulerIsNoQuota(t *testing.T) {
	c := seeds("a", delays(1000)...)
	c.Runs[0].WaitingTime = &metrics.WaitingTime{QuotaIsCluster: true, Metrics: metrics.Values{{Name: quotaWait, Number: 1e6}}}
	const want = "the scheduler's own limits hold them"
	if got := c.MainWaitCauses()[0].Label; got != want {
		t.Error(got)
	}
}

func TestABusyClusterLacksGPUsAlthoughSomeAreUnsuitable(t *testing.T) {
	for useful, want := range map[float64]bool{850: true, 600: false} {
		c := seeds("a", delays(1000)...)
		r := c.Runs[0]
		r.Metrics = r.Metrics.With(metrics.Values{{Name: unsuitable, Number: 60},
			{Name: "window.gpu_hours.capacity", Number: 1000}, {Name: "window.gpu_hours.useful", Number: useful}})
		r.WaitingTime = &metrics.WaitingTime{QuotaIsCluster: true}
		if got := c.limitLeavesNoGPUFree(); got != want {
			t.Errorf("with %v useful GPU-hours: %v", useful, got)
		}
	}
}

func TestALimitThatLeavesNoGPUFreeIsALackOfGPUs(t *testing.T) {
	for free, want := range map[float64]string{5: "too few GPUs are free", 50: "the scheduler's own limits"} {
		c := seeds("a", delays(1000)...)
		r := c.Runs[0]
		r.Metrics = r.Metrics.With(metrics.Values{{Name: "window.gpu_hours.blocked_quota", Number: free}, {Name: "window.gpu_hours.capacity", Number: 1000}})
		r.WaitingTime = &metrics.WaitingTime{QuotaIsCluster: true, Metrics: metrics.Values{{Name: quotaWait, Number: 1e6}}}
		if got := c.MainWaitCauses()[0].Label; !strings.Contains(got, want) {
			t.Errorf("want %q in %q", want, got)
		}
	}
}

func TestSuspendedGangsAreNoSlowScheduler(t *testing.T) {
	c := seeds("a", delays(1000)...)
	r := c.Runs[0]
	r.Metrics = r.Metrics.With(metrics.Values{{Name: "evictions.notice", Number: 40}})
	r.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: "waiting.latency_seconds", Number: 1e6}}}
	if got := c.MainWaitCauses()[0].Label; !strings.Contains(got, "an admin has suspended the jobs") {
		t.Error(got)
	}
}

func TestIdleGPUsQualifyALackOfGPUs(t *testing.T) {
	for _, c := range []struct {
		cause, idle string
		gpuHours    float64 // of 1,000
		want        notice.Code
	}{
		{capacityWait, unsuitable, 10, ""},
		{capacityWait, unsuitable, 100, idleCapacity},
		{capacityWait, "window.gpu_hours.held", 30, idleCapacity},
		{quotaWait, unsuitable, 100, idleCapacity},
		{quotaWait, bookedQuota, 80, bookedQuotaWaits},
	} {
		row := seeds("a", delays(1000)...)
		r := row.Runs[0]
		r.Metrics = r.Metrics.With(metrics.Values{{Name: c.idle, Number: c.gpuHours}, {Name: "window.gpu_hours.capacity", Number: 1000}})
		r.WaitingTime = &metrics.WaitingTime{QuotaIsCluster: true, Metrics: metrics.Values{{Name: c.cause, Number: 1e6}}}

		if got := Rank([]Candidate{row}).waitNotes(); (got == nil) != (c.want == "") || got != nil && !got.Has(c.want) {
			t.Errorf("%+v: notes = %v", c, got)
		}
	}
}
