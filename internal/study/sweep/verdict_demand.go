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
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/size"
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

// upToLargestSupported drops the last of some ascending sizes while they fail only because the log supports no such purchase.
// They are no evidence that a demand needs still more.
func upToLargestSupported(sizes []*Setup) []*Setup {
	for i, s := range slices.Backward(sizes) {
		if s.estimate == nil || !s.estimate.Unsupported {
			return sizes[:i+1]
		}
	}
	return sizes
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

// nameDemand chooses the largest demand that meets the targets, and returns the clause on it.
func (r *Review) nameDemand(v *Verdict, d *Dimension, line []*Setup) string {
	// A larger value, such as a longer gap between jobs, can be less demand.
	gpus := func(s *Setup) float64 { return file.Or(s.estimate, size.Estimate{}).DemandGPUs }
	line = slices.SortedStableFunc(slices.Values(line), func(a, b *Setup) int { return cmp.Compare(gpus(a), gpus(b)) })
	least, met := line[0], lists.Filter(line, (*Setup).meetsTargets)

	m := r.sizeMeasure()
	if len(met) == 0 {
		return fmt.Sprintf("no value here meets the target: with %s, the %s would be %s", d.Phrase(least), m.Title, m.spanText(least))
	}
	if hasNoOrder := gpus(least) == gpus(line[len(line)-1]) && !d.isFactor(); hasNoOrder { // as on an axis of failures
		return "the target holds with " + text.Few(lists.Map(met, d.Phrase), mostValues)
	}

	largest := met[len(met)-1]
	v.Chosen = d.value(largest)
	r.named = cmp.Or(r.named, largest)
	return fmt.Sprintf("the largest demand here that meets the target is %s: the %s would be %s", d.Phrase(largest), m.Title, m.spanText(largest))
}

// decideDemand gives the sizes that meet the targets or keep the delays of keptSetup. With one size, it gives the
// largest demand that meets the targets, or else the delays.
func (r *Review) decideDemand(v *Verdict, d *Dimension, line []*Setup) {
	size, base, hasTarget := r.WithRole(SizeRole), r.Chosen, len(r.targets) > 0
	if hasTarget {
		clause := r.nameDemand(v, d, line)
		if size == nil {
			r.state(v, r.sizeWords(r.setupPhrase(), clause, false))
			return
		}
		r.remarks = append(r.remarks, r.sizeWords(r.setupPhrase(), "on "+size.Phrase(base)+", "+clause, false).String())
	}
	if size == nil || base.Fault != "" && !hasTarget {
		v.Sentence = text.Sentence(withComma(r.setupPhrase()) + delaysClause(d, line, base))
		return
	}

	kept := r.keptSetup()
	isBehind := behind(&kept.Candidate, bothDelays...)
	if hasTarget {
		kept = base
		isBehind = func(s *Setup) bool { return !s.meetsTargets() }
	}
	hasKeptSize := kept == base || r.MarksToday(base, size) // otherwise the sweep lacks today's size

	var others []*Setup
	needOfValue := map[*Setup]Need{}
	needsOnlyKeptSize := hasKeptSize
	for i, s := range line {
		if s == kept {
			continue
		}
		sizes := upToLargestSupported(r.line(s, size))
		need := needOf(size, sizes, isBehind)
		v.Values[i].Needs = &need
		others = append(others, s)
		needOfValue[s] = need

		needsOnlyKeptSize = needsOnlyKeptSize && need.AtMost == size.size(base)
		if need.AtMost == 0 || need.AtMost > size.size(base) || !hasKeptSize {
			r.needsNodes = true
		}
		if !hasTarget && need != needOf(size, sizes, behind(&kept.Candidate, metrics.WorkDelay)) {
			r.jobDelayDecides = true
		}
		r.cited = append(r.cited, lists.Filter(sizes, func(s *Setup) bool { return size.size(s) == cmp.Or(need.AtMost, need.MoreThan) })...)
	}

	goal := "to be sure of the target"
	if !hasTarget {
		goal = r.goalOfKeeping(kept, d, size)
	}
	clause := goal + ", " + needsClause(d, evenlySpaced(others, mostValues), needOfValue)
	if namesBase := !hasTarget || r.MarksToday(base, size); namesBase && needsOnlyKeptSize {
		clause = fmt.Sprintf("for %s, no more nodes are needed %s", text.List(lists.Map(evenlySpaced(others, mostValues), d.Phrase)), goal)
	}
	addsNodes := !needsOnlyKeptSize && slices.ContainsFunc(r.line(base, size), r.addsNodes)
	r.state(v, r.sizeWords(r.setupPhrase(), clause, addsNodes))
}

// keptSetup returns the setup whose delays the other demands are to keep. That is today's cluster, also if no cell has it.
func (r *Review) keptSetup() *Setup {
	if r.baseline != nil && r.grid.Baseline.IsOfWhatIf {
		return r.baseline
	}
	return r.Chosen
}

// goalOfKeeping words the delays of keptSetup. d is the axis of the demands.
func (r *Review) goalOfKeeping(kept *Setup, d, size *Dimension) string {
	delays := "work delay of " + WorkDelay.Text(kept)
	if r.jobDelayDecides {
		delays += " and job delay of " + jobDelay.Text(kept)
	}
	if kept == r.baseline {
		return "to keep today's " + delays
	}

	goal := fmt.Sprintf("to keep the %s on %s", delays, size.Phrase(kept))
	if !d.IsToday(kept) && (!d.isFactor() || d.Number(kept) != 1) {
		goal += " at " + d.Phrase(kept)
	}
	return goal
}

// needsClause gives the values with the same need one clause.
func needsClause(d *Dimension, values []*Setup, needs map[*Setup]Need) string {
	groups := lists.GroupBy(values, func(s *Setup) Need { return needs[s] })
	return text.List(lists.Map(groups, func(same []*Setup) string {
		verb := text.Plural(len(same), " needs ", " both need ")
		if len(same) > 2 {
			verb = " all need "
		}
		return text.List(lists.Map(same, d.Phrase)) + verb + needs[same[0]].String()
	}))
}
