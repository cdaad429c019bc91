package cli

import (
	"errors"
	"image/png"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const (
	rerun    = "run -f scenario.yaml --out runs"
	resweep  = "sweep -f study.yaml --out sweep"
	reimport = "cluster import dump --out imported"
	usersOwn = "the user's own\n"
)

// inOwnOutputs gives the working directory the inputs of the first release, and today's outputs of them.
func inOwnOutputs(t *testing.T) {
	t.Helper()
	inStoredFiles(t, "")
	if err := errors.Join(os.RemoveAll("imported"), os.RemoveAll("sweep"), os.Remove("ledger.png")); err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{reimport, resweep, "plot runs --kind ledger --size 4x3 -o ledger.png"} {
		expectCommand(t, line, exitOK, "")
	}
}

// putUserFile replaces whatever is at a path, without writing through a hard link.
func putUserFile(t *testing.T, path, text string) {
	t.Helper()
	err := errors.Join(os.RemoveAll(path), os.MkdirAll(filepath.Dir(path), 0o777),
		os.WriteFile(path, []byte(text), 0o666))
	if err != nil {
		t.Fatal(err)
	}
}

// workingFiles returns the content of each file below the working directory, and the type of
// every other entry.
func workingFiles(t *testing.T) map[string]string {
	t.Helper()
	files := map[string]string{}
	err := fs.WalkDir(os.DirFS("."), ".", func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		data := []byte(e.Type().String())
		if e.Type().IsRegular() {
			data, err = os.ReadFile(path)
		}
		files[path] = string(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func expectRefusal(t *testing.T, line, path string) {
	t.Helper()
	before := workingFiles(t)
	expectCommand(t, line, exitUsage, filepath.FromSlash(path)+": ")
	if !maps.Equal(before, workingFiles(t)) {
		t.Errorf("gangplan %s changed files although %s is in the way", line, path)
	}
}

func TestUserFilesAndLinksInTheWayAreRefused(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range [][2]string{
		{rerun, "runs/per-pod"},
		{rerun, "runs/per-pod/jobs.parquet"},
		{rerun, "runs/per-pod/summary.json"},
		{resweep, "sweep/sweep.json"},
		{resweep, "sweep/runs.parquet"},
		{resweep, "sweep/data"},
		{resweep, "sweep/data/policy=gang/timeout=5m/jobs.parquet"},
		{resweep, "sweep/plots"},
		{resweep, "sweep/plots/delay.svg"},
		{reimport, "imported/scenario.yaml"},
		{reimport, "imported/workloads.jsonl"},
		{"check corpus --update", "corpus/small.transitions.gz"},
		{"check corpus --junit study.yaml", "study.yaml"},
		{"check corpus --summary study.yaml", "study.yaml"},
		{"plot runs --kind ledger --size 4x3 -o ledger.png", "ledger.png"},
		{"plot runs --kind ledger --format svg -o jobs.csv", "jobs.csv"},
	} {
		t.Run(c[1], func(t *testing.T) {
			inOwnOutputs(t)
			line, path := c[0], c[1]
			target, err := filepath.Abs("moved")
			if err := errors.Join(err, os.Rename(path, target), os.Symlink(target, path)); err != nil {
				t.Fatal(err)
			}
			expectRefusal(t, line, path)
			putUserFile(t, path, usersOwn)
			expectRefusal(t, line, path)
		})
	}
}

func TestUserFilesBesideResultsAreKept(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "")
	if err := os.RemoveAll("imported"); err != nil { // the first release noted no checksum, so its import is never replaced
		t.Fatal(err)
	}
	expectCommand(t, reimport, exitOK, "")
	expectCommand(t, "sweep -f study.yaml --out .", exitOK, "")
	cells, err := filepath.Glob("cells/*")
	if err != nil || len(cells) != 2 {
		t.Fatal(cells, err)
	}
	stored := workingFiles(t)
	kept := map[string]string{
		"data/backup/jobs.parquet":   stored["runs/gang/jobs.parquet"],
		"runs/gang/jobs-old.parquet": stored["runs/gang/jobs.parquet"],
		"plots/copy.svg":             stored["plots/delay.svg"],
	}
	for _, path := range []string{
		"data/jobs.csv", "data/year=2026/jobs.parquet", "data/policy=gang/timeout=1m/a/b.txt",
		"plots/review.png", "cells/notes.txt", cells[0] + "/a/b.txt", cells[1] + "/mine.parquet",
		"runs/gang/a/b/notes.txt", "imported/scenario.yaml.tmp",
		"corpus/mine.baseline.yaml", "corpus/mine.transitions.gz",
	} {
		kept[filepath.ToSlash(path)] = usersOwn
	}
	for path, text := range kept {
		putUserFile(t, path, text)
	}
	putUserFile(t, cells[0]+"/summary.json", "{") // the cell is repaired around the user's file
	putUserFile(t, "other.yaml", strings.Replace(stored["study.yaml"], "1m, 5m", "2m, 3m", 1))
	for _, line := range []string{
		"sweep -f study.yaml --out .", "sweep merge -f study.yaml --out .",
		"sweep -f other.yaml --out .", rerun + " --decisions never", reimport, "check corpus --update",
	} {
		expectCommand(t, line, exitOK, "")
	}
	after := workingFiles(t)
	for path, text := range kept {
		if after[path] != text {
			t.Errorf("%s was removed or changed", path)
		}
	}
	for _, path := range []string{
		"runs/gang/decisions.parquet", "data/policy=gang/timeout=5m",
		"data/policy=gang/timeout=1m/jobs.parquet",
	} {
		if _, left := after[path]; left {
			t.Errorf("the outdated %s is left", path)
		}
	}
}

func TestOutputsAreReplacedUntilEdited(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inOwnOutputs(t)
	dump := workingFiles(t)["dump/workloads.json"]
	putUserFile(t, "dump/workloads.json", strings.ReplaceAll(dump, "job-train", "job-other"))
	const plot = "plot runs --size 4x3 --kind ledger -o "
	for _, c := range []struct{ first, second, path string }{
		{reimport, reimport, "imported/workloads.jsonl"},
		{reimport, reimport, "imported/scenario.yaml"},
		{plot + "a.svg", plot + "a.svg --title new", "a.svg"},
		{plot + "a.pdf", plot + "a.pdf --title new", "a.pdf"},
		{plot + "a.png", plot + "a.png --title new", "a.png"},
	} {
		expectCommand(t, c.first, exitOK, "")
		expectCommand(t, c.second, exitOK, "")
		written := workingFiles(t)[c.path]
		putUserFile(t, c.path, written+"\n")
		expectRefusal(t, c.first, c.path)
		putUserFile(t, c.path, written)
	}
	if _, err := png.Decode(strings.NewReader(workingFiles(t)["a.png"])); err != nil {
		t.Errorf("the stamp damaged the picture: %v", err)
	}
	putUserFile(t, "junit.xml", "") // as mktemp leaves it
	expectCommand(t, "check corpus --junit junit.xml", exitOK, "")
	expectCommand(t, "check ./corpus/ --junit junit.xml", exitOK, "")
}

// scenarioWriters are command lines, by the folder that each writes.
var scenarioWriters = map[string]string{
	"started":        "init --trace jobs.csv --nodes 2x8",
	"imported/kueue": "cluster import inputs/kueue",
	"imported/slurm": "cluster import dump --anonymize",
	"checked/log":    "backtest --trace jobs.csv --nodes 2x8",
	"checked/slurm":  "backtest --trace jobs.csv --nodes 3x8",
	"advice/kueue":   "advise --trace jobs.csv --nodes 2x8 --runs 12",
	"advice/log":     "advise --trace jobs.csv --nodes 3x8 --runs 12",
	"advice/slurm":   "advise --trace jobs.csv --nodes 4x8 --runs 12",
}

func TestNoCommandReplacesTheScenarioOfAnother(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "19b04c40")
	for folder, own := range scenarioWriters {
		if err := os.RemoveAll(folder); err != nil {
			t.Fatal(err)
		}
		expectCommand(t, own+" --out "+folder, exitOK, "rote") // init has no capital
	}
	for folder, own := range scenarioWriters {
		command, _, _ := strings.Cut(own, " ")
		for _, other := range scenarioWriters {
			if !strings.HasPrefix(other, command) {
				expectCommand(t, other+" --out "+folder, exitUsage, "scenario.yaml: was written by gangplan "+command)
			}
		}
		expectCommand(t, own+" --out "+folder, exitOK, "rote")
	}
	expectRefusal(t, "cluster import dump --anonymize --out started", "started/scenario.yaml")
	expectRefusal(t, "backtest --trace jobs.csv --nodes 2x8 --out started/study.yaml", "started/study.yaml")
}

// The log is missing, so a command that gets as far as to read it gives another error.
func TestRefusalToWriteComesFirst(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "19b04c40")
	for _, command := range []string{"backtest", "size --target wait.p95_seconds<=1h"} {
		expectRefusal(t, command+" --trace missing.csv --nodes 2x8 --out jobs.csv/out", "jobs.csv")
	}
	expectRefusal(t, "advise --trace jobs.csv --nodes 2x8 --out fetched.csv", "fetched.csv")
	expectRefusal(t, "check missing --junit none/junit.xml", "none/junit.xml")
	expectRefusal(t, "check missing --summary none/summary.md", "none/summary.md")
}
