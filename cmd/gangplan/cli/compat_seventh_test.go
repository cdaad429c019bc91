package cli

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

const (
	seventhRelease = "81e75097"
	seventhFolder  = "../../../testdata/compat/" + seventhRelease
)

// inSeventhRelease is inReleasedFiles for the files that release 81e75097 wrote.
func inSeventhRelease(t *testing.T) {
	t.Helper()
	stored, err := filepath.Abs(seventhFolder)
	if err != nil {
		t.Fatal(err)
	}

	inReleasedFiles(t)
	if err := os.CopyFS(seventhRelease, os.DirFS(stored)); err != nil {
		t.Fatal(err)
	}
	t.Chdir(seventhRelease)
}

// readStored opens a file as the commands do. It returns nil if the file holds no result.
func readStored(path string) (any, error) {
	switch filepath.Base(path) {
	case "plan.json":
		return plan.Read(path)
	case "advice.json":
		return advise.Read(path)
	case "size.json":
		return size.Read(path)
	case "backtest.json":
		return backtest.Read(path)
	case "sweep.json":
		return sweep.Read(filepath.Dir(path))
	case "summary.json":
		run, err := rundir.Open(filepath.Dir(path))
		if err != nil {
			return nil, err
		}
		return &run.Summary, nil
	}
	return nil, nil
}

// jsonLeaves returns the values of a document that contain no others, by paths such as .runs[0].digest.
// An empty list or object counts as null.
func jsonLeaves(t *testing.T, text string) map[string]any {
	t.Helper()
	var document any
	if err := json.Unmarshal([]byte(text), &document); err != nil {
		t.Fatalf("%v in\n%.2000s", err, text)
	}

	leaves := map[string]any{}
	var visit func(path string, value any)
	visit = func(path string, value any) {
		before := len(leaves)
		switch value := value.(type) {
		case map[string]any:
			for key, child := range value {
				visit(path+"."+key, child)
			}
		case []any:
			for i, child := range value {
				visit(fmt.Sprintf("%s[%d]", path, i), child)
			}
		default:
			leaves[path] = value
		}
		if len(leaves) == before {
			leaves[path] = nil
		}
	}
	visit("", document)
	return leaves
}

// expectEveryValue checks that what was read from a file has all its values.
func expectEveryValue(t *testing.T, path string, read any) {
	t.Helper()
	written, err := json.Marshal(read)
	if err != nil {
		t.Fatal(err)
	}

	kept := jsonLeaves(t, string(written))
	for key, want := range jsonLeaves(t, releasedFile(t, path)) {
		isDerivedFromCells := filepath.Base(path) == "sweep.json" && strings.HasPrefix(key, ".finding")
		if kept[key] != want && !isDerivedFromCells {
			t.Errorf("%s: %s is read as %v, want %v", path, key, kept[key], want)
		}
	}
}

// A field that no command writes any more must stay in its type for these files.
func TestResultsOfTheSeventhReleaseAreReadWhole(t *testing.T) {
	expectResultsAreReadWhole(t, seventhFolder)
}

func expectResultsAreReadWhole(t *testing.T, folder string) {
	t.Helper()
	t.Chdir(folder)
	kinds := map[string]bool{}
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		read, err := readStored(path)
		if read != nil && err == nil {
			kinds[filepath.Base(path)] = true
			expectEveryValue(t, path, read)
		}
		return err
	})
	if err != nil || len(kinds) != 6 {
		t.Fatalf("read only %v: %v", kinds, err)
	}
}

// storedFolders returns the folders of the files that match a pattern, of which there must be some.
func storedFolders(t *testing.T, pattern string) (folders []string) {
	t.Helper()
	files, err := filepath.Glob(pattern)
	if len(files) == 0 {
		t.Fatalf("no file matches %s: %v", pattern, err)
	}
	for _, file := range files {
		folders = append(folders, filepath.Dir(file))
	}
	return folders
}

func TestPlansOfTheSeventhReleaseKeepTheirFigures(t *testing.T) {
	t.Chdir(seventhFolder)
	expectFiguresOfPlans(t, storedFolders(t, "plans/*/plan.html")...)
}

func TestRunsOfTheSeventhReleaseRepeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inSeventhRelease(t)
	for _, line := range []string{
		"run -f runs/batch --out new/batch",
		"diff runs/batch/gang new/batch/gang",
		"run -f runs/levers --out new/levers",
		"diff runs/levers/gang new/levers/gang",
		"explain runs/levers/gang 74",
		"sweep show sweep",
		"sweep show sweeps/limit",
		"report advice sizes -o -",
		"compare runs/hold/per-pod runs/hold/gang",
		"sweep -f sweep/study.yaml --plots=false --out newsweep",
		"check corpus",
		"check corpus --by outcome",
		"run -f plans/log/advice/scenario.yaml",
	} {
		expectCommand(t, line, exitOK, "")
	}
	expectDigestsOfSweep(t)

	for _, folder := range []string{"runs/batch", "runs/levers", "sweep"} {
		if !strings.Contains(reportedPage(t, folder), "</svg>") {
			t.Errorf("the page of %s has no chart", folder)
		}
	}
}

func TestReviewOfTheSeventhReleaseKeepsItsVerdictAndKeys(t *testing.T) {
	if testing.Short() {
		t.Skip("repeats that of the sixth release, with a few more keys")
	}
	inSeventhRelease(t)
	const line = "check --before ../98855af8/inputs/before.yaml --after ../6cd84126/inputs/stopped.yaml " +
		"--trace ../98855af8/jobs.csv --nodes 3x4x8 -o json"
	expectFailedReview(t, line, `"verdict": "worse"`, `"object": "LocalQueue/speech/speech"`)
}
