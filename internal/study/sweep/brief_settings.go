package sweep

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// listSettings turns the table of a brief into a row of delays for each setting, with a column for each step or
// policy. It leaves the table as it is if that would not fit a screen.
func (g *pointGrid) listSettings(b *answer.Brief, f *Finding) {
	lines := g.along(g.policyAxis())
	central := max(0, slices.IndexFunc(lines, func(line []*point) bool { return g.IsToday(line[0].cells[0]) }))
	if f.steps != nil { // the headline speaks of that line
		central = slices.IndexFunc(f.steps, func(l stepLine) bool { return l.first == f.centralSteps().first })
	}
	columns := make([][]*ranking.Candidate, len(lines))
	for i, line := range lines {
		_, named := g.nameWithin(line)
		columns[i] = lists.Map(named, func(p *point) *ranking.Candidate { return &p.Candidate })
		if f.steps != nil {
			columns[i] = f.steps[i].Rows()
		}
		if len(columns[i]) != len(columns[0]) { // the study excludes cells
			return
		}
	}
	axes := g.except(g.policyAxis())
	label := func(i int) string {
		cell := lines[i][0].cells[0]
		values := strings.Join(lists.Map(axes, func(a int) string { return cell.Values[a] }), ", ")
		if g.IsToday(cell) {
			values += answer.TodayMark
		}
		return values
	}
	all := slices.Concat(columns...)
	measures, legend := ranking.BriefMeasures(lists.Map(all, func(c *ranking.Candidate) ranking.Row { return ranking.Row{Candidate: c} }))
	if measures[0].Heading != metrics.Title(metrics.WorkDelay) { // the runs of a release have no delays
		return
	}

	grid := tableprint.Grid{Words: 1, Header: []string{strings.Join(lists.Map(axes, func(a int) string { return g.Axes[a].Name }), ", ")}}
	grid.Header = append(grid.Header, lists.Map(columns[0], func(c *ranking.Candidate) string { return c.Name })...)
	if f.steps != nil && f.hasChoiceInTable() && f.centralSteps().Recommended.Name == ranking.RecommendedRow {
		// It has run on today's cluster alone. Right after the first step, no narrow screen drops it.
		grid.Header = slices.Insert(grid.Header, grid.Words+1, ranking.RecommendedRow)
		for i := range columns {
			columns[i] = slices.Insert(columns[i], 1, nil)
		}
		columns[central][1] = f.centralSteps().Recommended
	}
	add := func(label string, i int, cell func(*ranking.Candidate) string) {
		cells := lists.Map(columns[i], func(c *ranking.Candidate) string {
			if c == nil {
				return tableprint.None
			}
			return cell(c)
		})
		grid.Rows = append(grid.Rows, append([]string{label}, cells...))
	}
	shown := evenlySpaced(lines, gridRows)
	for i, line := range lines {
		if i == central || slices.ContainsFunc(shown, func(l []*point) bool { return l[0] == line[0] }) {
			add(label(i), i, func(c *ranking.Candidate) string { return measures[0].Cell(c) + "/" + measures[1].Cell(c) })
		}
	}
	omitted := (len(lines) - len(grid.Rows)) * len(lines[0])
	var spare []int
	for _, m := range measures[2:] {
		spare = slices.Insert(spare, 0, len(grid.Rows))
		add(strings.TrimPrefix(m.Heading, "all-reduce "), central, m.Cell)
	}
	if f.steps != nil {
		f.centralSteps().NarrowColumns(&grid)
	}
	if !answer.Fits(grid) {
		return
	}
	b.Table, b.SpareRows, b.OmittedRows = grid, spare, omitted
	b.Legend = []string{"The times are work/job delays. The other figures are for " + g.name(lines[central][0], axes) + "."}
	if f.steps != nil {
		b.Legend = append(b.Legend, f.centralSteps().WhatIfLegend("columns", grid.Header)...)
		b.Legend = append(b.Legend, ranking.Terms(all)...)
	}
	b.Legend = append(b.Legend, legend...)
}
