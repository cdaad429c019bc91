package size

import (
	"slices"
	"strings"
)

// fewValues is the size of a range that is cheaper to evaluate whole than to bisect.
const fewValues = 12

// bisects reports whether the search only bisects. That needs targets which more nodes help to meet.
func (q *Question) bisects() bool {
	onlyTimes := !slices.ContainsFunc(q.Targets, func(t Target) bool { return !t.boundsTime() })
	return q.Bisect && !q.All && q.buysNodes() && onlyTimes && len(q.Values) > fewValues
}

// boundsTime reports whether the target is an upper bound on a wait or a delay.
func (t Target) boundsTime() bool {
	ofTime := strings.Contains("."+t.Metric, ".wait.") || isDelay(t.Metric)
	return ofTime && strings.HasPrefix(t.Op, "<")
}

// bisectRange finds the answer in about a dozen runs, and reports whether there is one. Each round
// evaluates several values, so that they run in parallel. Their number does not depend on the
// machine, because on an uneven curve the answer depends on the values that are tried.
func (s *search) bisectRange() (bool, error) {
	last := len(s.points) - 1
	declared := s.q.baseNodes - s.q.nodesAt(0)
	round := []int{declared, last}
	for len(round) > 0 {
		slices.Sort(round)
		if err := s.visit(slices.Compact(round)...); err != nil {
			return false, err
		}
		if !s.points[last].Met {
			return false, nil
		}
		round = s.probes(func(p *Point) bool { return p.Met }, 2, 0)
		round = append(round, s.furtherProbes((*Point).servesAll, 0.15)...)
		if s.q.correction != nil {
			round = append(round, s.furtherProbes((*Point).meetsCorrected, 0.02)...)
		}
	}
	return true, nil
}

// firstWith returns the first evaluated position at which a condition holds, or -1.
func (s *search) firstWith(has func(p *Point) bool) int {
	return slices.IndexFunc(s.points, func(p *Point) bool { return p != nil && has(p) })
}

// probes divides the gap before the first point with a condition by up to n positions. It returns
// none if the gap is at most a share of that point's nodes.
func (s *search) probes(has func(p *Point) bool, n int, share float64) (at []int) {
	yes := s.firstWith(has)
	if yes < 0 {
		return nil
	}
	no := s.before(yes)
	gap := yes - no
	if float64(gap) <= share*float64(s.q.nodesAt(yes)) {
		return nil
	}
	for k := 1; k <= n; k++ {
		if i := no + k*gap/(n+1); i > no {
			at = append(at, i)
		}
	}
	return at
}

// furtherProbes is probes for a second condition. It leaves the answer's own gap to the answer.
func (s *search) furtherProbes(has func(p *Point) bool, share float64) []int {
	if s.firstWith(has) == s.first() {
		return nil
	}
	return s.probes(has, 1, share)
}
