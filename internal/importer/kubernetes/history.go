package kubernetes

import (
	"bytes"
	"fmt"
	"io"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/kube"
)

const (
	earlierFolder = "earlier" // has a folder for each earlier dump that a history needs
	timesFile     = "times.json"
)

// Read returns the objects in some files or folders, with the jobs of all their dumps.
func Read(paths ...string) (*kube.Dump, error) { return kube.ReadDumps(paths...) }

// writeDump puts a dump in the place of the one in dir. If that has jobs which the cluster has deleted since, or resources
// which it has removed, it first gets a folder of its own, where Read finds it. So the jobs are in some file at every moment.
func writeDump(dir string, files []staging.File, removed ...string) error {
	earlier, err := staging.ReadListed(dir, ".json")
	if err != nil {
		return err
	}
	if earlier == nil {
		return staging.WriteListed(dir, files)
	}
	next, err := kube.Succeed(sourceOf(dir, earlier), sourceOf("the new dump", files), removed != nil)
	if err != nil {
		return fmt.Errorf("%w\nnothing was written: give another folder as --out", err)
	}

	defer staging.Hold()()
	if next.LosesHistory {
		name := filepath.Join(earlierFolder, next.EarlierAt.UTC().Format("20060102T150405"))
		if err := staging.KeepListed(dir, name, earlier); err != nil {
			return err
		}
	}
	return staging.WriteListed(dir, append(files, staging.File{Name: timesFile, Data: next.Times}))
}

// sourceOf returns files as a dump, whose errors name them as those of a folder.
func sourceOf(folder string, files []staging.File) kube.Source {
	return func(add func(name string, r io.Reader) error) error {
		for _, f := range files {
			if err := add(filepath.Join(folder, f.Name), bytes.NewReader(f.Data)); err != nil {
				return err
			}
		}
		return nil
	}
}
