package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file draws who uses the cluster and who waits.

// A teamRow is the teams under one setup.
type teamRow struct {
	name    string
	where   string // as in row
	style   int
	replays int // of which a row of a size or a plan has means
	teams   []team
	pooled  []team // those for which the sum stands; nil if they are unknown
}

type team struct {
	name      string
	gpuHours  float64
	wait      float64 // p95, in seconds
	unstarted string  // stands in place of a wait that falls on a job which has not started
	isSum     bool    // of the smaller teams
}

// NoTeam is the label for the jobs that belong to no team.
const NoTeam = "no team"

// noNewJobs stands in place of the wait of a team whose jobs all began before its log.
const noNewJobs = "no new jobs"

// hoursColor is that of the GPU-hours that all rows share, and so of no row.
var hoursColor = figure.Color{R: 190, G: 190, B: 190}

const teamsTitle = "Who uses the cluster, and who waits"

// chart has a group of bars for each team of any row, and for a smaller team that waits longest.
func (t *teamComparison) chart() *Chart {
	t.markSimulated()
	waits := t.waitRows()
	var names, hidden []string
	for _, r := range t.rows {
		for _, own := range r.teams {
			names = lists.AppendNew(names, own.name)
		}
	}
	for _, r := range waits {
		if name := r.hiddenLongest(); name != "" && !slices.Contains(names, name) {
			names, hidden = append(names, name), append(hidden, name)
		}
	}

	c := NewChart(teamsTitle, "", t.hoursPanel(names))
	if waits != nil {
		c.Panels = append(c.Panels, waitsPanel(names, waits))
	}
	c.Columns, c.Topic = len(c.Panels), OnTeams
	c.isOfLog = len(waits) == 1 && waits[0].style == logStyle && len(t.rows) == 1

	if t.hasLog() && !t.isWhatIf {
		c.BesideLog = t.besideLog(names)
	}
	c.remark(sourceOfWaits(waits))
	if hidden != nil {
		c.remark("The other teams include " + ranking.Few(hidden) + ".")
	}
	t.state(c, waits)

	const ofHours = "The GPU-hours include stalls and lost progress, so fewer need not mean less work."
	if len(c.Panels[0].Bars.Layers) > 1 {
		c.qualify(ofHours)
		c.explain(ofHours)
	} else {
		c.explain("The GPU-hours are those of running jobs, with stalls and lost progress.")
	}
	return c
}

// besideLog sets today's replay against the log, for as many of the largest teams as have room above a table.
func (t *teamComparison) besideLog(names []string) *Chart {
	const most = 4
	shown := names[:min(len(names), most)]
	c := NewChart("The waits in the log and in the replay", "", waitsPanel(shown, []teamRow{t.recordedRow(), t.rows[0]}))
	c.Panels[0].Bars.Categories = shown
	c.HasEveryRow = len(shown) == len(names)
	return c
}

func (r teamRow) gpuHours() float64 {
	return lists.Sum(lists.Map(r.teams, func(t team) float64 { return t.gpuHours }))
}

func sourceOfWaits(rows []teamRow) string {
	switch {
	case rows == nil:
		return "The simulated waits are left out."
	case rows[0].style != logStyle:
		return "The waits are simulated ones."
	}
	return "" // the names of the bars say it
}

// hoursPanel has one bar for each team, unless a row clearly changes its GPU-hours.
func (t *teamComparison) hoursPanel(names []string) figure.Panel {
	hours := func(own team) (float64, string) { return own.gpuHours, FormatNumber(own.gpuHours) }
	bars := barsOf(names, t.rows, hours)
	bars.Categories = names

	most, areLevel := 0.0, true
	for _, layer := range bars.Layers {
		for i, value := range layer.Values {
			most = max(most, value)
			areLevel = areLevel && !ranking.DifferByATenth(value, bars.Layers[0].Values[i])
		}
	}
	if areLevel {
		bars.Layers = bars.Layers[:1]
		bars.Layers[0].Name, bars.Layers[0].Color = "", hoursColor
	}
	return figure.Panel{Title: "GPU-hours", X: figure.Axis{Max: most}, Bars: bars}
}

// waitsPanel needs no legend for the log alone.
func waitsPanel(names []string, rows []teamRow) figure.Panel {
	p := timesPanel("p95 wait", names, rows, team.waitBar)
	if len(rows) == 1 && rows[0].style == logStyle {
		p.Title, p.Bars.Layers[0].Name = "p95 wait "+inTheLog, ""
		p.Bars.Layers[0].Colors = colorsOfLongest(names, rows[0])
	}
	return p
}

// colorsOfLongest points out the teams that the title names for their wait, since a name may be a long number. It is nil if
// all are level.
func colorsOfLongest(names []string, r teamRow) []figure.Color {
	all := r.withWaits()
	longest := levelWithLongest(all)
	if len(longest) == len(all) {
		return nil
	}
	return lists.Map(names, func(name string) figure.Color {
		if slices.ContainsFunc(longest, team{name: name}.isSame) {
			return figure.Style(todayStyle)
		}
		return DarkGrey
	})
}

func timesPanel(title string, names []string, rows []teamRow, bar func(team) (float64, string)) figure.Panel {
	bars := barsOf(names, rows, bar)
	longest := time.Minute.Seconds()
	for _, layer := range bars.Layers {
		for _, seconds := range layer.Values {
			longest = max(longest, seconds)
		}
	}
	return figure.Panel{Title: title, X: SecondsAxis("", longest), Bars: bars}
}

// barsOf has a layer for each row. Its categories are blank, since the first panel names them.
func barsOf(names []string, rows []teamRow, bar func(team) (float64, string)) *figure.Bars {
	bars := &figure.Bars{Grouped: true, Categories: make([]string, len(names))}
	for _, r := range rows {
		layer := figure.Layer{Name: r.name, Color: DarkGrey, Values: make([]float64, len(names)), Texts: make([]string, len(names))}
		if r.style != logStyle {
			layer.Color = figure.Style(r.style)
		}
		for i, name := range names {
			if own := r.find(name); own != nil {
				layer.Values[i], layer.Texts[i] = bar(*own)
			}
		}
		bars.Layers = append(bars.Layers, layer)
	}
	return bars
}

func (t team) waitBar() (seconds float64, words string) {
	return t.wait, cmp.Or(t.unstarted, tableprint.Rounded(t.wait))
}

// storedTeams draws the teams that a plan or a size has stored. It returns nil without rows.
func storedTeams(rows []teamRow, check *metrics.LogCheck, isWhatIf bool) *Chart {
	if len(rows) == 0 {
		return nil
	}
	t := &teamComparison{rows: rows, check: check, isWhatIf: isWhatIf}

	c := t.chart()
	if c.BesideLog != nil { // it has simulated waits even if the chart has not
		c.BesideLog.Basis = basisOfTeams(t.rows[:1])
	}
	if t.hasLog() && len(t.waitRows()) == 1 {
		c.setBasis("The waits are from the log, and the GPU-hours from one replay.")
	} else {
		c.setBasis(basisOfTeams(t.rows))
	}
	return c
}

// AdviceTeams draws the teams of today's cluster. It is nil unless there are several.
func AdviceTeams(today *ranking.Candidate, check *metrics.LogCheck) *Chart {
	return teamsOfRows([]row{{today, ""}}, &teamComparison{check: check})
}

// basisOfTeams says over how many replays the waits of some stored rows are means.
func basisOfTeams(rows []teamRow) string {
	replays := lists.Map(rows, func(r teamRow) int { return r.replays })
	switch least, most := slices.Min(replays), slices.Max(replays); {
	case most <= 1:
		return ofOneReplay
	case least < most:
		return fmt.Sprintf("Figures are means of up to %d replays.", most)
	default:
		return fmt.Sprintf("Figures are means of %d replays.", most)
	}
}

func teamOf(stored metrics.Team) team {
	t := team{name: cmp.Or(stored.Name, NoTeam), gpuHours: stored.GPUHours, wait: file.Or(stored.P95, 0)}
	if stored.Sums > 0 {
		t.name, t.isSum = text.Count(stored.Sums, "other team"), true
	}
	if stored.P95 == nil {
		t.unstarted = "not started"
	}
	if stored.HasOnlyEarlierJobs {
		t.unstarted = noNewJobs
	}
	return t
}

// teamsOn returns one row, or none for nil. where lacks the nodes.
func teamsOn(name, where string, style int, on *size.Teams) []teamRow {
	if on == nil {
		return nil
	}
	nodes := "on " + text.Count(on.Nodes, "node")
	own := teamRow{name: name + ", " + nodes, where: strings.TrimSpace(where + " " + nodes), style: style, replays: on.Replays}
	own.teams = lists.Map(metrics.MeanTeams(on.Teams), teamOf)
	own.pooled = lists.Map(on.Pooled, teamOf)
	return []teamRow{own}
}

// meanTeams takes a row that has stored its teams.
func meanTeams(r row, style int) teamRow {
	own := teamRow{name: r.Name, where: r.where, style: style}
	own.teams, own.pooled = lists.Map(ranking.MeanTeams(r.Candidate), teamOf), lists.Map(metrics.PooledTeams(r.Runs[0]), teamOf)
	return own
}

func lacksTeams(r row) bool { return r.Runs[0].Teams == nil }

// teamsOfRows draws the rows of a Pair. It is nil unless they have stored several teams.
func teamsOfRows(rows []row, t *teamComparison) *Chart {
	if slices.ContainsFunc(rows, lacksTeams) {
		return nil
	}

	// Two policies keep the colours that they have in the other charts.
	rowStyles := []int{todayStyle, decidedStyle}
	policies := lists.Map(rows, func(r row) string { return ranking.SchedulerOf(r.Label()) })
	if len(rows) == 2 && policies[0] != policies[1] && strings.Contains(rows[1].Name, policies[1]) {
		rowStyles = styles(policies)
	}
	return meansChart(t, rows, rowStyles)
}

// meansChart gives a comparison some rows that have stored their teams, each with a style.
func meansChart(t *teamComparison, rows []row, rowStyles []int) *Chart {
	for i, r := range rows {
		t.rows = append(t.rows, meanTeams(r, rowStyles[i]))
	}

	c := t.chart()
	c.showsTeamsOf(rows)
	return c
}

// showsTeamsOf says whether the waits of the teams of some rows are means, or lack the later replays.
func (c *Chart) showsTeamsOf(rows []row) {
	first := rows[0].Runs[0]
	if hasMeans := slices.ContainsFunc(first.Teams, func(t metrics.Team) bool { return t.MeanP95 != nil }); hasMeans || first.RanOnce() {
		c.showsMeansOf(lists.Map(rows, func(r row) *ranking.Candidate { return r.Candidate }))
	} else {
		c.showsFirstOf(len(first.Replays))
	}
}

// tenants draws the teams that the page has or, if the runs have stored none, those of their tables.
func tenants(in *runSet, _ *Options) (*Chart, error) {
	t := &teamComparison{check: in.answer.Brief.Check, isWhatIf: in.answer.Brief.WhatIf.Changes != nil}
	if rows := in.rows(); !slices.ContainsFunc(rows, lacksTeams) {
		return meansChart(t, rows, styles(lists.Map(rows, func(r row) string { return r.Name }))), nil
	}

	jobs, err := readTenants(in)
	if err != nil {
		return nil, err
	}

	subsets := byTenant(jobs)
	for i, style := range styles(lists.Map(in.Runs, func(r Run) string { return r.Label })) {
		teams := lists.Map(subsets, func(s subset) waits { return collect(s.name, jobs[i], s.has) })
		teams = lists.Filter(teams, func(w waits) bool { return len(w.values) > 0 || w.gpuHours > 0 })
		t.rows = append(t.rows, teamRow{name: in.Runs[i].Label, where: in.Runs[i].row.where, style: style, teams: lists.Map(teams, waits.asTeam)})
	}

	c := t.chart()
	c.showsFirstOf(replays(in.Runs))
	if len(subsets) == 0 {
		c.Columns, c.Panels = 1, []figure.Panel{{Empty: "no job was submitted"}}
	}
	return c, nil
}

func (w waits) asTeam() team {
	if len(w.values) == 0 {
		return team{name: w.name, gpuHours: w.gpuHours, unstarted: noNewJobs}
	}
	if math.IsInf(w.quantile(95), 1) {
		return team{name: w.name, gpuHours: w.gpuHours, unstarted: w.tailText()}
	}
	return team{name: w.name, gpuHours: w.gpuHours, wait: w.quantile(95)}
}

// useQueuesAsTeams applies demand.TeamRule to the jobs of a stored run that has no tenants.
func useQueuesAsTeams(r *Run, jobs []job) {
	logged, err := r.Tables.Jobs("recorded_queue")
	hasColumn := err == nil // the caller has read the table, so only the column can be missing
	for k := range jobs {
		jobs[k].tenant = cmp.Or(jobs[k].queue, NoTeam)
		if hasColumn {
			jobs[k].tenant = cmp.Or(logged.Strings(0)[k], jobs[k].tenant)
		}
	}
}
