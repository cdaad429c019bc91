package sweep

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A pod is ready after 2m with a chance of 7 %, so a gang of two with 0.5 %. The single pods lift the mean of all jobs above 1 %.
const slowPods = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}}, policies: [gang],
  timing: {start: {median: 4m, p99: 12m}}, waitForPodsReady: {timeout: %s},
  workload: {jobs: [{id: gang, count: 120, submitEvery: 2h, gpus: 16, duration: 1h}, {id: pod, count: 20, gpus: 1, duration: 1h}]}}`

func TestOnlyATimeoutThatNearlyNoGangMeetsStopsItsCell(t *testing.T) {
	s := storedSweep(t, fmt.Sprintf(slowPods, "2m"), "policy=gang,per-pod", "waitForPodsReady.timeout=2m,3m,30m")
	stopped := lists.Filter(s.Cells, func(c Cell) bool { return c.Stopped })
	if len(stopped) != 1 || !slices.Equal(stopped[0].Values, []string{"gang", "2m"}) {
		t.Fatalf("stopped cells = %+v, want only that of gang with 2m", stopped)
	}
	if requeues, _ := stopped[0].Metrics.Get(metrics.Requeues); requeues != 0 {
		t.Errorf("the stopped cell has %v requeues, want none", requeues)
	}
	if !s.IsToday(&stopped[0]) {
		t.Error("the stopped cell no longer counts as today's")
	}

	r := reviewOf(s)
	if got := lists.Filter(r.Setups, (*Setup).wasStopped); len(got) != 1 || WorkDelay.Text(got[0]) != stoppedWord {
		t.Errorf("%d rows name the cause, want one", len(got))
	}
	if notes := (caveats{r}).notes(); !notes.Has(stoppedCells) || notes.Has(notice.UndoneWork) {
		t.Errorf("notes = %q, want one on the stop, and none on the work that it leaves undone", notes.Strings())
	}
}

func TestAFewHopelessGangsStopNoCell(t *testing.T) {
	few := strings.Replace(fmt.Sprintf(slowPods, "2m"), "count: 120", "count: 2", 1)
	s := storedSweep(t, few, "waitForPodsReady.timeout=2m,30m")
	if requeues, _ := s.Cells[0].Metrics.Get(metrics.Requeues); s.Cells[0].Stopped || requeues == 0 {
		t.Errorf("stopped = %v with %v requeues, want the whole run", s.Cells[0].Stopped, requeues)
	}
}

func TestAStoppedCellIsNotCountedAsUnfinished(t *testing.T) {
	r := reviewOf(storedSweep(t, fmt.Sprintf(slowPods, "30m"), "waitForPodsReady.timeout=2m,30m"))
	unfinished, stopped := DivideByFault(r.Setups)
	if unfinished != nil || len(stopped) != 1 || !stopped[0].IsStopped {
		t.Errorf("%d setups are unfinished and %d stopped, want only one that is stopped", len(unfinished), len(stopped))
	}
}

func TestAStatedLimitOnRequeuesStays(t *testing.T) {
	s := storedSweep(t, fmt.Sprintf(slowPods, "2m, requeuingStrategy: {backoffLimitCount: 3}"), "waitForPodsReady.timeout=2m,30m")
	if requeues, _ := s.Cells[0].Metrics.Get(metrics.Requeues); s.Cells[0].Stopped || requeues == 0 {
		t.Errorf("stopped = %v with %v requeues, want the run with its own limit", s.Cells[0].Stopped, requeues)
	}
}

func TestNoValueIsChosenAmongStoppedCells(t *testing.T) {
	r := reviewOf(storedSweep(t, fmt.Sprintf(slowPods, "2m"), "waitForPodsReady.timeout=1m,2m"))
	if v := r.verdicts[0]; v.Chosen != "" || v.Best != nil || r.choices != nil {
		t.Errorf("chosen = %q of the best %q, want none", v.Chosen, v.Best)
	}
}

// hopelessSite returns a scenario with a log, whose timeout of 1m nearly no gang meets.
func hopelessSite(t *testing.T) string {
	t.Helper()
	rows := "id,submit_minutes,recorded_wait_minutes,duration_minutes,gpus\n"
	for i := range 40 {
		rows += fmt.Sprintf("%d,%d,%d,60,16\n", i, 900*i, 10*i)
	}
	log := filepath.Join(t.TempDir(), "log.csv")
	if err := os.WriteFile(log, []byte(rows), 0o666); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}}, policies: [gang], today: gang,
  timing: {start: {median: 4m, p99: 12m}}, waitForPodsReady: {timeout: 1m}, workload: {trace: {file: %q}}}`
	return fmt.Sprintf(site, log)
}

func TestAHopelessTimeoutOfTodayGetsNoRunsBesideTheCells(t *testing.T) {
	s := storedSweep(t, hopelessSite(t), "nodes=4,6")
	if !s.HasStoppedCellOfToday() {
		t.Fatal("today's cell was not stopped")
	}
	if s.Recommended != nil || s.Estimates != nil || s.Today.Check != nil || s.Warnings.Has(notice.PoorMatch) {
		t.Errorf("recommended = %v, estimates = %v, check = %v, warnings = %q; want none of them", s.Recommended != nil, s.Estimates, s.Today.Check, s.Warnings.Strings())
	}
}

func TestAHopelessTimeoutThatNoCellHasIsNotChecked(t *testing.T) {
	s := storedSweep(t, hopelessSite(t), "waitForPodsReady.timeout=20m,30m")
	if s.Today.Check != nil {
		t.Errorf("check = %+v, want none", s.Today.Check)
	}
}

func TestTheSizesOfStoppedCellsAreNotCalledUnfinished(t *testing.T) {
	r := reviewOf(storedSweep(t, fmt.Sprintf(slowPods, "2m"), "nodes=4,6"))
	want := r.Base.FaultClause()
	for _, got := range []string{r.nameSize(r.Base).clause, delayOf(r.Base)} {
		if !r.Base.IsStopped || !strings.HasPrefix(got, want) {
			t.Errorf("clause = %q, want one that begins with %q", got, want)
		}
	}
}

func TestPoliciesAreComparedWithATimeoutThatStopsNone(t *testing.T) {
	r := reviewOf(storedSweep(t, fmt.Sprintf(slowPods, "2m"), "policy=gang,per-pod", "waitForPodsReady.timeout=2m,30m"))
	if got := r.verdicts[0].At["timeout"]; got != "30m" {
		t.Errorf("the policies are compared with a timeout of %q, want 30m", got)
	}
	if sentence := r.verdicts[0].Sentence; !strings.HasPrefix(sentence, "With a timeout of 30m") {
		t.Errorf("%q does not name the timeout with which it holds", sentence)
	}
}
