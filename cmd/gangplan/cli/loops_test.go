package cli

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// inFolderWithLoops writes scenarios in which three jobs evict each other under Kueue's fair sharing, for as long as a fourth job runs.
// That is 20 minutes in brief.yaml, and a day in lasting.yaml. The queues of calm.yaml do not reclaim, so it has no loop.
func inFolderWithLoops(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	const scenario = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {racks: 1, hosts: 10, gpus: 8}}
timing: kubernetes
kueue: "0.20"
queues:
- {name: llm, quota: {gpu: 40}, cohort: all, preemption: &rules {withinClusterQueue: LowerPriority, reclaimWithinCohort: %s}}
- {name: vision, quota: {gpu: 40}, cohort: all, preemption: *rules}
policies: [{name: gang, fairSharing: "on"}]
workload:
  jobs:
  - {id: bystander, queue: vision, gpus: 24, priority: 10, duration: %s}
  - {id: large, queue: vision, gpus: 56, priority: 10, submit: 1m, duration: 5h}
  - {id: small, queue: vision, gpus: 16, submit: 2m, duration: 5h}
  - {id: other, queue: llm, gpus: 48, priority: 10, submit: 3m, duration: 5h}
`
	write(t, "brief.yaml", fmt.Sprintf(scenario, "Any", "20m"))
	write(t, "lasting.yaml", fmt.Sprintf(scenario, "Any", "1d"))
	write(t, "calm.yaml", fmt.Sprintf(scenario, "Never", "1d"))
}

type answeredWithFindings struct {
	Answer   answer.Result
	Findings notice.Findings
}

func (a answeredWithFindings) sentenceOf(code notice.Code) string {
	notes := notice.List(a.Findings).Only(code)
	if notes == nil {
		return ""
	}
	return notes[0].Sentence()
}

func TestALastingLoopLeadsEveryAnswer(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLoops(t)
	for _, line := range []string{
		"run -f lasting.yaml",
		"run -f lasting.yaml --steps",
		"advise -f lasting.yaml",
		"size -f lasting.yaml --target p95<=1h",
		"plan -f lasting.yaml --target p95<=1h",
	} {
		got := answerOf[answeredWithFindings](t, line)
		loop, remedy := got.sentenceOf(notice.LastingLoop), got.sentenceOf(notice.LoopRemedy)
		if len(got.Answer.Headline) < 2 || got.Answer.Headline[0] != loop || got.Answer.Headline[1] != remedy {
			t.Errorf("%s: headline = %q, want %q and %q first", line, got.Answer.Headline, loop, remedy)
		}
		for sentence, words := range map[string][]string{loop: {"large", "small", "other", "24h"}, remedy: {"reclaimWithinCohort", "LowerPriority"}} {
			if slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(sentence, word) }) {
				t.Errorf("%s: %q lacks some of %v", line, sentence, words)
			}
		}
		isAdvised := func(row answer.Row) bool { return row.Advised }
		if got.Answer.Ruling.Kind != answer.CannotTell || slices.ContainsFunc(got.Answer.Rows, isAdvised) {
			t.Errorf("%s: decision = %+v with the rows %+v, want no advised setup", line, got.Answer.Ruling, got.Answer.Rows)
		}
	}
}

// The log has 250 random jobs in 13 days. Its last loop evicts one long job only in every second round, so that this job
// runs during the rests and never finishes.
func TestALoopWithRareVictimsEndsItsRun(t *testing.T) {
	const site = "run testdata/loops/jobs.csv --nodes 10x8 --manifests testdata/loops/kueue.yaml"
	loop := answerOf[struct{ Runs []metrics.Run }](t, site+" --set replays=1 --set steps=false").Runs[0].Loop
	if !loop.IsLasting() || !loop.IsEndless || loop.Seconds > 14*24*3600 {
		t.Errorf("loop = %+v, want an endless one that is simulated for under 14 days", loop)
	}
}

func TestAReplayBearsOutTheRemedyOfALoop(t *testing.T) {
	inFolderWithLoops(t)
	remedy := answerOf[struct{ Runs []metrics.Run }](t, "run -f lasting.yaml").Runs[0].Setup.LoopRemedy

	replaceIn(t, "lasting.yaml", "reclaimWithinCohort: Any", "reclaimWithinCohort: LowerPriority")
	changed := answerOf[struct{ Runs []metrics.Run }](t, "run -f lasting.yaml").Runs[0]
	if want := metrics.DelaysOf(changed.Metrics); remedy.After != want || changed.Loop != nil {
		t.Errorf("remedy = %+v, but that setting gives %+v with the loop %+v", remedy, want, changed.Loop)
	}
}

func TestOnlyALastingLoopFailsStrictAndStopsTheAnswer(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLoops(t)
	gangplan(t, exitFailed, words("run -f lasting.yaml --strict")...)
	gangplan(t, exitOK, words("run -f brief.yaml --strict")...)

	brief := answerOf[answeredWithFindings](t, "run -f brief.yaml")
	if at := slices.Index(brief.Answer.Headline, brief.sentenceOf(notice.ShortLoop)); at < 1 {
		t.Errorf("headline = %q, want the short loop after its first sentence", brief.Answer.Headline)
	}
}

// The loop of costly.yaml lasts ten minutes, and its first round discards five hours of work. Kueue 0.20.1 has ended it.
func TestAShortLoopIsTheAdviceOnlyIfEndingItPays(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLoops(t)
	write(t, "costly.yaml", strings.Split(contentOf(t, "brief.yaml"), "  - {id: bystander")[0]+
		"  - {id: small, queue: llm, gpus: 24, duration: 310m}\n"+
		"  - {id: victim, queue: vision, gpus: 56, submit: 1m, duration: 10h}\n"+
		"  - {id: urgent, queue: llm, gpus: 48, priority: 10, submit: 5h, duration: 10h}\n")

	costly := answerOf[answeredWithFindings](t, "run -f costly.yaml --steps --set kueue=0.20.0")
	isAdvised := func(row answer.Row) bool { return row.Advised }
	if costly.sentenceOf(notice.ShortLoop) == "" || costly.Answer.Ruling.Kind != answer.MakeChanges || slices.ContainsFunc(costly.Answer.Rows, isAdvised) {
		t.Errorf("answer = %+v, want a short loop, the advice to change a setting, and no advised row", costly.Answer)
	}

	write(t, "cheap.yaml", strings.NewReplacer("duration: 20m", "duration: 10m", "duration: 5h", "duration: 30m").Replace(contentOf(t, "brief.yaml")))
	if got := answerOf[answered](t, "run -f cheap.yaml --steps").Answer.Ruling; got.Kind != answer.Keep {
		t.Errorf("with a loop that costs little, decision = %+v, want the settings kept", got)
	}
}

func TestARemedyIsNotSetAgainstUnknownDelays(t *testing.T) {
	inFolderWithLoops(t)
	got := answerOf[answered](t, "run -f lasting.yaml --set until=12h").Answer.Headline
	if headline := strings.Join(got, " "); !strings.Contains(headline, "has no such loop") || strings.Contains(headline, " 0s") {
		t.Errorf("headline = %q, want a remedy without a delay of 0s", headline)
	}
}

func TestNoSetupWithALastingLoopIsAdvised(t *testing.T) {
	inFolderWithLoops(t)
	if got := answerOf[answered](t, "run -f calm.yaml --steps").Answer.Ruling; got.Kind != answer.Keep {
		t.Errorf("at a site without a loop, decision = %+v, want it kept", got)
	}

	got := answerOf[answered](t, "sweep -f lasting.yaml --vary policies[0].fairSharing=on,off --plots=false --out sweep").Answer
	for _, row := range got.Rows {
		if want := row.Values["fairSharing"] == "off"; row.Advised != want {
			t.Errorf("row %+v is advised: %t, want %t", row, row.Advised, want)
		}
	}
}

func TestARunWithSkippedRoundsCanBeRepeated(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLoops(t)
	headline := answerOf[answered](t, "run -f lasting.yaml --out runs").Answer.Headline
	gangplan(t, exitOK, words("explain runs/gang large")...)

	page := reportedPage(t, "runs")
	if panelsOfPage(t, page) != 1 || !strings.Contains(page, headline[1]) {
		t.Errorf("the page lacks the timeline, or the sentence %q", headline[1])
	}
}

func TestANewLoopFailsTheGate(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLoops(t)
	isNew := func(scenario string) bool {
		t.Helper()
		write(t, "corpus/site.yaml", scenario)
		return strings.Contains(either(t, "check", "corpus", "--by", "outcome", "-o", "json"), `"new_eviction_loop"`)
	}
	if err := os.Mkdir("corpus", 0o700); err != nil {
		t.Fatal(err)
	}

	write(t, "corpus/site.yaml", contentOf(t, "calm.yaml"))
	gangplan(t, exitOK, "check", "corpus", "--update")
	if !isNew(contentOf(t, "lasting.yaml")) {
		t.Error("the gate names no new loop after a change that turns on reclaim")
	}
	gangplan(t, exitFailed, "check", "corpus", "--by", "outcome")

	gangplan(t, exitOK, "check", "corpus", "--update")
	if isNew(strings.Replace(contentOf(t, "lasting.yaml"), "name: gang,", "name: gang, profile: pack,", 1)) {
		t.Error("the gate calls the loop of the baseline new")
	}
}
