package replay

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// WithSameWork makes runs of one log comparable that each took their own --policy for the log's scheduler. Their jobs all
// have the logged times, which hides the gain of a faster placement. It replaces such runs, in memory, by repetitions with
// the work of the first. A run whose inputs are gone stays, and a ranking warns of it.
//
// The caller calls remove when it has read the runs, also after an error.
func WithSameWork(ctx context.Context, runs []*rundir.Run, version string, folders []string) (remove func(), err error) {
	var temporary []string
	remove = func() {
		for _, dir := range temporary {
			os.RemoveAll(dir)
		}
	}
	// A run that keeps its work stands for the log, if there is one.
	keepsWork := func(r *rundir.Run) bool { return !isNamedByFlag(study.StoredFile(r.Dir, r)) }
	first := runs[max(0, slices.IndexFunc(runs, keepsWork))]
	for _, r := range runs {
		f := withWorkOf(first, r)
		if f == nil {
			continue
		}
		s, unavailable := Load([]*rundir.Run{r}, Options{File: f, Folders: folders})
		if unavailable != nil {
			continue
		}
		dir, err := os.MkdirTemp("", "gangplan-repeated-")
		if err != nil {
			return remove, err
		}
		temporary = append(temporary, dir)
		repeated, err := store(ctx, s, version, filepath.Join(dir, filepath.Base(filepath.Dir(r.Dir))))
		if err != nil {
			return remove, err
		}
		*r = *repeated
	}
	return remove, nil
}

// withWorkOf returns the scenario that gives r the work of the first run, or nil if r needs no repetition.
func withWorkOf(first, r *rundir.Run) *file.File {
	if first.Manifest.Scenario.Hash == r.Manifest.Scenario.Hash || !first.Summary.Setup.SharesLogWith(r.Summary.Setup) {
		return nil
	}
	today, own := study.StoredFile(first.Dir, first), study.StoredFile(r.Dir, r)
	if today == nil || today.Workload.Logged == nil || !isNamedByFlag(own) {
		return nil
	}
	f, err := own.WithWorkOf(today)
	if err != nil || reflect.DeepEqual(f.Workload.Logged, own.Workload.Logged) {
		return nil
	}
	return f
}

// isNamedByFlag reports whether --policy gave a scenario, which may be nil, its logged scheduler.
func isNamedByFlag(f *file.File) bool {
	logged := file.Or(f, file.File{}).Workload.Logged
	return logged != nil && logged.PolicyFromFlag && logged.Policy != nil
}

// store runs the only policy of a scenario into a folder. The run holds its inputs, since their paths do not start there.
func store(ctx context.Context, s *scenario.Scenario, version, dir string) (*rundir.Run, error) {
	s.Assumptions = s.Assumptions.Without(notice.LoggedPolicy)
	outcomes, err := study.Run(ctx, s.Config, study.Choices(s), study.Options{Replays: s.Replays})
	if err != nil {
		return nil, err
	}
	text, err := s.Text()
	if err != nil {
		return nil, err
	}
	o := &outcomes[0]
	o.Source = rundir.NewSource(text, s.KueueRelease())
	var dumps string
	for _, in := range s.Inputs {
		folder, err := Pack(o.Source, s, in.Name)
		if err != nil {
			return nil, err
		}
		dumps = cmp.Or(dumps, folder)
	}
	o.Doubts.Add(notice.Warning(study.RepeatedRun, "%s was run again with the same work as the other side, so its stored figures can differ", o.Label))
	if _, err := study.Save(dir, *study.Manifest(version, s), outcomes); err != nil {
		return nil, err
	}
	if dumps != "" {
		if err := NoteFolder(dir, filepath.Dir(dumps), study.Manifest(version, s).Inputs); err != nil {
			return nil, err
		}
	}
	stored, err := rundir.OpenAll(dir)
	if err != nil {
		return nil, err
	}
	return stored[0], nil
}
