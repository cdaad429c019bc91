package record

import (
	"fmt"
	"math"
	"reflect"
	"testing"
)

// Each job holds half of the GPUs for half a day. The second week has no job, and the last job starts after the period.
func TestTheHistoryHasTheWaitOfEachWeekAndTheBusyShare(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for day := range 7 {
		log += fmt.Sprintf("%d,12,4,7200\n", 24*day)
	}
	if got := HistoryOf(logOnOneNode(t, log)).WeeklyP95Seconds; got != nil {
		t.Errorf("a log of one week has the weekly waits %v", got)
	}

	for day := range 7 {
		log += fmt.Sprintf("%d,12,4,30\n", 24*(14+day))
	}
	got := Check(logOnOneNode(t, log), Waits{mean: new(0.0)})
	if !reflect.DeepEqual(got.WeeklyP95Seconds, []*float64{new(7200.0), nil, new(30.0)}) {
		t.Errorf("weekly waits = %v, want 2h, none and 30s", got.WeeklyP95Seconds)
	}
	if want := 13 * 0.25 / 20; math.Abs(got.BusyShare-want) > 1e-9 {
		t.Errorf("busy share = %v, want %v", got.BusyShare, want)
	}
}

func TestTheHistoryHasTheWaitOfEachOfSeveralTeams(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds,tenant\n0,1,4,7200,a\n5,1,4,7200,a\n"
	if got := HistoryOf(logOnOneNode(t, log)).P95ByTeam; got != nil {
		t.Errorf("a log of one team has the waits %v", got)
	}

	got := HistoryOf(logOnOneNode(t, log+"9,1,4,30,b\n")).P95ByTeam
	if want := map[string]float64{"a": 7200, "b": 30}; !reflect.DeepEqual(got, want) {
		t.Errorf("waits = %v, want %v", got, want)
	}
}
