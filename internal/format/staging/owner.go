package staging

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"
)

// Conflict reports that an output path is occupied by a user's file.
type Conflict struct {
	Path   string
	Reason string
}

func (c *Conflict) Error() string {
	return fmt.Sprintf("%s: %s; not overwritten: move it away or write elsewhere", c.Path, c.Reason)
}

// Check returns a *Conflict unless files of these names, relative to dir, may be written: each
// is absent, empty, or as gangplan wrote it. dir may be a symbolic link; nothing below it may.
func Check(dir string, names ...string) error {
	for _, name := range names {
		if err := checkIn(dir, File{Name: name}); err != nil {
			return err
		}
	}
	return nil
}

// CheckWrite fails before a long computation if WriteFiles could not write these files after it,
// whose Data may be missing. It leaves nothing behind.
func CheckWrite(dir string, files ...File) error {
	for _, f := range files {
		if err := checkIn(dir, f); err != nil {
			return err
		}
	}
	return checkWritable(dir)
}

// checkWritable tries to make a folder in dir, or in the nearest folder above it that exists.
func checkWritable(dir string) error {
	existing := filepath.Clean(dir)
	for {
		_, err := os.Lstat(existing)
		if err == nil || filepath.Dir(existing) == existing {
			break
		}
		existing = filepath.Dir(existing)
	}
	if info, err := os.Stat(existing); err != nil || !info.IsDir() {
		return &Conflict{existing, "exists and is not a folder"}
	}
	defer Hold()()
	probe, err := New(existing, Prefix)
	if err != nil {
		return err
	}
	return probe.Remove()
}

// CheckFile is CheckWrite for WriteFile, which makes no folder.
func CheckFile(path string, format Format) error {
	if isStream(path) {
		return nil
	}
	dir := filepath.Dir(path)
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return fmt.Errorf("%s: there is no folder %s", path, dir)
	}
	if err := checkContent(path, format, nil, ""); err != nil {
		return err
	}
	return checkWritable(dir)
}

// isStream reports whether a path is a device or a pipe, such as /dev/null.
func isStream(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode()&(fs.ModeCharDevice|fs.ModeNamedPipe) != 0
}

func checkIn(dir string, f File) error {
	if err := checkFolders(dir, f.Name); err != nil {
		return err
	}
	return checkContent(filepath.Join(dir, f.Name), formatOf(f.Name), f.Replaces, f.Command)
}

// checkFolders checks the folders between dir and a file.
func checkFolders(dir, name string) error {
	if !filepath.IsLocal(name) {
		return fmt.Errorf("%q: expected the name of a file within %s", name, dir)
	}
	parent := filepath.Dir(name)
	if parent == "." {
		return nil
	}
	if err := checkFolders(dir, parent); err != nil {
		return err
	}
	return checkType(filepath.Join(dir, parent), fs.ModeDir)
}

// checkType requires path to be absent or of type want: fs.ModeDir, or 0 for a regular file.
func checkType(path string, want fs.FileMode) error {
	info, err := os.Lstat(path)
	switch {
	case err != nil:
		return unlessAbsent(err)
	case info.Mode().Type() == want:
		return nil
	case info.Mode().Type() == fs.ModeSymlink:
		return &Conflict{path, "is a symbolic link"}
	case want == fs.ModeDir:
		return &Conflict{path, "exists and is not a folder"}
	}
	return &Conflict{path, "exists and is not a file"}
}

// largestHashed bounds, in bytes, the files that are read whole to compare checksums.
const largestHashed = 1 << 30

// checkContent is the one rule for replacing or removing a file. known are checksums of further
// contents that the caller knows to be gangplan's.
func checkContent(path string, format Format, known []string, writer Command) error {
	if err := checkType(path, 0); err != nil {
		return err
	}
	head, tail, size, err := readEnds(path)
	if err != nil || size == 0 {
		return unlessAbsent(err)
	}
	if size <= largestHashed && (len(known) > 0 || format.comment("", "") != nil) {
		data, err := os.ReadFile(path)
		if err != nil {
			return unlessAbsent(err)
		}
		switch stamped, unchanged, by := format.readStamp(data); {
		case unchanged && format == scenario:
			return checkCommand(path, by, writer)
		case unchanged || slices.Contains(known, Checksum(data)):
			return nil
		case stamped:
			return &Conflict{path, "was changed after gangplan wrote it"}
		}
	}
	if format.recognises(head, tail) {
		return nil
	}
	return &Conflict{path, "exists and is not an unchanged output of this command"}
}

func readEnds(path string) (head, tail []byte, size int64, err error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, nil, 0, err
	}
	defer f.Close()
	if size, err = f.Seek(0, io.SeekEnd); err != nil {
		return nil, nil, 0, err
	}
	n := min(size, signatureBytes)
	head, tail = make([]byte, n), make([]byte, n)
	if _, err = f.ReadAt(head, 0); err == nil {
		_, err = f.ReadAt(tail, size-n)
	}
	return head, tail, size, err
}

func unlessAbsent(err error) error {
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return nil
	}
	return err
}
