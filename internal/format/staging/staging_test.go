package staging

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

// childVariable makes the test binary stage a file, signal readiness and wait to be killed.
const childVariable = "GANGPLAN_STAGING_CHILD"

func TestMain(m *testing.M) {
	if dir := os.Getenv(childVariable); dir != "" {
		f, err := New(dir, ".new-")
		if err == nil {
			err = os.WriteFile(filepath.Join(f.Path, "half"), []byte("half"), 0o666)
		}
		fmt.Println("written", err)
		time.Sleep(time.Minute)
		os.Exit(2)
	}
	os.Exit(m.Run())
}

// writer starts a process that holds a staging folder in dir.
func writer(t *testing.T, dir string) *exec.Cmd {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	c := exec.Command(self)
	c.Env = append(os.Environ(), childVariable+"="+dir)
	out, err := c.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	said := make([]byte, len("written <nil>"))
	if _, err := io.ReadFull(out, said); err != nil || string(said) != "written <nil>" {
		t.Fatalf("the other process says %q, %v", said, err)
	}
	return c
}

func names(t *testing.T, dir string) string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, e := range entries {
		all = append(all, e.Name())
	}
	return strings.Join(all, " ")
}

// A live process's folder survives pruning, and a killed process's folder does not.
func TestPruneWithAnotherProcess(t *testing.T) {
	if f, err := lock(t.TempDir()); err != nil {
		t.Skip("folders cannot be locked here: ", err)
	} else {
		f.Close()
	}
	dir := t.TempDir()
	c := writer(t, dir)
	before := names(t, dir)
	if err := Prune(dir, ".new-"); err != nil {
		t.Fatal(err)
	}
	if after := names(t, dir); before == "" || after != before {
		t.Errorf("of %q there is %q left while it is written", before, after)
	}
	if err := c.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = c.Wait()
	if err := Prune(dir, ".new-"); err != nil {
		t.Fatal(err)
	}
	if after := names(t, dir); after != "" {
		t.Errorf("%q is left of a process that was killed", after)
	}
}

// aged makes a folder with a file in it that was last written some time ago.
func aged(t *testing.T, path string, age time.Duration, withFile bool) {
	t.Helper()
	if err := os.Mkdir(path, 0o777); err != nil {
		t.Fatal(err)
	}
	at := time.Now().Add(-age)
	if withFile {
		file := filepath.Join(path, "half")
		if err := errors.Join(os.WriteFile(file, nil, 0o666), os.Chtimes(file, at, at)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Chtimes(path, at, at); err != nil {
		t.Fatal(err)
	}
}

// Another machine's folders are pruned after a day, and unlocked local folders at once.
func TestPruneByAge(t *testing.T) {
	dir, own := t.TempDir(), ".new-"+machine()+"-"
	if f, err := lock(dir); err != nil {
		own = ".new-0000000b-" // pruned by age
	} else {
		f.Close()
	}
	aged(t, filepath.Join(dir, ".new-0000000a-1"), 23*time.Hour, true)
	aged(t, filepath.Join(dir, ".new-0000000a-2"), 25*time.Hour, true)
	aged(t, filepath.Join(dir, own+"1"), 25*time.Hour, false)
	aged(t, filepath.Join(dir, own+"2"), 25*time.Hour, true)
	if own != ".new-0000000b-" {
		aged(t, filepath.Join(dir, own+"3"), 0, false)
	}
	aged(t, filepath.Join(dir, "cell"), 99*time.Hour, true)
	aged(t, filepath.Join(dir, ".new-ideas"), 99*time.Hour, true)
	// An old folder with a recent write.
	aged(t, filepath.Join(dir, ".new-0000000a-3"), 99*time.Hour, true)
	if err := os.WriteFile(filepath.Join(dir, ".new-0000000a-3", "half"), nil, 0o666); err != nil {
		t.Fatal(err)
	}
	if err := Prune(dir, ".new-"); err != nil {
		t.Fatal(err)
	}
	if got, want := names(t, dir), ".new-0000000a-1 .new-0000000a-3 .new-ideas cell"; got != want {
		t.Errorf("left are %s, expected %s", got, want)
	}
	if err := Prune(filepath.Join(dir, "absent"), ".new-"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("of a folder that does not exist: %v", err)
	}
}

func TestRemove(t *testing.T) {
	dir := t.TempDir()
	f, err := New(dir, ".x-")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(f.Path, "half"), nil, 0o666); err != nil {
		t.Fatal(err)
	}
	if err := f.Remove(); err != nil || names(t, dir) != "" {
		t.Errorf("%v, %q is left", err, names(t, dir))
	}
}

// Writes are atomic, and errors never mention the temporary name.
func TestWriteFile(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "a.svg")
	whole := func(w io.Writer) error { _, err := io.WriteString(w, "whole"); return err }
	if err := WriteFile(path, SVG, whole); err != nil {
		t.Fatal(err)
	}
	broken := errors.New("no axis")
	err := WriteFile(path, SVG, func(w io.Writer) error { _, _ = io.WriteString(w, "ha"); return broken })
	if text, _ := os.ReadFile(path); !errors.Is(err, broken) || string(text) != "whole" || names(t, dir) != "a.svg" {
		t.Errorf("%v, %q, files %s", err, text, names(t, dir))
	}
	absent := filepath.Join(dir, "absent", "a.svg")
	if err := WriteFile(absent, SVG, whole); err == nil || err.Error() != "write "+absent+": no such file or directory" {
		t.Errorf("into a folder that does not exist: %v", err)
	}
	if err := os.Mkdir(filepath.Join(dir, "taken"), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := WriteFile(filepath.Join(dir, "taken"), SVG, whole); err == nil || strings.Contains(err.Error(), ".gangplan-") {
		t.Errorf("over a folder: %v", err)
	}
}

// Only errors about staged files are rewritten to name the destination.
func TestNamed(t *testing.T) {
	f := &Folder{Path: "out/.new-1"}
	for _, c := range []struct{ err, want error }{
		{nil, nil},
		{&fs.PathError{Op: "open", Path: "out/.new-1/a", Err: fs.ErrPermission}, errors.New("write out/cell: permission denied")},
		{fmt.Errorf("x: %w", &os.LinkError{Op: "rename", Old: "out/.new-1/a", New: "out/cell", Err: fs.ErrExist}), errors.New("write out/cell: file already exists")},
		{&fs.PathError{Op: "open", Path: "in/a", Err: fs.ErrPermission}, errors.New("open in/a: permission denied")},
	} {
		got := f.Named("out/cell", c.err)
		if fmt.Sprint(got) != fmt.Sprint(c.want) {
			t.Errorf("%v is formatted as %v, expected %v", c.err, got, c.want)
		}
		var inner *fs.PathError
		if c.err != nil && !errors.As(got, &inner) {
			t.Errorf("%v cannot be named again", got)
		}
	}
}

// A folder that New returns survives concurrent pruning.
func TestNewDuringPrune(t *testing.T) {
	dir := t.TempDir()
	stop := make(chan struct{})
	var sweepers sync.WaitGroup
	for range 2 {
		sweepers.Go(func() {
			for {
				select {
				case <-stop:
					return
				default:
					if err := Prune(dir, ".new-"); err != nil {
						t.Error(err)
						return
					}
				}
			}
		})
	}
	for range 200 {
		f, err := New(dir, ".new-")
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(f.Path, "half"), nil, 0o666); err != nil {
			t.Fatal(err)
		}
		if err := f.Remove(); err != nil {
			t.Fatal(err)
		}
	}
	close(stop)
	sweepers.Wait()
}

func TestAnErrorInTheCurrentFolderNamesTheUsersPath(t *testing.T) {
	t.Chdir(t.TempDir())
	stage, err := New(".", Prefix)
	if err != nil {
		t.Fatal(err)
	}
	_, err = os.ReadFile(filepath.Join(stage.Path, "absent"))
	if at, isOfPath := errors.AsType[*fs.PathError](stage.Named("review.md", err)); !isOfPath || at.Path != "review.md" {
		t.Errorf("the error is %v, want one about review.md", at)
	}
	if err := stage.Remove(); err != nil {
		t.Fatal(err)
	}
}
