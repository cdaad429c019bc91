package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// batch arrives faster than it runs, so its window, its jobs and its work are the same at every load.
const batch = scenarioHead + `cluster: {synthetic: {hosts: 1, gpus: 8}}
workload:
  jobs:
  - {id: a, gpus: 8, duration: 4h}
  - {id: b, submit: 40m, gpus: 8, duration: 1h}
  - {id: c, submit: 80m, gpus: 8, duration: 1h}
policies: [gang]
window: {to: 24h}
`

func TestCompareSweepAndReportAgree(t *testing.T) {
	fulltest.Only(t, "it runs many whole commands")
	const noWinner = ranking.Unranked
	for _, c := range []struct {
		path, a, b string
		want       ranking.Outcome
	}{
		{"scale.load", "1", "2", noWinner},
		{"workload.scale.load", "1", "2", noWinner},
		{"scale", "{load: 1}", "{load: 2}", noWinner},
		{"scale", "{load: 1}", "{cluster: 2}", ranking.TradeOff},
		{"scale.demand", "1", "2", noWinner},
		{"workload.jobs", "[{id: a, gpus: 8, duration: 4h}, {id: b, gpus: 8, duration: 1h}]",
			"[{id: a, gpus: 8, duration: 1h}, {id: b, gpus: 8, duration: 4h}]", noWinner},
		{"workload.jobs", "[{id: a, gpus: 8, duration: 4h}, {id: b, gpus: 4, duration: 4h}, {id: c, submit: 9h, gpus: 4, duration: 4h}]",
			"[{id: a, gpus: 4, duration: 4h}, {id: b, gpus: 4, duration: 4h}, {id: c, submit: 9h, gpus: 8, duration: 4h}]", noWinner},
		{"workload.jobs[1].duration", "1h", "3h", noWinner},
		{"workload.jobs[2].submit", "80m", "4800.2s", ranking.Tie},
		{"workload.jobs[2].submit", "80m", "4h", noWinner},
		{"cluster.synthetic.hosts", "1", "3", ranking.TradeOff},
		{"cluster.synthetic.hosts", "3", "4", ranking.Tie},
	} {
		t.Run(c.path+"="+c.b, func(t *testing.T) {
			t.Chdir(t.TempDir())
			write(t, "s.yaml", batch)
			write(t, "study.yaml", fmt.Sprintf("apiVersion: gangplan/v1\nkind: Study\nscenario: s.yaml\nmatrix: {%q: [%s, %s]}\n", c.path, c.a, c.b))
			gangplan(t, 0, "run", "-f", "s.yaml", "--set", c.path+"="+c.a, "--out", "a")
			gangplan(t, 0, "run", "-f", "s.yaml", "--set", c.path+"="+c.b, "--out", "b")
			wantAgreement(t, c.want)
		})
	}
}

// outcomeOfPage reads the opening, since no other part of a page states a decision. The ranking stands under Also if the effect of
// a what-if leads. Words without a known outcome are returned as they are.
func outcomeOfPage(page string) ranking.Outcome {
	opening := headlineOfPage(page)
	if also := regexp.MustCompile(`<dt>Also</dt><dd>([^<]*)`).FindStringSubmatch(page); also != nil {
		opening += " " + also[1]
	}
	switch {
	case strings.Contains(opening, "no winner"):
		return ranking.Unranked
	case strings.Contains(opening, " is yours."):
		return ranking.TradeOff
	case strings.Contains(opening, "no clear difference"), strings.Contains(opening, "about as good"):
		return ranking.Tie
	case strings.Contains(opening, "Use "):
		return ranking.Winner
	}
	return ranking.Outcome(opening)
}

// wantAgreement checks the outcome of the runs in the folders a and b, and of the same two in study.yaml.
func wantAgreement(t *testing.T, want ranking.Outcome) {
	t.Helper()
	compared, _ := gangplan(t, 0, "compare", "b", "a", "--exit-zero", "-o", "json")
	swept, _ := gangplan(t, 0, "sweep", "-f", "study.yaml", "--out", "sweep", "--plots=false", "-o", "json")
	gangplan(t, 0, "report", "b", "a", "-o", "both.html")
	page, err := os.ReadFile("both.html")
	if err != nil {
		t.Fatal(err)
	}

	got := [2]ranking.Outcome{ranking.Unranked, outcomeOfPage(string(page))}
	if m := regexp.MustCompile(`"outcome": "([a-z-]+)"`).FindStringSubmatch(compared); m != nil {
		got[0] = ranking.Outcome(m[1])
	}
	if got != [2]ranking.Outcome{want, want} {
		t.Errorf("compare and report find %v, want %s", got, want)
	}

	// A sweep answers by the role of its axis, and has no outcome. It must agree on whether the two can be compared.
	var result struct {
		Finding  sweep.Finding
		Findings notice.List
	}
	if err := json.Unmarshal([]byte(swept), &result); err != nil {
		t.Fatal(err)
	}
	verdict := result.Finding.Axes[0]
	if want == ranking.Unranked && (verdict.Chosen != "" || verdict.Best != nil) {
		t.Errorf("the sweep chooses %q and finds %v best, want neither", verdict.Chosen, verdict.Best)
	}
	objects := result.Findings.Has("other-jobs") || result.Findings.Has("unranked-settings")
	if want != ranking.Unranked && objects {
		t.Errorf("the sweep does not compare runs whose outcome is %s", want)
	}
}

// One user's first job fills the host, and each later one is submitted when the one before it has ended.
const chainLog = `id,user,submit_seconds,start_seconds,duration_seconds,gpus
long,a,0,0,36000,8
b1,b,3600,3600,3600,8
b2,b,7200,7200,3600,8
b3,b,10800,10800,3600,8
`

const ofChainLog = scenarioHead + "cluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {trace: {file: log.csv}}\npolicies: [gang]\n"

func TestCompareSweepAndReportAgreeOnSeveralFields(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const noWinner = ranking.Unranked
	for name, c := range map[string]struct {
		scenario, both, a, b string
		want                 ranking.Outcome
	}{
		"one load under two names": {batch, "scale.load=2", "", "scale.cluster=2", ranking.TradeOff},
		"two spellings of a load":  {batch, "", "scale.load=2", "workload.scale.load=2 scale.cluster=2", ranking.TradeOff},
		"less before the window":   {batch, "window.from=30m", "", "workload.jobs[0].duration=1h", noWinner},
		"as much before it":        {batch, "window.from=30m", "", "scale.cluster=2", ranking.TradeOff},
		"nothing carried in":       {ofChainLog, "workload.trace.window.from=30m until=2d", "", "workload.trace.window.carry=running", noWinner},
		"an explicit empty start":  {ofChainLog, "", "", "workload.start=empty scale.cluster=2", ranking.TradeOff},
		"feedback to the end":      {ofChainLog, "workload.feedback=true", "", "scale.cluster=2", ranking.TradeOff},
		"feedback that is cut off": {ofChainLog, "workload.feedback=true until=5h", "", "scale.cluster=2", noWinner},
		"seeds alone": {strings.Replace(batch, "[gang]", "[{name: gang, as: old}, {name: gang, as: new}]", 1) + "failures: {meanUptime: 3h, meanRepair: 1h}\n",
			"", "policy=old seed=1", "policy=new seed=2", noWinner},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			write(t, "s.yaml", c.scenario)
			write(t, "log.csv", chainLog)
			study := "apiVersion: gangplan/v1\nkind: Study\nscenario: s.yaml\nmatrix:\n  side:\n"
			for _, side := range [][2]string{{"a", c.a}, {"b", c.b}} {
				args := []string{"run", "-f", "s.yaml", "--out", side[0]}
				var fields []string
				for setting := range strings.FieldsSeq(c.both + " " + side[1]) {
					path, value, _ := strings.Cut(setting, "=")
					args = append(args, "--set", setting)
					fields = append(fields, fmt.Sprintf("%q: %s", path, value))
				}
				gangplan(t, 0, args...)
				study += fmt.Sprintf("    %s: {%s}\n", side[0], strings.Join(fields, ", "))
			}
			write(t, "study.yaml", study)
			wantAgreement(t, c.want)
		})
	}
}

// The seeds draw different jobs, so a mean over more seeds on one side would differ from the other by chance.
func TestCompareAndReportRankTheSameSeeds(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "s.yaml", scenarioHead+`cluster: {synthetic: {hosts: 2, gpus: 8}}
workload: {synthetic: {mix: llm, jobs: 30, load: 1.2}, start: empty}
policies: [gang, {name: gang, as: twin}]
`)
	gangplan(t, 0, "run", "-f", "s.yaml", "--policy", "gang", "--seed", "1", "--out", "a/1")
	gangplan(t, 0, "run", "-f", "s.yaml", "--policy", "gang", "--seed", "4", "--out", "a/4")
	gangplan(t, 0, "run", "-f", "s.yaml", "--policy", "twin", "--seed", "1", "--out", "b")
	compared, _ := gangplan(t, 0, "compare", "a", "b", "-o", "json")
	page, _ := gangplan(t, 0, "report", "a/1", "a/4", "b", "-o", "-")
	measures := regexp.MustCompile(`The work delay is [\d.]+[a-z]`)
	if want := measures.FindString(compared); want == "" || measures.FindString(page) != want {
		t.Errorf("report says %q, and compare %q", measures.FindString(page), want)
	}
}

func TestCompareStatesWhatUnlikeRunsRestOn(t *testing.T) {
	for name, c := range map[string]struct {
		second []string
		want   string
	}{
		"another seed":   {[]string{"--policy", "gang", "--seed", "2"}, "differ only in their seeds"},
		"seed and times": {[]string{"--seed", "2", "--set", "workload.jobs[2].submit=5h"}, "the scenarios differ in their jobs"},
		"more replays":   {[]string{"--policy", "backfill", "--replays", "5"}, "rests on one replay"},
		"denser arrival": {[]string{"--policy", "gang", "--set", "workload.jobs[1].submit=1m", "--set", "workload.jobs[2].submit=2m"}, "does not show B to be worse"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			write(t, "s.yaml", batch)
			gangplan(t, 0, "run", "-f", "s.yaml", "--out", "a")
			gangplan(t, 0, append([]string{"run", "-f", "s.yaml", "--out", "b"}, c.second...)...)
			brief, _ := gangplan(t, 0, "compare", "a", "b", "--exit-zero", "-o", "brief")
			if !strings.Contains(strings.ReplaceAll(brief, "\n> ", " "), c.want) {
				t.Errorf("the answer lacks %q:\n%s", c.want, brief)
			}
		})
	}
}

// The first replay is the same run, but the later ones are new evidence.
func TestReportTakesARunWithMoreReplays(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "s.yaml", batch)
	gangplan(t, 0, "run", "-f", "s.yaml", "--out", "a")
	gangplan(t, 0, "run", "-f", "s.yaml", "--replays", "3", "--out", "b")
	page, _ := gangplan(t, 0, "report", "a", "b", "-o", "-")
	if headline := headlineOfPage(page); !strings.Contains(headline, "difference") {
		t.Errorf("the runs do not tie: %s", headline)
	}
}

func TestANamedAxisCanSetTheSeed(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "s.yaml", batch)
	const head = "apiVersion: gangplan/v1\nkind: Study\nscenario: s.yaml\nmatrix:\n"
	write(t, "study.yaml", head+"  draw: {today: {}, other: {seed: 7}}\n")
	gangplan(t, 0, "sweep", "-f", "study.yaml", "--out", "sweep", "--plots=false")
	gangplan(t, 0, "compare", "sweep/seed=1", "sweep/seed=7")

	write(t, "study.yaml", head+"  draw: {today: {}, other: {seed: seven}}\n")
	_, problem := gangplan(t, 2, "sweep", "-f", "study.yaml", "--out", "wrong")
	if !strings.Contains(problem, "study.yaml:5:") {
		t.Errorf("the error has no position: %s", problem)
	}
}

// The cell's durations hold on the base scenario's fabric and cluster, which it must therefore store.
func TestACellOnAnotherNetworkRepeatsItsDigest(t *testing.T) {
	for _, more := range []string{"", "--vary cluster.synthetic.gpus=16", "--set reference.fabric=a3-mega"} {
		t.Chdir(t.TempDir())
		write(t, "s.yaml", onFastNetwork)
		gangplan(t, 0, strings.Fields("sweep -f s.yaml --vary fabric=legacy-25g --plots=false --out sweep "+more)...)
		stored, err := sweep.Read("sweep")
		if err != nil {
			t.Fatal(err)
		}
		again, _ := gangplan(t, 0, "run", "-f", stored.Cells[0].Dir, "-o", "csv")
		if !strings.Contains(again, stored.Cells[0].Digest) {
			t.Errorf("with %q, the repetition has another digest", more)
		}
	}
}

// Without a target, the headline gives the waits on more nodes and advises no purchase. A script must not read one into it.
func TestOnlyATargetMakesASweepBuy(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "s.yaml", batch)
	for flags, want := range map[string]answer.Kind{"--out open": answer.Options, "--out met --target p95<=1h": answer.Buy} {
		swept, _ := gangplan(t, exitOK, strings.Fields("sweep -f s.yaml --vary nodes=1,3 -o json "+flags)...)
		var result struct {
			Answer struct{ Decision answer.Ruling }
		}
		if err := json.Unmarshal([]byte(swept), &result); err != nil {
			t.Fatal(err)
		}
		if got := result.Answer.Decision.Kind; got != want {
			t.Errorf("with %s, kind = %q, want %q", flags, got, want)
		}
	}
}
