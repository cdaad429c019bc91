package staging

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"testing"
)

var scriptAndUndo = Keep{Folder: "advice", Names: []string{"x-patches.sh", "x-undo.sh"}}

const scriptName, undoName = "advice/x-patches.sh", "advice/x-undo.sh"

func TestEachReplacedUndoGetsAFolder(t *testing.T) {
	dir := t.TempDir()
	for i, step := range []struct {
		files    []File
		outdated []string
		wantKept string
	}{
		{files: filesWith("a", scriptName, undoName, "page.html")},
		{files: append(filesWith("a", scriptName, undoName), filesWith("another page", "page.html")...)},
		{files: append(filesWith("a", scriptName), filesWith("b", undoName)...), wantKept: "advice/earlier/1"},
		{files: filesWith("c", "page.html"), outdated: []string{scriptName, undoName}, wantKept: "advice/earlier/2"},
		{files: filesWith("c", "page.html"), outdated: []string{scriptName, undoName}},
	} {
		want := step.wantKept
		if want != "" {
			want = filepath.Join(dir, want)
		}
		kept, err := WriteKeeping(dir, scriptAndUndo, step.files, step.outdated...)
		if err != nil || kept != want {
			t.Fatalf("write %d: kept = %q, want %q; error: %v", i+1, kept, want, err)
		}
	}
	want := map[string]string{"page.html": "c", "advice/earlier/1/x-patches.sh": "a", "advice/earlier/1/x-undo.sh": "a",
		"advice/earlier/2/x-patches.sh": "a", "advice/earlier/2/x-undo.sh": "b"}
	if got := firstLines(t, dir); !maps.Equal(got, want) {
		t.Errorf("files = %v, want %v", got, want)
	}
}

func TestAnEditedUndoIsRefusedAndNotCopied(t *testing.T) {
	dir := t.TempDir()
	err := errors.Join(WriteFiles(dir, filesWith("old", scriptName)), create(filepath.Join(dir, undoName), []byte("mine")))
	if err != nil {
		t.Fatal(err)
	}
	want := firstLines(t, dir)
	_, err = WriteKeeping(dir, scriptAndUndo, filesWith("new", scriptName, undoName))
	if _, isRefused := errors.AsType[*Conflict](err); !isRefused || !maps.Equal(firstLines(t, dir), want) {
		t.Errorf("error = %v and files = %v, want a conflict and %v", err, firstLines(t, dir), want)
	}
}

// Each rename fails once. What the folder has before a rename is what SIGKILL would leave.
func TestTheUndoExistsAtEveryStepAndIsKeptOnce(t *testing.T) {
	t.Cleanup(func() { rename = os.Rename })
	dir := t.TempDir()
	err := WriteFiles(dir, filesWith("old", scriptName, undoName))
	if err != nil {
		t.Fatal(err)
	}
	for failing, isDone := 1, false; !isDone && failing < 100; failing++ {
		step := 0
		rename = func(from, to string) error {
			if now := firstLines(t, dir); now[undoName] != "old" && now["advice/earlier/1/x-undo.sh"] != "old" {
				t.Errorf("after %d renames the undo is gone: %v", step, now)
			}
			if step++; step == failing {
				return errors.New("no space left")
			}
			return os.Rename(from, to)
		}
		_, err = WriteKeeping(dir, scriptAndUndo, filesWith("new", scriptName, undoName))
		isDone = err == nil
	}
	want := map[string]string{scriptName: "new", undoName: "new", "advice/earlier/1/x-patches.sh": "old", "advice/earlier/1/x-undo.sh": "old"}
	if got := firstLines(t, dir); !maps.Equal(got, want) {
		t.Errorf("files = %v, want %v", got, want)
	}
}

// A ConfigMap often has its configuration without a final newline, and the undo installs that text again.
func TestAStampLeavesTheLastValueOfAConfigurationAlone(t *testing.T) {
	for _, name := range []string{"queues.old.yaml", "scheduler.old.conf"} {
		dir := t.TempDir()
		err := errors.Join(WriteFiles(dir, []File{{Name: name, Data: []byte("name: a")}}), Check(dir, name))
		if got := firstLines(t, dir)[name]; err != nil || got != "name: a" {
			t.Errorf("%s: first line = %q, want %q; error: %v", name, got, "name: a", err)
		}
	}
}
