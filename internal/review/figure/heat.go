package figure

import (
	"image/color"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

type heatMark struct {
	*Heat
	shade *shade
	frame frame
}

func (h *Heat) extents(x, y *extent) {
	x.add(-0.5)
	x.add(float64(len(h.Columns)) - 0.5)
	y.add(-0.5)
	y.add(float64(len(h.Rows)) - 0.5)
}

// Plot draws the cells, and their labels if all fit.
func (m heatMark) Plot(c draw.Canvas, p *plot.Plot) {
	if len(m.Rows) == 0 || len(m.Columns) == 0 {
		return
	}
	x, y := p.Transforms(&c)
	boxOf := func(row, column int) vg.Rectangle {
		low := float64(len(m.Rows)-1-row) - 0.5
		return vg.Rectangle{Min: vg.Point{X: x(float64(column) - 0.5), Y: y(low)}, Max: vg.Point{X: x(float64(column) + 0.5), Y: y(low + 1)}}
	}

	style, hasRoom := m.styleIn(boxOf(0, 0).Size())
	for i := range m.Rows {
		for k := range m.Columns {
			words := ""
			if hasRoom {
				words = m.Texts[i][k]
			}
			m.drawCell(c, boxOf(i, k), m.Values[i][k], style, words)
		}
	}

	for i, group := range m.Groups {
		if top := boxOf(i, 0).Max.Y; i > 0 && group != "" {
			c.StrokeLine2(draw.LineStyle{Color: paper, Width: groupGap}, c.Min.X, top, c.Max.X, top)
		}
	}
	for nth, o := range m.Outlines {
		for _, cell := range o.Cells {
			isOutlined := func(earlier Outline) bool { return slices.Contains(earlier.Cells, cell) }
			o.draw(c, boxOf(cell.Row, cell.Column), slices.ContainsFunc(m.Outlines[:nth], isOutlined))
		}
	}
}

// groupGap parts two groups of rows.
const groupGap = 2.5

// styleIn returns that of the texts in cells of a size, and whether the widest fits. They grow with the cells.
func (m heatMark) styleIn(cell vg.Point) (style draw.TextStyle, hasRoom bool) {
	const leastHeight, largestSize, shareOfWidth, shareOfHeight = 11, 14, 0.75, 0.5

	style = smallStyle
	style.XAlign, style.YAlign = draw.XCenter, draw.YCenter
	if m.frame.cellText > 0 {
		size := min(largestSize, smallSize*shareOfWidth*cell.X/m.frame.cellText, shareOfHeight*cell.Y)
		style.Font.Size = max(smallSize, roundedTo(size, 1))
	}
	return style, m.Texts != nil && widestOf(slices.Concat(m.Texts...))+4 <= cell.X && cell.Y >= leastHeight
}

func (m heatMark) drawCell(c draw.Canvas, box vg.Rectangle, v float64, style draw.TextStyle, words string) {
	var colour color.RGBA
	border := draw.LineStyle{Color: paper, Width: vg.Points(0.8)}
	switch {
	case math.IsInf(v, 1):
		colour = offScale
	case isFinite(v):
		colour = ramp(m.shade.axis.Norm(v), blues)
	default:
		colour, border.Color = paper, faint
	}

	fill(c, box, colour)
	c.StrokeLines(border, outline(box))
	if colour == paper && words == "" {
		c.StrokeLines(border, []vg.Point{box.Min, box.Max}, []vg.Point{{X: box.Min.X, Y: box.Max.Y}, {X: box.Max.X, Y: box.Min.Y}})
	}

	style.Color = textColour(colour)
	write(c, style, vg.Point{X: (box.Min.X + box.Max.X) / 2, Y: (box.Min.Y + box.Max.Y) / 2}, words)
}

func (o *Outline) style() draw.LineStyle {
	style := draw.LineStyle{Color: o.Color.rgba(), Width: 1.6}
	if o.Dashed {
		style.Dashes = []vg.Length{3, 2}
	}
	return style
}

// draw puts the line on a white one, so that it shows on a dark cell too. A second outline of a cell lies within the first.
func (o *Outline) draw(c draw.Canvas, box vg.Rectangle, isSecond bool) {
	style := o.style()
	inset := vg.Point{X: style.Width / 2, Y: style.Width / 2}
	if isSecond {
		inset = inset.Scale(3)
	}

	box = vg.Rectangle{Min: box.Min.Add(inset), Max: box.Max.Sub(inset)}
	for _, line := range []draw.LineStyle{{Color: paper, Width: style.Width}, style} {
		c.SetLineStyle(line)
		c.Stroke(box.Path())
	}
}

// rowLabelWidth is that at which the label of the rows wraps beside them.
const rowLabelWidth = 64

// stripWidth is that of the strip on the left of a chart in which its heat maps name their groups of rows, or else their axis.
func (c *Chart) stripWidth() (width vg.Length) {
	for i, p := range c.Panels {
		if p.Heat != nil {
			width = max(width, widestIn(boldStyle, p.Heat.Groups))
		}
		if label := c.labelInStrip(i); label != nil {
			width = max(width, widestIn(labelStyle, label)+labelGap)
		}
	}
	return width
}

// labelInStrip returns the lines of the label that stands beside the rows of a heat map, or nil if it stands above them. Up there
// it would read as a part of the panel's title.
func (c *Chart) labelInStrip(panel int) []string {
	const leastInches = 6 // a narrower chart needs all its width for the cells

	p := &c.Panels[panel]
	isWide := c.Width == 0 || c.Width >= leastInches
	hasFreeStrip := p.Heat != nil && p.Heat.Groups == nil && panel%c.columns() == 0
	if !isWide || !hasFreeStrip {
		return nil
	}

	label := p.Y.fullLabel()
	lines := wrapped(label, labelStyle, rowLabelWidth)
	splitsWord := widestIn(labelStyle, strings.Fields(label)) > rowLabelWidth
	if splitsWord || len(lines) > len(p.Heat.Rows) {
		return nil
	}
	return lines
}

// drawGroups writes the name of each group beside its first row, in the strip that begins at left. data is the area of the cells.
func (h *Heat) drawGroups(data draw.Canvas, left vg.Length) {
	style := boldStyle
	style.YAlign = draw.YCenter
	for i, group := range h.Groups {
		middle := (float64(len(h.Rows)-i) - 0.5) / float64(len(h.Rows))
		write(data, style, vg.Point{X: left, Y: data.Y(middle)}, group)
	}
}

// drawRowLabel centres some lines beside the cells, in the strip that begins at left.
func drawRowLabel(data draw.Canvas, left vg.Length, lines []string) {
	style := labelStyle
	style.YAlign = draw.YCenter
	for i, line := range lines {
		linesAbove := vg.Length(len(lines)-1)/2 - vg.Length(i)
		write(data, style, vg.Point{X: left, Y: data.Center().Y + vg.Length(linesAbove*labelStep)}, line)
	}
}
