package sweep

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// sizeClause gives the busy share, the delay and the cost of a few sizes, with that of base among them.
func sizeClause(d *Dimension, line []*Setup, base *Setup) string {
	var parts []string
	for _, s := range sample(line, mostValues, base) {
		size := d.Phrase(s)
		if monthlyCost.Values(s) != nil {
			size += fmt.Sprintf(" (%s a month)", tableprint.Money(monthlyCost.Mean(s), ranking.Currency(s.Runs[0])))
		}

		if s.Fault != "" {
			parts = append(parts, fmt.Sprintf("on %s, some jobs never finish", size))
			continue
		}
		verb := text.Plural(d.size(s), "is", "are")
		parts = append(parts, fmt.Sprintf("%s %s %s busy, and work finishes %s late", size, verb, busy.Text(s), WorkDelay.Text(s)))
	}
	return strings.Join(parts, "; ")
}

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

// decideDemand gives the sizes that keep the delays of the chosen setup or, with one size, the delay of each demand.
func (r *Review) decideDemand(v *Verdict, d *Dimension, line []*Setup) {
	size, target := r.WithRole(SizeRole), r.Chosen
	if size == nil || target.Fault != "" {
		v.Sentence = text.Sentence(r.premise() + delaysClause(d, line))
		return
	}

	var needs []string
	for i, s := range line {
		if s == target {
			continue
		}
		need := needOf(size, r.line(s, size), behind(&target.Candidate, bothDelays...))
		v.Values[i].Needs = &need
		needs = append(needs, d.Phrase(s)+" needs "+need.String())
	}

	kept := size.Phrase(target)
	if d.Numbers == nil || d.Number(target) != 1 {
		kept += " at " + d.Phrase(target)
	}
	v.Sentence = fmt.Sprintf("To keep the %s of %s, %s.", WorkDelay.Text(target), kept, text.List(evenlySpaced(needs, mostValues)))
}
