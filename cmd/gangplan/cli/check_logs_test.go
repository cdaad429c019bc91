package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

// inGateCases changes to a new folder, and returns that of the logs.
func inGateCases(t *testing.T) string {
	if testing.Short() {
		t.Skip("it takes seconds: `make long` runs it")
	}
	dir, err := filepath.Abs("testdata/gate")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	return dir + "/"
}

// Only the choice among equal nodes changes. The first replay alone would be a fifth later.
func TestCorpusPassesAChangeOfTies(t *testing.T) {
	write(t, "jobs.csv.gz", textOf(t, inGateCases(t)+"busy.csv.gz"))
	expectCommand(t, "init --trace jobs.csv.gz --nodes 3x4x8 --packing --set policies=[gang] --out corpus", exitOK, "study.yaml")
	expectCommand(t, "check corpus --update", exitOK, "baseline new")
	write(t, "corpus/scenario.yaml", strings.Replace(textOf(t, "corpus/scenario.yaml"), "ties: random", "ties: first", 1))
	expectCommand(t, "check corpus --by outcome", exitOK, "ties was random and is first")
	expectCommand(t, "check corpus", exitFailed, "first difference")
}

// The log has eight jobs of 64 GPUs among 3,084 small ones, which overtake them under BestEffortFIFO.
func TestBothGatesFailStarvedGangs(t *testing.T) {
	cases := inGateCases(t)
	strict := textOf(t, cases+"strict.yaml")
	write(t, "jobs.csv.gz", textOf(t, cases+"gangs.csv.gz"))
	write(t, "before.yaml", strict)
	write(t, "after.yaml", strings.Replace(strict, "StrictFIFO", "BestEffortFIFO", 1))
	const want = "The mean delay of jobs of 33 to 128 GPUs rises from 6."
	expectCommand(t, "check --before before.yaml --after after.yaml --trace jobs.csv.gz --nodes 8x8", exitFailed, want)

	expectCommand(t, "init --trace jobs.csv.gz --nodes 8x8 --set policies=[gang] --set policies[gang].strategy=StrictFIFO --out corpus/a", exitOK, "study.yaml")
	expectCommand(t, "check corpus --update", exitOK, "baseline new")
	scenario := "corpus/a/scenario.yaml"
	write(t, scenario, strings.Replace(textOf(t, scenario), "StrictFIFO", "BestEffortFIFO", 1))
	expectCommand(t, "check corpus --by outcome", exitFailed, "The mean delay of jobs of 33 to 128 GPUs rises")
}
