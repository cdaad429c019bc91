package figure

import (
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

type lineMark struct {
	*Line
	style draw.LineStyle
}

func (l *Line) extents(x, y *extent) {
	for i, at := range l.Points {
		x.add(at.X)
		y.add(at.Y)
		if l.Band != nil {
			y.add(l.Band[i].Low)
			y.add(l.Band[i].High)
		}
	}
	for _, at := range l.Marks {
		x.add(at.X)
		y.add(at.Y)
	}
}

// bandMarks draws all bands together, so that none covers a line.
type bandMarks struct{ lines []lineMark }

// Plot draws the bands, more transparent as their number grows.
func (m bandMarks) Plot(c draw.Canvas, p *plot.Plot) {
	x, y := p.Transforms(&c)
	alpha := uint8(48)
	if len(m.lines) > 3 {
		alpha = 28
	}
	for i := range m.lines {
		if l := &m.lines[i]; l.Band != nil {
			for _, run := range segments(l.Points) {
				l.drawBand(c, x, y, run, alpha)
			}
		}
	}
}

// Plot draws the line and its marks.
func (m *lineMark) Plot(c draw.Canvas, p *plot.Plot) {
	x, y := p.Transforms(&c)
	for _, run := range segments(m.Points) {
		path := thin(m.path(x, y, run))
		if len(path) == 1 && c.Contains(path[0]) {
			c.DrawGlyph(draw.GlyphStyle{Color: m.style.Color, Radius: vg.Points(2), Shape: draw.CircleGlyph{}}, path[0])
		}
		c.StrokeLines(m.style, c.ClipLinesXY(path)...)
	}
	for _, at := range m.Marks {
		if isFinite(at.X) && isFinite(at.Y) {
			c.DrawGlyph(draw.GlyphStyle{Color: m.style.Color, Radius: vg.Points(2.8), Shape: ring{}}, vg.Point{X: x(at.X), Y: y(at.Y)})
		}
	}
}

// path is the points [from, to) of a line on the canvas.
func (m *lineMark) path(x, y func(float64) vg.Length, run [2]int) []vg.Point {
	var path []vg.Point
	for _, at := range m.Points[run[0]:run[1]] {
		next := vg.Point{X: x(at.X), Y: y(at.Y)}
		if m.Steps && len(path) > 0 {
			path = append(path, vg.Point{X: next.X, Y: path[len(path)-1].Y})
		}
		path = append(path, next)
	}
	return path
}

func (m *lineMark) drawBand(c draw.Canvas, x, y func(float64) vg.Length, run [2]int, alpha uint8) {
	var high, low []vg.Point
	for i := run[0]; i < run[1]; i++ {
		at := x(m.Points[i].X)
		high = append(high, vg.Point{X: at, Y: edge(c, y, m.Band[i].High)})
		low = append(low, vg.Point{X: at, Y: edge(c, y, m.Band[i].Low)})
	}
	slices.Reverse(low)
	solid := m.style.Color.(color.RGBA)
	c.FillPolygon(color.NRGBA{R: solid.R, G: solid.G, B: solid.B, A: alpha}, c.ClipPolygonXY(append(high, low...)))
}

// edge is an end of a range, which may be infinite.
func edge(c draw.Canvas, y func(float64) vg.Length, v float64) vg.Length {
	switch {
	case math.IsInf(v, 1):
		return c.Max.Y
	case math.IsInf(v, -1):
		return c.Min.Y
	}
	return y(v)
}

// segments returns the index ranges of consecutive finite points.
func segments(points []Point) (out [][2]int) {
	open := false
	for i, at := range points {
		if !isFinite(at.X) || !isFinite(at.Y) {
			open = false
			continue
		}
		if !open {
			out, open = append(out, [2]int{i, i}), true
		}
		out[len(out)-1][1] = i + 1
	}
	return out
}

// thin keeps the first, highest, lowest and last point per narrow column, which bounds file size.
func thin(path []vg.Point) []vg.Point {
	const enough, column = 1000, vg.Length(0.4)
	if len(path) <= enough {
		return path
	}
	var out []vg.Point
	for from := 0; from < len(path); {
		to := from
		cell := int(path[from].X / column)
		for to < len(path) && int(path[to].X/column) == cell {
			to++
		}
		out = append(out, ends(path[from:to])...)
		from = to
	}
	return out
}

// ends are the first, lowest, highest and last of some points.
func ends(path []vg.Point) []vg.Point {
	if len(path) <= 4 {
		return path
	}
	low, high := 0, 0
	for i := range path {
		if path[i].Y < path[low].Y {
			low = i
		}
		if path[i].Y > path[high].Y {
			high = i
		}
	}
	return []vg.Point{path[0], path[min(low, high)], path[max(low, high)], path[len(path)-1]}
}

// ring is a circle filled with the background, so that rings on a line stay distinct.
type ring struct{}

// DrawGlyph implements draw.GlyphDrawer.
func (ring) DrawGlyph(c *draw.Canvas, style draw.GlyphStyle, at vg.Point) {
	var p vg.Path
	p.Move(vg.Point{X: at.X + style.Radius, Y: at.Y})
	p.Arc(at, style.Radius, 0, 2*math.Pi)
	p.Close()
	c.SetColor(paper)
	c.Fill(p)
	c.SetLineStyle(draw.LineStyle{Color: style.Color, Width: vg.Points(1.4)})
	c.Stroke(p)
}
