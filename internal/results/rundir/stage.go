package rundir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/staging"
)

// stage is a hidden directory in which runs are written before they are moved into place.
type stage struct {
	dir     string // the destination
	made    bool   // dir did not exist before
	staging *staging.Folder
	runs    string // a subfolder of it, so that staging.Prune takes no runs called old and new for a killed swap
}

func newStage(dir string) (*stage, error) {
	s := &stage{dir: dir}
	_, err := os.Stat(dir)
	s.made = errors.Is(err, fs.ErrNotExist)
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return nil, err
	}
	if s.staging, err = staging.New(dir, staging.Prefix); err != nil {
		return nil, err
	}
	s.runs = filepath.Join(s.staging.Path, "runs")
	if err := os.Mkdir(s.runs, 0o777); err != nil {
		return nil, errors.Join(s.staging.Named(dir, err), s.close())
	}
	return s, nil
}

// close removes the staging directory, and dir if it is new and still empty.
func (s *stage) close() error {
	err := s.staging.Remove()
	if s.made {
		_ = os.Remove(s.dir) // succeeds only if it is empty
	}
	return err
}

// publish moves each staged run into place: atomically if it is new, otherwise file by file.
func (s *stage) publish(names []string) error {
	for _, name := range names {
		final := filepath.Join(s.dir, name)
		err := os.Rename(filepath.Join(s.runs, name), final)
		if _, gone := os.Lstat(filepath.Join(s.runs, name)); err != nil && gone == nil {
			err = s.replace(name)
		}
		if err != nil {
			return s.staging.Named(final, err)
		}
	}
	return nil
}

// replace swaps the files of an earlier run and keeps all others. The summary is removed first and
// published last, so that Open rejects an interrupted replacement.
func (s *stage) replace(name string) error {
	if err := checkRunFiles(filepath.Join(s.dir, name)); err != nil {
		return err
	}
	var staged []string
	stale := []string{filepath.Join(name, summaryFile), filepath.Join(name, briefFile)}
	for _, file := range runFiles(name) {
		if _, err := os.Lstat(filepath.Join(s.runs, file)); err == nil {
			staged = append(staged, file)
		} else {
			stale = append(stale, file)
		}
	}
	if err := staging.Remove(s.dir, stale...); err != nil {
		return err
	}
	return staging.Publish(s.runs, s.dir, staged...)
}

// runFiles lists the files that a run in a folder can have, the manifest first, the summary last.
func runFiles(folder string) []string {
	files := []string{filepath.Join(folder, manifestFile), filepath.Join(folder, sourceFile)}
	for i := range tables {
		files = append(files, filepath.Join(folder, tables[i].File))
	}
	return append(files, filepath.Join(folder, summaryFile))
}

// checkRunFiles returns an error if a file of the user has the name of a file of the run.
func checkRunFiles(path string) error {
	return staging.Check(filepath.Dir(path), runFiles(filepath.Base(path))...)
}
