package backtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func settleStart(t *testing.T, e *study.Evaluator, s *scenario.Scenario) error {
	start, _, err := ChooseStart(t.Context(), e, s, false)
	if err == nil {
		e.Base, err = start.AddTo(e.Base)
	}
	return err
}

func TestJobsContendOnlyIfTheyOverlap(t *testing.T) {
	for submit, want := range map[string]bool{"59m": true, "1h": false} {
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}},
  workload: {jobs: [{id: a, gpus: 8, duration: 1h}, {id: b, gpus: 1, duration: 1h, submit: `+submit+`}]}}`))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		if hasContention(s) != want {
			t.Errorf("the second job at %s: want %v", submit, want)
		}
	}
}

// A job of an hour arrives each day. The last job outlasts the log, so after a warm start the first ones wait for it.
// Without the record, the start stays empty too, as the copy of the last job would cause nearly all the waiting.
func TestARecordChoosesTheStart(t *testing.T) {
	for _, c := range []struct{ column, want string }{{"recorded_wait_seconds", "empty"}, {"unread", ""}} {
		dir := t.TempDir()
		log := "id,submit_hours,duration_hours,gpus," + c.column + "\n"
		for day := range 30 {
			log += fmt.Sprintf("d%d,%d,1,8,0\n", day, 24*day)
		}
		if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log+"long,696.5,200,8,1800\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario,
  cluster: {synthetic: {hosts: 1, gpus: 8}}, workload: {trace: log.csv}}`))
		if err != nil {
			t.Fatal(err)
		}
		e := &study.Evaluator{Base: f, Dir: dir}
		s, _, err := e.Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		if err := settleStart(t, e, s); err != nil || e.Base.Workload.Start != c.want {
			t.Errorf("with the column %s: start %q, error %v, want %s", c.column, e.Base.Workload.Start, err, c.want)
		}
	}
}

// The jobs without GPUs go on for three times as long, so a cut of all jobs would leave no GPU job to score.
func TestOnlyGPUJobsAreFittedAndScored(t *testing.T) {
	dir, log := t.TempDir(), "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for day := range 30 {
		log += fmt.Sprintf("%d,1,0,7200\n", 24*day)
		if day < 10 {
			log += fmt.Sprintf("%d,1,8,0\n", 24*day+5)
		}
	}
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill],
  cluster: {synthetic: {hosts: 1, gpus: 8}}, workload: {trace: log.csv}}`))
	if err != nil {
		t.Fatal(err)
	}
	r, err := Run(t.Context(), &study.Evaluator{Base: f, Dir: dir}, func(*scenario.Scenario) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	if r.Error.Raw != 1 || r.variant.firstError != 1 || r.countJobs(r.Scored) != "4 GPU jobs" {
		t.Errorf("errors of %v and %v on %s, want 1 on 4 GPU jobs", r.variant.firstError, r.Error.Raw, r.countJobs(r.Scored))
	}
}

// Queue a has one node, and a job of an hour each day. A warm start repeats its last job before the first ones.
func TestGuessedJobsMustNotOverfillQuotas(t *testing.T) {
	for _, c := range []struct {
		lastHours int
		start     string
		isAssumed bool
	}{{2, "warm", false}, {60, "", true}, {300, "", false}} {
		dir, log := t.TempDir(), "submit_hours,duration_hours,gpus,queue\n"
		for day := range 30 {
			log += fmt.Sprintf("%d,1,8,a\n%[1]d,23,16,b\n%[1]d,0.5,16,b\n", 24*day)
		}
		if err := os.WriteFile(filepath.Join(dir, "log.csv"), fmt.Appendf(nil, "%s698,%d,8,a\n", log, c.lastHours), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}},
  workload: {trace: log.csv}, queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 32}}]}`))
		if err != nil {
			t.Fatal(err)
		}
		e := &study.Evaluator{Base: f, Dir: dir}
		s, _, err := e.Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}

		// With much work after the log, the warning on an empty start takes the place of the assumption.
		if err := settleStart(t, e, s); err != nil || e.Base.Workload.Start != c.start || e.Base.Facts.Has(notice.FactOverfilledQuotas) != c.isAssumed {
			t.Errorf("%+v: start %q, facts %q, error %v", c, e.Base.Workload.Start, e.Base.Facts, err)
		}
	}
}

// Three jobs have waited since day 0 when the export begins on day 10. Until day 12, one that ran then holds half the cluster.
func TestAnExportOfActiveJobsIsCompleteFromItsFirstEnd(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n200,88,8,0\n0,1,8,240\n1,1,8,240\n2,1,8,240\n"
	for hour := 244; hour < 600; hour += 4 {
		log += fmt.Sprintf("%d,2,8,0\n%[1]d,1,8,%d\n", hour, map[bool]int{true: 2}[hour < 286])
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {trace: log.csv}}`))
	if err != nil {
		t.Fatal(err)
	}
	e := &study.Evaluator{Base: f, Dir: dir}
	s, _, err := e.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}

	if err := settleStart(t, e, s); err != nil {
		t.Fatal(err)
	}
	if got := time.Duration(e.Base.Workload.CompleteFrom); got != 241*time.Hour {
		t.Errorf("the log is complete from %v", got)
	}
}

// The export begins on day 10. It has all attempts of a job that was active then, the first of which ended on day 0.
func TestAnEarlyAttemptDoesNotBeginAnExport(t *testing.T) {
	log := "id,state,submit_hours,start_hours,end_hours,gpus\nvictim,Preempted,0,0,1,8\nvictim,Completed,0,239,241,8\n"
	for hour := 244; hour < 600; hour += 2 {
		log += fmt.Sprintf("%d,Completed,%[1]d,%[1]d,%d,8\n", hour, hour+1)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}},
  workload: {trace: {file: log.csv}}}`))
	if err != nil {
		t.Fatal(err)
	}
	s, _, err := (&study.Evaluator{Base: f}).Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}

	if got := time.Duration(completeFrom(s)); got != 241*time.Hour {
		t.Errorf("the log is complete from %v, want 241h", got)
	}
}

func TestOnlyAWholeArchiveKeepsItsFirstDays(t *testing.T) {
	for lastHour, want := range map[int]time.Duration{600: 5241 * time.Hour, 6000: 0} {
		log := "; Version: 2.2\n"
		addJob := func(submit, wait, run int) {
			log += fmt.Sprintf("%d %d %d %d 8 -1 -1 8 -1 -1 1 1 1 -1 -1 -1 -1 -1\n", strings.Count(log, "\n"), 3600*(5000+submit), 3600*wait, 3600*run)
		}
		addJob(0, 240, 1)
		for hour := 244; hour < lastHour; hour += 2 {
			addJob(hour, 0, 1)
		}
		t.Chdir(t.TempDir())
		if err := os.WriteFile("log.swf", []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {trace: log.swf}}`))
		if err != nil {
			t.Fatal(err)
		}
		s, _, err := (&study.Evaluator{Base: f}).Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}

		if got := time.Duration(completeFrom(s)); got != want {
			t.Errorf("a log of %d hours is complete from %v", lastHour, got)
		}
	}
}
