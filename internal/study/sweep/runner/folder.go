package runner

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// checkResults returns an error if a result would overwrite a user's file.
func (p *Plan) checkResults(dir string) error {
	names := []string{sweep.IndexFile, sweep.RunsFile, sweep.RowsFile}
	if p.study.Keep != "summary" {
		for i := range p.cells {
			folder := sweep.PartitionOf(p.Axes, p.cells[i].values)
			for _, table := range sweep.TableFiles {
				names = append(names, filepath.Join(sweep.DataDir, folder, table))
			}
		}
	}
	return staging.Check(dir, names...)
}

// publishResults moves staged results into place and removes tables of earlier studies. The index
// is removed first and published last, because a sweep without one counts as unfinished.
func publishResults(stage, dir string) error {
	names, err := staging.List(stage, ".")
	if err != nil {
		return err
	}
	stale, err := storedTables(dir)
	if err != nil {
		return err
	}
	slices.Sort(names)
	stale = slices.DeleteFunc(stale, func(name string) bool {
		_, staged := slices.BinarySearch(names, name)
		return staged
	})
	if err := staging.Remove(dir, append([]string{sweep.IndexFile}, stale...)...); err != nil {
		return err
	}
	names = slices.DeleteFunc(names, func(name string) bool { return name == sweep.IndexFile })
	return staging.Publish(stage, dir, append(names, sweep.IndexFile)...)
}

// SaveWithResults names the files of the study, which must describe whatever result the folder has.
func (p *Plan) SaveWithResults(files []staging.File) { p.sources = files }

// saveSourcesEarly writes the files of the study before its runs, unless they belong to a finished result.
func (p *Plan) saveSourcesEarly(dir string) error {
	switch {
	case p.sources == nil:
		return nil
	case sweep.Is(dir):
		return staging.CheckWrite(dir, p.sources...)
	}
	return staging.WriteFiles(dir, p.sources)
}

// claimFolder makes the folder that of this study, once its runs are done. It writes the files of the study, and removes the
// results of another, index first, so that they cannot be mistaken for this study's. It keeps all cells, and results that
// another process is publishing.
func (p *Plan) claimFolder(dir string) error {
	defer staging.Hold()()
	if p.sources != nil {
		if err := staging.WriteFiles(dir, p.sources); err != nil {
			return err
		}
	}

	stored, err := sweep.Read(dir)
	if errors.Is(err, fs.ErrNotExist) || err == nil && p.produces(stored) {
		return nil
	}
	tables, err := storedTables(dir)
	if err != nil {
		return err
	}
	return staging.Remove(dir, slices.Concat([]string{sweep.IndexFile}, sweep.ReviewFiles, tables)...)
}

// storedTables lists the paths in a folder at which some sweep may have put a table. A copy that
// the user keeps under another name or in another folder is not among them.
func storedTables(dir string) ([]string, error) {
	names, err := staging.List(dir, sweep.DataDir)
	names = slices.DeleteFunc(names, func(name string) bool {
		parts := strings.Split(filepath.ToSlash(name), "/")
		last := len(parts) - 1
		return last < 2 || !slices.Contains(sweep.TableFiles, parts[last]) ||
			slices.ContainsFunc(parts[1:last], func(s string) bool { return !strings.Contains(s, "=") })
	})
	return append(names, sweep.RunsFile, sweep.RowsFile), err
}
