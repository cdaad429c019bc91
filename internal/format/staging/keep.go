package staging

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
)

// earlierFolder has a numbered folder for each version of the files that WriteKeeping has replaced.
const earlierFolder = "earlier"

// A Keep names files that belong together and cannot be made again, such as a script and its undo.
type Keep struct {
	Folder string   // relative to the folder of the output; "" is that folder itself
	Names  []string // relative to Folder
}

// WriteKeeping is WriteFiles for an output with files that must never be lost. If it would remove one of them, or give one
// another content, it first copies all of them to the next of earlier/1, earlier/2 and so on in keep.Folder. It returns the
// path of that copy, or "" if none was needed.
//
// The copy is whole before the first file leaves, so a process that is killed loses nothing.
func WriteKeeping(dir string, keep Keep, files []File, outdated ...string) (kept string, err error) {
	err = write(dir, files, outdated, func(stage, dir string, names, outdated []string) error {
		leaving, err := keep.leaving(stage, dir, slices.Concat(names, outdated))
		if err == nil && leaving != nil {
			kept, err = keep.copy(stage, dir, leaving)
		}
		if err != nil {
			return err
		}
		return swap(stage, dir, names, outdated)
	})
	return kept, err
}

// leaving returns the contents, by name, of the kept files that a swap takes out of dir. It returns nil if the stage brings
// each of them back as it is.
func (k Keep) leaving(stage, dir string, swapped []string) (map[string][]byte, error) {
	contents := map[string][]byte{}
	losesOne := false
	for _, name := range k.Names {
		path := filepath.Join(k.Folder, name)
		if !slices.Contains(swapped, path) {
			continue
		}
		old, err := os.ReadFile(filepath.Join(dir, path))
		if unlessAbsent(err) != nil {
			return nil, err
		}
		if len(old) == 0 {
			continue
		}
		next, err := os.ReadFile(filepath.Join(stage, newFiles, path))
		if unlessAbsent(err) != nil {
			return nil, err
		}
		contents[name] = old
		losesOne = losesOne || !bytes.Equal(old, next)
	}
	if !losesOne {
		return nil, nil
	}
	return contents, nil
}

// copy writes files into a new numbered folder, and returns its path. If the last such folder has them already, because an
// earlier attempt failed after its copy, it returns that folder.
func (k Keep) copy(stage, dir string, contents map[string][]byte) (string, error) {
	if err := checkFolders(dir, filepath.Join(k.Folder, earlierFolder, "1")); err != nil {
		return "", err
	}
	parent := filepath.Join(dir, k.Folder, earlierFolder)
	entries, err := os.ReadDir(parent)
	if unlessAbsent(err) != nil {
		return "", err
	}
	last := 0
	for _, e := range entries {
		number, _ := strconv.Atoi(e.Name()) // any other name counts as 0
		last = max(last, number)
	}
	if latest := filepath.Join(parent, strconv.Itoa(last)); hasAll(latest, contents) {
		return latest, nil
	}

	final, copied := filepath.Join(parent, strconv.Itoa(last+1)), filepath.Join(stage, earlierFolder)
	for _, name := range slices.Sorted(maps.Keys(contents)) {
		if err := create(filepath.Join(copied, name), contents[name]); err != nil {
			return "", named(stage, final, err)
		}
		inheritMode(filepath.Join(copied, name), filepath.Join(dir, k.Folder, name))
	}
	if err := os.MkdirAll(parent, 0o777); err != nil {
		return "", err
	}
	return final, named(stage, final, rename(copied, final))
}

func hasAll(folder string, contents map[string][]byte) bool {
	for name, want := range contents {
		got, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil || !bytes.Equal(got, want) {
			return false
		}
	}
	return true
}
