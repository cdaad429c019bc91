package cli

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/sweep/runner"
	"github.com/gangplan/gangplan/report"
)

// The scorer .ci/ways asks many more what-ifs. These tests keep one for each cause of a disagreement.

// A wayResult has the parts of a run's or a sweep's JSON that must not depend on the way of asking.
type wayResult struct {
	Answer   answer.Result
	LogCheck *metrics.LogCheck `json:"log_check"`
}

// plainRows has the digest and the means of each row without recommended changes.
func (r wayResult) plainRows() map[string]bool {
	rows := map[string]bool{}
	for _, row := range r.Answer.Rows {
		if row.Changes == nil {
			rows[fmt.Sprint(row.Digest, row.Means)] = true
		}
	}
	return rows
}

func TestAWhatIfHasOneAnswerHoweverItIsAsked(t *testing.T) {
	log := inFolderWithSample(t)
	mustPass(t, "init "+log+" --policy kueue --out site")
	const scenario = "-f site/scenario.yaml"
	cases := []struct{ site, field, today, value string }{
		{log, "borrowing", "off", "on"},
		{log, "workload.rules", "[]", `[{"when":{"minGPUs":16},"set":{"durationFactor":0.8}}]`},
		{scenario, "workload.rules", "[]", `[{"when":{"minGPUs":16},"set":{"checkpoint":{"interval":"30m","cost":"1m"}}}]`},
		{scenario, "uplinks", "1:1", "4:1"},
		{scenario, "fabric.flows", "16", "1"},
		{log, "workload.jobs", "null", `[{"id":"n","queue":"llm","count":5,"submit":"1d","gpus":8,"duration":"6h"}]`},
	}
	if testing.Short() {
		cases = cases[:1]
	}

	for i, c := range cases {
		site := c.site + " --policy kueue --replays 1"
		bySet := answerOf[wayResult](t, fmt.Sprintf("run %s --set %s=%s", site, c.field, c.value))
		byVary := answerOf[wayResult](t, fmt.Sprintf("run %s --vary %s=%s", site, c.field, c.value))
		bySweep := answerOf[wayResult](t, fmt.Sprintf("sweep %s --vary %s=%s,%s --plots=false --out sweep%d", site, c.field, c.today, c.value, i))

		if rows := bySet.plainRows(); len(rows) != 2 || bySet.Answer.Teams == nil {
			t.Errorf("%s by --set: %d rows and the teams %v, want today's row, the what-if's and some teams", c.field, len(rows), bySet.Answer.Teams)
		}
		if !reflect.DeepEqual(byVary, bySet) {
			t.Errorf("%s by --vary:\n%+v\nwant the answer of --set:\n%+v", c.field, byVary, bySet)
		}
		if got, want := bySweep.plainRows(), bySet.plainRows(); !reflect.DeepEqual(got, want) {
			t.Errorf("%s by a sweep: rows = %v, want %v", c.field, got, want)
		}
	}
}

func TestTodaysOwnValueIsNoWhatIf(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	site := inFolderWithSample(t) + " --policy kueue --replays 1"
	for _, value := range []string{"uplinks=1:1", "demand.llm=1"} {
		got := answerOf[struct {
			Answer   answer.Result
			Findings notice.List
		}](t, "run "+site+" --vary "+value)
		if rows := len(got.Answer.Rows); rows != 1 || !got.Findings.Has(runner.ChangesNothing) {
			t.Errorf("--vary %s: %d rows and the findings %v, want one row and %s", value, rows, got.Findings, runner.ChangesNothing)
		}
	}
}

func TestAddedNodesGetQuotaHoweverTheyAreAsked(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "site.yaml", `{apiVersion: gangplan/v1, kind: Scenario, policies: [gang], cluster: {synthetic: {racks: 1, hosts: 1, gpus: 8, gpuModel: h100}},
  queues: [{name: a, quota: {gpu: 8}}], workload: {jobs: [{id: j, count: 2, gpus: 8, duration: 1h}]}}`)
	for flags, wantSeconds := range map[string]float64{
		"--vary nodes=2":                              0,
		"--vary nodes.h100=2":                         0,
		"--set nodes.h100=2":                          0,
		"--set scale.cluster=2":                       0,
		"--set nodes.h100=2 --set scale.quotas=fixed": 3600,
	} {
		if wait, _ := answerOf[report.Document](t, "run -f site.yaml "+flags).Runs[0].Metrics.Get("wait.max_seconds"); wait != wantSeconds {
			t.Errorf("%s: the longest wait is %gs, want %gs", flags, wait, wantSeconds)
		}
	}
}

// The account llm may use 32 GPUs, and its logged job holds 16 of them until 10:00.
func TestAnAddedJobBelongsToTheAccountOfItsTeam(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "sacct.txt", strings.Join([]string{
		"JobID|User|Account|Partition|State|Submit|Start|End|Timelimit|NNodes|AllocTRES",
		"1|ann|llm|gpu|COMPLETED|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T10:00:00|1-00:00:00|2|cpu=128,gres/gpu=16,node=2",
		"2|bob|vision|gpu|COMPLETED|2026-03-02T12:00:00|2026-03-02T12:00:00|2026-03-02T13:00:00|1-00:00:00|1|cpu=32,gres/gpu=4,node=1",
	}, "\n"))
	const site = `run sacct.txt --nodes 8x8 --policy slurm --replays 1 --set slurm.accounts=[{"name":"llm","grpTRES":{"gpu":32}}]`
	for owner, wantHours := range map[string]int{
		`"tenant":"llm"`:                    9,
		`"tenant":"robots"`:                 0,
		`"tenant":"llm","account":"vision"`: 0,
		`"tenant":"llm","user":"eve"`:       9,
		`"tenant":"llm","user":"bob"`:       0,
	} {
		for _, flag := range []string{"--set", "--vary"} {
			job := fmt.Sprintf(`workload.jobs=[{"id":"big",%s,"submit":"1h","gpus":32,"duration":"1h"}]`, owner)
			wait, _ := answerOf[report.Document](t, site+" "+flag+" "+job).Runs[0].Metrics.Get("wait.max_seconds")
			if hours := int(wait+1800) / 3600; hours != wantHours {
				t.Errorf("%s %s: the job waits %dh, want %dh", flag, owner, hours, wantHours)
			}
		}
	}
}

func TestAWhatIfThatLosesJobsStatesNoShorterWait(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	site := inFolderWithSample(t) + " --policy kueue --replays 1"
	got := answerOf[wayResult](t, "run "+site+" --vary timeout=1s").Answer
	if headline := strings.Join(got.Headline, " "); !strings.Contains(got.Headline[0], "never finish") || strings.Contains(headline, "falls") {
		t.Errorf("headline = %q, want the lost jobs first, and no fall", headline)
	}
}
