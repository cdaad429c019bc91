package cli

import (
	"strings"
	"testing"
)

const (
	eleventhRelease = "c50f1158"
	eleventhFolder  = "../../../testdata/compat/" + eleventhRelease
)

func TestResultsOfTheEleventhReleaseAreReadWhole(t *testing.T) {
	expectResultsAreReadWhole(t, eleventhFolder)
}

func TestPlansOfTheEleventhReleaseKeepTheirFigures(t *testing.T) {
	t.Chdir(eleventhFolder)
	expectFiguresOfPlans(t, "plans/log")
}

func TestRunsOfTheEleventhReleaseRepeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inCopyOfRelease(t, eleventhFolder)
	for _, line := range []string{
		"run -f runs/models --out models",
		"diff runs/models/gang models/gang", // its GPU models have neither flavors nor quotas
		"run -f runs/outage --out outage",
		"diff runs/outage/gang outage/gang", // it has inferred quotas and a what-if

		// New runs join the stored ones.
		"run inputs/models.csv --nodes inputs/nodes.csv --policy backfill --replays 1 --out runs/models",

		"sweep show sweep",
		"sweep -f sweep/study.yaml --plots=false --out newsweep", // the quotas of each model grow with the whole cluster
		"check corpus",
		"check corpus --by outcome",
	} {
		expectCommand(t, line, exitOK, "")
	}
	expectDigestsOfSweep(t)

	for _, folder := range []string{"runs/models", "runs/outage", "sweep"} {
		if !strings.Contains(reportedPage(t, folder), "</svg>") {
			t.Errorf("the page of %s has no chart", folder)
		}
	}
}
