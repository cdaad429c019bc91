package plots

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/report/figure"
)

// This file draws who uses the cluster and who waits.

// A teamRow is the teams under one setup.
type teamRow struct {
	name  string
	style int
	teams []team
}

type team struct {
	name      string
	gpuHours  float64
	wait      float64  // p95, in seconds
	unstarted string   // stands in place of a wait that falls on a job which has not started
	jobDelay  *float64 // in seconds; nil if it is unknown
	isSum     bool     // of the smaller teams
}

const noTeam = "no team"

// noNewJobs stands in place of the wait of a team whose jobs all began before its log.
const noNewJobs = "no new jobs"

const teamsTitle = "Who uses the cluster, and who waits"

// teamChart has a group of bars for each team of any row.
func teamChart(rows []teamRow) *Chart {
	all := slices.Concat(lists.Map(rows, func(r teamRow) []team { return r.teams })...)
	names := lists.Distinct(lists.Map(all, func(t team) string { return t.name }))
	mostHours, longest := 0.0, time.Minute.Seconds()
	for _, t := range all {
		mostHours, longest = max(mostHours, t.gpuHours), max(longest, t.wait)
	}

	hours := &figure.Bars{Grouped: true, Categories: names}
	waits := &figure.Bars{Grouped: true, Categories: make([]string, len(names))}
	for _, row := range rows {
		newLayer := func() figure.Layer {
			return figure.Layer{Name: row.name, Color: figure.Style(row.style), Values: make([]float64, len(names)), Texts: make([]string, len(names))}
		}
		used, waited := newLayer(), newLayer()
		for _, t := range row.teams {
			at := slices.Index(names, t.name)
			used.Values[at], used.Texts[at] = t.gpuHours, number(t.gpuHours)
			waited.Values[at], waited.Texts[at] = t.wait, cmp.Or(t.unstarted, tableprint.Rounded(t.wait))
		}
		hours.Layers, waits.Layers = append(hours.Layers, used), append(waits.Layers, waited)
	}

	c := fittedChart(teamsTitle, "The GPU-hours are those of running jobs, with stalls and lost progress.",
		figure.Panel{Title: "GPU-hours", X: figure.Axis{Max: mostHours}, Bars: hours},
		figure.Panel{Title: "p95 wait", X: secondsAxis("", longest), Bars: waits})
	c.Columns, c.topic = 2, onTeams
	c.remark("The waits are simulated ones.")
	c.state(teamsFinding(rows))
	return c
}

// addJobDelays gives a teamChart of the same rows a third panel.
func addJobDelays(c *Chart, rows []teamRow) {
	names := c.Panels[0].Bars.Categories
	delays := &figure.Bars{Grouped: true, Categories: make([]string, len(names))}
	longest := time.Minute.Seconds()
	for _, row := range rows {
		layer := figure.Layer{Name: row.name, Color: figure.Style(row.style), Values: make([]float64, len(names)), Texts: make([]string, len(names))}
		for _, t := range row.teams {
			at := slices.Index(names, t.name)
			layer.Texts[at] = "unknown"
			if t.jobDelay != nil {
				layer.Values[at] = *t.jobDelay
				layer.Texts[at] = tableprint.Rounded(*t.jobDelay)
			}
		}
		longest = max(longest, slices.Max(layer.Values))
		delays.Layers = append(delays.Layers, layer)
	}

	c.Panels = append(c.Panels, figure.Panel{Title: "job delay", X: secondsAxis("", longest), Bars: delays})
	c.Columns = len(c.Panels)
}

// storedTeams returns nil without rows.
func storedTeams(rows []teamRow) *Chart {
	if len(rows) == 0 {
		return nil
	}
	c := teamChart(rows)
	c.setBasis(ofOneReplay)
	return c
}

func teamOf(stored metrics.Team) team {
	t := team{name: cmp.Or(stored.Name, noTeam), gpuHours: stored.GPUHours, wait: file.Or(stored.P95, 0), jobDelay: stored.JobDelay}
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

// teamsOn returns one row, or none for nil.
func teamsOn(name string, style int, on *size.Teams) []teamRow {
	if on == nil {
		return nil
	}
	return []teamRow{{name + ", on " + text.Count(on.Nodes, "node"), style, lists.Map(on.Teams, teamOf)}}
}

// Teams draws those of the first few candidates. It is nil unless they have stored several.
func Teams(all []*ranking.Candidate) *Chart {
	rowStyles := []int{todayStyle, decidedStyle, 2, 3}
	all = lists.Filter(all, func(c *ranking.Candidate) bool { return c.Runs[0].Teams != nil })
	all = all[:min(len(all), len(rowStyles))]

	// Several policies keep the colours that they have in the other charts.
	var keys []string
	for _, c := range all {
		key := ranking.SchedulerOf(c.Label())
		if slices.Contains(keys, key) || !strings.Contains(c.Name, key) {
			key = c.Name
		}
		keys = append(keys, key)
	}
	if len(lists.Filter(keys, isPolicy)) > 1 {
		rowStyles = styles(keys)
	}

	return meanTeams(all, rowStyles)
}

// meanTeams takes candidates that have stored their teams, and a style for each. It returns nil for none.
func meanTeams(all []*ranking.Candidate, rowStyles []int) *Chart {
	if len(all) == 0 {
		return nil
	}
	var rows []teamRow
	for i, c := range all {
		rows = append(rows, teamRow{c.Name, rowStyles[i], lists.Map(ranking.MeanTeams(c), teamOf)})
	}

	c := teamChart(rows)
	first := all[0].Runs[0]
	if hasMeans := slices.ContainsFunc(first.Teams, func(t metrics.Team) bool { return t.MeanP95 != nil }); hasMeans || first.RanOnce() {
		c.showsMeansOf(all)
	} else { // as releases up to 0.10 stored them
		c.showsFirstOf(len(first.Replays))
	}
	return c
}

// tenants draws the teams that the page has or, if the runs have stored none, those of their tables.
func tenants(in *runSet, _ *Options) (*Chart, error) {
	candidates := lists.Map(in.rows(), func(r row) *ranking.Candidate { return r.Candidate })
	if !slices.ContainsFunc(candidates, func(c *ranking.Candidate) bool { return c.Runs[0].Teams == nil }) {
		return meanTeams(candidates, styles(lists.Map(candidates, func(c *ranking.Candidate) string { return c.Name }))), nil
	}

	jobs, err := readTenants(in)
	if err != nil {
		return nil, err
	}

	subsets := byTenant(jobs)
	var rows []teamRow
	for i, style := range styles(lists.Map(in.Runs, func(r Run) string { return r.Label })) {
		teams := lists.Map(subsets, func(s subset) waits { return collect(s.name, jobs[i], s.has) })
		teams = lists.Filter(teams, func(w waits) bool { return len(w.values) > 0 || w.gpuHours > 0 })
		rows = append(rows, teamRow{in.Runs[i].Label, style, lists.Map(teams, waits.asTeam)})
	}

	c := teamChart(rows)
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
	hasColumn := err == nil // releases up to 0.9 stored none, and the caller has read the table
	for k := range jobs {
		jobs[k].tenant = cmp.Or(jobs[k].queue, noTeam)
		if hasColumn {
			jobs[k].tenant = cmp.Or(logged.Strings(0)[k], jobs[k].tenant)
		}
	}
}
