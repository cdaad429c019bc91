package plots

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file applies --where to a sweep, and finds the answer for the cells that remain.

// A Selection is some cells of a sweep, with their answer.
type Selection struct {
	Cells []*sweep.Cell
	*sweep.Finding
}

// Select returns the cells of the input's sweep that match conditions such as axis=value, at least one. It fails for an
// unknown axis or value. A large sweep takes a while to judge, so an Input keeps its last selection.
func (in *Input) Select(where []string) (*Selection, error) {
	if in.selection != nil && slices.Equal(where, in.where) {
		return in.selection, nil
	}
	cells, err := Cells(in.Sweep, where)
	if err != nil {
		return nil, err
	}

	s := in.Sweep
	f, err := s.Finding(cells)
	if err != nil { // the study names a metric that these cells lack, which must not keep others from being drawn
		s = s.WithoutNamedMetrics()
		f, err = s.Finding(cells)
	}
	if err != nil {
		return nil, err
	}

	// A value that all these cells have is in none of their names.
	if len(cells) < len(s.Cells) {
		f.Answer.Brief.Subject += " Only the cells with " + text.OneLine(text.List(where)) + " count."
	}

	in.where, in.selection = where, &Selection{Cells: cells, Finding: f}
	return in.selection, nil
}

// Cells returns the cells of a sweep that match conditions such as axis=value, at least one. The same axis twice allows both values.
func Cells(s *sweep.Sweep, where []string) (cells []*sweep.Cell, err error) {
	allowed := map[int][]int{}
	for _, condition := range where {
		name, value, ok := strings.Cut(condition, "=")
		if !ok {
			return nil, fmt.Errorf("--where %q: expected axis=value", condition)
		}
		axis, err := axisNamed(s, "--where", name)
		if err != nil {
			return nil, err
		}
		k := valueNamed(&s.Axes[axis], value)
		if k < 0 {
			return nil, fmt.Errorf("--where %s: the axis %s has no %q: expected one of %s", condition, name, value,
				text.ListAndHint(value, s.Axes[axis].Values))
		}
		allowed[axis] = append(allowed[axis], k)
	}

	for i := range s.Cells {
		matches := true
		for axis, k := range s.Cells[i].At {
			matches = matches && (allowed[axis] == nil || slices.Contains(allowed[axis], k))
		}
		if matches {
			cells = append(cells, &s.Cells[i])
		}
	}
	if cells == nil {
		return nil, fmt.Errorf("no cell of the sweep matches %s", strings.Join(where, ", "))
	}
	return cells, nil
}

// valueNamed returns the index of a value, as written or as displayed, or -1.
func valueNamed(a *sweep.Axis, value string) int {
	for k, written := range a.Values {
		isSameTime := a.Numbers != nil && a.Unit == "s" && tableprint.Duration(a.Numbers[k]) == value
		if written == value || isSameTime {
			return k
		}
	}

	if a.Sets(file.PolicyPath) {
		return slices.IndexFunc(a.Values, func(v string) bool {
			policy := file.PolicyName(v)
			return policy == file.PolicyName(value) || ranking.SchedulerOf(policy) == value
		})
	}
	if len(a.Paths) == 1 {
		return slices.Index(a.Values, file.PlainValues(a.Paths[0], value))
	}
	return -1
}

func axisNamed(s *sweep.Sweep, flag, name string) (int, error) {
	if i := s.Axis(name); i >= 0 {
		return i, nil
	}
	names := lists.Map(s.Axes, func(a sweep.Axis) string { return a.Name })
	return 0, fmt.Errorf("%s: the sweep has no axis %q: expected one of %s", flag, name, text.ListAndHint(name, names))
}

// varies reports whether some cells have more than one value of an axis.
func varies(cells []*sweep.Cell, axis int) bool {
	return slices.ContainsFunc(cells, func(c *sweep.Cell) bool { return c.At[axis] != cells[0].At[axis] })
}

func isSeed(a *sweep.Axis) bool { return a.Name == "seed" || slices.Equal(a.Paths, []string{"seed"}) }
