package figure

import (
	"slices"
	"strings"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
)

// This file finds the room that the parts of a chart need.

// The room for the ticks and labels of a panel's axes, roughly.
const axesWidth, axesHeight = 50, 40

// minPanel is the least length of an axis.
const minPanel = 50

// A frame is the room that each panel of a chart has.
type frame struct {
	vg.Point            // the lengths of the axes, roughly
	rowWidth vg.Length  // at which the name of a row wraps
	barText  vg.Length  // kept free beyond the stated end of an axis of bars
	cellText vg.Length  // the width of the widest text in a heat map
	title    text.Style // of a panel

	yLabelLines int  // between the title and the data of each panel
	namesLines  bool // within the panel
}

// frameIn divides an area among the panels.
func (c *Chart) frameIn(area vg.Point) frame {
	area.X -= c.stripWidth()
	columns := vg.Length(c.columns())
	f := frame{title: c.prose(titleStyle), rowWidth: max(105, 0.27*area.X)}
	f.Y = area.Y/vg.Length(c.rows()) - axesHeight

	names := make([]vg.Length, c.columns())
	for i, p := range c.Panels {
		column := &names[i%len(names)]
		*column = max(*column, p.leftWidth(f))
		if p.Heat != nil {
			f.cellText = max(f.cellText, widestOf(slices.Concat(p.Heat.Texts...)))
		}
		if p.Bars != nil && (p.Bars.Grouped || p.Bars.Sum != nil) {
			for _, l := range p.Bars.withSum() {
				f.barText = max(f.barText, widestOf(l.Texts)+labelGap)
			}
		}
	}
	for _, width := range names {
		area.X -= width + gutter
	}
	f.X = area.X / columns
	for i, p := range c.Panels {
		fitsBesideTitle := p.Title != "" && labelStyle.Width(p.Y.fullLabel()) <= p.leftWidth(f)
		if !fitsBesideTitle && c.labelInStrip(i) == nil {
			f.yLabelLines = max(f.yLabelLines, len(p.topLabel(f)))
		}
	}
	return f
}

// leftWidth is the room for the ticks or the names on the left of a panel.
func (p *Panel) leftWidth(f frame) vg.Length {
	if p.rowNames() == nil {
		return axesWidth - gutter
	}

	return min(f.rowWidth, widestOf(p.rowNames())) + gutter/2
}

// rowNames is nil unless the panel has bars or a heat map.
func (p *Panel) rowNames() []string {
	switch {
	case p.Heat != nil:
		return p.Heat.Rows
	case p.Bars != nil:
		return p.Bars.Categories
	}
	return nil
}

func widestOf(texts []string) vg.Length { return widestIn(smallStyle, texts) }

func widestIn(style text.Style, texts []string) (width vg.Length) {
	for _, s := range texts {
		width = max(width, style.Width(s))
	}
	return width
}

// textFits reports whether the title and the caption leave the rest of a chart over half of the height.
func (c *Chart) textFits(area vg.Point) bool { return c.textHeight(area.X) <= area.Y/2-margin }

func (c *Chart) textHeight(width vg.Length) vg.Length {
	title, subtitle, caption := c.blocks(width)
	return title.room() + subtitle.room() + caption.room()
}

// bodyFits reports whether an area has room for all that stands between the title and the caption.
func (c *Chart) bodyFits(area vg.Point) bool {
	return c.isWideEnough(area) && c.bodyHeight(area.X, tightRoom) <= area.Y
}

// isWideEnough reports whether the panels can have their texts without splitting a word.
func (c *Chart) isWideEnough(area vg.Point) bool {
	if c.Table != nil && (c.Panels == nil || c.Table.width() > area.X) {
		return c.Table.width() <= area.X
	}

	f := c.frameIn(c.withoutShade(area))
	return !slices.ContainsFunc(c.Panels, func(p Panel) bool { return p.leastWidth(f) > f.X })
}

func (p *Panel) leastWidth(f frame) vg.Length {
	width := max(minPanel, widestIn(titleStyle, strings.Fields(p.Title)))
	if p.Bars != nil {
		width = max(width, f.barText/(1-leastBarShare))
	}
	if p.Heat != nil && p.Heat.Texts != nil {
		cell := max(f.cellText, widestOf(strings.Fields(strings.Join(p.Heat.Columns, " ")))) + labelGap
		width = max(width, cell*vg.Length(len(p.Heat.Columns))+gutter)
	}
	if p.X.Names != nil {
		name := widestOf(strings.Fields(strings.Join(p.X.Names, " "))) + labelGap
		width = max(width, name*vg.Length(min(len(p.X.Names), maxTicks)))
	}
	return width
}

// A room has the heights that the data of a panel get.
type room struct {
	onlyCurve, oneOfSeveralCurves vg.Length
	bar, row, heatRow             vg.Length
}

var (
	// With usualRoom, one row of curves gives a chart about the shape of a slide.
	usualRoom = room{onlyCurve: 155, oneOfSeveralCurves: 90, bar: 14, row: 22, heatRow: 26}
	// With tightRoom, each bar and cell can just have its text.
	tightRoom = room{onlyCurve: 90, oneOfSeveralCurves: 42, bar: 11.5, row: 14, heatRow: 13}
)

// fittedHeight returns the height at which a chart of a width has all its text. Both are before scaling.
func (c *Chart) fittedHeight(width vg.Length) vg.Length {
	width -= 2 * margin
	scale := largestScale(vg.Point{X: width}, c.isWideEnough)
	return 2*margin + c.textHeight(width) + vg.Length(scale*c.bodyHeight(width/scale, usualRoom))
}

// bodyHeight is that of the panels and the table.
func (c *Chart) bodyHeight(width vg.Length, r room) (height vg.Length) {
	if c.Summary != nil {
		return c.summaryHeight(width)
	}
	if c.Table != nil {
		height += c.Table.height(width, c.prose(smallStyle))
	}
	if c.Table == nil || c.Panels != nil {
		height += c.panelsHeight(width, r)
	}
	return height
}

// panelsHeight includes the legend.
func (c *Chart) panelsHeight(width vg.Length, r room) vg.Length {
	if c.hasLargePanel() { // the small panels shrink into its height
		large, _ := c.parts()
		return large.panelsHeight(vg.Length(largeShare*width), r)
	}

	curve := r.onlyCurve
	if c.rows() > 1 {
		curve = r.oneOfSeveralCurves
	}

	f := c.frameIn(c.withoutShade(vg.Point{X: width}))
	var panel vg.Length
	for _, p := range c.Panels {
		data := curve
		switch {
		case p.Bars != nil:
			data = p.Bars.height(f, r)
		case p.Heat != nil && p.Heat.Texts != nil:
			data = p.Heat.height(f, r)
		case p.Empty != "":
			data = minPanel
		}

		furtherLines := len(p.titleLines(f)) + f.yLabelLines + max(0, len(p.xLabel(f.Point))-1)
		panel = max(panel, data+vg.Length(vg.Length(furtherLines)*labelStep))
	}

	_, height := flow(c.entriesAbove(width), width)
	for row := range slices.Chunk(c.Panels, c.columns()) {
		height += panel + axesHeight
		hasLabel := slices.ContainsFunc(row, func(p Panel) bool { return p.X.fullLabel() != "" })
		if !hasLabel && c.rows() > 1 {
			height -= labelStep
		}
	}
	return height
}

// height gives each bar room for its number, and each row for its name.
func (b *Bars) height(f frame, r room) vg.Length {
	row := max(r.row, tallestName(b.Categories, f.rowWidth))
	if b.Grouped {
		row = max(row, r.bar*vg.Length(len(b.Layers)))
	}
	return row * vg.Length(max(fewestRows, len(b.Categories)))
}

// height gives each row room for its texts and its name, and the columns for the further lines of theirs.
func (h *Heat) height(f frame, r room) vg.Length {
	row := max(r.heatRow, tallestName(h.Rows, f.rowWidth))
	column := max(leastNameWidth, f.X/vg.Length(max(1, len(h.Columns)))-labelGap)
	return vg.Length(row*vg.Length(len(h.Rows))) + max(0, tallestName(h.Columns, column)-rowStep-nameGap)
}

// nameGap parts the names of two rows.
const nameGap = 2.5

func tallestName(names []string, width vg.Length) (height vg.Length) {
	for _, name := range names {
		height = max(height, vg.Length(vg.Length(len(wrapped(name, smallStyle, width)))*rowStep)+nameGap)
	}
	return height
}
