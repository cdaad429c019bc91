package cli

import (
	"html"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/compare"
)

func TestFilesKeepTheAnswerOfTheScreenAndScriptsKeepTheirOneRun(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	writeTenDays(t, "log.csv", 8)
	output := func(flags string) string {
		_, out := runsOf(t, strings.Fields("run log.csv --nodes 10x8 --policy kueue "+flags))
		return out
	}

	screen := output("-o brief")
	withFiles := output("-o brief --out seen --report seen.html")
	if got := strings.Replace(withFiles, "Wrote: seen, seen.html\n", "", 1); got != screen {
		t.Errorf("with files, the screen is\n%s\nwant\n%s", got, screen)
	}

	if output("-o json --report piped.html") != output("-o json --out plain") {
		t.Error("a page changes the JSON")
	}
	for _, page := range []string{"seen.html", "piped.html"} {
		if !strings.Contains(html.UnescapeString(textOf(t, page)), "the pods of a job are placed close together") {
			t.Errorf("%s lacks the steps", page)
		}
	}

	if runs, _ := filepath.Glob("seen/*/summary.json"); len(runs) != 1 {
		t.Errorf("the folder has the runs %q, want one", runs)
	}
	for _, name := range []string{"gang/summary.json", "gang/manifest.json"} {
		if textOf(t, "seen/"+name) != textOf(t, "plain/"+name) {
			t.Errorf("the steps change %s", name)
		}
	}
}

func TestStrictKeepsTheStepsAndJudgesOnlyThePolicyThatWasAskedFor(t *testing.T) {
	t.Chdir(t.TempDir())
	writeBusyTeam(t)

	// kube-scheduler, which the steps add, ignores the timeout.
	const line = "run log.csv --nodes 2x8 --policy kueue --set waitForPodsReady.timeout=5m --replays 1"
	plain, _ := gangplan(t, exitOK, words(line+" -o json")...)
	strict, _ := gangplan(t, exitOK, words(line+" -o json --strict")...)
	if plain != strict {
		t.Error("--strict changes the result")
	}
}

func TestCompareHasTheReplaysThatARunHasAdded(t *testing.T) {
	t.Chdir(t.TempDir())
	writeBusyTeam(t)
	for flags, want := range map[string]bool{"--steps=false --replays 1": true, "-o csv": false} {
		gangplan(t, exitOK, words("run log.csv --nodes 2x8 --policy kueue --out runs "+flags)...)
		side, err := compare.Load("runs")
		if err != nil {
			t.Fatal(err)
		}
		if runs := side.Runs(); len(runs) != 1 || runs[0].Summary.RanOnce() != want {
			t.Errorf("%s: %d runs, and the first ran once = %t, want one and %t", flags, len(runs), runs[0].Summary.RanOnce(), want)
		}
	}
}
