package plots

import (
	"fmt"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// Open reads run directories, folders of them, or one finished sweep.
func Open(paths []string) (*Input, error) {
	var runs []*rundir.Run
	for _, path := range paths {
		if sweep.Is(path) {
			if len(paths) > 1 {
				return nil, fmt.Errorf("%s: is a sweep, which is drawn alone", path)
			}
			s, err := sweep.Read(path)
			return &Input{Sweep: s}, err
		}
		some, err := rundir.OpenAll(path)
		if err != nil {
			return nil, err
		}
		runs = append(runs, some...)
	}

	// The further replays of a brief give the same run other means. Its steps are other runs, which have no tables.
	briefed, err := rundir.AsInBrief(runs)
	if err != nil {
		return nil, err
	}
	isOneRun := len(runs) == 1 && len(briefed) == 1
	if isOneRun && briefed[0].Manifest.Label == runs[0].Manifest.Label && briefed[0].Summary.Digest == runs[0].Summary.Digest {
		runs = briefed
	}
	return &Input{Runs: labelled(runs)}, nil
}

// labelled disambiguates equal labels by seed, parent directory or path.
func labelled(stored []*rundir.Run) []Run {
	runs := make([]Run, len(stored))
	same := map[string][]int{}
	for i, r := range stored {
		runs[i] = NewRun(r.Manifest.Label, r)
		same[r.Manifest.Label] = append(same[r.Manifest.Label], i)
	}
	for label, of := range same {
		if len(of) == 1 {
			continue
		}
		for _, mark := range []func(r *rundir.Run) string{
			func(r *rundir.Run) string { return fmt.Sprint("seed ", r.Manifest.Seed) },
			func(r *rundir.Run) string { return filepath.Base(filepath.Dir(r.Dir)) },
			func(r *rundir.Run) string { return r.Dir },
		} {
			seen := map[string]bool{}
			for _, i := range of {
				runs[i].Label = fmt.Sprintf("%s (%s)", ranking.SchedulerOf(label), mark(stored[i]))
				seen[runs[i].Label] = true
			}
			if len(seen) == len(of) {
				break
			}
		}
	}
	return runs
}
