package workload_test

import (
	"fmt"
	"testing"
)

func TestAnAddedJobThatRunsIntoAMaintenanceIsNamed(t *testing.T) {
	log := "id,submit_hours,duration_hours,gpus\nbenchmark,252,1,32\n"
	for day := range 28 {
		log += fmt.Sprintf("a%d,%d,10,8\nb%[1]d,%[2]d,10,8\n", day, 24*day)
	}
	for submit, want := range map[string]bool{"9d": true, "15d": false} {
		s := withLog(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {start: empty, trace: {file: jobs.csv}, "+
			"jobs: [{id: new, submit: "+submit+", duration: 3d, gpus: 1}]}", log)
		if got := s.Warnings.Has("added-in-maintenance"); got != want {
			t.Errorf("a job from %s on is named = %v, want %v", submit, got, want)
		}
	}
}
