package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A Need bounds the size that keeps the delays. A bound is 0 if it lies beyond the sizes of the sweep.
type Need struct {
	MoreThan int    `json:"more_than,omitempty"`
	AtMost   int    `json:"at_most,omitempty"`
	Unit     string `json:"unit"` // node or GPU
}

// needOf finds the smallest of some ascending sizes from which on none is behind.
func needOf(d *Dimension, sizes []*Setup, isBehind func(*Setup) bool) Need {
	need := Need{Unit: d.unit()}
	for _, s := range slices.Backward(sizes) {
		if isBehind(s) {
			need.MoreThan = d.size(s)
			break
		}
		need.AtMost = d.size(s)
	}
	return need
}

func (n Need) String() string {
	switch {
	case n.AtMost == 0:
		return "over " + text.Count(n.MoreThan, n.Unit)
	case n.MoreThan == 0:
		return "at most " + text.Count(n.AtMost, n.Unit)
	case n.AtMost == n.MoreThan+1:
		return text.Count(n.AtMost, n.Unit)
	}
	return text.Number(float64(n.MoreThan+1), 0) + " to " + text.Count(n.AtMost, n.Unit)
}

var bothDelays = []string{metrics.WorkDelay, metrics.JobDelay}

// behind returns the test of whether a setup leaves jobs undone, or has one of some delays over a minute longer than a target.
// However small a share that is, such a size is no upper bound of a need.
func behind(target *ranking.Candidate, delays ...string) func(*Setup) bool {
	return func(s *Setup) bool {
		isLonger := func(delay string) bool { return s.Amount(delay)-target.Amount(delay) > time.Minute.Seconds() }
		return s.Fault != "" || WorkDelay.Values(s) == nil || slices.ContainsFunc(delays, isLonger)
	}
}

// decideDemand gives the sizes that meet the targets or keep the delays of the chosen setup. With one size, it gives the delays.
func (r *Review) decideDemand(v *Verdict, d *Dimension, line []*Setup) {
	size, base, hasTarget := r.WithRole(SizeRole), r.Chosen, len(r.targets) > 0
	if size == nil || base.Fault != "" && !hasTarget {
		v.Sentence = text.Sentence(r.premise() + delaysClause(d, line, base))
		return
	}

	goal := fmt.Sprintf("to keep the work delay of %s on %s", WorkDelay.Text(base), size.Phrase(base))
	if !d.IsToday(base) && (!d.isFactor() || d.Number(base) != 1) {
		goal += " at " + d.Phrase(base)
	}
	isBehind := behind(&base.Candidate, bothDelays...)
	if hasTarget {
		goal = "to be sure of the target"
		isBehind = func(s *Setup) bool { return !s.meetsTargets() }
	}

	var needs, sameSize []string
	for i, s := range line {
		if s == base {
			continue
		}
		sizes := r.line(s, size)
		need := needOf(size, sizes, isBehind)
		v.Values[i].Needs = &need
		needs = append(needs, d.Phrase(s)+" needs "+need.String())
		if need.AtMost == size.size(base) {
			sameSize = append(sameSize, d.Phrase(s))
		}
		if need.AtMost == 0 || need.AtMost > size.size(base) {
			r.needsNodes = true
		}
		r.cited = append(r.cited, lists.Filter(sizes, func(s *Setup) bool { return size.size(s) == cmp.Or(need.AtMost, need.MoreThan) })...)
	}

	clause := goal + ", " + text.List(evenlySpaced(needs, mostValues))
	if namesBase := !hasTarget || r.MarksToday(base, size); namesBase && len(sameSize) == len(needs) {
		clause = fmt.Sprintf("for %s, no more nodes are needed %s", text.List(evenlySpaced(sameSize, mostValues)), goal)
	}
	v.Sentence = r.sizeSentence(r.premise() + clause)
}
