package check

import (
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
)

// logged has the jobs of queueing as a log, an hour apart and twenty times as long, so that no jitter reorders them.
const logged = header + `cluster: {synthetic: {hosts: 1, gpus: 8}}
workload: {trace: {file: ../jobs.csv}}
queues: [{name: default, strategy: StrictFIFO, quota: {gpu: 8}}]
policies: [gang]
`

const jobLog = "id,submit_seconds,duration_seconds,gpus\nfirst,0,12000,6\ngang,3600,12000,8\nlate,7200,30000,1\n"

const scenarioOfLog = "month/scenario.yaml"

// corpusOfLog has a folder as init writes it, and a study beside it.
func corpusOfLog(t *testing.T, scenario string) string {
	study := "apiVersion: gangplan/v1\nkind: Study\n"
	dir := folder(t, map[string]string{"jobs.csv": jobLog, "study.yaml": study})
	if err := os.Mkdir(filepath.Join(dir, "month"), 0o777); err != nil {
		t.Fatal(err)
	}
	put(t, dir, scenarioOfLog, scenario)
	put(t, dir, "month/study.yaml", study)
	run(t, dir, Options{Update: true})
	return dir
}

var byOutcome = Options{ByOutcome: true}

func TestLogIsJudgedByFiveReplays(t *testing.T) {
	dir := corpusOfLog(t, logged)
	if !regexp.MustCompile(`\n    delay.job_seconds: \[([\d.]+, ){4}[\d.]+\]`).MatchString(get(t, dir, "month.baseline.yaml")) {
		t.Errorf("the baseline lacks five delays:\n%s", get(t, dir, "month.baseline.yaml"))
	}
	wantReport(t, run(t, dir, Options{}), dir, true, "equal to the baseline")
	wantReport(t, run(t, dir, byOutcome), dir, true, "month gang equal")
	if g := run(t, dir, Options{Update: true}); g.Scenarios[0].Baseline != unchanged {
		t.Errorf("a second update leaves the baseline %s", g.Scenarios[0].Baseline)
	}

	// The late job overtakes the gang, and then keeps it waiting for seven more hours.
	edit(t, dir, scenarioOfLog, "StrictFIFO", "BestEffortFIFO")
	g := run(t, dir, byOutcome)
	wantReport(t, g, dir, false, "month gang failed", "2 to 8 GPUs: 1.2h → 4.7h", "The mean delay of jobs of 2 to 8 GPUs rises from 1.2h to 4.7h.")

	var verbose strings.Builder
	if err := g.Write(&verbose, "table", gate.Options{Verbose: true}); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(render(t, g, dir), "first difference") || !strings.Contains(verbose.String(), "first difference") {
		t.Error("only --verbose must have the first difference")
	}
}

// The jitter decides which of two jobs waits for the other, so the ranges of five replays hide a slower start.
func TestNoisyLogIsJudgedByTwentyReplays(t *testing.T) {
	const race = "id,submit_seconds,duration_seconds,gpus\nwide,0,12000,8\nnarrow,0,6000,1\n"
	for setting, replays := range map[string]int{"": 20, "replays: 5\n": 5} {
		dir := corpusOfLog(t, logged+setting)
		put(t, dir, "jobs.csv", race)
		run(t, dir, Options{Update: true})
		digests := regexp.MustCompile(`replayDigests: .*`).FindString(get(t, dir, "month.baseline.yaml"))
		if got := strings.Count(digests, ",") + 1; got != replays {
			t.Errorf("with %q the baseline has %d replays, want %d", setting, got, replays)
		}
		wantReport(t, run(t, dir, byOutcome), dir, true, "month gang equal")

		edit(t, dir, scenarioOfLog, "policies:", "timing: {start: {median: 15m, p99: 15m}}\npolicies:")
		if replays == 5 {
			wantReport(t, run(t, dir, byOutcome), dir, true, "(unclear)", "`replays: 20`")
		} else {
			wantReport(t, run(t, dir, byOutcome), dir, false, "month gang failed")
		}
	}
}

// A slower start delays every job by five minutes.
func TestSmallRiseIsStated(t *testing.T) {
	dir := corpusOfLog(t, logged)
	edit(t, dir, scenarioOfLog, "policies:", "timing: {start: {median: 5m, p99: 5m}}\npolicies:")
	wantReport(t, run(t, dir, byOutcome), dir, true, "month gang passed", "The mean job delay rises by 7.1%, from 2.3h to 2.5h, which is beyond chance")
}

func TestBaselineKeepsItsNumberOfReplays(t *testing.T) {
	for replays, want := range map[string]int{"1": 0, "3": 3} {
		dir := corpusOfLog(t, logged+"replays: "+replays+"\n")
		edit(t, dir, scenarioOfLog, "replays: "+replays+"\n", "")
		edit(t, dir, scenarioOfLog, "StrictFIFO", "BestEffortFIFO")
		c, err := open(dir, &byOutcome)
		if err == nil {
			err = c.simulate(t.Context(), byOutcome)
		}
		if err != nil {
			t.Fatal(err)
		}
		r := c.entries[0].policies[0].runs[0]
		if len(r.jobs) != max(1, want) || len(r.baseJobs) != len(r.jobs) {
			t.Errorf("recorded with %s replays, judged with %d against %d", replays, len(r.jobs), len(r.baseJobs))
		}
		if says := strings.Contains(render(t, run(t, dir, byOutcome), dir), "chance may decide"); says != (want == 0) {
			t.Errorf("recorded with %s replays, and the warning of chance is %v", replays, says)
		}
	}
}

func TestDamagedReplays(t *testing.T) {
	dir := corpusOfLog(t, logged)
	baseline := get(t, dir, "month.baseline.yaml")
	for _, c := range [][3]string{
		{`replayDigests: \["\w+", `, `replayDigests: [`, "expected 4, one for each of replayDigests"},
		{`replayDigests: \[.*\]`, `replayDigests: ["0"]`, "at least two"},
		{`  replays:\n`, "  replays:\n    other: [1, 2, 3, 4, x]\n", `"x": expected a number`},
	} {
		put(t, dir, "month.baseline.yaml", regexp.MustCompile(c[0]).ReplaceAllString(baseline, c[1]))
		if _, err := Run(t.Context(), dir, byOutcome); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("got %v, want %q", err, c[2])
		}
	}

	put(t, dir, "month.baseline.yaml", baseline)
	put(t, dir, "month.transitions.gz", string(packLogs(nil)))
	wantReport(t, run(t, dir, byOutcome), dir, true, "missing some runs")
	edit(t, dir, scenarioOfLog, "StrictFIFO", "BestEffortFIFO")
	wantReport(t, run(t, dir, byOutcome), dir, false, "run --update before the change")
}

func TestFolderAndFileCannotShareAName(t *testing.T) {
	dir := corpusOfLog(t, logged)
	put(t, dir, "month.yaml", queueing)
	if _, err := Run(t.Context(), dir, Options{}); err == nil || !strings.Contains(err.Error(), "the same baseline") {
		t.Errorf("got %v", err)
	}
}

func TestBaselineKeepsTheFiguresOfItsReplays(t *testing.T) {
	dir := corpusOfLog(t, logged)
	edit(t, dir, scenarioOfLog, "StrictFIFO", "BestEffortFIFO")
	outcome := func() *gate.Outcome { return run(t, dir, byOutcome).Scenarios[0].Policies[0].Outcome }
	ofAll := outcome()

	figureOfReplays := regexp.MustCompile(`    (window\.|allreduce|requeues)[\w.]*: \[.*,.*\]\n`)
	put(t, dir, "month.baseline.yaml", figureOfReplays.ReplaceAllString(get(t, dir, "month.baseline.yaml"), ""))
	ofFirst := outcome()

	if ofAll.FiguresOfFirstReplay || !ofFirst.FiguresOfFirstReplay {
		t.Errorf("of the first replay: %v with figures and %v without, want false and true", ofAll.FiguresOfFirstReplay, ofFirst.FiguresOfFirstReplay)
	}
	// In the first replay, two GPUs are free while the gang waits from 3,600 s to 12,000 s. The jitter moves that.
	const first = 2 * 8400.0 / 3600
	if math.Abs(*ofFirst.Free.Before-first) > 1e-6 || math.Abs(*ofAll.Free.Before-first) < 1e-6 {
		t.Errorf("free GPU-hours = %v in the first replay and %v in all, want %v only in the first", *ofFirst.Free.Before, *ofAll.Free.Before, first)
	}
}

func TestAnEqualLogHasItsDelay(t *testing.T) {
	dir := corpusOfLog(t, logged)
	equal := run(t, dir, byOutcome).Scenarios[0].Policies[0]
	edit(t, dir, scenarioOfLog, "StrictFIFO", "BestEffortFIFO")
	want := *run(t, dir, byOutcome).Scenarios[0].Policies[0].Outcome.JobDelay.Before

	if equal.Outcome != nil || equal.JobDelay == nil || *equal.JobDelay != want {
		t.Errorf("outcome = %v and job delay = %v, want none and %v", equal.Outcome, equal.JobDelay, want)
	}
}
