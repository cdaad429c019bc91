package cli

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

// This file checks that a scenario or a command which gangplan writes does what its own command did.

// inFolderWithSample has the beginning of the manual's sample, or all of it in `make full`, as log.csv.
func inFolderWithSample(t *testing.T) (site string) {
	t.Helper()
	rows := strings.SplitAfter(textOf(t, "../../../docs/guides/month.csv"), "\n")
	if !fulltest.IsOn() {
		rows = rows[:301]
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", strings.Join(rows, ""))
	return "log.csv --nodes 3x4x8"
}

func TestAWrittenScenarioFindsASizeIfItsLogDoes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	site := inFolderWithSample(t)
	const question = " --policy kueue --target p95<=6h --set replays=1"
	want := sizeOf(t, site+question).Answer
	if want == nil {
		t.Fatal("the log has no size")
	}

	const today = " --policy kueue --set replays=1"
	const quotas = " --quotas llm=48,speech=16,vision=32"
	for line, written := range map[string]string{
		"init " + site + " --out init":                                                "init/scenario.yaml",
		"advise " + site + today + " --out advise":                                    "advise/scenario.yaml",
		"backtest " + site + today + quotas + " --out backtest":                       "backtest/scenario.yaml",
		"plan " + site + today + " --target p95<=24h --out plan":                      "plan/today/scenario.yaml",
		"sweep " + site + today + " --plots=false --vary timeout=10m,30m --out sweep": "sweep/scenario.yaml",
	} {
		mustPass(t, line)
		got := sizeOf(t, "-f "+written+question).Answer
		if got == nil || strings.HasPrefix(line, "init") && !slices.Equal(got, want) {
			t.Errorf("size after %s = %v, and the log gives %v", line, got, want)
		}
	}
}

func TestInitAppliesAWhatIfToTheSiteThatItHasFound(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	onSample := []string{
		"outage=4@2d+2d", "mtbf=10d", "mtbf=10d --set mttr=4h", "checkpoint=1h", "borrowing=on",
		"maxTime=4h", "maxTime=4h --set restartTime=30m", "demand=1.5", "demand.llm=1.5", "load=1.5", "quota.llm=64",
	}
	onTiers := []string{"preemption=off"}
	for _, field := range file.WhatIfFields {
		if !strings.Contains(strings.Join(slices.Concat(onSample, onTiers), " "), field+"=") {
			t.Errorf("no case sets %s", field)
		}
	}

	t.Run("sample", func(t *testing.T) { expectWhatIfsOfInit(t, inFolderWithSample(t), onSample) })
	t.Run("tiers", func(t *testing.T) {
		t.Chdir(scratchCheckout(t))
		expectWhatIfsOfInit(t, "docs/guides/tiers.txt --nodes 12x8", onTiers)
	})
}

// expectWhatIfsOfInit checks that each what-if changes the run, and alike whether init or run gets it.
func expectWhatIfsOfInit(t *testing.T, site string, whatIfs []string) {
	t.Helper()
	mustPass(t, "init "+site+" --out plain")
	digestOf := func(flags string) string {
		return answerOf[report.Document](t, "run --policy kueue --replays 1 --steps=false -f "+flags).Runs[0].Digest
	}
	today := digestOf("plain/scenario.yaml")

	for _, whatIf := range whatIfs {
		out := t.TempDir()
		mustPass(t, "init "+site+" --set "+whatIf+" --out "+out)
		got, want := digestOf(filepath.Join(out, "scenario.yaml")), digestOf("plain/scenario.yaml --set "+whatIf)
		if got != want || got == today {
			t.Errorf("digest after init --set %s = %s, want %s, and today's is %s", whatIf, got, want, today)
		}
	}
}

func TestAnEventMayChangeTheQuotaOfALog(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	site := inFolderWithSample(t) + " --policy kueue --set replays=1"
	const quotas = " --quotas llm=48,speech=16,vision=32"
	raise := func(queue string) []string {
		return []string{"--set", "events=[{at: 2d, do: setQuota, queue: " + queue + ", quota: {gpu: 64}}]"}
	}

	for _, line := range []string{"run " + site, "run " + site + quotas, "backtest " + site + quotas} {
		var hasEvent bool
		code, errs := observeRuns(t, append(strings.Fields(line), raise("llm")...), func(c *sim.Config) bool {
			hasEvent = hasEvent || len(c.Calendar) == 1 && c.Queues[c.Calendar[0].Queue].Name == "llm"
			return false
		})
		if code != exitOK || !hasEvent {
			t.Errorf("%s: exit code %d, and some run has the event: %v: %s", line, code, hasEvent, errs)
		}

		_, errs = gangplan(t, exitUsage, append(strings.Fields(line), raise("other")...)...)
		if !strings.Contains(errs, "llm, speech, vision") {
			t.Errorf("%s: the error lacks the real queues: %s", line, errs)
		}
	}
}

func TestTheNextCommandOfEachAnswerSucceeds(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	site := inFolderWithSample(t)
	const today = " --policy kueue --set replays=1"
	mustPass(t, "init "+site+" --out init")

	for _, line := range []string{
		"run " + site + " --set replays=1",
		"run " + site + " --policy " + threePolicies + " --set replays=1",
		"run " + site + today + " --set demand=1.3",
		"run -f init/scenario.yaml" + today,
		"sweep " + site + today + " --vary nodes=12,14 --plots=false --out sweep",
		"backtest " + site + today,
		"backtest " + site + today + " --out backtest",
		"advise " + site + today,
		"advise " + site + today + " --out advise",
		"size " + site + today + " --target p95<=6h",
		"plan " + site + today,
		"plan " + site + today + " --target p95<=2h",
	} {
		next := nextOf(mustPass(t, line+" -o brief"))
		if next == nil {
			t.Errorf("%s has no next command", line)
			continue
		}
		if contactsCluster := next[0] == "cluster"; !contactsCluster {
			gangplan(t, exitOK, next...)
		}
	}
}
