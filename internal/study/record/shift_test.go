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
