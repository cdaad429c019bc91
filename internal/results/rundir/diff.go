package rundir

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim"
)

// shownCommon is how many transitions before a difference are shown.
const shownCommon = 3

// Difference is the first transition at which two runs diverge. Only the fields that the digest
// covers are compared; names and reasons are for display.
type Difference struct {
	A, B         DiffSide
	Common       int    // length of the common prefix
	Tail         []Step // end of the common prefix, oldest first
	SameScenario bool
}

// DiffSide is one of the two runs. Next is its first diverging transition, or nil if the run ended
// there. Later is this run's counterpart of the other run's Next, or nil if it has none.
type DiffSide struct {
	Dir         string
	Manifest    *Manifest
	Next, Later *Step
}

// Equal reports whether the two runs made the same transitions.
func (d *Difference) Equal() bool { return d.A.Next == nil && d.B.Next == nil }

// Diff loads and compares all transitions of two runs. Each path is a run directory, or a directory
// with exactly one run. On 32-bit builds the error is parquet.ErrUnsupported.
func Diff(a, b string) (*Difference, error) {
	d := &Difference{}
	stepsA, err := d.A.open(a)
	if err != nil {
		return nil, err
	}
	stepsB, err := d.B.open(b)
	if err != nil {
		return nil, err
	}
	d.SameScenario = d.A.Manifest.Scenario.Hash == d.B.Manifest.Scenario.Hash
	d.findDivergence(stepsA, stepsB)
	return d, nil
}

// DiffTransitions compares two runs of the same jobs and nodes, whose names cfg provides.
func DiffTransitions(cfg *sim.Config, a, b sim.Transitions) *Difference {
	common := 0
	for common < len(a) && common < len(b) && a[common].Same(b[common]) {
		common++
	}
	d := &Difference{SameScenario: true}
	d.findDivergence(nameSteps(cfg, excerpt(a, b, common)), nameSteps(cfg, excerpt(b, a, common)))
	d.Common += max(0, common-shownCommon)
	return d
}

// excerpt keeps only the transitions that a Difference displays: Tail, Next and Later.
func excerpt(ts, others sim.Transitions, common int) sim.Transitions {
	kept := slices.Clone(ts[max(0, common-shownCommon):min(common+1, len(ts))])
	if common >= len(others) {
		return kept
	}
	for i := common + 1; i < len(ts); i++ {
		if identity(ts[i]) == identity(others[common]) {
			return append(kept, ts[i])
		}
	}
	return kept
}

func (d *Difference) findDivergence(a, b []Step) {
	for d.Common < len(a) && d.Common < len(b) && a[d.Common].Same(b[d.Common].Transition) {
		d.Common++
	}
	d.Tail = a[max(0, d.Common-shownCommon):d.Common]
	d.A.Next, d.B.Next = stepAt(a, d.Common), stepAt(b, d.Common)
	d.A.Later, d.B.Later = laterStep(a[d.Common:], d.B.Next), laterStep(b[d.Common:], d.A.Next)
}

// laterStep returns the first step with the identity of s, or nil.
func laterStep(steps []Step, s *Step) *Step {
	return lists.Find(steps, func(later *Step) bool { return s != nil && identity(later.Transition) == identity(s.Transition) })
}

// identity reduces a transition to its kind and subject, without time and place.
func identity(t sim.Transition) sim.Transition {
	out := sim.Transition{Kind: t.Kind, Job: t.Job, Rank: t.Rank}
	if t.Kind == sim.Verdict {
		out.Count = t.Count
	}
	return out
}

func stepAt(steps []Step, i int) *Step {
	if i >= len(steps) {
		return nil
	}
	return &steps[i]
}

func (s *DiffSide) open(path string) ([]Step, error) {
	runs, err := Find(path)
	if err != nil {
		return nil, err
	}
	if len(runs) > 1 {
		return nil, fmt.Errorf("%s: contains %d runs, expected one: name a run directory, such as %s", path, len(runs), runs[0])
	}
	run, err := Open(runs[0])
	if err != nil {
		return nil, err
	}
	s.Dir, s.Manifest = run.Dir, &run.Manifest
	return run.steps()
}
