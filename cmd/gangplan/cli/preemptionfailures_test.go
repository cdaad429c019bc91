package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// writePreemptedDays writes ten days on two nodes. Each day, two long jobs take both nodes, and an urgent job preempts one of them
// after an hour. With hasLateJob, a further job comes two hours later, and finds a node only if that victim has failed.
func writePreemptedDays(t *testing.T, limit int, hasLateJob bool) (site string) {
	t.Helper()
	t.Chdir(t.TempDir())
	log := "submit_hours,duration_hours,gpus,priority,backoff_limit\n"
	for day := range 10 {
		log += fmt.Sprintf("%[1]d,10,8,0,%[2]d\n%[1]d,10,8,0,%[2]d\n%[3]d,1,8,100,%[2]d\n", 24*day, limit, 24*day+1)
		if hasLateJob {
			log += fmt.Sprintf("%d,1,8,0,%d\n", 24*day+3, limit)
		}
	}
	write(t, "log.csv", log)
	return " log.csv --nodes 2x8 --policy per-pod --set preemption=on --set workload.start=empty --set replays=1 "
}

type answerOnFailures struct {
	Findings notice.List
	Answer   struct {
		Decision struct {
			NodesToBuy int `json:"nodes_to_buy"`
		}
	}
}

func askOnFailures(t *testing.T, line string) (a answerOnFailures) {
	t.Helper()
	if err := json.Unmarshal([]byte(either(t, words(line+" -o json")...)), &a); err != nil {
		t.Fatal(err)
	}
	return a
}

func TestEveryAnswerCountsTheJobsThatPreemptionsEnd(t *testing.T) {
	if testing.Short() {
		t.Skip("runs twelve whole commands")
	}
	for limit, fail := range map[int]bool{0: true, 6: false} {
		site := writePreemptedDays(t, limit, false)
		for _, line := range []string{
			"run" + site,
			"advise" + site,
			"size" + site + "--target p95<=1h",
			"plan" + site + "--target p95<=1h",
			"sweep" + site + "--vary nodes=2,3 --steps=false --plots=false --out sweep",
		} {
			if got := askOnFailures(t, line).Findings.Has(ranking.FailedByPreemption); got != fail {
				t.Errorf("%s with a limit of %d: the failures are named = %v, want %v", line, limit, got, fail)
			}
		}

		var document struct{ Runs []metrics.Run }
		if err := json.Unmarshal([]byte(either(t, words("run"+site+"--steps=false -o json")...)), &document); err != nil {
			t.Fatal(err)
		}
		failed := document.Runs[0].PreemptionFailures
		if (failed != nil) != fail || fail && (failed.Jobs != 10 || failed.Share != 10.0/21) {
			t.Errorf("with a limit of %d: failures = %+v, want ten jobs with 10/21 of the work: %v", limit, failed, fail)
		}
	}
}

func TestNoSizeMeetsATargetByTheWorkOfFailedJobs(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for hasLateJob, want := range map[bool]int{true: 1, false: 0} {
		site := writePreemptedDays(t, 0, hasLateJob)
		if got := askOnFailures(t, "size"+site+"--target p95<=1h --headroom 0%").Answer.Decision.NodesToBuy; got != want {
			t.Errorf("with a late job = %v: nodes to buy = %d, want %d", hasLateJob, got, want)
		}
	}
}

func TestTheGateFailsPreemptionsThatEndJobs(t *testing.T) {
	writePreemptedDays(t, 0, true)
	if err := os.Mkdir("corpus", 0o700); err != nil {
		t.Fatal(err)
	}
	write(t, "corpus/days.yaml", "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 2, gpus: 8}}\n"+
		"workload: {trace: {file: ../log.csv}}\npolicies: [{name: per-pod, preemption: 'off'}]\n")
	gangplan(t, exitOK, words("check corpus --by outcome --update")...)
	replaceIn(t, "corpus/days.yaml", "'off'", "'on'")
	out, _ := gangplan(t, exitFailed, words("check corpus --by outcome -o json")...)
	lost := 0
	for key, value := range jsonLeaves(t, out) {
		if strings.HasSuffix(key, ".cause") && value == string(gate.Preempted) {
			lost++
		}
	}
	if lost != 10 {
		t.Errorf("%d jobs are lost to preemptions, want 10", lost)
	}
}
