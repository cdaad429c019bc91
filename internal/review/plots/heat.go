package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file prints the grid of a sweep as heat maps. Package sweep gives each setup its place, its text and its marks.

// The most that one chart has room for.
const (
	mostLabelledCells = 200 // in one heat map
	mostPanelsInRow   = 4
	mostCellsOnSlide  = 48 // of all heat maps that a reader has not asked for
)

// A heatGrid is some setups in a layout.
type heatGrid struct {
	*sweep.Review
	setups []*sweep.Setup
	layout sweep.Layout
	places sweep.Places

	flagCaveat    string // points to the marks of some cells; "" leaves those out
	marksOverload bool   // in a figure that looks good in an overloaded cell
}

func heatGridOf(r *sweep.Review, layout sweep.Layout) *heatGrid {
	g := &heatGrid{Review: r, layout: layout, places: r.Place(r.WithAdvisedPacking(), layout)}
	for _, row := range g.places.Rows {
		g.setups = append(g.setups, lists.Filter(row.Setups, func(s *sweep.Setup) bool { return s != nil })...)
	}
	return g
}

// answerHeat draws the grid of the brief. If that has several axes in its rows, each value of the outermost gets a panel.
func answerHeat(r *sweep.Review, m *sweep.Measure, a *answer.Answer) *Chart {
	layout := r.Layout()
	if layout.Columns == nil && layout.Held != nil { // a slide has room for more columns than a terminal
		layout = r.SummaryLayout(nil)
	}
	g := heatGridOf(r, layout)
	onFlags := lists.Filter(a.ForSlides().Slide(PremiseCodes...).AllCaveats, a.Brief.Grid.CitesFlags)
	if len(onFlags) > 0 {
		g.flagCaveat = onFlags[0]
	}

	// Every cell without preemption would look better than it is beside the delay alone.
	if topTier := r.TopTierWait(); topTier != nil && len(g.setups) <= mostCellsOnSlide {
		c := g.sideBySide([]*sweep.Measure{m, topTier}, definitionOf(r, m))
		ofTier := c.Panels[1].Heat
		ofTier.Outlines = c.Panels[0].Heat.Outlines
		ofTier.Scale = figure.Seconds // its waits of seconds would make all hours equally dark on a logarithmic scale
		if trade := g.tierTrade(); trade != "" {
			c.reservations = []string{trade}
		}
		return c
	}

	c := g.alone(m)
	c.remark(g.tierTrade())
	return c
}

// alone draws one figure.
func (g *heatGrid) alone(m *sweep.Measure) *Chart {
	panelAxes := 0
	if len(g.layout.Rows) > 1 && len(g.panelsBy(1)) <= mostPanelsInRow {
		panelAxes = 1
	}
	return g.chartOf(m, panelAxes)
}

// tierTrade says why the cells without preemption are not advised. It is "" if there are none, or the headline says that.
func (g *heatGrid) tierTrade() string {
	if g.Effect == nil || g.Effect.Leads {
		return ""
	}
	return g.Effect.TierTrade()
}

// panelsBy divides the rows by their first labels.
func (g *heatGrid) panelsBy(axes int) [][]sweep.PlacedRow {
	return lists.GroupBy(g.places.Rows, func(row sweep.PlacedRow) string { return strings.Join(row.Labels[:axes], "\n") })
}

// chartOf has a panel for each combination of values on the first axes of the rows.
func (g *heatGrid) chartOf(m *sweep.Measure, panelAxes int) *Chart {
	c := NewChart(titleBy(g.GridTitle(m), g.freeAxes()), "")
	for _, rows := range g.panelsBy(panelAxes) {
		p := g.panel(m, rows, panelAxes)
		p.Title = g.titleOfPanel(m)
		if panelAxes > 0 {
			p.Title = g.nameOfPanel(rows[0], panelAxes)
		}
		c.Panels = append(c.Panels, p)
	}

	c.Columns = len(c.Panels)
	if c.Columns > mostPanelsInRow {
		c.Columns = across(len(c.Panels))
	}
	c.explain(definitionOf(g.Review, m))
	g.complete(c, m)
	return c
}

// nameOfPanel keeps the label of a policy, which may have a warning or be that of a packed row.
func (g *heatGrid) nameOfPanel(row sweep.PlacedRow, panelAxes int) string {
	example := row.Setups[slices.IndexFunc(row.Setups, func(s *sweep.Setup) bool { return s != nil })]
	var names []string
	for i, d := range g.layout.Rows[:panelAxes] {
		switch {
		case d.IsPolicy() && g.IsRecommended(example):
			names = append(names, g.ChangedName())
		case g.AxisTitle(d) != d.Title: // the label does not stand alone
			names = append(names, row.Labels[i]+" "+g.AxisTitle(d))
		case d.IsPolicy():
			names = append(names, row.Labels[i])
		default:
			names = append(names, d.Phrase(example)+strings.TrimPrefix(row.Labels[i], d.Label(example)))
		}
	}
	return strings.Join(names, ", ")
}

func (g *heatGrid) freeAxes() []*sweep.Dimension { return g.Except(g.layout.Held...) }

// complete lets panels side by side share the names of their rows, and ends the caption.
func (g *heatGrid) complete(c *Chart, measures ...*sweep.Measure) {
	for i := range c.Panels {
		p, first := &c.Panels[i], &c.Panels[i-i%c.Columns]
		if p != first && slices.Equal(p.Heat.Rows, first.Heat.Rows) {
			p.Heat.Rows, p.Y.Label = make([]string, len(p.Heat.Rows)), ""
		}
	}
	labelBelow(c)

	setBasisOfSweep(c, g.Review, measures[0])
	if slices.ContainsFunc(measures, (*sweep.Measure).IsBusy) && g.Base.TierFigures() != nil {
		c.remark("The busy share leaves out the work that preemptions discard.")
	}
	if held := g.layout.HeldTerms(); held != "" {
		c.remark("Only the cells with " + held + " are drawn.")
	}
	for _, m := range measures {
		for _, entry := range g.WordLegend(m, g.setups) {
			c.explain(text.Sentence(entry))
			c.Terms = append(c.Terms, text.Sentence(entry))
		}
	}
	if slices.ContainsFunc(g.places.Rows, func(row sweep.PlacedRow) bool { return slices.Contains(row.Setups, nil) }) {
		c.explain("A crossed cell was not run.")
	}
	c.hasFlags = g.flagCaveat != "" && c.Panels[0].Heat.Texts != nil && slices.ContainsFunc(g.setups, g.IsFlagged)
	if c.hasFlags {
		c.remark(g.flagCaveat)
	}
}

// panel draws some rows without their first labels. Of those that remain, all but the last name a group of rows.
func (g *heatGrid) panel(m *sweep.Measure, rows []sweep.PlacedRow, skippedAxes int) figure.Panel {
	scale := scaleOf(m, lists.Map(g.setups, func(s *sweep.Setup) float64 { return g.GridValue(m, s) }))
	if scale.Scale == figure.Log { // on which a few requeues would be as dark as many
		scale.Scale = figure.Linear
	}
	h := &figure.Heat{Columns: g.places.Columns, Label: g.titleOfPanel(m), Scale: scale.Scale, Format: scale.Format}
	h.Span = figure.Range{Low: scale.Min, High: scale.Max}

	p := figure.Panel{Heat: h}
	if d := g.layout.Columns; d != nil && !d.IsPolicy() {
		p.X.Label = axisInWords(d.Title, d.IsQuota())
	}
	axes := g.layout.Rows[skippedAxes:]
	if last := len(axes) - 1; last >= 0 && !axes[last].IsPolicy() {
		p.Y.Label = axisInWords(g.AxisTitle(axes[last]), axes[last].IsQuota())
	}

	for _, row := range rows {
		name := ""
		if len(axes) > 0 {
			name = row.Labels[len(row.Labels)-1]
		}
		h.Rows = append(h.Rows, name)
		h.Values = append(h.Values, lists.Map(row.Setups, func(s *sweep.Setup) float64 { return g.valueOf(m, s) }))
		h.Texts = append(h.Texts, lists.Map(row.Setups, func(s *sweep.Setup) string { return g.textOf(m, s) }))
	}
	if len(axes) > 1 {
		h.Groups = g.groupsOf(rows, skippedAxes)
		nameAxisInRows(&p)
	}
	if len(h.Rows)*len(h.Columns) > mostLabelledCells {
		h.Texts = nil
	}

	h.Outlines = g.outlinesIn(m, rows)
	return p
}

// nameAxisInRows moves a short label of Y into the names of the rows, as "preemption off", since their groups take its place.
func nameAxisInRows(p *figure.Panel) {
	if len(strings.Fields(p.Y.Label)) != 1 {
		return
	}
	p.Heat.Rows = lists.Map(p.Heat.Rows, func(value string) string { return p.Y.Label + " " + value })
	p.Y.Label = ""
}

func (g *heatGrid) valueOf(m *sweep.Measure, s *sweep.Setup) float64 {
	if s == nil {
		return math.NaN()
	}
	return g.GridValue(m, s)
}

func (g *heatGrid) textOf(m *sweep.Measure, s *sweep.Setup) string {
	switch {
	case s == nil:
		return ""
	case g.flagCaveat != "" && g.IsFlagged(s):
		return g.GridText(m, s) + tableprint.CaveatMark
	case g.marksOverload && s.IsOverloaded():
		return g.GridText(m, s) + overloadMark
	}
	return g.GridText(m, s)
}

// groupsOf names each row at which a label other than the last one changes.
func (g *heatGrid) groupsOf(rows []sweep.PlacedRow, skippedAxes int) []string {
	inner := *g
	inner.layout.Rows = g.layout.Rows[skippedAxes:]

	groups, previous := make([]string, len(rows)), ""
	for i, row := range rows {
		row.Labels = row.Labels[skippedAxes:]
		name := inner.nameOfPanel(row, len(row.Labels)-1)
		if g.layout.Rows[skippedAxes].IsPolicy() && len(row.Labels) == 2 { // the changes would take too much room
			name = strings.TrimSpace(row.Labels[0] + " " + inner.settingsWord())
		}
		if name != previous {
			groups[i] = name
		}
		previous = name
	}
	return groups
}

// settingsWord follows a label of the first axis of the rows that does not stand alone, as "today's" does not. It is "" otherwise.
func (g *heatGrid) settingsWord() string {
	if d := g.layout.Rows[0]; g.AxisTitle(d) != d.Title {
		return g.AxisTitle(d)
	}
	return ""
}

// outlinesIn marks today's cell and those of the headline.
func (g *heatGrid) outlinesIn(m *sweep.Measure, rows []sweep.PlacedRow) []figure.Outline {
	starred, meaning := g.Starred(m, g.setups)
	if seconds, name := g.Level(); name == sweep.TargetLevel && m.Title == g.Leading().Title && !g.ChoiceLeads() {
		meaning += " (" + exactTime(seconds) + ")"
	}
	today := figure.Outline{Name: "today", Color: figure.Color{R: 40, G: 40, B: 40}, Dashed: true}
	ofAnswer := figure.Outline{Name: meaning, Color: orange}
	for i, row := range rows {
		for k, s := range row.Setups {
			if s != nil && g.IsToday(s) {
				today.Cells = append(today.Cells, figure.Cell{Row: i, Column: k})
			}
			if slices.Contains(starred, s) {
				ofAnswer.Cells = append(ofAnswer.Cells, figure.Cell{Row: i, Column: k})
			}
		}
	}
	return lists.Filter([]figure.Outline{today, ofAnswer}, func(o figure.Outline) bool { return o.Cells != nil })
}

// titleOfPanel explains the work delay, for which the caption of a first slide often has no room.
func (g *heatGrid) titleOfPanel(m *sweep.Measure) string {
	if m == sweep.WorkDelay {
		return m.Title + " (how much later jobs end)"
	}
	return g.GridTitle(m)
}

// sideBySide has a panel for each of some measures.
func (g *heatGrid) sideBySide(measures []*sweep.Measure, caption string) *Chart {
	c := NewChart(titleBy(titleOfMeasures(measures), g.freeAxes()), caption)
	for _, m := range measures {
		p := g.panel(m, g.places.Rows, 0)
		p.Title = g.titleOfPanel(m)
		if p.Heat.Texts == nil { // one colour bar cannot serve several figures
			p.Title = g.GridTitle(m) + g.spanOf(m)
			p.Heat.Label = p.Title
		}
		c.Panels = append(c.Panels, p)
	}

	c.Columns = len(c.Panels)
	g.complete(c, measures...)
	return c
}

// spanOf gives the figures of the lightest and the darkest cell after a colon, or "" if no cell has a number.
func (g *heatGrid) spanOf(m *sweep.Measure) string {
	known := lists.Filter(g.setups, func(s *sweep.Setup) bool { return isNumber(g.GridValue(m, s)) })
	if known == nil {
		return ""
	}
	byValue := func(a, b *sweep.Setup) int { return cmp.Compare(g.GridValue(m, a), g.GridValue(m, b)) }
	return fmt.Sprintf(": %s (light) to %s (dark)", g.GridText(m, slices.MinFunc(known, byValue)), g.GridText(m, slices.MaxFunc(known, byValue)))
}

// sweepHeat draws a figure over two axes, with a panel for each combination of the other axes.
func sweepHeat(in *Input, o *Options) (Slide, error) {
	d, err := newDrawing(in, o, "panels", "--x", "--y")
	if err != nil {
		return Slide{}, err
	}

	x, y := d.along[0], d.along[1]
	further := lists.Filter(d.Except(x, y), func(axis *sweep.Dimension) bool { return len(sweep.Groups(d.Shown(), axis)) > 1 })
	layout := sweep.Layout{Columns: x, Rows: append(further, y), At: d.Base}
	g := heatGridOf(d.Review, layout)
	c := g.chartOf(d.measure, len(further))
	c.remark(g.tierTrade())
	return d.slideOf(c, g.setups), nil
}
