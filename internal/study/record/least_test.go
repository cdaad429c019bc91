package record

import (
	"fmt"
	"testing"
)

func TestNoRunHasASlowStart(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
	for day := range 20 {
		log += fmt.Sprintf("%d,2,320,0.5\n", 24*day)
	}
	if got := UnstatedLimits(onFortyNodes(t, log, "")); got == nil {
		t.Error("the run counts as a match")
	}
}

func TestNoRunHasTheLimitOfAUser(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,user\n"
	for day := range 20 {
		log += fmt.Sprintf("%d,2,8,0,a\n%[1]d,2,8,2,a\n%d,2,320,0,b\n", 24*day, 24*day+10)
	}
	if !LacksMainCause(onFortyNodes(t, log, "")) {
		t.Error("the run may count as a match")
	}
}

// Queue a runs two of its six jobs at a time, and more in the second half.
func TestARaisedQuotaIsNoBorrowing(t *testing.T) {
	for later, want := range map[int]bool{6: true, 3: false} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours,queue\n"
		for day := range 20 {
			for job := range 6 {
				log += fmt.Sprintf("%d,4,32,%d,a\n", 23*day, job/[]int{2, later}[day/10]*4)
			}
			log += fmt.Sprintf("%d,1,256,0,b\n", 23*day+15)
		}

		s := onFortyNodes(t, log, "queues: [{name: a, quota: {gpu: 64}}, {name: b, quota: {gpu: 256}}]")
		if got := HasLiftedQuota(s); got != want {
			t.Errorf("with %d at a time: got %v; %s", later, got, Audit(s).Shares())
		}
	}
}
