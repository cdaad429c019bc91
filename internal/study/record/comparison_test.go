package record

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/audit"
)

func TestARunIsComparedOnceWithEachRecord(t *testing.T) {
	withWait := func(hours int) string {
		return fmt.Sprintf("submit_hours,duration_hours,gpus,recorded_wait_hours\n0,1,8,0\n10,1,8,%d\n200,1,8,0\n", hours)
	}
	s, other := loggedOn(t, 1, withWait(2), ""), loggedOn(t, 1, withWait(5), "")
	run, longest := runOf(t, s).Result, MetricOf("max")
	names := []string{longest}

	excessOver := func(record *scenario.Scenario) map[string]excess {
		_, excesses, err := auditBesideRecord(t.Context(), record, run, auditRecord(record), names)
		if err != nil {
			t.Fatal(err)
		}
		return excesses
	}

	first := excessOver(s)
	kept := comparisonOf(run).excesses[longest]
	again := excessOver(s)
	if comparisonOf(run).excesses[longest] != kept || again[longest] != first[longest] || first[longest].notForNodes != 2*3600 {
		t.Errorf("excess = %+v and then %+v, want 2h that are found once", first, again)
	}
	if got := excessOver(other); got[longest].notForNodes != 5*3600 {
		t.Errorf("excess over another record = %+v, want 5h", got)
	}

	before := waitsBesideRecord(run, names, 0)[longest].recorded
	after := waitsBesideRecord(runOf(t, other).Result, names, 0)[longest].recorded
	if before != 2*3600 || after != 5*3600 {
		t.Errorf("recorded waits of two runs = %gs and %gs, want 2h and 5h", before, after)
	}
}

func TestTheExcessIsOverTheMeanOfTheReplays(t *testing.T) {
	held := []audit.Causes{{Held: 600}}
	replays := []auditedReplay{{"max": {notForNodes: 100}}, {"max": {notForNodes: 500}}, {}}
	if got := excessOf("max", "max", held, replays); got.notForNodes != 300 {
		t.Errorf("excess = %+v, want 600s less the mean of the two replays that have jobs", got)
	}
}

// Each hour, the jobs of two teams come within seconds, so the later replays have them in other orders.
func TestALaterReplayIsAuditedWithItsOwnJobs(t *testing.T) {
	log := "submit_seconds,duration_seconds,gpus,queue,recorded_wait_seconds\n"
	for hour := range 200 {
		log += fmt.Sprintf("%d,600,8,a,0\n%d,60,1,b,0\n%d,600,8,a,598\n", 3600*hour, 3600*hour+1, 3600*hour+2)
	}
	unlimited := loggedOn(t, 4, log, "")
	limited, err := With(unlimited.Parsed(), "queues", "[{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]")
	if err != nil {
		t.Fatal(err)
	}
	s, err := unlimited.WithFile(limited)
	if err != nil {
		t.Fatal(err)
	}

	mean := MetricOf("mean")
	_, excesses, err := auditBesideRecord(t.Context(), s, runOf(t, s).Result, auditRecord(s), []string{mean})
	if got := excesses[mean].atLimitsOrInOutages; err != nil || got > 15 {
		t.Errorf("excess at limits = %gs, %v, want nearly none, as the scenario has the quota", got, err)
	}
}
