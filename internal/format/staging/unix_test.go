//go:build unix

package staging

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

func TestOutputsObeyTheUmaskAndKeepTheirMode(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0o027))
	dir := t.TempDir()
	page := func(w io.Writer) error {
		_, err := io.WriteString(w, "<p>")
		return err
	}
	for name, write := range map[string]func() error{
		"one.html":  func() error { return WriteFile(filepath.Join(dir, "one.html"), HTML, page) },
		"many.html": func() error { return WriteFiles(dir, []File{{Name: "many.html", Data: []byte("<p>")}}) },
	} {
		path := filepath.Join(dir, name)
		for _, want := range []fs.FileMode{0o640, 0o600} {
			if err := write(); err != nil {
				t.Fatal(err)
			}
			info, err := os.Stat(path)
			if err = errors.Join(err, os.Chmod(path, 0o600)); err != nil {
				t.Fatal(err)
			}
			if info.Mode() != want {
				t.Errorf("%s has the mode %v, want %v", name, info.Mode(), want)
			}
		}
	}
}

func TestPathFromHoldsOnEveryWayToTheFolder(t *testing.T) {
	root := withoutLinks(t.TempDir())
	err := errors.Join(os.MkdirAll(root+"/project", 0o777), os.MkdirAll(root+"/scratch/me", 0o777),
		os.Symlink("../scratch/me", root+"/project/results"))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ working, dir, path, want string }{
		{"project", "out/new", "jobs.csv", "../../jobs.csv"},
		{"project", "results/new", "jobs.csv", root + "/project/jobs.csv"},
		{"project", "results/new", "results/jobs.csv", "../jobs.csv"},
		{"project", "out", "results/jobs.csv", "../results/jobs.csv"},
		{"project/results", "../new", "jobs.csv", "../me/jobs.csv"},
	} {
		t.Chdir(filepath.Join(root, c.working))
		if got := PathFrom(c.dir, c.path); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestAFolderIsExclusiveUntilItsRelease(t *testing.T) {
	dir := t.TempDir()
	release, err := Exclusive(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Exclusive(cancelled, dir); !errors.Is(err, context.Canceled) {
		t.Errorf("while it is held: error = %v, want to wait until the cancellation", err)
	}

	release()
	release, err = Exclusive(cancelled, dir)
	if err != nil {
		t.Fatalf("after its release: %v", err)
	}
	release()
}
