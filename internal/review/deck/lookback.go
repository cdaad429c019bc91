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
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file has the two slides of a review that show the log's own figures: the period and the teams.

// A history has the rows of the teams for each period up to the last with a submission. Later ones only have the ends of jobs.
type history [][]lookback.Row

func historyOf(rows []lookback.Row) history {
	teams := lists.Filter(rows, func(r lookback.Row) bool { return r.Team != lookback.Unused })
	for i := range teams {
		if teams[i].Team == lookback.NoTeam {
			teams[i].Team = plots.NoTeam
		}
	}
	type period struct { // a rest of some hours may begin on the same day as the week after it
		name  string
		hours float64
	}
	periods := lists.GroupBy(teams, func(r lookback.Row) period { return period{r.Period, r.Hours} })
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

// logFoot says whose figures the look back has.
func (r Result) logFoot() string {
	back, source := r.LookBack, "the log"
	if r.Log != nil {
		source = text.OneLine(r.Log.Name)
	}
	when := ""
	if back.From != "" {
		when = ", from " + back.From + " to " + back.To
	} else if back.FromDay > 0 {
		when = fmt.Sprintf(", from its day %d", back.FromDay)
	}
	return fmt.Sprintf("These figures are recorded in %s%s, and are not simulated.", source, when)
}

// rowNoun is the word for one of the teams of the look back.
func (r Result) rowNoun() string {
	if r.LookBack.HasRowsOfUsers {
		return "user"
	}
	return "team"
}

// lacksTeams reports whether most GPU-hours of the log belong to no team, so that its few teams would mislead.
func (r Result) lacksTeams() bool {
	if r.LookBack == nil {
		return false
	}
	var all, unnamed float64
	for _, row := range slices.Concat(historyOf(r.LookBack.Months)...) {
		all += row.GPUHours
		if row.Team == plots.NoTeam {
			unnamed += row.GPUHours
		}
	}
	return unnamed > all/2
}

// hasStarts is false for a log whose jobs are placed at their submissions. Its GPUs are then those that the jobs asked for.
func (h history) hasStarts() bool { return h[0][0].PeakGPUs != nil }

const hoursOfDay, hoursOfWeek = 24, 7 * 24

// weeksOf leaves out a rest of under a day, whose few jobs would pass for a week. It returns the days that it has left out at the start.
func weeksOf(rows []lookback.Row) (weeks history, skipped float64) {
	weeks = historyOf(rows)
	if len(weeks) > 1 && weeks[0][0].Hours < hoursOfDay {
		weeks, skipped = weeks[1:], weeks[0][0].Hours/hoursOfDay
	}
	if last := len(weeks) - 1; last > 0 && weeks[last][0].Hours < hoursOfDay {
		weeks = weeks[:last]
	}
	return weeks, skipped
}

// isPart reports whether the log lacks more than a day of a week.
func isPart(week []lookback.Row) bool { return week[0].Hours < hoursOfWeek-hoursOfDay }

// period stacks the GPUs in use by team, over the waits of the same weeks. It is nil for a log of one week.
func (r Result) period() *Slide {
	if r.LookBack == nil {
		return nil
	}
	weeks, skipped := weeksOf(r.LookBack.Weeks)
	ofAll, _ := weeksOf(r.LookBack.WeeksOfAll)
	if len(weeks) < 2 {
		return nil
	}
	if r.lacksTeams() && len(ofAll) == len(weeks) {
		weeks = ofAll
	}

	use := usePanel(weeks, r.LookBack.GPUs, "other "+r.rowNoun()+"s")
	use.X = weeksAxis(weeks, use.Stack.Edges, r.LookBack.From != "", float64(r.LookBack.FromDay)+skipped)
	c := plots.NewChart("GPUs in use, by week", "", use)
	s := &Slide{Kind: PeriodSlide, Title: r.periodTitle(weeks.hasStarts()), Chart: c, Foot: r.logFoot()}
	if burst := r.onBurst(); burst != "" { // it weighs more than the mean use
		s.Title, s.Words = burst, s.Title
	}
	s.Words = plots.JoinSentences(s.Words, cmp.Or(r.onGrowth(), onLastWeek(ofAll)))
	if waits := weeklyWaitsPanel(ofAll, use); waits != nil {
		c.Panels[0].X.Label = ""
		c.Panels = append(c.Panels, *waits)
		s.Terms = meaningsOf(p95Wait)
	}

	if !weeks.hasStarts() {
		c.Title, c.Panels[0].Y.Label = "GPUs that jobs asked for, by week", "mean GPUs that jobs asked for"
		s.Foot = plots.JoinSentences(s.Foot, "The log has no start times, so the chart shows demand, which can exceed the capacity.")
	}
	if isPart(weeks[0]) {
		s.Foot = plots.JoinSentences(s.Foot, "The log covers only a part of the first week.")
	}
	if isPart(weeks[len(weeks)-1]) {
		s.Foot = plots.JoinSentences(s.Foot, "The log covers only a part of the last week.")
	}
	if check := r.Answer.Brief.Check; check != nil && check.Tiers != nil && check.Tiers.Preemptions > 0 {
		s.Foot = plots.JoinSentences(s.Foot, "Unlike a busy share, the use includes work that preemptions discarded.")
	}
	if r.Answer.Assumptions.Has(notice.WarmStartFromCycles) {
		s.Foot = plots.JoinSentences(s.Foot, "A simulated busy share also counts the jobs that gangplan assumes were running when the log began.")
	}
	return s
}

func (r Result) periodTitle(hasStarts bool) string {
	back, when, verb := r.LookBack, "Over the whole period", "used"
	if back.From != "" {
		when = "From " + answer.DayInWords(back.From) + " to " + answer.DayInWords(back.To)
	}
	if !hasStarts {
		verb = "asked for"
	}

	if back.GPUs == 0 {
		return fmt.Sprintf("%s, jobs %s %s GPUs on average.", when, verb, plots.FormatNumber(back.MeanGPUs))
	}
	return fmt.Sprintf("%s, jobs %s %s of the %s on average.", when, verb, plots.FormatPercent(back.HeldShare), tableprint.GPUs(back.GPUs))
}

// onBurst is "" unless the jobs of a few days had most of the waiting.
func (r Result) onBurst() string {
	b := r.LookBack.Burst
	if b == nil {
		return ""
	}
	from := fmt.Sprintf("day %d", b.FromDay)
	if b.From != "" {
		from = answer.DayInWords(b.From)
	}
	return fmt.Sprintf("One burst caused most of the waiting: the jobs of the %s from %s had %s of it.", text.Count(b.Days, "day"), from, wholePercent(b.Share))
}

// onGrowth tells of a rise in the log, and of the growth that the user has stated.
func (r Result) onGrowth() (words string) {
	scope := r.Answer.Brief.Scope
	if t := scope.Trend; t.IsRising() {
		words = fmt.Sprintf("The mean demand was %s GPUs in the last four weeks, against %s before them.", text.Number(t.Recent, 0), text.Number(t.Earlier, 0))
	}
	if len(scope.Purchases) > 0 {
		last := scope.Purchases[len(scope.Purchases)-1]
		words = plots.JoinSentences(words, fmt.Sprintf("With the stated growth, demand is %s times today's at the end of %s.", text.Number(last.Demand, 2), monthOf(last)))
	}
	return words
}

// onLastWeek keeps a reader from taking the mean of the period for the load at its end, if that is far higher. It may be "".
func onLastWeek(weeks history) string {
	const clearlyMore = 1.5
	whole := lists.Filter(weeks, func(week []lookback.Row) bool { return !isPart(week) })
	if len(whole) < 2 {
		return ""
	}
	gpus := lists.Map(whole, func(week []lookback.Row) float64 { return week[0].MeanGPUs() })
	last, earlier := gpus[len(gpus)-1], stats.Mean(gpus[:len(gpus)-1])
	if last < max(earlier+1, clearlyMore*earlier) {
		return ""
	}
	return fmt.Sprintf("The last week was busier, with %s GPUs against %s in the earlier weeks.", text.Number(last, 0), text.Number(earlier, 0))
}

var otherTeamsColor = figure.Color{R: 190, G: 190, B: 190}

func usePanel(weeks history, capacity float64, others string) figure.Panel {
	const mostLayers = 6
	names := weeks.largestTeams()

	stack := &figure.Stack{Edges: []float64{0}}
	for i, name := range names[:min(len(names), mostLayers)] {
		stack.Layers = append(stack.Layers, figure.Layer{Name: name, Color: figure.Style(i), Values: make([]float64, len(weeks))})
	}
	if len(names) > mostLayers {
		rest := &stack.Layers[mostLayers-1]
		rest.Name, rest.Color = others, otherTeamsColor
	}

	if len(names) == 1 {
		stack.Layers[0].Name = ""
	}

	most := capacity
	for at, week := range weeks {
		stack.Edges = append(stack.Edges, stack.Edges[at]+week[0].Hours/hoursOfWeek)
		var all float64
		for _, team := range week {
			layer := min(slices.Index(names, team.Team), mostLayers-1)
			stack.Layers[layer].Values[at] += team.MeanGPUs()
			all += team.MeanGPUs()
		}
		most = max(most, all)
	}

	p := figure.Panel{Stack: stack, Y: figure.Axis{Label: "mean GPUs in use", Max: 1.2 * max(most, 1)}}
	if capacity > 0 {
		p.Guides = []figure.Guide{{Y: capacity, Text: "capacity: " + tableprint.GPUs(capacity)}}
	}
	return p
}

// weeksAxis names each week by its first day. edges are those of the weeks. A log without dates counts its days from firstDay.
func weeksAxis(weeks history, edges []float64, hasDates bool, firstDay float64) figure.Axis {
	axis := figure.Axis{Label: "day of the log", Max: edges[len(weeks)], Ticks: edges[:len(weeks)]}
	if isPart(weeks[0]) { // its tick would crowd the next
		axis.Ticks = axis.Ticks[1:]
	}
	axis.Format = func(at float64) string { return text.Number(firstDay+float64(7*at), 0) }
	if hasDates {
		axis.Label = ""
		axis.Format = func(at float64) string {
			week, _ := slices.BinarySearch(edges, at)
			return weeks[min(week, len(weeks)-1)][0].Period
		}
	}
	return axis
}

// weeklyWaitsPanel takes the weeks of all teams as one, and the panel of their use. It is nil without waits.
func weeklyWaitsPanel(weeks history, use figure.Panel) *figure.Panel {
	edges := use.Stack.Edges
	const mostLabels = 14 // a quarter of a year; more would hide the line
	const darkStyle = 7   // which no team has
	line := figure.Line{Style: darkStyle, Bold: true}
	longest := 0.0
	for at, week := range weeks[:min(len(weeks), len(edges)-1)] {
		point := figure.Point{X: (edges[at] + edges[at+1]) / 2, Y: file.Or(week[0].WaitP95, math.NaN())}
		line.Points = append(line.Points, point)
		if week[0].WaitP95 != nil {
			line.Marks = append(line.Marks, point)
			longest = max(longest, point.Y)
		}
	}
	if longest == 0 {
		return nil
	}

	line.Texts = make([]string, len(line.Marks))
	for i, mark := range line.Marks {
		isNotable := mark.Y == longest || i == len(line.Marks)-1
		if isNotable || len(weeks) <= mostLabels && mark.Y > 0 {
			line.Texts[i] = tableprint.Rounded(mark.Y)
		}
	}
	return &figure.Panel{Lines: []figure.Line{line}, X: use.X, Y: plots.SecondsAxis("recorded p95 wait", 1.4*max(longest, 60))}
}

// The room of the slide on the teams.
const mostTeams, mostMonths, mostMonthBars = 8, 6, 18

// teams has a bar for each of the last months of the largest teams. It is nil unless there are several.
func (r Result) teams() *Slide {
	if r.LookBack == nil || r.lacksTeams() {
		return nil
	}
	all := historyOf(r.LookBack.Months)
	if len(all) == 0 || len(all[0]) < 2 {
		return nil
	}
	const monthsOfQuarter = 3
	months := all[max(0, len(all)-min(mostMonths, max(monthsOfQuarter, mostMonthBars/len(all[0])))):]
	names := months.largestTeams()
	shown := names[:min(len(names), mostTeams, mostMonthBars/len(months))]

	billed, bars := r.withRestOfBill(months, shown)
	title := "The teams, by month"
	if len(months) == 1 {
		title = "The teams, over the whole period"
	}
	c := plots.NewChart(title, "", teamPanels(billed, bars, r.LookBack.Currency)...)
	if len(c.Panels) == 0 {
		return nil
	}
	c.Columns = len(c.Panels)
	c.Panels[0].Bars.Categories = bars

	foot := r.logFoot()
	if !months.hasStarts() {
		foot = plots.JoinSentences(foot, "The log has no start times, so each job counts from its submission.")
	}
	foot = plots.JoinSentences(foot, onLaterWork(months))
	if len(shown) < len(names) {
		foot = plots.JoinSentences(foot, fmt.Sprintf("The chart shows the %d largest %ss.", len(shown), r.rowNoun()))
	}
	if len(months) < len(all) {
		foot = plots.JoinSentences(foot, fmt.Sprintf("The chart shows the last %d months.", len(months)))
	}
	words := plots.JoinSentences(onPeaks(months, r.rowNoun()), r.onBill(billed))
	s := &Slide{Kind: TeamsSlide, Title: teamsTitleOf(months, shown, r.rowNoun()), Words: words, Chart: c, Foot: foot}
	if months.hasStarts() {
		s.Terms = meaningsOf(p95Wait)
	}
	return s
}

// onLaterWork is "" unless some jobs ran on after the end of the log, so that the bars have more than the period of the slide.
func onLaterWork(months history) string {
	later := lists.Filter(slices.Concat(months...), lookback.Row.RunsOn)
	switch {
	case later == nil:
		return ""
	case slices.ContainsFunc(later, func(r lookback.Row) bool { return r.ShareOfQuota != nil }):
		return "The totals include what the last jobs used after the end of the log, but the shares of the quotas do not."
	}
	return "The totals include what the last jobs used after the end of the log."
}

// onPeaks explains how teams can wait for quotas that they use only in part. It is "" unless some team reached its quota.
func onPeaks(months history, noun string) string {
	reached := lists.Filter(slices.Concat(months...), func(r lookback.Row) bool {
		return r.QuotaGPUs != nil && file.Or(r.PeakGPUs, 0) >= *r.QuotaGPUs
	})
	if reached == nil {
		return ""
	}
	teams := lists.Distinct(lists.Map(reached, func(r lookback.Row) string { return r.Team }))
	const format = "Jobs come in bursts. At their peaks, %s used a whole quota, so jobs can wait for a quota that is not full on average."
	return fmt.Sprintf(format, text.Count(len(teams), noun))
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

	add("mean share of its quota", figure.Axis{Format: plots.FormatPercent}, func(r lookback.Row) *float64 { return r.ShareOfQuota }, plots.FormatPercent)
	hasQuotas := panels != nil
	if !hasQuotas {
		addHours()
	}
	add("recorded p95 wait", figure.Axis{Scale: figure.Seconds, Format: tableprint.Duration}, func(r lookback.Row) *float64 { return r.WaitP95 }, tableprint.Rounded)
	add(cost, figure.Axis{Format: plots.FormatNumber}, func(r lookback.Row) *float64 { return r.Cost }, func(v float64) string { return text.Number(v, 0) })
	if hasQuotas {
		addHours()
	}
	return panels
}

// monthBars has a layer for each month, the latest in the darkest shade. It is nil unless the figure is above zero for some team.
func monthBars(months history, teams []string, of func(lookback.Row) *float64, write func(float64) string) *figure.Bars {
	const hoursOfShortestMonth = 28 * 24
	bars := &figure.Bars{Grouped: true, Categories: make([]string, len(teams))}
	hasBar := false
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
				layer.Values[i], layer.Texts[i], hasBar = *figure, write(*figure), hasBar || *figure > 0
			}
		}
		bars.Layers = append(bars.Layers, layer)
	}
	if !hasBar {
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
func teamsTitleOf(months history, teams []string, noun string) string {
	rows := lists.Filter(slices.Concat(months...), func(r lookback.Row) bool { return slices.Contains(teams, r.Team) })
	longest := slices.MaxFunc(rows, func(a, b lookback.Row) int {
		return cmp.Or(cmp.Compare(file.Or(a.WaitP95, 0), file.Or(b.WaitP95, 0)), cmp.Compare(a.GPUHours, b.GPUHours))
	})

	team := named(noun, longest.Team)
	if longest.Team == plots.NoTeam {
		team = "the jobs without a " + noun
	}
	if len(months) > 1 {
		team = "in " + monthName(longest.Period) + ", " + team
	}
	team = strings.ToUpper(team[:1]) + team[1:]

	use := text.Number(longest.GPUHours, 0) + " GPU-hours"
	if longest.ShareOfQuota != nil {
		use = plots.FormatPercent(*longest.ShareOfQuota) + " of its quota on average"
	}
	wait := file.Or(longest.WaitP95, 0)
	waitedLonger := func(r lookback.Row) bool { return r.Period == longest.Period && file.Or(r.WaitP95, 0) > wait }
	switch {
	case wait == 0:
		return fmt.Sprintf("%s had the most GPU-hours: %s.", team, text.Number(longest.GPUHours, 0))
	case slices.ContainsFunc(slices.Concat(months...), waitedLonger): // a team that has no bar
		return fmt.Sprintf("%s used %s, with a p95 wait of %s.", team, use, tableprint.Rounded(wait))
	default:
		return fmt.Sprintf("%s used %s, and had the longest recorded p95 wait: %s.", team, use, tableprint.Rounded(wait))
	}
}
