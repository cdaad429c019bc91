package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/workloads"
)

const (
	release014 = "c58f771a"
	folder014  = "../../../testdata/compat/" + release014
)

func TestResultsOfRelease014AreReadWhole(t *testing.T) {
	expectResultsAreReadWhole(t, folder014)
}

func TestPlansOfRelease014KeepTheirFigures(t *testing.T) {
	t.Chdir(folder014)
	expectFiguresOfPlans(t, "plans/log")
}

func TestALogOfRelease014KeepsItsModelsAndClasses(t *testing.T) {
	log, err := traces.Open(folder014+"/corpus/attempts.csv", "", traces.Options{})
	if err != nil {
		t.Fatal(err)
	}

	job := log.Jobs[0]
	if job.PriorityClass != "batch" || job.PodPriorityClass != "spot" || job.Conditions == nil {
		t.Fatalf("job = %+v, want the classes batch and spot, and attempts", job)
	}
	models := lists.Map(job.Conditions.RecordedAttempts, func(a workloads.Attempt) string { return a.GPUType })
	if want := []string{"a100", "h100"}; !slices.Equal(models, want) {
		t.Errorf("the attempts have the models %q, want %q", models, want)
	}
}

func TestRunsOfRelease014Repeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inCopyOfRelease(t, folder014)
	for _, line := range []string{
		"run -f runs/demand --out demand",
		"diff runs/demand/gang demand/gang", // its queue keeps growing, and its quotas exceed its GPUs

		// A new run joins the stored one.
		"run -f runs/demand --policy per-pod --replays 1 --out runs/demand",

		"sweep show sweep", // it has a cell that was stopped
		"sweep -f inputs/timeouts.yaml --vary timeout=1m,10m --plots=false --out newsweep",
		"check corpus", // it has a default class, and classes of pods
		"check corpus --by outcome",
	} {
		expectCommand(t, line, exitOK, "")
	}

	columns := columnNamesIn(t, "newsweep/runs.parquet")
	for _, stored := range columnNamesIn(t, "sweep/runs.parquet") {
		if !slices.Contains(columns, stored) {
			t.Errorf("the runs of the sweep have lost the column %s", stored)
		}
	}

	for _, folder := range []string{"runs/demand", "sweep"} {
		if !strings.Contains(reportedPage(t, folder), "</svg>") {
			t.Errorf("the page of %s has no chart", folder)
		}
	}
}
