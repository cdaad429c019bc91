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

func TestShortWaitsGetTheirCauseOnlyIfThatIsASlowStart(t *testing.T) {
	for _, c := range []struct {
		name    string
		seconds [2]int // of alternate jobs
		want    bool
	}{
		{"every job waits", [2]int{90, 120}, true},
		{"half of the jobs wait", [2]int{0, 210}, false},
	} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
		for i := range 60 {
			log += fmt.Sprintf("%d,2,8,%d\n", 6*i, c.seconds[i%2])
		}
		s := loggedOn(t, 1, log, "")
		outcome := runOf(t, s)
		check := Check(s, WaitsOf(outcome.Measure()))
		if (check.Waiting != nil) != c.want || check.LacksWaiting {
			t.Errorf("%s: waiting = %+v, and leads = %v; want causes = %v that do not lead", c.name, check.Waiting, check.LacksWaiting, c.want)
		}
	}
}
