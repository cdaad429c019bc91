package audit

import (
	"fmt"
	"testing"
)

// drainOfOneDay has a cluster of 100 GPUs that is full on its first and last day. On day 5, the use falls to 50 and then to 20 GPUs
// while 40 jobs arrive. When the nodes return, those take four turns of some hours.
func drainOfOneDay(users int, hours float64) Log {
	log := Log{GPUs: 100_000, Jobs: []Job{jobOf("", 100, 0, 0, 1), jobOf("", 30, 90, 90, 100), jobOf("", 20, 90, 90, 116), jobOf("", 100, 600, 600, 601)}}
	for i := range 40 {
		start := 116 + hours*float64(i/10)
		log.Jobs = append(log.Jobs, jobOf(fmt.Sprint(i%users), 10, 97, start, start+hours))
	}
	return log
}

func TestADrainOfOneDayIsNamedIfItHeldSeveralUsers(t *testing.T) {
	const want = "look for drained or reserved nodes on day 5, when jobs waited and use fell to 20 GPUs"
	if got := Of(drainOfOneDay(4, 1)).Recorded().Remedy(); got != want {
		t.Error(got)
	}
	if a := Of(drainOfOneDay(1, 1)); a.HadCeiling() {
		t.Errorf("the holds of one user have the ceiling %+v", a.Detail.Held.Ceiling)
	}
}

// The drain loses 14.3 hours of the cluster, so it explains no more of each job's waiting for nodes.
func TestTheBacklogCountsWithItsDrain(t *testing.T) {
	for hours, wantForNodes := range map[float64]string{4: "0.00", 20: "0.39"} {
		if got := Of(drainOfOneDay(4, hours)).Recorded().NodesShare; fmt.Sprintf("%.2f", max(0, got)) != wantForNodes {
			t.Errorf("with jobs of %v hours, nodes have a share of %v", hours, got)
		}
	}
}

func TestTheSharesGiveADrainItsBacklog(t *testing.T) {
	if got := Of(drainOfOneDay(4, 20)).Shares(); got != "61% of the real waiting was on days with unused GPUs or in their backlog, 39% for nodes." {
		t.Error(got)
	}
}

func TestADrainOfOneDayNeedsManyJobsAndAClusterThatWasFull(t *testing.T) {
	few, neverFull := drainOfOneDay(4, 1), drainOfOneDay(4, 1)
	few.Jobs = few.Jobs[:23]
	neverFull.GPUs *= 2
	for name, log := range map[string]Log{"few jobs": few, "never full": neverFull} {
		if Of(log).HadCeiling() {
			t.Error(name)
		}
	}
}

func TestADrainOfOneDayLeavesAFifthUnused(t *testing.T) {
	for gpus, isDrain := range map[int64]bool{75: true, 85: false} {
		log := Log{GPUs: 100_000, Jobs: []Job{jobOf("", 100, 0, 0, 1), jobOf("", gpus, 90, 90, 116), jobOf("", 100, 600, 600, 601)}}
		for i := range 40 {
			log.Jobs = append(log.Jobs, jobOf(fmt.Sprint(i%4), 1, 97, 116, 117))
		}
		if got := Of(log).HadCeiling(); got != isDrain {
			t.Errorf("with %d GPUs in use: %v", gpus, got)
		}
	}
}

func TestTheDaysAfterAGrowthRecordTheWaitsWithoutTheCeiling(t *testing.T) {
	log := Log{GPUs: 10_000}
	for day := range 14 {
		if at := float64(25 * day); day < 6 {
			log.Jobs = append(log.Jobs, jobOf("", 6, at, at, at+8), jobOf("", 2, at, at+8, at+9))
		} else {
			log.Jobs = append(log.Jobs, jobOf("", 10, at, at, at+1), jobOf("", 2, at, at+1, at+2))
		}
	}

	a := Of(log)
	if r := a.Detail.Recovery(); r == nil || r.P95BeforeSeconds != 8*hour || a.Detail.RestP95Seconds != hour {
		t.Errorf("%+v in %+v", r, a.Detail)
	}
	if !a.wasBelowCeiling(5*secondsOfDay) || a.wasBelowCeiling(6*secondsOfDay) {
		t.Errorf("other days than those of %+v say nothing about placement", a.Detail.Held.Ceiling)
	}
}
