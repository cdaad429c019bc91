package runner

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// A Cell is one cell of a sweep as a what-if of today's cluster.
type Cell struct {
	Scenario *scenario.Scenario
	// Evaluator has that scenario as its base. Its WhatIf is nil if the cell only repeats today's values.
	Evaluator *study.Evaluator
	// ReplacesPolicy says that the cell runs one scheduler in place of another, which is known to be today's.
	ReplacesPolicy bool
}

// ResolveCell returns the cell that a sweep runs for some values of --vary. It fails if an axis other than
// that of the policies has several values. policies are those that will run, if not the scenario's own.
func ResolveCell(e *study.Evaluator, axes []string, policies ...string) (*Cell, error) {
	s, err := matrix.StudyOf(e.Base, e.Dir, axes)
	if err != nil {
		return nil, err
	}
	if err := spellOutUplinks(s); err != nil {
		return nil, err
	}
	e = e.On(s.Base)
	today := e.Today()

	var set []file.Override
	changes := slices.Clone(file.Or(e.WhatIf, study.WhatIf{}).Changes)
	for _, axis := range s.Axes[len(s.Axes)-len(axes):] { // without the policies that a study puts first
		switch {
		case axis.Paths[0] == sweep.PolicyPath:
			set = append(set, allPolicies(&axis))
		case len(axis.Points) == 1:
			set = append(set, axis.Points[0].Set...)
			changes = withChanges(changes, axis.Points[0].Set)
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

	// A hopeless timeout limits the requeues, which is no part of the what-if.
	cell := &Cell{Scenario: resolved, Evaluator: e.On(resolved.Parsed())}
	cell.Evaluator.WhatIf = nil
	if len(changes) > 0 {
		cell.Evaluator.SetToday(today, changes)
	}
	chosen := new(*resolved)
	if policies != nil {
		err = chosen.Select(policies)
	}
	if limit := chosen.LimitOfRequeues(); limit != nil && err == nil {
		cell.Scenario, _, err = e.Resolve(append(set, limit...))
	}
	if err != nil {
		return nil, err
	}
	cell.Scenario.Assumptions.Add(notes...)

	variesPolicy := slices.ContainsFunc(set, func(o file.Override) bool { return o.Path.String() == sweep.PolicyPath })
	if variesPolicy && len(resolved.Policies) == 1 {
		cell.replacePolicy(today)
	}
	if len(changes) > 0 && cell.Evaluator.WhatIf == nil {
		cell.noteNoChange(today, changes)
	}
	return cell, nil
}

// withChanges adds the words of a cell's overrides to those of the what-ifs, of which they replace any on the same field.
func withChanges(changes []string, set []file.Override) []string {
	for _, o := range set {
		path := o.Path.String()
		changes = slices.DeleteFunc(changes, func(change string) bool { return strings.HasPrefix(change, path+"=") })
		if path != sweep.SeedPath {
			changes = append(changes, o.Words())
		}
	}
	return changes
}

// replacePolicy makes the one policy of the cell a what-if, unless that is today's scheduler or nobody has named today's.
func (c *Cell) replacePolicy(today *file.File) {
	s, invalid := c.Evaluator.ResolveAsIs(today)
	label := c.Scenario.Policies[0].Label
	if invalid != nil || !s.Today().IsKnown() || s.Today().Policy == label {
		return
	}
	changes := file.Or(c.Evaluator.WhatIf, study.WhatIf{}).Changes
	c.Evaluator.WhatIf = &study.WhatIf{Today: today, Changes: append(changes, ranking.SchedulerOf(label))}
	c.ReplacesPolicy = true
}

// ChangesNothing is the code of the note that the values of --vary leave today's cluster as it is.
const ChangesNothing notice.Code = "changes-nothing"

// noteNoChange says why the answer compares nothing, unless the changes are needed to complete the scenario.
func (c *Cell) noteNoChange(today *file.File, changes []string) {
	if _, invalid := c.Evaluator.ResolveAsIs(today); invalid != nil {
		return
	}
	c.Scenario.Warnings.Add(notice.Doubt(ChangesNothing, "These figures are today's, because the simulated cluster is the same with %s.", record.ChangesInWords(changes)))
}
