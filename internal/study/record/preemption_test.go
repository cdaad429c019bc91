package record

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/topology"
)

// scavengedLog repeats some rows on 30 days. Each begins with its hour of the day.
func scavengedLog(rows ...string) string {
	log := "submit_hours,recorded_wait_hours,duration_hours,gpus,account,partition,recorded_attempts\n"
	for day := range 30 {
		for _, row := range rows {
			first, rest, _ := strings.Cut(row, ",")
			hour, _ := strconv.Atoi(first)
			log += fmt.Sprintf("%d,%s\n", 24*day+hour, rest)
		}
	}
	return log
}

func TestTheAuditCountsLaterAttempts(t *testing.T) {
	// The last job waits for the second attempt of the first.
	s := loggedOn(t, 1, scavengedLog("0,0,6,8,a,low,preempted:0+3600|completed:7200+21600", "1,0,1,8,a,gpu,", "3,5,1,8,a,low,"), "")
	if got := Audit(s).Waiting.Nodes; got < 0.99 {
		t.Errorf("share of waiting for nodes = %g, want 1", got)
	}
	if lower := LowerTierOf(s); lower == nil || !slices.Equal(lower.Names, []string{"low"}) {
		t.Errorf("lower tier = %+v, want low", lower)
	}
}

func TestScavengersHideNoLimit(t *testing.T) {
	// The account a runs one node at a time in gpu, but four in low.
	s := loggedOn(t, 4, scavengedLog("0,0,2,8,a,gpu,", "0,2,2,8,a,gpu,", "0,4,2,8,a,gpu,", "1,0,1,8,b,gpu,",
		"10,0,4,32,a,low,preempted:0+3600|completed:7200+14400", "11,0,1,32,b,gpu,"), "")
	if got := Audit(s).Waiting.Limits; got < 0.99 {
		t.Errorf("share of waiting at limits = %g, want 1", got)
	}
}

func TestShortPreemptedAttemptsAreStrays(t *testing.T) {
	p := PreemptionsOf(loggedOn(t, 1, scavengedLog("0,0,6,8,a,low,preempted:0+60|completed:7200+21600"), ""))
	if p.Count != 30 || p.AreRegular() {
		t.Errorf("preemptions = %+v, want 30 strays", p)
	}
}

func TestAVictimThatStillWaitsHasLostItsAttempt(t *testing.T) {
	// On each of 30 days, 8 GPUs lose one hour of a job that completes, and one and two hours of a job that does not.
	log := scavengedLog("0,0,6,8,a,low,preempted:0+3600|completed:7200+21600", "12,0,2,8,a,low,preempted:0+3600|preempted:7200+7200")
	p := PreemptionsOf(loggedOn(t, 1, log, ""))

	const want = 30 * 8 * (1 + 1 + 2)
	if got := p.discarded / topology.Milli / float64(time.Hour); got != want || p.Count != 90 {
		t.Errorf("%d preemptions discard %g GPU-hours, want 90 and %d", p.Count, got, want)
	}
}
