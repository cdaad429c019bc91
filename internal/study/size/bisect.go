package size

import (
	"slices"
	"strings"
)

// fewValues is the size of a range that is cheaper to evaluate whole than to bisect.
const fewValues = 12

// bisects reports whether the search only bisects.
func (q *Question) bisects() bool { return q.seeksFewest() && len(q.Values) > fewValues }

// seeksFewest reports whether the search may skip sizes. That needs targets which more nodes help to meet.
func (q *Question) seeksFewest() bool {
	return q.Bisect && !q.All && q.buysNodes() && q.boundsOnlyTimes()
}

func (q *Question) boundsOnlyTimes() bool {
	return !slices.ContainsFunc(q.Targets, func(t Target) bool { return !t.BoundsTime() })
}

// BoundsTime reports whether the target is an upper bound on a wait or a delay.
func (t Target) BoundsTime() bool {
	ofTime := strings.Contains("."+t.Metric, ".wait.") || isDelay(t.Metric)
	return ofTime && strings.HasPrefix(t.Op, "<")
}

// bisectRange finds the answer in about a dozen runs, and reports whether there is one. Each round
// evaluates several values, so that they run in parallel. Their number does not depend on the
// machine, because on an uneven curve the answer depends on the values that are tried.
func (s *search) bisectRange() (bool, error) {
	last := len(s.points) - 1
	declared := s.q.todaysNodes - s.q.nodesAt(0)
	round := []int{declared, last}
	gaps := []gap{{no: -1, yes: last, probes: answerProbes}} // those that the next round may divide
	if declared >= 0 && declared < last {
		gaps = []gap{{no: declared, yes: last, probes: answerProbes}, {no: -1, yes: declared, probes: answerProbes}}
	}
	for len(round) > 0 {
		slices.Sort(round)
		if err := s.visitBefore(s.within(gaps...), slices.Compact(round)...); err != nil {
			return false, err
		}
		if !s.points[last].Met {
			return false, nil
		}
		gaps, round = s.openGaps(), nil
		for _, g := range gaps {
			round = append(round, s.divide(g)...)
		}
	}
	return true, nil
}

// answerProbes is the number of values that a round evaluates in the gap before the answer.
const answerProbes = 2

// openGaps returns the gap before the answer, and that before the first point that serves all groups.
func (s *search) openGaps() []gap {
	answer := s.first()
	gaps := []gap{{no: s.before(answer), yes: answer, probes: answerProbes}}
	servesAll := s.firstWith((*Point).servesAll)
	if servesAll >= 0 && servesAll != answer && !s.q.OnlyPurchase {
		gaps = append(gaps, gap{no: s.before(servesAll), yes: servesAll, probes: 1, share: 0.15})
	}
	return gaps
}

// leastThat bisects between a number at which a condition fails and a larger one at which it holds. It tests neither.
func leastThat(holds func(n int) (bool, error), no, yes int) (int, error) {
	for yes-no > 1 {
		middle := no + (yes-no)/2
		ok, err := holds(middle)
		switch {
		case err != nil:
			return 0, err
		case ok:
			yes = middle
		default:
			no = middle
		}
	}
	return yes, nil
}

// firstThat returns the least number from 0 to last at which a condition holds, or last + 1. Its steps double, because
// the answer is mostly small, and a run far from it can be slow.
func firstThat(holds func(n int) (bool, error), last int) (int, error) {
	for no := -1; no < last; {
		next := min(last, max(0, 2*no+1))
		ok, err := holds(next)
		if err != nil {
			return 0, err
		}
		if ok {
			return leastThat(holds, no, next)
		}
		no = next
	}
	return last + 1, nil
}
