package size

import (
	"context"
	"iter"
	"slices"
)

// A round of a bisection has too few runs for a large machine. The spare cores therefore evaluate
// the values that the next rounds may ask for. Such a value becomes a point of the search, and counts
// against the limit on runs, only when a round does ask for it. Nothing that a search reports depends
// on the cores.

// speculate gives the cores that a round leaves spare to the first of the likely values, and stops
// the speculations on all others. likely may be nil.
func (s *search) speculate(round []int, likely iter.Seq[int]) {
	spare := s.runs.valuesAtOnce()
	for _, i := range round {
		if !s.ahead.IsDone(i) {
			spare--
		}
	}
	var chosen []int
	if likely != nil && spare > 0 {
		for i := range likely {
			isCovered := s.points[i] != nil || s.ahead.IsDone(i) || slices.Contains(round, i) || slices.Contains(chosen, i)
			if !isCovered {
				chosen = append(chosen, i)
			}
			if len(chosen) == spare {
				break
			}
		}
	}
	s.ahead.StopExcept(slices.Concat(round, chosen)...)
	for _, i := range chosen {
		s.ahead.Start(s.ctx, i, func(ctx context.Context) ([]*Point, error) { return s.simulate(ctx, []int{i}, true) })
	}
}

// pointsOf returns the points of a round's values, from speculations where there are any.
func (s *search) pointsOf(round []int) (map[int]*Point, error) {
	points := map[int]*Point{}
	simulateUnless := func(has func(i int) bool) error {
		values := slices.DeleteFunc(slices.Clone(round), has)
		simulated, err := s.simulate(s.ctx, values, false)
		for k, p := range simulated {
			points[values[k]] = p
		}
		return err
	}
	err := simulateUnless(s.ahead.Has)
	if !slices.ContainsFunc(round, s.ahead.Has) {
		return points, err
	}
	for _, i := range round {
		if simulated, ok := s.ahead.Take(i); ok {
			points[i] = simulated[0]
		}
	}
	// After an error this repeats all that failed, so that the error is that of the first value.
	return points, simulateUnless(func(i int) bool { return points[i] != nil })
}

// A gap is the positions between no and yes, among which a condition begins to hold.
type gap struct {
	no, yes int     // no may be -1
	probes  int     // positions that a round evaluates
	share   float64 // the gap is narrow enough at this share of the nodes at yes
}

// divide returns the positions that the next round evaluates in a gap, ascending.
func (s *search) divide(g gap) (at []int) {
	width := g.yes - g.no
	if g.share > 0 && float64(width) <= g.share*float64(s.q.nodesAt(g.yes)) {
		return nil
	}
	for k := 1; k <= g.probes; k++ {
		if i := g.no + k*width/(g.probes+1); i > g.no {
			at = append(at, i)
		}
	}
	return slices.Compact(at)
}

// within yields every position that the rounds may evaluate in some gaps, those of earlier rounds first.
func (s *search) within(gaps ...gap) iter.Seq[int] {
	return func(yield func(int) bool) {
		for queue := slices.Clone(gaps); len(queue) > 0; queue = queue[1:] {
			rest := queue[0]
			for _, i := range s.divide(rest) {
				if !yield(i) {
					return
				}
				below := rest
				below.yes, rest.no = i, i
				queue = append(queue, below)
			}
			if rest != queue[0] {
				queue = append(queue, rest)
			}
		}
	}
}
