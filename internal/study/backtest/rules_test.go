package backtest

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// jobs returns a part with n jobs of one GPU, with their recorded and simulated waits in seconds.
func jobs(n int, recorded, simulated int64) *part {
	p := &part{}
	for range n {
		p.add(topology.Milli, recorded*1e9, simulated*1e9)
	}
	return p
}

func TestTheFirstPartCorrectsTheSecond(t *testing.T) {
	var r Report
	r.addAllRows(jobs(1, 1800, 600), jobs(1, 3000, 1200))
	// With the slack, the first part waited 2,400 s for 1,200 simulated.
	want := Row{Size: file.AllSizes, Statistic: "mean", Jobs: 1, Recorded: 3000, Raw: 1200, Naive: 1800, Factor: 2, Corrected: 3000}
	if r.Rows[0] != want {
		t.Errorf("%+v, want %+v", r.Rows[0], want)
	}
}

func TestAnErrorIsAFactorInEitherDirection(t *testing.T) {
	for _, c := range []struct {
		rows []Row
		want float64
	}{
		{[]Row{{Recorded: 600, Raw: 600}}, 1},
		{[]Row{{Recorded: 0, Raw: 600}}, 2},
		{[]Row{{Recorded: 600, Raw: 0}}, 2},
		{[]Row{{Recorded: 1800, Raw: 0}, {}}, 2},
	} {
		r := Report{Rows: c.rows}
		if got := errorOf(r.Rows, rawWait); math.Abs(got-c.want) > 1e-9 {
			t.Errorf("%+v: %v, want %v", c.rows, got, c.want)
		}
	}
}

func TestASizeClassNeedsAHundredJobsForItsOwnRows(t *testing.T) {
	for n, rows := range map[int]int{99: 3, 100: 6} {
		var r Report
		r.addAllRows(jobs(1, 0, 0), jobs(n, 0, 0))
		if len(r.Rows) != rows {
			t.Errorf("%d jobs: %d rows, want %d", n, len(r.Rows), rows)
		}
	}
}

func TestEachMetricTakesItsFactor(t *testing.T) {
	one := metrics.SizeName(0)
	c := &file.Correction{Factors: map[string]file.WaitFactors{file.AllSizes: {Mean: 2, P90: 3}, one: {Mean: 4, P90: 0.25}}}
	for metric, want := range map[string]float64{ // of a wait of 600 s
		"wait.mean_seconds":                  1800,
		"wait.p50_seconds":                   1800,
		metrics.WorkDelay:                    1800,
		"wait.p95_seconds":                   3000,
		"size." + one + ".wait.mean_seconds": 4200,
		"size." + one + ".wait.p95_seconds":  0,
	} {
		if got := Correct(c, metric, 600); got != want {
			t.Errorf("%s: %v, want %v", metric, got, want)
		}
	}
}

func TestTheHeadlineHasEveryDoubt(t *testing.T) {
	for _, c := range []struct {
		says   string // after the verdict, or "" for nothing
		change func(r *Report)
	}{
		{"", func(*Report) {}},
		{"", func(r *Report) { r.Rows[0].Recorded = 2400 }},
		{"why jobs waited", func(r *Report) { r.Rows[0].Recorded = 2500 }},
		{"Check that you have given the nodes", func(r *Report) { r.Rows[0].Raw = 2500 }},
		{"p95 wait matches poorly", func(r *Report) {
			r.Match, r.Rows = record.Good, append(r.Rows, Row{Size: file.AllSizes, Statistic: "p95", Recorded: 400})
		}},
		{"hardly wait", func(r *Report) { r.Rows[0] = Row{} }},
		{"stated are not used", func(r *Report) {
			r.variant = &variant{scenario: &scenario.Scenario{Record: file.Record{Waits: map[string]file.Duration{"mean": 1}}}}
		}},
		{"99 jobs to compare", func(r *Report) { r.Scored = 99 }},
		{"99 jobs to learn from", func(r *Report) { r.Learned = 99 }},
		{"never start", func(r *Report) { r.Unstarted = 1 }},
	} {
		r := &Report{Learned: 100, Scored: 100, Match: record.Poor, Error: Errors{2, 2, 2}, record: &record.Record{},
			Rows: []Row{{Size: file.AllSizes, Recorded: 1800, Raw: 1800}}, Use: record.Use{MonthlyPeaks: []float64{8}}}
		c.change(r)
		r.conclude(r.check(nil, nil))
		doubts := strings.Join(r.Sentences[1:r.Headline], " ")
		if !strings.Contains(doubts, c.says) || (doubts == "") != (c.says == "") {
			t.Errorf("want %q, got %q", c.says, doubts)
		}
	}
}

// Three jobs arrive a minute apart, and the cut lies at 90 s. The first is learned from, and the last is scored.
func TestWhichPartHasTheJobBeforeTheCut(t *testing.T) {
	for _, c := range []struct {
		name               string
		recordedWait       int64 // of the second job, in seconds
		starts             bool  // in the simulation
		learned, unstarted int
	}{
		{"it really started before the cut", 20, true, 2, 0},
		{"its wait was not known at the cut", 40, true, 1, 0},
		{"it never starts in the simulation", 20, false, 1, 1},
	} {
		r := reporttest.Result(3, 8)
		for j, wait := range []int64{1, c.recordedWait, 1} {
			r.Config.Jobs[j].RecordedWait = workloads.DelayOf(wait * reporttest.Second)
			if j != 1 || c.starts {
				reporttest.Finish(&r.Jobs[j], 0, 100)
			}
		}
		got, err := score("gang", r, 90*reporttest.Second)
		if err != nil {
			t.Fatal(err)
		}
		if got.Learned != c.learned || got.Scored != 1 || got.Unstarted != c.unstarted {
			t.Errorf("%s: %d learned, %d scored and %d unstarted", c.name, got.Learned, got.Scored, got.Unstarted)
		}
	}
}

func TestAGoodMatchOnADoubtfulLoadIsNoReasonToSize(t *testing.T) {
	limits := notice.List{notice.Doubt(notice.QueuesPooled, "No limits.")}
	for _, load := range []notice.List{nil, {notice.Doubt(notice.DoubtfulLoad, "one user")}} {
		r := &Report{Stated: true, Match: record.Good}
		r.conclude(r.check(limits, load))
		headline := strings.Join(r.Sentences[:r.Headline], " ")
		if strings.Contains(headline, "size the cluster") != (load == nil) || !strings.Contains(headline, "No limits.") {
			t.Errorf("with %v: %s", load, headline)
		}
	}
}

func TestAGoodMatchNamesAFirstPartThatIsFarOff(t *testing.T) {
	for recorded, want := range map[int64]string{900: "", 3000: "But the earlier jobs match poorly: their mean wait was 50m, and is 10m in the replay."} {
		r := Report{Match: record.Good}
		r.addAllRows(jobs(1, recorded, 600), jobs(1, 1200, 1200))
		got := strings.Join(r.firstPartNotes().Sentences(), " ")
		if got != want {
			t.Errorf("after a recorded wait of %d s: got %q, want %q", recorded, got, want)
		}
	}
}

func TestTwoGradesBeginWithThePoorOne(t *testing.T) {
	for _, c := range []struct {
		last, whole record.Match
		want        string
	}{
		{record.Fair, record.Good, "Fair match"},
		{record.Poor, record.Good, "Poor match for the last jobs by size, but good for the whole log"},
		{record.Fair, record.Poor, "Poor match for all jobs, but fair for the last ones"},
		{record.Poor, record.Poor, "Poor match"},
	} {
		r := Report{Match: c.last, record: &record.Record{Match: c.whole}}
		if got := r.grades(); got != c.want {
			t.Errorf("%v: got %q", c, got)
		}
	}
}

func TestABriefSaysIfTheSizesSetTheFactor(t *testing.T) {
	for factor, want := range map[float64]bool{1.1: false, 1.8: true} {
		r := Report{Error: Errors{Raw: factor}, Rows: []Row{{Size: file.AllSizes, Statistic: "mean", Recorded: 3600, Raw: 3600}}}
		if r.sizesDecide() != want {
			t.Errorf("a factor of %v beside equal means", factor)
		}
	}
}

func TestALogThatExceedsTheClusterProvesNothing(t *testing.T) {
	if whyNoProof(nil) != "" || whyNoProof(notice.List{notice.Doubt(notice.LogExceedsCluster, "more GPUs")}) == "" {
		t.Error("only the note should keep the backtest from recommending its scenario")
	}
}

func TestOnlyAPolicyThatObeysAHopelessTimeoutIsRefused(t *testing.T) {
	dir := t.TempDir()
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for i := range 120 {
		log += fmt.Sprintf("%d,1,16,0\n", 2*i)
	}
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}},
  workload: {trace: log.csv}, timing: {start: {median: 4m, p99: 12m}}, waitForPodsReady: {timeout: 1m}}`))
	if err != nil {
		t.Fatal(err)
	}
	for policy, want := range map[string]error{"gang": ErrHopelessTimeout, "backfill": nil} {
		choose := func(s *scenario.Scenario) error { return s.Select([]string{policy}) }
		if _, err := Run(t.Context(), &study.Evaluator{Base: f, Dir: dir}, choose); !errors.Is(err, want) {
			t.Errorf("%s: error = %v, want %v", policy, err, want)
		}
	}
}

func TestOnlyManyUnstartedJobsVoidAMatch(t *testing.T) {
	const jobs = 300
	for unstarted, isVoid := range map[int]bool{1: false, 10: true} {
		r := reporttest.Result(jobs, 8)
		for j := range jobs {
			r.Config.Jobs[j].RecordedWait, r.Config.Jobs[j].Duration = workloads.DelayOf(reporttest.Second), 100*reporttest.Second
			if j >= unstarted {
				reporttest.Finish(&r.Jobs[j], 0, 100)
			}
		}
		report, err := score("gang", r, 60*jobs/2*reporttest.Second)
		if err != nil {
			t.Fatal(err)
		}

		notes := report.evidenceNotes().Only(unstartedJobs, fewUnstartedJobs)
		if got := whyNoProof(notes) != ""; len(notes) != 1 || got != isVoid {
			t.Errorf("%d jobs: %d notes void the match = %v, want 1 and %v", unstarted, len(notes), got, isVoid)
		}
	}
}
