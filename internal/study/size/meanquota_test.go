package size

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func TestALoadIsMeasuredAgainstTheMeanOfADatedQuota(t *testing.T) {
	set := func(at, milli int64) sim.CalendarEntry {
		return sim.CalendarEntry{Do: sim.DoSetQuota, At: at, Quota: []quota.Item{{FR: quota.Of(0, int(topology.GPU)), Amount: milli}}}
	}
	today := quota.Queue{Nominal: quota.Amounts{topology.GPU: 16_000}, Covers: [4]bool{topology.GPU: true}}
	c := &sim.Config{
		Queues:   []quota.Queue{today, today},
		Jobs:     []workloads.Job{{Submit: 0}, {Submit: 100}},
		Calendar: []sim.CalendarEntry{set(0, 32_000), set(25, 16_000)},
	}
	if cut, other := meanQuota(c, 0), meanQuota(c, 1); cut != 20_000 || other != 16_000 {
		t.Errorf("the mean quotas are %d and %d, want 20000 and 16000", cut, other)
	}
}
