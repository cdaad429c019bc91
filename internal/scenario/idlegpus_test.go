package scenario

import (
	"maps"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
)

const (
	// The scavenger has both nodes for ten hours. The team then submits two jobs of one node and two hours.
	scavengerLog = "id,queue,priority,submit_hours,duration_hours,gpus\nscavenger,low,1,0,10,16\nfirst,a,2,1,2,8\nsecond,a,2,1.5,2,8\n"
	idleQueues   = "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 4}}, {name: low, unlimited: true, cohort: idle GPUs}]\n"
	limitedIdle  = "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 4}}, {name: low, quota: {gpu: 12}, cohort: idle GPUs}]\n"
)

func TestTeamsReclaimIdleGPUsWithinTheirLimits(t *testing.T) {
	for _, c := range []struct {
		name, fields  string
		first, second time.Duration
	}{
		{"the second job waits for the team's quota", "", 0, 90 * time.Minute},
		{"without preemption", "preemption: false", 9 * time.Hour, 10*time.Hour + 30*time.Minute},
	} {
		for _, policy := range []string{"gang", "gang-topology", "slurm"} {
			waits := waitsUnder(t, policy, tiered(t, scavengerLog, "priorities: tiers", idleQueues+c.fields))
			first, second := time.Duration(waits["first"]).Round(10*time.Minute), time.Duration(waits["second"]).Round(10*time.Minute)
			if len(waits) != 3 || first != c.first || second != c.second {
				t.Errorf("%s, under %s: %d jobs start, and the team waits %v and %v, want %v and %v", c.name, policy, len(waits), first, second, c.first, c.second)
			}
		}
	}
}

func TestIdleGPUsFollowTheCluster(t *testing.T) {
	const follows = "scale: {quotas: proportional, cluster: "
	for _, c := range []struct {
		name, fields string
		want         map[string]int64
	}{
		{"today", idleQueues, map[string]int64{"a": 8, "b": 4, "low": 16}},
		{"more nodes", idleQueues + follows + "2}", map[string]int64{"a": 16, "b": 8, "low": 32}},
		{"more nodes and fixed quotas", idleQueues + "scale: {cluster: 2}", map[string]int64{"a": 8, "b": 4, "low": 32}},
		{"the teams keep their limits on fewer nodes", idleQueues + follows + "0.5}", map[string]int64{"a": 8, "b": 4, "low": 12}},
		{"the tier's own quota", limitedIdle, map[string]int64{"a": 8, "b": 4, "low": 12}},
		{"one team gets what the teams gain", limitedIdle + follows + "2, quotaShares: {b: 1}}", map[string]int64{"a": 8, "b": 16, "low": 24}},
		{"the teams borrow only from each other", limitedIdle + "borrowing: true", map[string]int64{"a": 12, "b": 12, "low": 12}},
		{"no borrowing", idleQueues + "borrowing: false", map[string]int64{"a": 8, "b": 4, "low": 16}},
	} {
		s := tiered(t, scavengerLog, "priorities: tiers", c.fields)
		if got := reachableGPUs(s, "a", "b", "low"); !maps.Equal(got, c.want) {
			t.Errorf("%s: GPUs = %v, want %v", c.name, got, c.want)
		}
	}
}

func TestAQueueThatBorrowsStillEvictsTheTier(t *testing.T) {
	const queues = "queues: [{name: a, quota: {gpu: 4}}, {name: b, quota: {gpu: 12}}, {name: low, unlimited: true, cohort: idle GPUs}]\nborrowing: true"
	waits := waitsUnder(t, "gang-topology", tiered(t, scavengerLog, "priorities: tiers", queues))
	if wait, hasStarted := waits["first"]; !hasStarted || time.Duration(wait) > 10*time.Minute {
		t.Errorf("waits in ns = %v, want hardly any for first", waits)
	}
}

func TestIdleGPUsTakeOnlyAPlainQuota(t *testing.T) {
	const queues = "queues: [{name: a, quota: {gpu: 8}}, {name: low, quota: {gpu: 8}, borrowingLimit: {gpu: 8}, cohort: idle GPUs}]"
	if _, err := resolveTiered(scavengerLog, "priorities: tiers", queues); err == nil {
		t.Error("a borrowing limit is accepted, although it would have no effect")
	}
}

func TestAStatedOrderOfVictimsEndsTheNoteOnIt(t *testing.T) {
	assumed := "facts: [{code: discards-more, value: more}]\n"
	for fields, want := range map[string]bool{"": true, "slurm: {preemption: {youngestFirst: true}}": false} {
		s := tiered(t, scavengerLog, "priorities: tiers", idleQueues+assumed+fields)
		if got := s.Assumptions.Has(notice.VictimOrder); got != want {
			t.Errorf("%q: note = %v, want %v", fields, got, want)
		}
	}
}

func TestSlurmObeysTiersIfAllVictimsAreOnIdleGPUs(t *testing.T) {
	for log, want := range map[string]bool{scavengerLog: true, scavengerLog + "third,a,1,2,2,8\n": false} {
		s := tiered(t, log, "priorities: tiers", idleQueues)
		if err := s.Select([]string{"slurm"}); err != nil {
			t.Fatal(err)
		}
		if got := s.ObeysTiers(s.Policies[0]); got != want {
			t.Errorf("with %d jobs, obeys = %v, want %v", s.Config.NumJobs(), got, want)
		}
	}
}
