package cli

import (
	"strings"
	"testing"
)

const (
	twelfthRelease = "b1c3cbb5"
	twelfthFolder  = "../../../testdata/compat/" + twelfthRelease
)

func TestResultsOfTheTwelfthReleaseAreReadWhole(t *testing.T) {
	expectResultsAreReadWhole(t, twelfthFolder)
}

func TestPlansOfTheTwelfthReleaseKeepTheirFigures(t *testing.T) {
	t.Chdir(twelfthFolder)
	expectFiguresOfPlans(t, "plans/log")
}

func TestRunsOfTheTwelfthReleaseRepeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inCopyOfRelease(t, twelfthFolder)
	for _, line := range []string{
		"run -f runs/models --out models",
		"diff runs/models/gang models/gang", // it has quotas by GPU model
		"run -f runs/capped --out capped",
		"diff runs/capped/gang capped/gang", // it has maxTime
		"run -f runs/demand --out demand",
		"diff runs/demand/backfill demand/backfill", // it scales a log with earlier jobs, and adds a job

		// New runs join the stored ones.
		"run inputs/models.csv --nodes inputs/nodes.csv --policy backfill --replays 1 --out runs/models",
		"run -f runs/demand --policy gang --replays 1 --out runs/demand",

		"sweep show sweep",
		"sweep -f sweep/study.yaml --plots=false --out newsweep", // a hard quota shrinks below the size of some jobs
		"check corpus",
		"check corpus --by outcome",
	} {
		expectCommand(t, line, exitOK, "")
	}
	expectDigestsOfSweep(t)

	for _, folder := range []string{"runs/models", "runs/capped", "runs/demand", "sweep"} {
		if !strings.Contains(reportedPage(t, folder), "</svg>") {
			t.Errorf("the page of %s has no chart", folder)
		}
	}
}
