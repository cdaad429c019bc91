package audit

import (
	"fmt"
	"strings"
	"testing"
)

// besideIdleNodes has 30 turns in which a job waits for another of six GPUs. Later, a third one fills the cluster.
func besideIdleNodes(change func(third *Job)) Log {
	log := Log{GPUs: 10_000}
	for turn := range 30 {
		at := 11 * float64(turn)
		jobs := []Job{jobOf("a", 6, at, at, at+2), jobOf("b", 2, at, at+2, at+3), jobOf("c", 10, at+5, at+5, at+6)}
		for i := range jobs {
			jobs[i].Requested, jobs[i].Account = 48*hour, fmt.Sprint(i%2)
		}
		change(&jobs[2])
		log.Jobs = append(log.Jobs, jobs...)
	}
	return log
}

func TestNodesThatOnlySomeJobsUseSeemReserved(t *testing.T) {
	for want, change := range map[string]func(*Job){
		"reserved for jobs of up to 2.0h": func(j *Job) { j.Requested = 2 * hour },
		"reserved for account vision":     func(j *Job) { j.Account = "vision" },
		"unexplained":                     func(*Job) {},
	} {
		if got := sentenceOf(Of(besideIdleNodes(change))); !strings.Contains(got, want) {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestWaitingOnAnEmptyClusterIsNotForAReservation(t *testing.T) {
	log := besideIdleNodes(func(j *Job) { j.Requested = hour })
	for turn := 1; turn <= 8; turn++ {
		log.Jobs[3*turn+1].Submit -= hour / 2
	}
	if d := Of(log).Detail; d.Held.Reserved == nil || d.RestP95Seconds != hour/2 {
		t.Errorf("%+v", d)
	}
}

// Two small jobs take two of three nodes, and leave one to the large ones.
func TestSpreadPodsAreNoReservation(t *testing.T) {
	log := Log{GPUs: 12_000, PerNode: 4000}
	for turn := range 30 {
		at := 11 * float64(turn)
		jobs := []Job{jobOf("", 4, at, at, at+2), jobOf("", 4, at, at+2, at+3), jobOf("", 1, at, at, at+4), jobOf("", 1, at, at, at+4)}
		for range 12 {
			jobs = append(jobs, jobOf("", 1, at+5, at+5, at+6))
		}
		for i := range jobs {
			jobs[i].Requested = float64(jobs[i].GPUs/1000) * 4 * hour
		}
		log.Jobs = append(log.Jobs, jobs...)
	}
	if d := Of(log).Detail; d.Held.Reserved != nil || !d.Held.Fragmented {
		t.Errorf("%+v", d.Held)
	}
}
