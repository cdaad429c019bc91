package cli

import (
	"os"
	"strconv"
	"strings"
	"testing"
)

const (
	ninthRelease = "f024eb71"
	ninthFolder  = "../../../testdata/compat/" + ninthRelease
)

// inCopyOfRelease makes a copy of the files that a release wrote the working directory.
func inCopyOfRelease(t *testing.T, folder string) {
	t.Helper()
	if strconv.IntSize == 32 {
		t.Skip("32-bit builds read no Parquet")
	}

	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(folder)); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
}

func TestResultsOfTheNinthReleaseAreReadWhole(t *testing.T) {
	expectResultsAreReadWhole(t, ninthFolder)
}

func TestPlansOfTheNinthReleaseKeepTheirFigures(t *testing.T) {
	t.Chdir(ninthFolder)
	expectFiguresOfPlans(t, "plans/log", "plans/new")
	if !strings.Contains(reportedPage(t, "plans/pending"), "PartitionNodeLimit") {
		t.Error("the page of plans/pending has lost the reason of its pending job")
	}
}

func TestRunsOfTheNinthReleaseRepeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inCopyOfRelease(t, ninthFolder)
	for _, line := range []string{
		"run -f runs --out again",
		"diff runs/per-pod again/per-pod",         // it ignored the quotas
		"diff runs/native-gang again/native-gang", // it ignored the random ties
		"explain runs/native-gang 74",
		"sweep show sweep",
		"sweep -f sweep/study.yaml --plots=false --out newsweep",
		"check corpus",
		"check corpus --by outcome",
		"run -f new/scenario.yaml",
	} {
		expectCommand(t, line, exitOK, "")
	}
	expectDigestsOfSweep(t)

	for _, folder := range []string{"runs", "sweep"} {
		if !strings.Contains(reportedPage(t, folder), "</svg>") {
			t.Errorf("the page of %s has no chart", folder)
		}
	}
}
