package runner

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// planWithSource plans a study that saves a file with its results.
func planWithSource(t *testing.T, matrix string) *Plan {
	p := planOf(t, matrix)
	p.SaveWithResults([]staging.File{{Name: "study.yaml", Data: []byte(matrix + "\n"), Command: staging.Sweep}})
	return p
}

func TestAStoppedSweepLeavesTheFinishedResult(t *testing.T) {
	dir := finished(t, planWithSource(t, "matrix: {policy: [gang], seed: [1]}"), 1)
	if err := staging.WriteFiles(dir, []staging.File{{Name: sweep.Page, Data: []byte("<!doctype html>\n")}}); err != nil {
		t.Fatal(err)
	}
	before := files(t, dir)

	other := planWithSource(t, "matrix: {policy: [gang], seed: [2, 3, 4]}")
	for _, shard := range []Shard{{}, {0, 2}} {
		ctx, stop := context.WithCancel(t.Context())
		stopAfterOneRun := func(now Progress) {
			if now.Done == 1 {
				stop()
			}
		}
		_, err := other.Run(ctx, Options{Dir: dir, Parallel: 1, Shard: shard, Progress: stopAfterOneRun})
		stop()
		if !errors.Is(err, context.Canceled) {
			t.Fatalf("shard %v: error = %v, want an interruption", shard, err)
		}
		after := files(t, dir)
		for name, content := range before {
			if after[name] != content {
				t.Errorf("shard %v: %s = %q, want %q", shard, name, after[name], content)
			}
		}
	}

	if resumed := run(t, other, Options{Dir: dir}); resumed.Reused == 0 {
		t.Error("no cell of the stopped sweep was reused")
	}
	finish(t, other, dir)
	after := files(t, dir)
	if after["study.yaml"] == before["study.yaml"] || after[sweep.Page] != "" {
		t.Errorf("study.yaml = %q, page = %q; want the new study, and no page of the old one", after["study.yaml"], after[sweep.Page])
	}
}

func TestAnOldIndexDoesNotPassForThatOfAFinishedShard(t *testing.T) {
	dir := finished(t, planOf(t, "matrix: {policy: [gang], seed: [1]}"), 1)
	run(t, planWithSource(t, "matrix: {policy: [gang], seed: [2, 3]}"), Options{Dir: dir, Shard: Shard{0, 2}})

	if _, err := sweep.Read(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("error = %v, want no finished sweep", err)
	}
	if _, err := os.Stat(filepath.Join(dir, "study.yaml")); err != nil {
		t.Errorf("the merge lacks its study: %v", err)
	}
}
