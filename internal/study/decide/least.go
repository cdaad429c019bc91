package decide

import "cmp"

// A ladder lists setups by rising cost: sizes, mostly, but also the months of a growing demand, or the speeds of an offer.

// None is the result of a search in which no setup passes.
const None = -1

// Least returns the least position on a ladder that passes a test, or None. The test may simulate, and its error ends the search.
//
// It tries some ascending probes until one passes, and then bisects below that one, down to the position from. Waits do not fall
// steadily, so a position that it has skipped may pass too; but the one just below its answer fails, unless the answer is from. The
// positions that it tries depend on the results of the test alone, never on the machine.
func Least(from int, probes []int, passes func(at int) (bool, error)) (int, error) {
	failed := from - 1
	for _, probe := range probes {
		ok, err := passes(probe)
		if err != nil {
			return None, err
		}
		if ok {
			return bisect(failed, probe, passes)
		}
		failed = probe
	}
	return None, nil
}

// LeastOf is Least for a test that returns the setup at a position if that passes, and otherwise nil. It returns nil if none does.
func LeastOf[Setup any](from int, probes []int, passing func(at int) (*Setup, error)) (least *Setup, err error) {
	_, err = Least(from, probes, func(at int) (bool, error) {
		setup, err := passing(at)
		least = cmp.Or(setup, least) // the search goes on only below a setup that passes
		return setup != nil, err
	})
	return least, err
}

// LeastBelow is LeastOf for an answer that is mostly near the last position. It goes down from there in steps that double, and then bisects.
// It returns nil if the last position fails.
func LeastBelow[Setup any](from, last int, passing func(at int) (*Setup, error)) (least *Setup, err error) {
	passes := func(at int) (bool, error) {
		setup, err := passing(at)
		least = cmp.Or(setup, least)
		return setup != nil, err
	}
	passed := last + 1
	for _, drop := range Doubling(0, last-from) {
		ok, err := passes(last - drop)
		if err != nil {
			return nil, err
		}
		if !ok {
			_, err = bisect(last-drop, passed, passes)
			return least, err
		}
		passed = last - drop
	}
	return least, nil
}

func bisect(failed, passed int, passes func(at int) (bool, error)) (int, error) {
	for passed-failed > 1 {
		middle := failed + (passed-failed)/2
		ok, err := passes(middle)
		switch {
		case err != nil:
			return None, err
		case ok:
			passed = middle
		default:
			failed = middle
		}
	}
	return passed, nil
}

// Doubling returns probes from one position to another, in steps that double. They suit an answer that is mostly near the first,
// since a run far from it can be slow.
func Doubling(first, last int) (probes []int) {
	for step := 1; first+step-1 < last; step *= 2 {
		probes = append(probes, first+step-1)
	}
	if first <= last {
		probes = append(probes, last)
	}
	return probes
}

// First returns the position of the first that suffices among some setups that have run already, or None. A setup that does not
// exceed today's counts only if today's suffices, since it could otherwise pass only by chance.
func First[Setup any](ladder []Setup, todaySuffices bool, exceedsToday, suffices func(Setup) bool) int {
	for at, setup := range ladder {
		if (todaySuffices || exceedsToday(setup)) && suffices(setup) {
			return at
		}
	}
	return None
}
