package plots

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// Search draws the answer of the command size: a chart for the metric of each target, with a curve for each policy. As in a plan,
// there is none if the log cannot tell what more nodes give.
func Search(a *size.Answer) []*Chart {
	if leadsWithSchedule(a.Opening) {
		return []*Chart{scheduleChart(a.Opening)}
	}
	namesSize := slices.ContainsFunc(a.Policies, func(f size.PolicyResult) bool { return f.Needed() != nil })
	if a.Policies[0].Today != nil && !namesSize && answer.RestLeads(a.Check) {
		return nil
	}
	return lists.Map(a.TargetMetrics(), func(metric string) *Chart { return searchChart(a, metric) })
}

func searchChart(a *size.Answer, metric string) *Chart {
	m, _ := metrics.Lookup(metric)
	s := &sizePanel{x: searchAxis(a), figure: axisLabel(m), isTime: m.Unit == "s"}
	for _, written := range a.Targets {
		// A share of another metric differs from run to run, so it has no line.
		if t, err := size.ParseTarget(written); err == nil && t.Metric == metric && t.Of == "" {
			s.levels = append(s.levels, level{sweep.TargetLevel, t.Value})
		}
	}

	first := &a.Policies[0]
	today := cmp.Or(file.Or(first.Today, size.Today{}).Nodes, file.Or(first.Purchase, size.Purchase{}).Today)
	if today > 0 {
		s.markNodes(answer.BaseLabel(a.IsWhatIf), today)
	}

	lead := a.Answer().Lead()
	for i, style := range styles(lists.Map(a.Policies, func(f size.PolicyResult) string { return f.Policy })) {
		f := &a.Policies[i]
		c := sizeCurve{name: ranking.SchedulerOf(f.Policy), style: style, isBold: len(a.Policies) == 1}
		for k := range f.Curve {
			c.add(s.searched(&f.Curve[k], metric))
		}
		if f.Needed() == nil && f.Obstacle == "" && f.Choice == nil { // no value is enough
			c.label(s.searched(&f.Curve[len(f.Curve)-1], metric).size)
		}
		if today > 0 {
			c.label(float64(today))
		}
		if needed := f.Needed(); needed != nil && lead == answer.DecisionLeads {
			s.chooseSearched(a, f, &c, metric, today)
		} else if needed != nil {
			c.label(s.searched(needed, metric).size)
		}
		s.curves = append(s.curves, c)
	}

	isCorrected := first.Curve[0].Corrected.Has(metric)
	if first.Today != nil && first.Record != nil {
		if wait, ok := first.Today.Recorded.Get(metric); ok {
			s.addLonePoint(recorded, sizePoint{size: float64(first.Record.Nodes), value: exactly(wait)})
		}
	}
	if a.Field == size.Nodes {
		s.focus()
	} else {
		s.fit(math.Inf(-1))
	}

	switch {
	case lead == answer.StopLeads:
		return s.chart(isCorrected, noPurchase)
	case answer.RestLeads(a.Check):
		return s.chart(isCorrected, size.RestStays)
	}
	return s.chart(isCorrected)
}

// axisLabel is the title of a metric with its unit, unless the title or the numbers carry that.
func axisLabel(m *metrics.Metric) string {
	title := metrics.Title(m.Name)
	if m.Unit == "s" || strings.Contains(title, m.Unit) || m.Unit == "ratio" && strings.Contains(m.Name, "slowdown") {
		return title
	}
	return title + " (" + m.Unit + ")"
}

// searchAxis puts numbers at their true distances. Other values, such as names, are evenly spaced.
func searchAxis(a *size.Answer) figure.Axis {
	axis := figure.Axis{Label: axisInWords(cmp.Or(file.TitleOf(a.Field), a.Field), strings.HasSuffix(a.Field, ".quota.gpu")), Whole: true}
	var names []string
	areNumbers := true
	for _, f := range a.Policies {
		next := 0 // each policy has tried its own values, in the same order
		for _, p := range f.Curve {
			x, err := strconv.ParseFloat(p.Label(), 64)
			areNumbers = areNumbers && err == nil
			axis.Whole = axis.Whole && x == math.Trunc(x)
			if !slices.Contains(names, p.Label()) {
				names = slices.Insert(names, next, p.Label())
			}
			next = slices.Index(names, p.Label()) + 1
		}
	}
	if !areNumbers {
		axis.Names = names
	}
	return axis
}

func (s *sizePanel) searched(p *size.Point, metric string) sizePoint {
	x := float64(slices.Index(s.x.Names, p.Label()))
	if s.x.Names == nil {
		x, _ = strconv.ParseFloat(p.Label(), 64) // searchAxis has checked it
	}
	return sizePoint{size: x, value: p.Drawn(metric), replays: p.Shown().Replays, isRange: p.Corrected.Has(metric)}
}

// chooseSearched marks the answer of a policy, whose curve is c.
func (s *sizePanel) chooseSearched(a *size.Answer, f *size.PolicyResult, c *sizeCurve, metric string, today int) {
	needed := s.searched(f.Needed(), metric)
	under := ""
	if len(a.Policies) > 1 {
		under = " under " + c.name
	}

	switch p := f.Purchase; {
	case p != nil && (today == 0 || p.Basis == size.ByRecord): // the headline has more nodes than are needed
		planned := sizePoint{size: float64(p.Today + p.Difference), value: p.Targets[metric]}
		neededName := size.NeededRow
		if today == 0 {
			neededName = withoutHeadroom
		}
		s.choosePlanned(c, needed, planned, neededName, under)
	case a.Field == size.Nodes:
		s.chooseNodes(needed, today, under)
		if len(a.Policies) == 1 && f.Offers == nil && p != nil && p.Fewest > today && f.Recommended != nil && p.Nodes() > p.Fewest {
			s.markNodes(saferName, p.Nodes())
		}
	case needed.value != nil:
		s.chosen = append(s.chosen, chosenSize{"at " + f.Needed().Label() + under, needed})
	}
}

// SearchTeams draws the teams on today's nodes. It is nil unless one policy has several teams.
func SearchTeams(a *size.Answer) *Chart {
	if len(a.Policies) > 1 {
		return nil
	}
	return storedTeams(teamsOn(answer.BaseLabel(a.IsWhatIf), "", todayStyle, a.Policies[0].TeamsToday), a.Check, a.IsWhatIf)
}
