package answer

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// Topology says at which ratios of the uplinks it pays to place jobs by the network's topology.
type Topology struct {
	Ratios []TopologyRatio // at least two, with the widest uplinks first
	Metric string          // the delay of their figures
	Advice string          // the sentence on the recommended row; may be ""

	GuessesRoutes bool
}

// A TopologyRatio sets Kueue with topology against the best Kueue without it.
type TopologyRatio struct {
	Ratio         string // as "4:1"
	With, Without Network
	Pays          bool // every Kueue without topology is clearly behind
}

// Listed names the ratios at which topology pays, or else the others.
func (t *Topology) Listed(pays bool) string {
	some := lists.Filter(t.Ratios, func(r TopologyRatio) bool { return r.Pays == pays })
	return text.List(lists.Map(some, func(r TopologyRatio) string { return r.Ratio }))
}

// Verdict is the clause that answers the question. It claims nothing about a ratio that was not simulated.
func (t *Topology) Verdict() string {
	first := slices.IndexFunc(t.Ratios, func(r TopologyRatio) bool { return r.Pays })
	widest, narrowest := t.Ratios[0].Ratio, t.Ratios[len(t.Ratios)-1].Ratio
	switch {
	case first < 0:
		return fmt.Sprintf("topology does not clearly pay with any tested uplinks from %s to %s", widest, narrowest)
	case slices.ContainsFunc(t.Ratios[first:], func(r TopologyRatio) bool { return !r.Pays }):
		return fmt.Sprintf("topology pays only with %s uplinks", t.Listed(true))
	case first == 0:
		return fmt.Sprintf("topology pays with all tested uplinks from %s to %s", widest, narrowest)
	}
	return fmt.Sprintf("topology pays from %s uplinks on", t.Ratios[first].Ratio)
}

// Gap is a clause on the ratios that the sweep skips just before topology begins to pay. It is "" if that step at most doubles the ratio.
func (t *Topology) Gap() string {
	first := slices.IndexFunc(t.Ratios, func(r TopologyRatio) bool { return r.Pays })
	if first < 1 {
		return ""
	}
	number := func(r TopologyRatio) float64 {
		value, _ := strconv.ParseFloat(strings.TrimSuffix(r.Ratio, ":1"), 64) // gangplan has written it
		return value
	}
	before, paying := t.Ratios[first-1], t.Ratios[first]
	if number(paying) <= 2*number(before) {
		return ""
	}
	return fmt.Sprintf("topology may also pay between %s and %s, which the sweep has not tested", before.Ratio, paying.Ratio)
}

// Quoted returns the first and the last ratio at which topology pays, which may be one. If it never pays, that is the last ratio.
func (t *Topology) Quoted() []TopologyRatio {
	paying := lists.Filter(t.Ratios, func(r TopologyRatio) bool { return r.Pays })
	if paying == nil {
		return t.Ratios[len(t.Ratios)-1:]
	}
	return lists.Distinct([]TopologyRatio{paying[0], paying[len(paying)-1]})
}

// bars have the first quoted ratio and its neighbour, so that they show where topology begins to pay.
func (t *Topology) bars() (bars []Bar) {
	at := max(1, slices.Index(t.Ratios, t.Quoted()[0]))
	for _, r := range t.Ratios[at-1 : at+1] {
		with := Bar{Label: r.With.Name + ", under " + r.With.Scheduler, Role: OptionBar, Value: r.With.Seconds}
		if r.Pays {
			with.Role = AdvisedBar
		}
		bars = append(bars, Bar{Label: r.Without.Name + ", under " + r.Without.Scheduler, Role: TodayBar, Value: r.Without.Seconds}, with)
	}
	return bars
}

func (s *summing) ofTopology() Summary {
	t := s.Brief.Topology
	gain := func(r TopologyRatio) string {
		return fmt.Sprintf("With %s uplinks, it cuts the delay %s.", r.Ratio, fromTo(r.Without.Seconds, r.With.Seconds))
	}

	sum := Summary{Title: s.title(t.Verdict()), Chart: BarChart{Heading: headingOf(t.Metric), Metric: t.Metric, Basis: Simulated, Bars: timed(t.bars())}}
	why := "Topology keeps each job in few racks, so that the job needs fewer uplinks."
	if quoted := t.Quoted(); quoted[0].Pays {
		sum.Title = joined(sum.Title, gain(quoted[0]))
		why = joined(append([]string{why}, lists.Map(quoted[1:], gain)...)...)
	}
	if gap := t.Gap(); gap != "" {
		why = joined(why, text.Sentence(gap))
	}
	sum.add(WhyPoint, onUplinks, why)
	sum.add(CostPoint, onSwitches, "Topology is a change of the scheduler that is hard to undo.")
	s.addNetworkRisks(&sum)
	sum.add(FirstPoint, "Compare these ratios with the ratio of your own uplinks.", t.Advice)
	return sum
}
