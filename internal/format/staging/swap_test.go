package staging

import (
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

func filesWith(content string, names ...string) (files []File) {
	for _, name := range names {
		files = append(files, File{Name: name, Data: []byte(content + "\n")})
	}
	return files
}

// firstLines returns the first line of each file that is not staged.
func firstLines(t *testing.T, dir string) map[string]string {
	t.Helper()
	all, err := List(dir, "")
	lines := map[string]string{}
	for _, name := range all {
		if !strings.HasPrefix(name, Prefix) {
			data, failed := os.ReadFile(filepath.Join(dir, name))
			err = errors.Join(err, failed)
			lines[filepath.ToSlash(name)], _, _ = strings.Cut(string(data), "\n")
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return lines
}

func isPartOf(part, whole map[string]string) bool {
	joined := maps.Clone(whole)
	maps.Copy(joined, part)
	return maps.Equal(joined, whole)
}

// Each rename fails once. What the folder has before a rename is what SIGKILL would leave.
func TestAFolderHasOneOutputAtEveryStep(t *testing.T) {
	t.Cleanup(func() { rename = os.Rename })
	dir := t.TempDir()
	err := errors.Join(WriteFiles(dir, filesWith("old", "a/x-patches.sh", "b/y-changes.txt", "page.html")),
		create(filepath.Join(dir, "a/my-changes.txt"), []byte("mine")))
	if err != nil {
		t.Fatal(err)
	}
	before := firstLines(t, dir)
	after := map[string]string{"a/my-changes.txt": "mine", "a/x-patches.sh": "new", "c/z.yaml": "new", "page.html": "new"}
	full := errors.New("no space left")
	for failing := 1; ; failing++ {
		step := 0
		rename = func(from, to string) error {
			now := firstLines(t, dir)
			isWhole := maps.Equal(now, before) || maps.Equal(now, after)
			isMixed := !isPartOf(now, before) && !isPartOf(now, after)
			if isMixed || now["page.html"] != "" && !isWhole {
				t.Errorf("after %d renames the folder has %v", step, now)
			}
			if step++; step == failing {
				return full
			}
			return os.Rename(from, to)
		}
		err := WriteFiles(dir, filesWith("new", "a/x-patches.sh", "c/z.yaml", "page.html"), "b/y-changes.txt", "a/my-changes.txt")
		now := firstLines(t, dir)
		if err == nil && step < failing && maps.Equal(now, after) {
			return
		}
		if !errors.Is(err, full) || !maps.Equal(now, before) {
			t.Fatalf("a failure of rename %d leaves %v: %v", failing, now, err)
		}
	}
}

func TestADraftArrivesOnlyWithItsOutput(t *testing.T) {
	dir := t.TempDir()
	var drafted string
	importing := func(content string) func(string) error {
		return func(folder string) error {
			drafted = filepath.Base(folder)
			return WriteFiles(folder, []File{{Name: "s.yaml", Data: []byte(content + "\n"), Command: Import}})
		}
	}
	for _, content := range []string{"first", "second", "second"} {
		before := firstLines(t, dir)
		d, err := NewDraft(dir, "input", importing(content))
		if now := firstLines(t, dir); err != nil || !maps.Equal(now, before) {
			t.Fatalf("the draft leaves %v: %v", now, err)
		}
		err = errors.Join(WriteFiles(dir, d.With(filesWith(drafted+"/s.yaml", "page.html"))), d.Discard())
		want := map[string]string{"input/s.yaml": content, "page.html": "input/s.yaml"}
		if now := firstLines(t, dir); err != nil || !maps.Equal(now, want) {
			t.Fatalf("the output is %v: %v", now, err)
		}
	}
	edited := filepath.Join(dir, "input", "s.yaml")
	if err := create(edited, []byte("mine")); err != nil {
		t.Fatal(err)
	}
	_, err := NewDraft(dir, "input", importing("third"))
	if _, refused := errors.AsType[*Conflict](err); !refused || !strings.HasPrefix(err.Error(), edited) {
		t.Errorf("an edited input gives %v", err)
	}
	if strings.Contains(names(t, dir), Prefix) {
		t.Error("a draft is left")
	}
}

// killedAtEachRename returns a copy of dir from before each rename of write, which is what SIGKILL would leave.
func killedAtEachRename(t *testing.T, dir string, write func() error) (killed []string) {
	t.Helper()
	defer func() { rename = os.Rename }()
	rename = func(from, to string) error {
		copied := t.TempDir()
		killed = append(killed, copied)
		return errors.Join(os.CopyFS(copied, os.DirFS(dir)), os.Rename(from, to))
	}
	if err := write(); err != nil || killed == nil {
		t.Fatalf("%d renames, error = %v", len(killed), err)
	}
	return killed
}

func TestAKilledWriteOfIndependentFilesLeavesEach(t *testing.T) {
	dir := t.TempDir()
	if err := WriteEach(dir, filesWith("old", "a.yaml", "b.yaml", "orphan.yaml")); err != nil {
		t.Fatal(err)
	}
	killed := killedAtEachRename(t, dir, func() error { return WriteEach(dir, filesWith("new", "a.yaml", "b.yaml"), "orphan.yaml") })

	var got []map[string]string
	for _, left := range append(killed, dir) {
		got = append(got, firstLines(t, left))
	}
	want := []map[string]string{
		{"a.yaml": "old", "b.yaml": "old", "orphan.yaml": "old"},
		{"a.yaml": "new", "b.yaml": "old", "orphan.yaml": "old"},
		{"a.yaml": "new", "b.yaml": "new"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the folder has %v, want %v", got, want)
	}
}

func TestALaterWriteSettlesAKilledSwap(t *testing.T) {
	dir := t.TempDir()
	if err := WriteFiles(dir, filesWith("old", "a.yaml", "sub/b.yaml")); err != nil {
		t.Fatal(err)
	}
	killed := killedAtEachRename(t, dir, func() error { return WriteFiles(dir, filesWith("new", "a.yaml", "sub/b.yaml")) })

	for step, content := range []string{"old", "old", "new", "new"} {
		err := WriteFiles(killed[step], filesWith("other", "c.yaml"))
		want := map[string]string{"a.yaml": content, "sub/b.yaml": content, "c.yaml": "other"}
		if got := firstLines(t, killed[step]); err != nil || !maps.Equal(got, want) {
			t.Errorf("after %d renames: files = %v, error = %v; want %v", step, got, err, want)
		}
		if strings.Contains(names(t, killed[step]), Prefix) {
			t.Errorf("after %d renames: the stage is left", step)
		}
	}
}

func TestSettlingASwapSparesARestoredFile(t *testing.T) {
	dir := t.TempDir()
	if err := WriteFiles(dir, filesWith("old", "a.yaml", "b.yaml")); err != nil {
		t.Fatal(err)
	}
	killed := killedAtEachRename(t, dir, func() error { return WriteFiles(dir, filesWith("new", "a.yaml", "b.yaml")) })

	emptied := killed[2]
	err := errors.Join(create(filepath.Join(emptied, "a.yaml"), []byte("mine")), Prune(emptied, Prefix))
	want := map[string]string{"a.yaml": "mine", "b.yaml": "old"}
	if got := firstLines(t, emptied); err != nil || !maps.Equal(got, want) {
		t.Errorf("files = %v, error = %v; want %v", got, err, want)
	}
}

func TestAKilledListedWriteLosesNoFile(t *testing.T) {
	dir := t.TempDir()
	if err := WriteListed(dir, filesWith("old", "a.txt", "b.txt")); err != nil {
		t.Fatal(err)
	}
	killed := killedAtEachRename(t, dir, func() error { return WriteListed(dir, filesWith("new", "a.txt", "b.txt")) })

	for step, left := range killed {
		want := filesWith("new", "a.txt", "b.txt")
		if step == 0 {
			want = filesWith("old", "a.txt", "b.txt")
		}
		got, err := ReadListed(left, ".txt")
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("after %d renames: files = %+v, error = %v; want %+v", step, got, err, want)
		}
	}
}

func TestTheNextWriteRemovesWhatAKilledOneHasLeft(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, Prefix+"mine"), 0o777); err != nil || IsInterrupted(dir) {
		t.Fatalf("a folder of the user counts as an interrupted write; error: %v", err)
	}
	err := create(filepath.Join(dir, Prefix+machine()+"-1", "deck.pdf"), []byte("half"))
	if err != nil || !IsInterrupted(dir) {
		t.Fatalf("an abandoned stage does not count as an interrupted write; error: %v", err)
	}
	err = WriteFile(filepath.Join(dir, "deck.pdf"), PDF, func(io.Writer) error { return nil })
	if err != nil || IsInterrupted(dir) {
		t.Errorf("the folder has %s; error: %v", names(t, dir), err)
	}
}
