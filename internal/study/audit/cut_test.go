package audit

import "testing"

func TestIdleTimeAtTheBeginningOfACutLogIsNoOutage(t *testing.T) {
	log := Log{GPUs: 10_000}
	for range 3 {
		log.Jobs = append(log.Jobs, jobOf("", 3, 0, 40, 41), jobOf("", 3, 90, 90, 91))
	}
	log.Outages = OutagesOf(log.Jobs, log.GPUs)

	for isCut, want := range map[bool]int{false: 1, true: 0} {
		log.LacksEarlierJobs = isCut
		if got := newSweep(log).outages; len(got) != want {
			t.Errorf("cut %v: got %v", isCut, got)
		}
	}
}
