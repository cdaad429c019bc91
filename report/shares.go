package report

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// groupValues holds the metrics of one group in each run; they are nil where a run lacks the group.
type groupValues struct {
	name string
	runs []Values
}

// most returns the largest value of a metric over the runs.
func (g *groupValues) most(metric string) (most float64) {
	for _, values := range g.runs {
		v, _ := values.Get(metric)
		most = max(most, v)
	}
	return most
}

// groupsOf returns the groups of a kind, in the order in which the runs have them.
func groupsOf(runs []Run, kind metrics.GroupKind) (groups []groupValues) {
	position := map[string]int{}
	for i := range runs {
		for _, g := range runs[i].Groups {
			if g.Kind != kind {
				continue
			}
			if _, seen := position[g.Name]; !seen {
				position[g.Name] = len(groups)
				groups = append(groups, groupValues{g.Name, make([]Values, len(runs))})
			}
			groups[position[g.Name]].runs[i] = g.Metrics
		}
	}
	return groups
}

// sortByMost puts the groups with the largest values of a metric first.
func sortByMost(groups []groupValues, metric string) {
	slices.SortStableFunc(groups, func(a, b groupValues) int { return cmp.Compare(b.most(metric), a.most(metric)) })
}

func hasUsage(runs []Run) bool {
	return len(runs) > 0 && !slices.ContainsFunc(runs, func(r Run) bool { return r.WaitingTime == nil })
}

func policyLabels(runs []Run) []string {
	return lists.Map(runs, func(r Run) string { return r.Policy })
}

// wholePercent formats a share, and keeps a small one apart from none.
func wholePercent(share float64) string {
	if share > 0 && share < 0.005 {
		return "<1%"
	}
	return text.Number(100*share, 0) + "%"
}

// A shareRow is a figure of a group. An optional one is left out where it is 0.
type shareRow struct {
	label, metric string
	optional      bool
}

// modelRows are the figures of each GPU model.
var modelRows = []shareRow{
	{"useful GPU-hours", metrics.BusyGPUHours, true},
	{"busy", metrics.BusyShare, true},
	{"job delay", metrics.JobDelay, false},
	{medianRow.label, "wait.p50_seconds", false},
	{tailRow.label, "wait.p95_seconds", false},
	{"undone GPU-hours", metrics.UndoneWork, true},
}

// shareRows are the figures of each queue and tenant.
var shareRows = []shareRow{
	{"GPU-hours", metrics.WindowGPUHours, false},
	{"share", metrics.WindowShare, false},
	{"quota GPU-hours", metrics.QuotaGPUHours, true},
	{"borrowed GPU-hours", metrics.BorrowedGPUHours, true},
	{"job delay", metrics.JobDelay, false},
	{medianRow.label, "wait.p50_seconds", false},
	{tailRow.label, "wait.p95_seconds", false},
	{"undone GPU-hours", metrics.UndoneWork, true},
}

// shareGrid shows what the largest queues, tenants or GPU models got in the window. It is nil for a single one.
func shareGrid(runs []Run, kind metrics.GroupKind, shown int) *tableprint.Grid {
	groups := groupsOf(runs, kind)
	if !hasUsage(runs) || len(groups) < 2 {
		return nil
	}
	rows := shareRows
	if kind == metrics.ByModel {
		rows = modelRows
	}
	sortByMost(groups, rows[0].metric)
	grid := &tableprint.Grid{
		Title:  "by " + string(kind) + ", in the window" + leftOut(shown, len(groups)),
		Header: append([]string{"", "jobs", ""}, policyLabels(runs)...),
		Words:  3,
	}
	for _, g := range groups[:min(shown, len(groups))] {
		for _, row := range rows {
			borrows := row.metric == metrics.QuotaGPUHours && g.most(metrics.BorrowedGPUHours) > 0
			if row.optional && g.most(row.metric) == 0 && !borrows {
				continue
			}
			cells := []string{cmp.Or(g.name, "(none)"), text.Number(g.most("work.jobs"), 0), row.label}
			for _, values := range g.runs {
				cells = append(cells, shareCell(values, row.metric))
			}
			grid.Rows = append(grid.Rows, cells)
		}
	}
	return grid
}

func shareCell(values Values, metric string) string {
	v, known := values.Get(metric)
	jobs, _ := values.Get("work.jobs")
	m, inRegistry := metrics.Lookup(metric)
	switch {
	case metric == metrics.BusyShare && known:
		return wholePercent(v)
	case inRegistry && jobs > 0:
		return m.TextIn(values)
	case !known:
		return tableprint.None
	case metric == metrics.WindowShare:
		return wholePercent(v)
	}
	return text.Number(v, 1)
}

// withRecordedWaits adds the waits of the log to a table of tenants, if the log has any.
func withRecordedWaits(grid *tableprint.Grid, tenants []Group) *tableprint.Grid {
	recorded := map[string]*GroupWaits{}
	for _, g := range tenants {
		if g.Recorded != nil {
			recorded[cmp.Or(g.Name, "(none)")] = g.Recorded
		}
	}
	if grid == nil || len(recorded) == 0 {
		return grid
	}
	grid.Header = slices.Insert(grid.Header, grid.Words, answer.LogLabel+", whole")
	for i, cells := range grid.Rows {
		cell := ""
		for _, row := range []groupRow{medianRow, tailRow} {
			if waits := recorded[cells[0]]; waits != nil && row.label == cells[grid.Words-1] {
				cell = row.cell(waits)
			}
		}
		grid.Rows[i] = slices.Insert(cells, grid.Words, cell)
	}
	return grid
}
