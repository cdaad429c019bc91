package record

import (
	"fmt"
	"testing"
)

func TestARunIsComparedOnceWithEachRecord(t *testing.T) {
	withWait := func(hours int) string {
		return fmt.Sprintf("submit_hours,duration_hours,gpus,recorded_wait_hours\n0,1,8,0\n10,1,8,%d\n200,1,8,0\n", hours)
	}
	s, other := loggedOn(t, 1, withWait(2), ""), loggedOn(t, 1, withWait(5), "")
	run, longest := runOf(t, s).Result, MetricOf("max")
	names := []string{longest}

	_, first := auditBesideRecord(s, run, auditRecord(s), names)
	kept := comparisonOf(run).excesses[longest]
	_, again := auditBesideRecord(s, run, auditRecord(s), names)
	if comparisonOf(run).excesses[longest] != kept || again[longest] != first[longest] || first[longest].notForNodes != 2*3600 {
		t.Errorf("excess = %+v and then %+v, want 2h that are found once", first, again)
	}
	if _, got := auditBesideRecord(other, run, auditRecord(other), names); got[longest].notForNodes != 5*3600 {
		t.Errorf("excess over another record = %+v, want 5h", got)
	}

	before := waitsBesideRecord(run, names, 0)[longest].recorded
	after := waitsBesideRecord(runOf(t, other).Result, names, 0)[longest].recorded
	if before != 2*3600 || after != 5*3600 {
		t.Errorf("recorded waits of two runs = %gs and %gs, want 2h and 5h", before, after)
	}
}
