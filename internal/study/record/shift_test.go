package record

import (
	"fmt"
	"testing"
)

// Jobs of a day arrive twice a day for 15 days, and a short one each day for 30. On an overloaded cluster they start once a day.
func TestDemandHasNotFallenWhileJobsKeepStarting(t *testing.T) {
	for _, isOverloaded := range []bool{false, true} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for i := range 30 {
			wait := 0
			if isOverloaded {
				wait = 12 * i
			}
			log += fmt.Sprintf("%d,24,8,%d\n", 12*i, wait)
		}
		for day := range 31 { // the site stays open
			log += fmt.Sprintf("%d,1,1,0\n", 24*day)
		}
		if notes := PurchaseNotes(onFortyNodes(t, log, "")); (notes == nil) != isOverloaded {
			t.Errorf("overloaded %v: %v", isOverloaded, notes)
		}
	}
}

func TestAFallSparesNoPurchaseOfAClusterThatStaysFull(t *testing.T) {
	for laterJobs, spares := range map[int]bool{2: true, 5: false} {
		log := "submit_hours,duration_hours,gpus\n"
		for day := range 28 {
			for job := 0; job < laterJobs || day < 14 && job < 10; job++ {
				log += fmt.Sprintf("%d,24,64\n", 24*day)
			}
		}
		s := onFortyNodes(t, log, "")
		if !ShiftOf(s).Falls() || (PurchaseNotes(s) != nil) != spares {
			t.Errorf("with %d later jobs a day: %+v", laterJobs, ShiftOf(s))
		}
	}
}

// A job of four days arrives each day, beside a short one. An export of finished jobs lacks the last long ones.
func TestRunningJobsThatAnExportLacksAreNoFall(t *testing.T) {
	for lastHours, wantFall := range map[int]bool{1: false, 96: true} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for day := range 28 {
			log += fmt.Sprintf("%d,1,1,0\n", 24*day)
			if day < 24 {
				log += fmt.Sprintf("%d,96,32,0\n", 24*day)
			}
		}
		log += fmt.Sprintf("%d,%d,1,0\n", 24*27, lastHours)

		if got := LastWeekOf(onFortyNodes(t, log, "")); (got != nil) != wantFall {
			t.Errorf("if the last job runs for %d hours: %+v", lastHours, got)
		}
	}
}

func TestABusyLastWeekIsNamedBesideMoreNodes(t *testing.T) {
	log := "submit_hours,duration_hours,gpus\n"
	for day := range 28 {
		log += fmt.Sprintf("%d,%d,320\n", 24*day, 10+6*(day/21))
	}
	if s := onFortyNodes(t, log, ""); ShiftOf(s) != nil || !PurchaseNotes(s).Has(DemandRose) {
		t.Error(PurchaseNotes(s))
	}
}
