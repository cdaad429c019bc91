package staging

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// Prefix begins the names of staged files and folders unless a caller has its own.
const Prefix = ".gangplan-"

// Publish moves files from one folder to the same names in another, in the order given. It moves
// none if Check refuses one. Other files in the folder stay.
func Publish(from, to string, names ...string) error {
	if err := Check(to, names...); err != nil {
		return err
	}
	return move(from, to, names)
}

// Repair is Publish for damaged files whose path proves that they are gangplan's, because it
// holds a hash that gangplan chose. Regular files are replaced whatever their content.
func Repair(from, to string, names ...string) error {
	for _, name := range names {
		if err := checkFolders(to, name); err != nil {
			return err
		}
		if err := checkType(filepath.Join(to, name), 0); err != nil {
			return err
		}
	}
	return move(from, to, names)
}

func move(from, to string, names []string) (err error) {
	for _, name := range names {
		final := filepath.Join(to, name)
		for range tries { // another process may remove the folder while it is empty
			if err = os.MkdirAll(filepath.Dir(final), 0o777); err == nil {
				err = replace(filepath.Join(from, name), final)
			}
			if !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrExist) {
				break
			}
		}
		if err != nil {
			return named(from, final, err)
		}
	}
	return nil
}

func replace(staged, final string) error {
	inheritMode(staged, final)
	return rename(staged, final)
}

// inheritMode gives a staged file the permissions of the file that it replaces, as a program that
// writes in place would, so an output that the user has made private stays so.
func inheritMode(staged, final string) {
	earlier, err := os.Lstat(final)
	if err == nil && earlier.Mode().IsRegular() {
		_ = os.Chmod(staged, earlier.Mode().Perm()) // some file systems have no permissions
	}
}

// Remove removes those of the named files that gangplan wrote, and the folders below dir that
// this leaves empty. Any other file stays, without an error.
func Remove(dir string, names ...string) error {
	names, err := removable(dir, names)
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := unlessAbsent(os.Remove(filepath.Join(dir, name))); err != nil {
			return err
		}
		removeEmptyFolders(dir, name)
	}
	return nil
}

// removable returns those of the named files that exist as gangplan wrote them.
func removable(dir string, names []string) (own []string, err error) {
	for _, name := range names {
		err := Check(dir, name)
		if _, users := errors.AsType[*Conflict](err); users {
			continue
		} else if err != nil {
			return nil, err
		}
		info, err := os.Lstat(filepath.Join(dir, name))
		if err == nil && info.Size() > 0 { // an empty file has no signature
			own = append(own, name)
		}
	}
	return own, nil
}

// List returns the regular files below the folder sub of dir, sorted and relative to dir.
// Folders that are absent or may not be read count as empty.
func List(dir, sub string) (names []string, err error) {
	err = filepath.WalkDir(filepath.Join(dir, sub), func(path string, e fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrPermission) {
			return nil
		}
		if err != nil || !e.Type().IsRegular() {
			return unlessAbsent(err)
		}
		name, err := filepath.Rel(dir, path)
		names = append(names, name)
		return err
	})
	return names, err
}

// File is a file for WriteFiles.
type File struct {
	Name     string // relative to the folder; it decides the Format
	Data     []byte
	Replaces []string // checksums of earlier contents that the caller knows to be gangplan's
	Command  Command  // of a scenario

	isStamped bool // Data is that of a file in a Draft
}

// WriteFiles stamps files and writes them into a folder, which is made if need be, and removes the
// outdated ones as Remove does. After an error, such as a *Conflict, the folder has its earlier files.
// Old and new files are never there together, and the last of files is there only with all others.
// A file that already has the content to be written is no conflict.
func WriteFiles(dir string, files []File, outdated ...string) error {
	return write(dir, files, outdated, swap)
}

// WriteEach is WriteFiles for files that are independent of each other, such as baselines. Each new file
// takes the place of its old one in one step, so a process that is killed leaves one of the two.
func WriteEach(dir string, files []File, outdated ...string) error {
	return write(dir, files, outdated, overwrite)
}

// write checks and stages all files, and then lets publish put them into place.
func write(dir string, files []File, outdated []string, publish func(stage, dir string, names, outdated []string) error) (err error) {
	defer Hold()()
	names := make([]string, len(files))
	for i, f := range files {
		names[i] = f.Name
		f.Replaces = append(slices.Clone(f.Replaces), Checksum(f.Data))
		if err := checkIn(dir, f); err != nil {
			return err
		}
	}
	outdated, err = removable(dir, outdated)
	if err != nil {
		return err
	}
	stage, err := newStage(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, stage.Remove()) }()
	for _, f := range files {
		if !f.isStamped {
			f.Data = formatOf(f.Name).stamp(f.Data, f.Command)
		}
		if err := create(filepath.Join(stage.Path, newFiles, f.Name), f.Data); err != nil {
			return stage.Named(filepath.Join(dir, f.Name), err)
		}
	}
	return publish(stage.Path, dir, names, outdated)
}

// newStage makes dir if need be, and replaces its abandoned staging folders by a new one.
func newStage(dir string) (*Folder, error) {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return nil, err
	}
	if err := Prune(dir, Prefix); err != nil {
		return nil, err
	}
	return New(dir, Prefix)
}

// create writes a file with the folders above it.
func create(path string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o666)
}

// WriteFile stamps and writes a file that the user names, whole or not at all. The error is a
// *Conflict if the path holds anything but an earlier output in the same format.
func WriteFile(path string, format Format, fill func(w io.Writer) error) error {
	var b bytes.Buffer
	if err := fill(&b); err != nil {
		return err
	}
	data := format.Stamp(b.Bytes())
	if isStream(path) {
		return os.WriteFile(path, data, 0o666)
	}
	if err := checkContent(path, format, []string{Checksum(b.Bytes())}, ""); err != nil {
		return err
	}
	defer Hold()()
	dir := filepath.Dir(path)
	_ = Prune(dir, Prefix) // what another user has left in a shared folder must not stop this write
	stage, err := New(dir, Prefix)
	if err != nil {
		return named(dir, path, err)
	}
	staged := filepath.Join(stage.Path, filepath.Base(path))
	err = os.WriteFile(staged, data, 0o666)
	if err == nil {
		err = replace(staged, path)
	}
	return errors.Join(stage.Named(path, err), stage.Remove())
}
