package staging

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// The folders of a stage of WriteFiles.
const (
	newFiles = "new"
	oldFiles = "old"
)

// rename is a variable so that a test can fail each step of a swap.
var rename = os.Rename

// swap replaces the files of dir by those of the same names in a stage, and takes the outdated ones out.
//
// No file system renames several files at once, and dir itself has to stay, because it may be a working
// directory or a mount point. So all old files leave before the first new one arrives, and a process that is
// killed leaves files of one output only. The last name leaves first and arrives last: if that file is
// there, the output is whole.
func swap(stage, dir string, names, outdated []string) error {
	staged, kept := filepath.Join(stage, newFiles), filepath.Join(stage, oldFiles)
	all := slices.Concat(outdated, names)
	if len(names) == 1 && len(outdated) == 0 {
		return move(staged, dir, names) // one rename is atomic
	}

	var left, arrived []string
	undo := func(cause error) error {
		for _, name := range slices.Backward(arrived) {
			if err := os.Remove(filepath.Join(dir, name)); unlessAbsent(err) != nil {
				return errors.Join(cause, err) // old files must not join a new one
			}
		}
		slices.Reverse(left)
		err := move(kept, dir, left)
		removeEmptyFolders(dir, names...)
		return errors.Join(cause, err)
	}

	// 1. Move the old files into the stage.
	for _, name := range slices.Backward(all) {
		final, old := filepath.Join(dir, name), filepath.Join(kept, name)
		inheritMode(filepath.Join(staged, name), final)
		err := os.MkdirAll(filepath.Dir(old), 0o777)
		if err == nil {
			err = rename(final, old)
		}
		if err == nil {
			left = append(left, name)
		} else if unlessAbsent(err) != nil {
			return undo(named(stage, final, err))
		}
	}

	// 2. Move the new files into place.
	for _, name := range names {
		if err := move(staged, dir, []string{name}); err != nil {
			return undo(err)
		}
		arrived = append(arrived, name)
	}
	removeEmptyFolders(dir, outdated...)
	return nil
}

// overwrite renames each file of a stage over that of the same name in dir, and removes the outdated ones last.
func overwrite(stage, dir string, names, outdated []string) error {
	if err := move(filepath.Join(stage, newFiles), dir, names); err != nil {
		return err
	}
	return Remove(dir, outdated...)
}

// settleSwap leaves dir with one whole output if a swap from the stage was killed, so that the stage can go.
//
// The swap is finished if the places of all waiting files are free. Otherwise not all old files had left, or the
// user has restored some, and the swap is undone. Neither way overwrites a file.
func settleSwap(stage, dir string) error {
	staged, kept := filepath.Join(stage, newFiles), filepath.Join(stage, oldFiles)
	left, err := List(kept, "")
	if err != nil || left == nil {
		return err
	}
	waiting, err := List(staged, "")
	if err != nil {
		return err
	}

	if slices.Equal(absentFrom(dir, waiting), waiting) {
		return move(staged, dir, waiting)
	}
	return move(kept, dir, absentFrom(dir, left))
}

// IsInterrupted reports whether a process was killed while it put the files of an output into dir, or is doing that now.
func IsInterrupted(dir string) bool {
	entries, _ := os.ReadDir(dir) // an unreadable folder shows no such write
	return slices.ContainsFunc(entries, func(e fs.DirEntry) bool {
		return e.IsDir() && strings.HasPrefix(e.Name(), ".") && stageSuffix.MatchString(e.Name())
	})
}

// absentFrom returns those of the names that dir does not have.
func absentFrom(dir string, names []string) (absent []string) {
	for _, name := range names {
		if _, err := os.Lstat(filepath.Join(dir, name)); errors.Is(err, fs.ErrNotExist) {
			absent = append(absent, name)
		}
	}
	return absent
}

// removeEmptyFolders removes the empty folders between dir and the named files.
func removeEmptyFolders(dir string, names ...string) {
	for _, name := range names {
		parent := filepath.Dir(name)
		for parent != "." && os.Remove(filepath.Join(dir, parent)) == nil {
			parent = filepath.Dir(parent)
		}
	}
}
