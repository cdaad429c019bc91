package cli

import (
	"os"
	"strconv"
	"strings"
	"testing"
)

const (
	eighthRelease = "ee9b5f8e"
	eighthFolder  = "../../../testdata/compat/" + eighthRelease
)

// inEighthRelease makes a copy of the files that release ee9b5f8e wrote the working directory.
func inEighthRelease(t *testing.T) {
	t.Helper()
	if strconv.IntSize == 32 {
		t.Skip("32-bit builds read no Parquet")
	}

	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(eighthFolder)); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
}

func TestResultsOfTheEighthReleaseAreReadWhole(t *testing.T) {
	expectResultsAreReadWhole(t, eighthFolder)
}

func TestPlansOfTheEighthReleaseKeepTheirFigures(t *testing.T) {
	t.Chdir(eighthFolder)
	expectFiguresOfPlans(t, storedFolders(t, "plans/*/plan.html")...)
}

func TestRunsOfTheEighthReleaseRepeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inEighthRelease(t)
	for _, line := range []string{
		"run -f runs/plain --out new/plain",
		"diff runs/plain/gang new/plain/gang",
		"run -f runs/steps --out new/steps",
		"diff runs/steps/gang new/steps/gang",
		"explain runs/steps/gang 74",
		"sweep show sweep",
		"sweep show racks",
		"sweep merge -f racks/study.yaml --plots=false --out racks",
		"report advice size -o -",
		"sweep -f sweep/study.yaml --plots=false --out newsweep",
		"check corpus",
		"check corpus --by outcome",
		"run -f advice/scenario.yaml",
	} {
		expectCommand(t, line, exitOK, "")
	}
	expectDigestsOfSweep(t)

	for _, folder := range []string{"runs/plain", "runs/steps", "sweep", "racks", "size"} {
		if !strings.Contains(reportedPage(t, folder), "</svg>") {
			t.Errorf("the page of %s has no chart", folder)
		}
	}
}
