package runner

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// ResolveCell returns the scenario that a sweep runs for some values of --vary. It fails if an axis other than
// that of the policies has several values. policies are those that will run, if not the scenario's own.
func ResolveCell(e *study.Evaluator, axes []string, policies ...string) (*scenario.Scenario, error) {
	s, err := matrix.StudyOf(e.Base, e.Dir, axes)
	if err != nil {
		return nil, err
	}
	if err := spellOutUplinks(s); err != nil {
		return nil, err
	}
	e = e.On(s.Base)

	var set []file.Override
	for _, axis := range s.Axes[len(s.Axes)-len(axes):] { // without the policies that a study puts first
		switch {
		case axis.Paths[0] == sweep.PolicyPath:
			set = append(set, allPolicies(&axis))
		case len(axis.Points) == 1:
			set = append(set, axis.Points[0].Set...)
		default:
			return nil, fmt.Errorf("--vary %s: expected one value; `gangplan sweep` with the same flags and --out runs several", axis.Paths[0])
		}
	}
	set, notes, err := resize(e, set)
	if err != nil {
		return nil, err
	}
	resolved, _, err := e.Resolve(set)
	if err != nil {
		return nil, err
	}
	chosen := new(*resolved)
	if policies != nil {
		err = chosen.Select(policies)
	}
	if limit := chosen.LimitOfRequeues(); limit != nil && err == nil {
		resolved, _, err = e.Resolve(append(set, limit...))
	}
	if err != nil {
		return nil, err
	}
	resolved.Assumptions.Add(notes...)
	return resolved, nil
}
