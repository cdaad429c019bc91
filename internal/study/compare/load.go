package compare

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// policyName is the dimension, and the sweep axis, of policy labels.
const policyName = "policy"

// seedPath is the field that an axis of seeds sets.
const seedPath = "seed"

// Side is one of the two sets of runs.
type Side struct {
	Path string
	runs []run
}

// run is a stored run with its dimension values, which exclude the seed.
type run struct {
	*rundir.Run
	at []Dimension
}

// Dimension is a run's policy, or its value on a sweep axis.
type Dimension struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

func (r *run) dimensions() []string {
	return lists.Map(r.at, func(d Dimension) string { return d.Name })
}

func (r *run) value(name string) string {
	for _, d := range r.at {
		if d.Name == name {
			return d.Value
		}
	}
	return ""
}

// Runs returns the stored runs.
func (s *Side) Runs() []*rundir.Run {
	return lists.Map(s.runs, func(r run) *rundir.Run { return r.Run })
}

// Load opens a run directory, a directory with runs one or two levels down, or a finished sweep.
// Trailing NAME=VALUE elements filter the runs, as in results/policy=gang/load=0.9.
func Load(path string) (*Side, error) {
	base, wanted := cutSelectors(path)
	var runs []run
	var err error
	if sweep.Is(base) {
		runs, err = cellsOf(base)
	} else {
		runs, err = runsOf(base)
	}
	if err != nil {
		return nil, err
	}
	for _, d := range wanted {
		if runs, err = filter(path, runs, d); err != nil {
			return nil, err
		}
	}
	s := &Side{Path: path, runs: runs}
	return s, s.distinct()
}

// cutSelectors strips trailing NAME=VALUE elements until the path exists.
func cutSelectors(path string) (base string, wanted []Dimension) {
	for {
		if _, err := os.Stat(path); err == nil {
			return path, wanted
		}
		dir, last := filepath.Split(strings.TrimRight(path, string(filepath.Separator)))
		name, value, ok := strings.Cut(last, "=")
		if dir = filepath.Clean(dir); !ok || name == "" {
			return path, wanted
		}
		path, wanted = dir, append(wanted, Dimension{name, value})
	}
}

func cellsOf(dir string) ([]run, error) {
	s, err := sweep.Read(dir)
	if err != nil {
		return nil, err
	}
	var runs []run
	for i := range s.Cells {
		c := &s.Cells[i]
		stored, err := rundir.Open(c.Dir)
		if err != nil {
			return nil, err
		}
		r := run{Run: stored}
		for k := range s.Axes {
			if !s.Axes[k].Sets(seedPath) {
				r.at = append(r.at, Dimension{s.Axes[k].Name, c.Values[k]})
			}
		}
		runs = append(runs, r)
	}
	return runs, nil
}

// runsOf opens the runs in a folder, or in the folders of a folder.
func runsOf(path string) ([]run, error) {
	stored, err := openWithReplays(path)
	if err != nil {
		stored = foldersOf(path)
	}
	if stored == nil {
		return nil, err
	}
	return lists.Map(stored, func(r *rundir.Run) run { return run{r, []Dimension{{policyName, r.Manifest.Label}}} }), nil
}

// openWithReplays opens the runs in a folder, and gives each the replays that its command has made for the answer.
func openWithReplays(path string) ([]*rundir.Run, error) {
	stored, err := rundir.OpenAll(path)
	if err != nil {
		return nil, err
	}
	answered, err := rundir.AsInBrief(stored)
	if err != nil {
		return nil, err
	}

	for _, own := range stored {
		for _, r := range answered {
			isSameRun := r.Manifest.Label == own.Manifest.Label && r.Manifest.Digest == own.Manifest.Digest
			if isSameRun {
				means := r.Summary
				means.Setup, means.Packed, means.Further = own.Summary.Setup, own.Summary.Packed, own.Summary.Further // the steps are no sides
				own.Summary = means
			}
		}
	}
	return stored, nil
}

// foldersOf opens the runs two levels below path, or returns nil.
func foldersOf(path string) (runs []*rundir.Run) {
	if _, err := rundir.ReadManifest(path); !errors.Is(err, fs.ErrNotExist) {
		return nil // path is a damaged run
	}
	entries, err := os.ReadDir(path)
	if err != nil {
		return nil
	}
	for _, e := range entries {
		if !e.IsDir() || strings.HasPrefix(e.Name(), ".") {
			continue
		}
		if some, err := openWithReplays(filepath.Join(path, e.Name())); err == nil {
			runs = append(runs, some...)
		}
	}
	return runs
}

// filter keeps the runs that match d, and fails if none does. All runs of a side have the same dimensions.
func filter(path string, runs []run, d Dimension) ([]run, error) {
	names := lists.Distinct(append(runs[0].dimensions(), seedPath))
	if !slices.Contains(names, d.Name) {
		return nil, fmt.Errorf("%s: the runs do not differ by %q: expected one of %s", path, d.Name, text.ListAndHint(d.Name, names))
	}
	valueOf := func(r run) string {
		if d.Name == seedPath {
			return fmt.Sprint(r.Manifest.Seed)
		}
		return r.value(d.Name)
	}
	kept := lists.Filter(runs, func(r run) bool { return valueOf(r) == d.Value })
	if kept == nil {
		values := lists.Distinct(lists.Map(runs, valueOf))
		return nil, fmt.Errorf("%s: no run has %s=%s: expected one of %s", path, d.Name, d.Value, text.ListAndHint(d.Value, values))
	}
	return kept, nil
}

// distinct sorts the runs and rejects two with the same dimensions and seed.
func (s *Side) distinct() error {
	order := func(a, b run) int {
		return cmp.Or(slices.CompareFunc(a.at, b.at, func(x, y Dimension) int {
			return cmp.Or(strings.Compare(x.Name, y.Name), naturalCompare(x.Value, y.Value))
		}),
			cmp.Compare(a.Manifest.Seed, b.Manifest.Seed))
	}
	slices.SortStableFunc(s.runs, order)
	for i := 1; i < len(s.runs); i++ {
		if order(s.runs[i-1], s.runs[i]) == 0 {
			return fmt.Errorf("%s: %s and %s both have %s, seed %d: expected one run of each", s.Path, s.runs[i-1].Dir, s.runs[i].Dir,
				formatDimensions(s.runs[i].at), s.runs[i].Manifest.Seed)
		}
	}
	return nil
}

// naturalCompare orders numbers numerically and other values lexically.
func naturalCompare(a, b string) int {
	var x, y float64
	n, _ := fmt.Sscan(a, &x)
	m, _ := fmt.Sscan(b, &y)
	if n == 1 && m == 1 && x != y {
		return cmp.Compare(x, y)
	}
	return strings.Compare(a, b)
}

func formatDimensions(at []Dimension) string {
	parts := lists.Map(at, func(d Dimension) string { return d.Name + "=" + d.Value })
	return strings.Join(parts, ", ")
}
