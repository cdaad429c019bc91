package figure

import (
	"slices"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// entry is one item of the legend.
type entry struct {
	name   string
	line   *draw.LineStyle // nil: an area
	marked bool
	joined bool // the points are joined
	area   Color

	outline *Outline // of some cells of a heat map
}

// entries lists the distinct names: lines in order, and stack layers from the top.
func (c *Chart) entries() []entry {
	var out []entry
	seen := map[string]bool{}
	add := func(e entry) {
		if e.name != "" && !seen[e.name] {
			seen[e.name] = true
			out = append(out, e)
		}
	}
	for i := range c.Panels {
		p := &c.Panels[i]
		if p.Stack != nil {
			for k := len(p.Stack.Layers) - 1; k >= 0; k-- {
				if p.Stack.shows(k) {
					add(entry{name: p.Stack.Layers[k].Name, area: p.Stack.Layers[k].Color})
				}
			}
		}
		if p.Bars != nil {
			for _, l := range p.Bars.Layers {
				add(entry{name: l.Name, area: l.Color})
			}
		}
		if p.Heat != nil {
			if p.Heat.Label != p.Title && !c.hasColourBar() {
				add(entry{name: p.Heat.Label, area: Color{blues[2].R, blues[2].G, blues[2].B}})
			}
			for k, o := range p.Heat.Outlines {
				add(entry{name: o.Name, outline: &p.Heat.Outlines[k]})
			}
		}
		for _, m := range p.lineMarks() {
			add(entry{name: m.Name, line: &m.style, marked: len(m.Marks) > 0, joined: len(m.Points) > 1 || len(m.Marks) == 0})
		}
	}
	return append(out, c.rangeEntries()...)
}

// rangeEntries has one entry if the chart names its ranges and draws some, and otherwise none.
func (c *Chart) rangeEntries() []entry {
	if c.RangeName == "" {
		return nil
	}
	isWide := func(r Range) bool { return r.Low < r.High }
	for _, p := range c.Panels {
		for _, l := range p.Lines {
			if slices.ContainsFunc(l.Band, isWide) {
				return []entry{{name: c.RangeName, area: bandSample}}
			}
		}
		if p.Bars == nil {
			continue
		}
		for _, l := range p.Bars.withSum() {
			if slices.ContainsFunc(l.Ranges, isWide) {
				return []entry{{name: c.RangeName, line: &rangeStyle, joined: true}}
			}
		}
	}
	return nil
}

// bandSample stands for the bands of all colours.
var bandSample = Color{R: 215, G: 215, B: 215}

// entriesAbove returns the legend, without the lines and bars that have their names beside them.
func (c *Chart) entriesAbove(width vg.Length) []entry {
	if c.lineNamesWidth(width) > 0 || c.namesLinesWithin(width) {
		return c.rangeEntries()
	}

	entries := c.entries()
	if group := c.namedGroup(width); group != nil {
		for _, l := range c.Panels[group.panel].Bars.Layers {
			entries = slices.DeleteFunc(entries, func(e entry) bool { return e.name == l.Name })
		}
	}
	return entries
}

const (
	swatch    = vg.Length(24) // the width of a sample of a line
	entryStep = vg.Length(14) // the height of an entry
	labelGap  = vg.Length(5)
)

var entryStyle = textStyle(9.5, false, ink)

// drawLegend draws the legend and the colour bar, and returns the remaining canvas.
func (c *Chart) drawLegend(canvas draw.Canvas) draw.Canvas {
	canvas = drawAbove(canvas, c.entriesAbove(canvas.Size().X))
	if c.hasColourBar() {
		return drawShade(canvas, c.shadeOf(c.heatMaps()[0]))
	}
	return canvas
}

// flow sets entries side by side like words. It returns the offset of each from the upper left corner, and the height of all.
func flow(entries []entry, width vg.Length) (offsets []vg.Point, height vg.Length) {
	if len(entries) == 0 {
		return nil, 0
	}
	var next vg.Point
	for _, e := range entries {
		own := swatch + labelGap + entryStyle.Width(e.name)
		if next.X+own > width {
			next = vg.Point{Y: height}
		}
		offsets = append(offsets, next)
		next.X += own + labelGap
		height = next.Y + vg.Length(len(e.lines(width)))*entryStep
	}
	return offsets, height + labelGap
}

func (e *entry) lines(width vg.Length) []string {
	return wrapped(e.name, entryStyle, width-swatch-labelGap)
}

// drawAbove leaves the panels the whole width.
func drawAbove(c draw.Canvas, entries []entry) draw.Canvas {
	width := c.Size().X
	offsets, height := flow(entries, width)
	for i, e := range entries {
		y := c.Max.Y - offsets[i].Y - entryStep/2
		for _, line := range e.lines(width) {
			e.name = line
			e.draw(c, c.Min.X+offsets[i].X, y)
			e = entry{line: &draw.LineStyle{}} // further lines have no sample
			y -= entryStep
		}
	}
	c.Max.Y -= height
	return c
}

// draw draws an entry whose middle is at y.
func (e *entry) draw(c draw.Canvas, x, y vg.Length) {
	box := vg.Rectangle{Min: vg.Point{X: x + 8, Y: y - 4.5}, Max: vg.Point{X: x + swatch, Y: y + 4.5}}
	switch {
	case e.outline != nil:
		e.outline.draw(c, box, false)
	case e.line == nil:
		fill(c, box, e.area.rgba())
	case e.joined:
		c.StrokeLine2(*e.line, x, y, x+swatch, y)
	}
	if e.marked {
		c.DrawGlyph(draw.GlyphStyle{Color: e.line.Color, Radius: vg.Points(2.8), Shape: ring{}}, vg.Point{X: x + swatch/2, Y: y})
	}
	style := entryStyle
	style.YAlign = draw.YCenter
	write(c, style, vg.Point{X: x + swatch + labelGap, Y: y}, e.name)
}
