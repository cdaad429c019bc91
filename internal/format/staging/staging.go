package staging

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// Folder is a temporary directory for files that will be renamed into place.
type Folder struct {
	Path string
	lock *os.File // held until Remove or process exit; nil without lock support
}

// tries bounds the retries after a race with another process.
const tries = 20

// New creates and locks a folder in parent. Its name includes the machine, because locks are not
// visible to other machines that share the disk. New retries if a concurrent Prune removes it
// first.
func New(parent, prefix string) (f *Folder, err error) {
	for range tries {
		path, failed := os.MkdirTemp(parent, prefix+machine()+"-")
		if failed != nil {
			return nil, named(parent, parent, failed)
		}
		f = &Folder{Path: path}
		switch f.lock, err = lock(path); {
		case errors.Is(err, errors.ErrUnsupported) || err == nil && f.stillLinked():
			return f, nil
		case err == nil:
			err = errors.Join(fs.ErrNotExist, f.lock.Close())
		case !errors.Is(err, errLocked) && !errors.Is(err, fs.ErrNotExist):
			return nil, errors.Join(named(path, parent, err), os.Remove(path))
		}
	}
	return nil, named(f.Path, parent, err)
}

// stillLinked reports whether Path still names the locked folder.
func (f *Folder) stillLinked() bool {
	locked, err := f.lock.Stat()
	if err != nil {
		return false
	}
	there, err := os.Stat(f.Path)
	return err == nil && os.SameFile(locked, there)
}

// Remove deletes the folder with its contents and releases the lock.
func (f *Folder) Remove() error {
	err := os.RemoveAll(f.Path)
	if f.lock != nil {
		err = errors.Join(err, f.lock.Close())
	}
	return err
}

var errLocked = errors.New("held by another process")

// staleAge exceeds any pause between two writes and any clock skew.
const staleAge = 24 * time.Hour

// stageSuffix matches what New appends to a prefix. A user's folder may share the prefix.
var stageSuffix = regexp.MustCompile(`[0-9a-f]{8}-[0-9]+$`)

// Prune removes the abandoned staging folders with a prefix from parent.
func Prune(parent, prefix string) error {
	entries, err := os.ReadDir(parent)
	if err != nil {
		return err
	}
	for _, e := range entries {
		rest, ok := strings.CutPrefix(e.Name(), prefix)
		if !ok || !e.IsDir() || rest == "" || stageSuffix.FindString(rest) != rest {
			continue
		}
		local := strings.HasPrefix(rest, machine()+"-")
		if err := removeStale(filepath.Join(parent, e.Name()), local); err != nil {
			return err
		}
	}
	return nil
}

// removeStale removes a local folder if it is unlocked, and any other folder after staleAge.
func removeStale(path string, local bool) error {
	if local {
		held, err := lock(path)
		switch {
		case errors.Is(err, fs.ErrNotExist) || errors.Is(err, errLocked):
			return nil
		case err == nil:
			return errors.Join(discard(path), held.Close())
		}
	}
	if time.Since(newest(path)) < staleAge {
		return nil
	}
	return discard(path)
}

// discard removes an abandoned stage, which may hold the only copy of a user's files until its swap is settled.
func discard(stage string) error {
	if err := settleSwap(stage, filepath.Dir(stage)); err != nil {
		return err
	}
	return os.RemoveAll(stage)
}

// newest returns the latest modification time in a folder.
func newest(path string) time.Time {
	var last time.Time
	_ = filepath.WalkDir(path, func(_ string, e fs.DirEntry, err error) error {
		if err != nil {
			return nil // removed meanwhile
		}
		if info, err := e.Info(); err == nil && info.ModTime().After(last) {
			last = info.ModTime()
		}
		return nil
	})
	return last
}

// Named rewrites an error about a staged file to name its destination, path. Others are unchanged.
func (f *Folder) Named(path string, err error) error { return named(f.Path, path, err) }

func named(staged, path string, err error) error {
	var at *fs.PathError
	var moving *os.LinkError
	isStaged := func(name string) bool { // filepath.Join drops the ./ of a stage in the current folder
		return strings.HasPrefix(name, staged) || strings.HasPrefix(name, filepath.Clean(staged))
	}
	switch {
	case errors.As(err, &at) && isStaged(at.Path):
		err = at.Err
	case errors.As(err, &moving) && (isStaged(moving.Old) || isStaged(moving.New)):
		err = moving.Err
	default:
		return err
	}
	return &fs.PathError{Op: "write", Path: path, Err: err}
}
