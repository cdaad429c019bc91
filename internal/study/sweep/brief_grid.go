package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A grid of two axes has at most gridRows. Figures that do not decide the answer fill it up to usualGridRows.
const gridRows, usualGridRows = 14, 10

// crossAxes turns the table of a brief into a grid of all points, if two axes vary and the grid fits a screen. One
// axis runs across, and the other down within each measure.
func (g *pointGrid) crossAxes(b *answer.Brief, f *Finding, asked []ranking.Measure) {
	if len(g.varying) != 2 {
		return
	}
	across, down := g.varying[0], g.varying[1]
	if down == g.policyAxis() || f.sizes != nil && across == f.sizes.axis {
		across, down = down, across
	}
	lines, columns := g.along(across), g.along(down)
	if len(lines)*len(columns) != len(g.points) { // the study excludes cells
		return
	}
	today := slices.IndexFunc(lines, func(line []*point) bool {
		return slices.ContainsFunc(line, func(p *point) bool { return g.IsToday(p.cells[0]) })
	})
	central := today
	if today < 0 {
		central = max(0, slices.IndexFunc(lines, f.hasBest))
	}

	grid := tableprint.Grid{Header: []string{"", g.Axes[down].Name}, Words: 2}
	for _, column := range columns {
		heading := g.name(column[0], []int{across})
		if slices.ContainsFunc(column, g.isTodaysPoint) {
			heading += answer.TodayMark
		}
		grid.Header = append(grid.Header, heading)
	}
	_, rows := g.briefRows(g.points)
	measures, legend := ranking.BriefMeasures(rows, asked...)
	measures = withDelaysJoined(measures)
	full := g.measuresInFull(measures, f, lines)
	var spare, figureRows []int
	for k, m := range measures {
		for i, line := range lines {
			if i != central && !slices.Contains(full, k) {
				continue
			}
			if k > 0 && i != central {
				spare = slices.Insert(spare, 0, len(grid.Rows))
			}
			if !slices.Contains(full, k) {
				figureRows = slices.Insert(figureRows, 0, len(grid.Rows))
			}
			value := line[0].cells[0].Values[down]
			if i == today {
				value += answer.TodayMark
			}
			grid.Rows = append(grid.Rows, append([]string{m.Heading, value}, cellsOf(m, line)...))
		}
	}
	if full != nil && answer.Fits(grid) {
		b.Table, b.Legend, b.SpareRows, b.OmittedRows = grid, legend, append(spare, figureRows...), 0
	}
}

// hasBest reports whether some points include the best of the central ranking.
func (f *Finding) hasBest(points []*point) bool {
	r := f.Central()
	return len(r.Best) > 0 && slices.ContainsFunc(points, func(p *point) bool { return p.cells[0] == r.pointNamed(r.Best[0]).cells[0] })
}

func cellsOf(m ranking.Measure, line []*point) []string {
	return lists.Map(line, func(p *point) string { return m.Cell(&p.Candidate) })
}

// measuresInFull returns the positions of the measures that get a row for each line of a grid, or nil if those that
// decide the answer have no room. The others get one row.
func (g *pointGrid) measuresInFull(measures []ranking.Measure, f *Finding, lines [][]*point) (full []int) {
	rowsWith := func(inFull int) int { return len(measures) + inFull*(len(lines)-1) }
	firstFigure := len(measures) - len(ranking.Figures())
	var varying []int
	for k, m := range slices.Backward(measures) {
		differs := func(line []*point) bool { return !slices.Equal(cellsOf(m, line), cellsOf(m, lines[0])) }
		switch {
		case k < firstFigure || ranking.Figures()[k-firstFigure].Is(f.Metric):
			full = append(full, k)
		case f.sizes == nil && slices.ContainsFunc(lines, differs): // sizes are chosen by their delays
			varying = append(varying, k)
		}
	}
	if rowsWith(len(full)) > gridRows {
		return nil
	}
	for _, k := range varying {
		if rowsWith(len(full)+1) <= usualGridRows {
			full = append(full, k)
		}
	}
	return full
}

// withDelaysJoined puts both delays into one cell. The runs of a release may have neither.
func withDelaysJoined(measures []ranking.Measure) []ranking.Measure {
	work, job := measures[0], measures[1]
	if work.Heading != metrics.Title(metrics.WorkDelay) {
		return measures
	}
	both := ranking.Measure{Heading: "work / job delay", Cell: func(c *ranking.Candidate) string { return work.Cell(c) + " / " + job.Cell(c) }}
	return append([]ranking.Measure{both}, measures[2:]...)
}
