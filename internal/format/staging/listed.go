package staging

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// ChecksumFile is hidden, so that an import of its folder skips it.
const ChecksumFile = ".checksums.yaml"

// WriteListed is WriteFiles for the output of other programs, which has no signature of gangplan's. It lists
// their checksums, by which the next call recognises the files that it may replace.
func WriteListed(dir string, files []File) error {
	earlier, _ := os.ReadFile(filepath.Join(dir, ChecksumFile)) // absent before the first call
	list := File{Name: ChecksumFile}
	var all []File
	for _, f := range files {
		f.Replaces = strings.Fields(string(earlier))
		all = append(all, f)
		list.Data = fmt.Appendf(list.Data, "%s: %s\n", f.Name, Checksum(f.Data))
	}
	return WriteFiles(dir, append(all, list))
}

// ReadListed returns those files of the last WriteListed that are still in dir. The error is a *Conflict if the user
// has changed one, or if one lacks the suffix of the caller's own files.
func ReadListed(dir, suffix string) (files []File, err error) {
	if err := finishListed(dir); err != nil {
		return nil, err
	}
	list, err := os.ReadFile(filepath.Join(dir, ChecksumFile))
	if err != nil {
		return nil, unlessAbsent(err)
	}
	for line := range strings.Lines(string(stampLine.ReplaceAll(list, nil))) {
		name, checksum, _ := strings.Cut(strings.TrimSpace(line), ": ")
		if err := checkIn(dir, File{Name: name, Replaces: []string{checksum}}); err != nil {
			return nil, err
		}
		data, err := os.ReadFile(filepath.Join(dir, name))
		switch {
		case errors.Is(err, fs.ErrNotExist):
			continue
		case err != nil:
			return nil, err
		case !strings.HasSuffix(name, suffix):
			return nil, &Conflict{dir, "has a dump of another kind of cluster"}
		}
		files = append(files, File{Name: name, Data: data})
	}
	return files, nil
}

// finishListed completes a WriteListed that was killed between its renames. The next dump must read that history before it
// writes, and may run on another machine, whose Prune would wait a day. The list leaves first and arrives last, so such a stage has
// the old and the new one.
func finishListed(dir string) error {
	oldLists, _ := fs.Glob(os.DirFS(dir), Prefix+"*/"+oldFiles+"/"+ChecksumFile) // the pattern is valid
	if oldLists == nil {
		return nil
	}
	stage := filepath.Join(dir, filepath.Dir(filepath.Dir(oldLists[0])))
	held, err := lock(stage)
	if errors.Is(err, errLocked) {
		return fmt.Errorf("%s: %w", dir, err)
	}
	defer held.Close() // nil without support for locks

	staged := filepath.Join(stage, newFiles)
	names, err := List(staged, "")
	if err != nil {
		return err
	}
	slices.Reverse(names) // its dot sorts the list first, and it must arrive last
	return move(staged, dir, names)
}

// KeepListed copies the result of ReadListed into a new folder below dir, which appears whole or not at all. Its
// name is the given one with a checksum, so a second attempt after a failure finds the copy of the first.
func KeepListed(dir, name string, files []File) (err error) {
	defer Hold()()
	list, err := os.ReadFile(filepath.Join(dir, ChecksumFile))
	if err != nil {
		return err
	}
	const digits = 8
	final := filepath.Join(dir, name+"-"+Checksum(list)[:digits])
	if _, err := os.Stat(final); err == nil {
		return nil
	}

	stage, err := newStage(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, stage.Remove()) }()
	copied := filepath.Join(stage.Path, newFiles)
	for _, f := range append([]File{{Name: ChecksumFile, Data: list}}, files...) {
		if err := create(filepath.Join(copied, f.Name), f.Data); err != nil {
			return stage.Named(final, err)
		}
		inheritMode(filepath.Join(copied, f.Name), filepath.Join(dir, f.Name))
	}
	if err := os.MkdirAll(filepath.Dir(final), 0o777); err != nil {
		return err
	}
	return stage.Named(final, rename(copied, final))
}
