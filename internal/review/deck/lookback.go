package deck

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file has the two sections of a review that show the log's own figures: the period and the teams.

const fromTheLog = "These are the log's own figures."

// A history has the rows of the teams for each period up to the last with a submission. Later ones only have the ends of jobs.
type history [][]lookback.Row

func historyOf(rows []lookback.Row) history {
	teams := lists.Filter(rows, func(r lookback.Row) bool { return r.Team != lookback.Unused })
	for i := range teams {
		if teams[i].Team == lookback.NoTeam {
			teams[i].Team = plots.NoTeam
		}
	}
	periods := lists.GroupBy(teams, func(r lookback.Row) string { return r.Period })
	hasJobs := func(r lookback.Row) bool { return file.Or(r.Jobs, 0) > 0 }
	for len(periods) > 0 && !slices.ContainsFunc(periods[len(periods)-1], hasJobs) {
		periods = periods[:len(periods)-1]
	}
	return periods
}

// largestTeams returns the names of all, the one with the most GPU-hours first and any pool of others last.
func (h history) largestTeams() []string {
	hours := map[string]float64{}
	for _, r := range slices.Concat(h...) {
		hours[r.Team] += r.GPUHours
	}
	hours[lookback.Others] = -1

	names := lists.Map(h[0], func(r lookback.Row) string { return r.Team })
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(hours[b], hours[a]) })
	return names
}

func rowOfTeam(period []lookback.Row, team string) lookback.Row {
	return file.Or(lists.Find(period, func(r *lookback.Row) bool { return r.Team == team }), lookback.Row{})
}

// period stacks the GPUs in use by team, over the waits of the same weeks.
func (r Result) period() *Section {
	if r.LookBack == nil {
		return nil
	}
	weeks := historyOf(r.LookBack.Weeks)
	if len(weeks) == 0 {
		return nil
	}

	c := plots.NewChart("GPUs in use, by week", "", usePanel(weeks, r.LookBack.GPUs))
	if waits := weeklyWaitsPanel(historyOf(r.LookBack.WeeksOfAll), c.Panels[0].X); waits != nil {
		c.Panels = append(c.Panels, *waits)
	}
	foot := fromTheLog
	if weeks[0][0].PeakGPUs == nil {
		foot = "The log has no start times, so its jobs are placed at their submissions."
	}
	if check := r.Answer.Brief.Check; check != nil && check.Tiers != nil && check.Tiers.Preemptions > 0 {
		foot = plots.JoinSentences(foot, "Unlike a busy share, the use includes work that preemptions discarded.")
	}
	return &Section{Title: r.periodTitle(), Words: r.onGrowth(), Chart: c, Foot: foot}
}

func (r Result) periodTitle() string {
	back, when := r.LookBack, "Over the log"
	if back.From != "" {
		when = "From " + back.From + " to " + back.To
	}

	if back.GPUs == 0 {
		return fmt.Sprintf("%s, jobs used %s GPUs on average.", when, plots.FormatNumber(back.MeanGPUs))
	}
	return fmt.Sprintf("%s, jobs used %s of %s.", when, plots.FormatPercent(back.HeldShare), tableprint.GPUs(back.GPUs))
}

// onGrowth tells of a rise in the log, and of the growth that the user has stated.
func (r Result) onGrowth() (words string) {
	scope := r.Answer.Brief.Scope
	if t := scope.Trend; t.IsRising() {
		words = fmt.Sprintf("Demand rose from %s to %s GPUs in the last four weeks.", text.Number(t.Earlier, 0), text.Number(t.Recent, 0))
	}
	if len(scope.Purchases) > 0 {
		last := scope.Purchases[len(scope.Purchases)-1]
		words = plots.JoinSentences(words, fmt.Sprintf("With the stated growth, it is %s times today's in the month from %s.", text.Number(last.Demand, 2), last.By))
	}
	return words
}

var otherTeamsColor = figure.Color{R: 190, G: 190, B: 190}

func usePanel(weeks history, capacity float64) figure.Panel {
	const mostLayers, hoursOfWeek = 6, 7 * 24
	names := weeks.largestTeams()

	stack := &figure.Stack{Edges: []float64{0}}
	for i, name := range names[:min(len(names), mostLayers)] {
		stack.Layers = append(stack.Layers, figure.Layer{Name: name, Color: figure.Style(i), Values: make([]float64, len(weeks))})
	}
	if len(names) > mostLayers {
		rest := &stack.Layers[mostLayers-1]
		rest.Name, rest.Color = "other teams", otherTeamsColor
	}

	most := capacity
	for at, week := range weeks {
		stack.Edges = append(stack.Edges, float64(at)+week[0].Hours/hoursOfWeek)
		var all float64
		for _, team := range week {
			layer := min(slices.Index(names, team.Team), mostLayers-1)
			stack.Layers[layer].Values[at] += team.MeanGPUs()
			all += team.MeanGPUs()
		}
		most = max(most, all)
	}

	p := figure.Panel{Stack: stack, X: weeksAxis(weeks, stack.Edges[len(weeks)]), Y: figure.Axis{Label: "mean GPUs in use", Max: 1.2 * max(most, 1)}}
	if capacity > 0 {
		p.Guides = []figure.Guide{{Y: capacity, Text: "capacity: " + tableprint.GPUs(capacity)}}
	}
	return p
}

// weeksAxis counts weeks, and names each by its first day.
func weeksAxis(weeks history, end float64) figure.Axis {
	axis := figure.Axis{Max: end, Format: func(at float64) string { return weeks[min(int(at), len(weeks)-1)][0].Period }}
	for at := range weeks {
		axis.Ticks = append(axis.Ticks, float64(at))
	}
	return axis
}

// weeklyWaitsPanel takes the weeks of all teams as one. It is nil without waits.
func weeklyWaitsPanel(weeks history, x figure.Axis) *figure.Panel {
	const mostLabels = 14 // a quarter of a year; more would hide the line
	const darkStyle = 7   // which no team has
	line := figure.Line{Style: darkStyle, Bold: true}
	longest := 0.0
	for at, week := range weeks {
		point := figure.Point{X: (float64(at) + min(float64(at+1), x.Max)) / 2, Y: file.Or(week[0].WaitP95, math.NaN())}
		line.Points = append(line.Points, point)
		if week[0].WaitP95 != nil {
			line.Marks = append(line.Marks, point)
			longest = max(longest, point.Y)
		}
	}
	if line.Marks == nil {
		return nil
	}

	line.Texts = make([]string, len(line.Marks))
	for i, mark := range line.Marks {
		if len(weeks) <= mostLabels || mark.Y == longest {
			line.Texts[i] = tableprint.Rounded(mark.Y)
		}
	}
	return &figure.Panel{Lines: []figure.Line{line}, X: x, Y: plots.SecondsAxis("p95 wait", 1.4*max(longest, 60))}
}

// The room of the slide on the teams.
const mostTeams, mostMonths, mostMonthBars = 8, 6, 18

// teams has a bar for each of the last months of the largest teams.
func (r Result) teams() *Section {
	if r.LookBack == nil {
		return nil
	}
	all := historyOf(r.LookBack.Months)
	if len(all) == 0 {
		return nil
	}
	const monthsOfQuarter = 3
	months := all[max(0, len(all)-min(mostMonths, max(monthsOfQuarter, mostMonthBars/len(all[0])))):]
	names := months.largestTeams()
	shown := names[:min(len(names), mostTeams, mostMonthBars/len(months))]

	c := plots.NewChart("The teams, by month", "", teamPanels(months, shown, r.LookBack.Currency)...)
	c.Columns = len(c.Panels)
	c.Panels[0].Bars.Categories = shown

	foot := fromTheLog
	if len(shown) < len(names) {
		foot = plots.JoinSentences(foot, fmt.Sprintf("Only the %d largest teams are shown.", len(shown)))
	}
	if len(months) < len(all) {
		foot = plots.JoinSentences(foot, fmt.Sprintf("Only the last %d months are shown.", len(months)))
	}
	return &Section{Title: teamsTitleOf(months, shown), Chart: c, Foot: foot}
}

// teamPanels has the share of the quota, the wait and the cost. The GPU-hours stand in for one that is unknown.
func teamPanels(months history, teams []string, currency string) (panels []figure.Panel) {
	add := func(title string, x figure.Axis, of func(lookback.Row) *float64, write func(float64) string) {
		bars := monthBars(months, teams, of, write)
		if bars != nil && len(panels) < 3 {
			panels = append(panels, figure.Panel{Title: title, X: x, Bars: bars})
		}
	}
	addHours := func() {
		add("GPU-hours", figure.Axis{Format: plots.FormatNumber}, func(r lookback.Row) *float64 { return &r.GPUHours }, plots.FormatNumber)
	}
	cost := "cost"
	if currency != "" {
		cost += " in " + currency
	}

	add("share of the quota", figure.Axis{Format: plots.FormatPercent}, func(r lookback.Row) *float64 { return r.ShareOfQuota }, plots.FormatPercent)
	hasQuotas := panels != nil
	if !hasQuotas {
		addHours()
	}
	add("p95 wait", figure.Axis{Scale: figure.Seconds, Format: tableprint.Duration}, func(r lookback.Row) *float64 { return r.WaitP95 }, tableprint.Rounded)
	add(cost, figure.Axis{Format: plots.FormatNumber}, func(r lookback.Row) *float64 { return r.Cost }, func(v float64) string { return text.Number(v, 0) })
	if hasQuotas {
		addHours()
	}
	return panels
}

// monthBars has a layer for each month, the latest in the darkest shade. It is nil if no team has the figure.
func monthBars(months history, teams []string, of func(lookback.Row) *float64, write func(float64) string) *figure.Bars {
	const hoursOfShortestMonth = 28 * 24
	bars := &figure.Bars{Grouped: true, Categories: make([]string, len(teams))}
	isKnown := false
	for at, month := range months {
		layer := figure.Layer{Name: monthName(month[0].Period), Color: monthColor(at, len(months)), Values: make([]float64, len(teams)), Texts: make([]string, len(teams))}
		if month[0].Hours < hoursOfShortestMonth-1 { // a change of the clocks takes an hour
			layer.Name += " (part)"
		}
		if len(months) == 1 {
			layer.Name = ""
		}
		for i, team := range teams {
			if figure := of(rowOfTeam(month, team)); figure != nil {
				layer.Values[i], layer.Texts[i], isKnown = *figure, write(*figure), true
			}
		}
		bars.Layers = append(bars.Layers, layer)
	}
	if !isKnown {
		return nil
	}
	return bars
}

// monthName spells out a period of the look back, such as 2026-03 or, without dates, 60d.
func monthName(period string) string {
	const daysOfMonth = 30
	if date, err := time.Parse("2006-01", period); err == nil {
		return date.Format("January 2006")
	}
	days, _ := strconv.Atoi(strings.TrimSuffix(period, "d"))
	return fmt.Sprintf("month %d", 1+days/daysOfMonth)
}

func monthColor(at, months int) figure.Color {
	light, dark := figure.Color{R: 178, G: 212, B: 238}, figure.Color{R: 0, G: 84, B: 147}
	mix := func(from, to uint8) uint8 {
		return uint8(int(to) + (int(from)-int(to))*(months-1-at)/max(1, months-1))
	}
	return figure.Color{R: mix(light.R, dark.R), G: mix(light.G, dark.G), B: mix(light.B, dark.B)}
}

// teamsTitleOf names the longest wait among the bars, or else the most GPU-hours. Each of its figures is that of one bar.
func teamsTitleOf(months history, teams []string) string {
	rows := lists.Filter(slices.Concat(months...), func(r lookback.Row) bool { return slices.Contains(teams, r.Team) })
	longest := slices.MaxFunc(rows, func(a, b lookback.Row) int {
		return cmp.Or(cmp.Compare(file.Or(a.WaitP95, 0), file.Or(b.WaitP95, 0)), cmp.Compare(a.GPUHours, b.GPUHours))
	})

	team, when := text.OneLine(longest.Team), ""
	if len(months) > 1 {
		when = "In " + monthName(longest.Period) + ", "
	}
	if len(teams) == 1 && when != "" {
		team = "the site"
	} else if len(teams) == 1 {
		team = "The site"
	}

	use := text.Number(longest.GPUHours, 0) + " GPU-hours"
	if longest.ShareOfQuota != nil {
		use = plots.FormatPercent(*longest.ShareOfQuota) + " of its quota"
	}
	wait := file.Or(longest.WaitP95, 0)
	waitedLonger := func(r lookback.Row) bool { return r.Period == longest.Period && file.Or(r.WaitP95, 0) > wait }
	switch {
	case wait == 0 && len(rows) == 1:
		return fmt.Sprintf("%s used %s.", team, use)
	case wait == 0:
		return fmt.Sprintf("%s%s used the most GPU-hours: %s.", when, team, text.Number(longest.GPUHours, 0))
	case len(rows) == 1, slices.ContainsFunc(slices.Concat(months...), waitedLonger): // a team that has no bar
		return fmt.Sprintf("%s%s used %s, with a p95 wait of %s.", when, team, use, tableprint.Rounded(wait))
	default:
		return fmt.Sprintf("%s%s used %s, and waited longest: %s.", when, team, use, tableprint.Rounded(wait))
	}
}
