package cli

import (
	"strings"
	"testing"
)

const (
	tenthRelease = "fb0f39a0"
	tenthFolder  = "../../../testdata/compat/" + tenthRelease
)

func TestResultsOfTheTenthReleaseAreReadWhole(t *testing.T) {
	expectResultsAreReadWhole(t, tenthFolder)
}

func TestPlansOfTheTenthReleaseKeepTheirFigures(t *testing.T) {
	t.Chdir(tenthFolder)
	expectFiguresOfPlans(t, "plans/log")
}

func TestRunsOfTheTenthReleaseRepeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inCopyOfRelease(t, tenthFolder)
	for _, line := range []string{
		"run -f runs/quotas --out quotas",
		"diff runs/quotas/per-pod quotas/per-pod", // it has ResourceQuotas
		"run -f runs/pools --out pools",
		"diff runs/pools/gang pools/gang", // it has no flavors
		"run -f runs/partitions --out partitions",
		"diff runs/partitions/gang-topology partitions/gang-topology", // it has the jobs of other nodes

		// New runs join the stored ones.
		"run inputs/quotas.csv --nodes 2x4x8 --policy volcano --replays 2 --out runs/quotas",
		"run inputs/pools.txt --nodes 8x4 --policy per-pod --replays 1 --out runs/pools",
		"run inputs/partitions.txt --nodes 8x4 --policy backfill --replays 1 --out runs/partitions",

		"sweep show sweep",
		"sweep -f sweep/study.yaml --plots=false --out newsweep",
		"check corpus",
		"check corpus --by outcome",
		"run -f imported/scenario.yaml",
	} {
		expectCommand(t, line, exitOK, "")
	}
	expectDigestsOfSweep(t)

	for _, folder := range []string{"runs/quotas", "runs/pools", "runs/partitions", "sweep"} {
		if !strings.Contains(reportedPage(t, folder), "</svg>") {
			t.Errorf("the page of %s has no chart", folder)
		}
	}
}
