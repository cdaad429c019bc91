package plan

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/staging"
)

// inputFolder has the inputs that a plan makes itself, such as the import of a dump.
const inputFolder = "input"

// ReplaceInput lets write fill the folder of inputs of the plan in dir. undo restores the files that write has
// replaced, and removes those and the folders that it has added.
func ReplaceInput(dir string, write func(folder string) error) (undo func() error, err error) {
	folder := filepath.Join(dir, inputFolder)
	var added []string // each before its parent
	for path := folder; path != filepath.Dir(path); path = filepath.Dir(path) {
		if _, err := os.Lstat(path); !errors.Is(err, os.ErrNotExist) {
			break
		}
		added = append(added, path)
	}
	before, err := filesIn(folder)
	if err != nil {
		return nil, err
	}
	if err := write(folder); err != nil {
		return nil, err
	}
	after, err := filesIn(folder)
	if err != nil {
		return nil, err
	}
	return func() (err error) {
		for path, data := range after {
			earlier, existed := before[path]
			switch {
			case !existed:
				err = errors.Join(err, os.Remove(path))
			case !bytes.Equal(earlier, data):
				err = errors.Join(err, os.WriteFile(path, earlier, 0o666))
			}
		}
		for _, path := range added {
			_ = os.Remove(path) // a folder stays if something else has been put into it
		}
		return err
	}, nil
}

// filesIn returns the contents of the files below a folder, by their paths.
func filesIn(folder string) (map[string][]byte, error) {
	names, err := staging.List(folder, "")
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, name := range names {
		path := filepath.Join(folder, name)
		files[path], err = os.ReadFile(path)
		if err != nil {
			return nil, err
		}
	}
	return files, nil
}
