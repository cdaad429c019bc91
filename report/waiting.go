package report

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// The least share of the waiting time for which a cause has a row: of all jobs, and of a group.
const leastCauseOfAll, leastCauseOfGroup = 0.005, 0.1

// waitingGrid shows the waiting time by cause: of all jobs, of each size class, and of the tenants
// that wait most. It is nil if no job waits.
func waitingGrid(runs []Run, tenants int) *tableprint.Grid {
	if !hasUsage(runs) {
		return nil
	}
	all := groupValues{name: "all jobs"}
	for i := range runs {
		all.runs = append(all.runs, runs[i].WaitingTime.Metrics)
	}
	if all.most(metrics.WaitingTotal) == 0 {
		return nil
	}
	grid := &tableprint.Grid{Title: "why jobs wait", Header: append([]string{"jobs", "cause"}, policyLabels(runs)...), Words: 2}
	if slices.ContainsFunc(runs, func(r Run) bool { return r.WaitingTime.Estimated }) {
		grid.Title += " (shares estimated from a sample)"
	}
	grid.Rows = waitingRows(&all, leastCauseOfAll)
	for _, g := range waitingGroups(runs, metrics.BySize) {
		g.name = metrics.SizeLabelOf(g.name)
		grid.Rows = append(grid.Rows, waitingRows(&g, leastCauseOfGroup)...)
	}
	ofTenants := waitingGroups(runs, metrics.ByTenant)
	sortByMost(ofTenants, metrics.WaitingTotal)
	if len(ofTenants) > tenants {
		grid.Title += fmt.Sprintf(": with the %d of %d tenants that wait most; -o wide shows all", tenants, len(ofTenants))
	}
	for _, g := range ofTenants[:min(tenants, len(ofTenants))] {
		g.name = "tenant " + cmp.Or(g.name, "(none)")
		grid.Rows = append(grid.Rows, waitingRows(&g, leastCauseOfGroup)...)
	}
	return grid
}

// waitingGroups returns the groups of a kind that wait, unless one group holds all jobs.
func waitingGroups(runs []Run, kind metrics.GroupKind) []groupValues {
	groups := groupsOf(runs, kind)
	if len(groups) < 2 {
		return nil
	}
	return slices.DeleteFunc(groups, func(g groupValues) bool { return g.most(metrics.WaitingTotal) == 0 })
}

// waitingRows returns a group's total, and the causes that reach a share of it in some run.
func waitingRows(g *groupValues, least float64) [][]string {
	total := []string{g.name, "job-hours of waiting"}
	for _, values := range g.runs {
		seconds, _ := values.Get(metrics.WaitingTotal)
		decimals := 1
		if 0 < seconds && seconds < 360 {
			decimals = 3
		}
		total = append(total, text.Number(seconds/3600, decimals))
	}
	rows := [][]string{total}
	causes := slices.Clone(metrics.WaitCauses())
	slices.SortStableFunc(causes, func(a, b metrics.WaitCause) int { return cmp.Compare(g.most(b.Metric), g.most(a.Metric)) })
	causes = append(causes, metrics.WaitCause{Metric: metrics.WaitingAfterEviction, Label: "of all this, after an eviction"})
	for _, cause := range causes {
		row, matters := []string{g.name, cause.Label}, false
		for _, values := range g.runs {
			part, _ := values.Get(cause.Metric)
			whole, _ := values.Get(metrics.WaitingTotal)
			if whole == 0 {
				row = append(row, tableprint.None)
				continue
			}
			matters = matters || part/whole >= least
			row = append(row, wholePercent(part/whole))
		}
		if matters {
			rows = append(rows, row)
		}
	}
	return rows
}
