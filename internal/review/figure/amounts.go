package figure

import (
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// amount maps values that cannot be drawn to 0.
func amount(v float64) float64 {
	if !isFinite(v) {
		return 0
	}
	return max(0, v)
}

// tops returns the cumulative sums of the layers.
func tops(layers []Layer, n int) [][]float64 {
	out := make([][]float64, len(layers))
	for k := range layers {
		out[k] = make([]float64, n)
		for i := range n {
			out[k][i] = amount(layers[k].Values[i])
			if k > 0 {
				out[k][i] += out[k-1][i]
			}
		}
	}
	return out
}

func (s *Stack) extents(x, y *extent) {
	for _, e := range s.Edges {
		x.add(e)
	}
	y.add(0)
	if len(s.Layers) > 0 && len(s.Edges) > 1 {
		for _, v := range tops(s.Layers, len(s.Edges)-1)[len(s.Layers)-1] {
			y.add(v)
		}
	}
}

// shows reports whether a layer is somewhere thick enough to be seen. A reader would else search the chart for its colour.
func (s *Stack) shows(layer int) bool {
	const leastShare = 0.005
	intervals := len(s.Edges) - 1
	if intervals < 1 {
		return false
	}
	highest := slices.Max(tops(s.Layers, intervals)[len(s.Layers)-1])
	return slices.ContainsFunc(s.Layers[layer].Values, func(v float64) bool { return amount(v) > leastShare*highest })
}

// stackMark fills each layer down to the axis, top layer first, so that no gaps show between them.
type stackMark struct{ *Stack }

// Plot implements plot.Plotter.
func (m stackMark) Plot(c draw.Canvas, p *plot.Plot) {
	n := len(m.Edges) - 1
	if n < 1 {
		return
	}
	sums := tops(m.Layers, n)
	for k := len(m.Layers) - 1; k >= 0; k-- {
		for from := 0; from < n; from++ {
			to := from
			for to < n && amount(m.Layers[k].Values[to]) > 0 {
				to++
			}
			if to > from {
				m.span(c, p, k, sums[k], from, to)
				from = to
			}
		}
	}
}

// span draws a layer over the intervals [from, to), with a line on top unless it is the
// highest layer.
func (m stackMark) span(c draw.Canvas, p *plot.Plot, k int, sums []float64, from, to int) {
	x, y := p.Transforms(&c)
	var top []vg.Point
	for i := from; i < to; i++ {
		top = append(top, vg.Point{X: x(m.Edges[i]), Y: y(sums[i])}, vg.Point{X: x(m.Edges[i+1]), Y: y(sums[i])})
	}
	area := append([]vg.Point{{X: top[0].X, Y: y(0)}}, top...)
	area = append(area, vg.Point{X: top[len(top)-1].X, Y: y(0)})
	c.FillPolygon(m.Layers[k].Color.rgba(), c.ClipPolygonXY(area))
	if k < len(m.Layers)-1 {
		c.StrokeLines(draw.LineStyle{Color: paper, Width: m.hairline()}, c.ClipLinesXY(top)...)
	}
}

// hairline is the width of the line between two layers, thinner where there are many corners.
func (s *Stack) hairline() vg.Length {
	if len(s.Edges) > 100 {
		return 0.25
	}
	return 0.5
}

// The share of a category's unit interval that its bars fill.
const barRoom = 0.74

// fewestRows keeps a single bar from filling the panel.
const fewestRows = 3

// span returns the extent of bar k of category i on both axes.
func (b *Bars) span(i, k int, sums [][]float64) (at0, at1, from, to float64) {
	middle := float64(len(b.Categories) - 1 - i)
	at0, at1 = middle-barRoom/2, middle+barRoom/2
	if b.Grouped {
		each := barRoom / float64(len(b.Layers))
		nth := float64(len(b.Layers) - 1 - k)
		at0 = middle - barRoom/2 + float64(nth*each)
		return at0, at0 + each, 0, amount(b.Layers[k].Values[i])
	}
	if k > 0 {
		from = sums[k-1][i]
	}
	return at0, at1, from, sums[k][i]
}

func (b *Bars) extents(along, values *extent) {
	n := float64(len(b.Categories))
	more := max(0, fewestRows-n) / 2
	along.add(-0.5 - more)
	along.add(n - 0.5 + more)
	values.add(0)
	sums := tops(b.Layers, len(b.Categories))
	for i := range b.Categories {
		for k := range b.Layers {
			_, _, _, to := b.span(i, k, sums)
			if ranges := b.Layers[k].Ranges; ranges != nil {
				to = max(to, ranges[i].High)
			}
			if b.Grouped && b.Layers[k].Texts != nil {
				to *= 1.1 // room for the text
			}
			values.add(to)
		}
	}
	if b.Sum != nil {
		b.sumAlone().extents(along, values)
	}
}

func (b *Bars) withSum() []Layer {
	if b.Sum == nil {
		return b.Layers
	}
	return append(slices.Clip(b.Layers), *b.Sum)
}

// sumAlone returns the Sum as grouped bars, which have their texts and ranges at their ends.
func (b *Bars) sumAlone() *Bars {
	return &Bars{Categories: b.Categories, Layers: []Layer{*b.Sum}, Grouped: true}
}

type barsMark struct {
	*Bars
	isUnfilled bool // the stack has drawn the bars already
}

// Plot draws the bars.
func (m barsMark) Plot(c draw.Canvas, p *plot.Plot) {
	x, y := p.Transforms(&c)
	sums := tops(m.Layers, len(m.Categories))
	for i := range m.Categories {
		for k := range m.Layers {
			at0, at1, from, to := m.span(i, k, sums)
			from = max(from, p.X.Min) // the axis of a factor begins at 1
			to = max(to, from)
			box := vg.Rectangle{Min: vg.Point{X: x(from), Y: y(at0)}, Max: vg.Point{X: x(to), Y: y(at1)}}
			m.bar(c, box, i, k, x)
		}
	}
	if m.Sum != nil {
		barsMark{Bars: m.sumAlone(), isUnfilled: true}.Plot(c, p)
	}
}

// bar draws one bar and its text: inside if it is part of a stack, else beyond its end.
func (m barsMark) bar(c draw.Canvas, box vg.Rectangle, i, k int, x func(float64) vg.Length) {
	layer := &m.Layers[k]
	layerColor := layer.Color
	if layer.Colors != nil {
		layerColor = layer.Colors[i]
	}
	if amount(layer.Values[i]) > 0 && !m.isUnfilled {
		fill(c, box, layerColor.rgba())
		c.StrokeLines(draw.LineStyle{Color: paper, Width: vg.Points(0.5)}, outline(box))
	}

	label := ""
	if layer.Texts != nil {
		label = layer.Texts[i]
	}
	style, at := smallStyle, vg.Point{X: box.Max.X + barTextGap, Y: (box.Min.Y + box.Max.Y) / 2}
	style.YAlign = draw.YCenter
	room := vg.Point{X: math.MaxInt32, Y: box.Size().Y + 2}
	if !m.Grouped {
		style.Color, style.XAlign = textColour(layerColor.rgba()), draw.XCenter
		at.X, room = (box.Min.X+box.Max.X)/2, box.Size()
	}
	hasRoom := style.Width(label)+barTextGap <= room.X && 9 <= room.Y
	if !hasRoom {
		label = ""
	}

	if m.Grouped && layer.Ranges != nil && layer.Ranges[i].Low < layer.Ranges[i].High {
		at.X = drawRange(c, box, x(layer.Ranges[i].Low), x(layer.Ranges[i].High), style.Width(label))
	}
	if label != "" {
		write(c, style, at, label)
	}
}

// barTextGap parts the text of a bar from the bar and its range.
const barTextGap vg.Length = 3

var rangeStyle = draw.LineStyle{Color: ink, Width: vg.Points(0.8)}

// drawRange draws a line across the end of a bar, and returns where the bar's text begins. A long line leaves a gap for that
// text at the end of the bar, since a figure at the end of the line would read as the top of the range.
func drawRange(c draw.Canvas, bar vg.Rectangle, low, high, textWidth vg.Length) vg.Length {
	low, high = max(low, bar.Min.X), max(high, bar.Max.X)
	middle := (bar.Min.Y + bar.Max.Y) / 2
	stroke := func(from, to vg.Length) {
		c.StrokeLine2(rangeStyle, from, middle, to, middle)
	}

	const shortestRest = 15 // a shorter line behind the text would look like a dash
	afterText := bar.Max.X + textWidth + 2*barTextGap
	isLong := textWidth > 0 && high > afterText+shortestRest
	if !isLong {
		stroke(low, high)
		return high + barTextGap
	}

	stroke(low, bar.Max.X)
	stroke(afterText, high)
	return bar.Max.X + barTextGap
}

func fill(c draw.Canvas, box vg.Rectangle, with color.Color) {
	c.SetColor(with)
	c.Fill(box.Path())
}

func outline(box vg.Rectangle) []vg.Point {
	return []vg.Point{box.Min, {X: box.Max.X, Y: box.Min.Y}, box.Max, {X: box.Min.X, Y: box.Max.Y}, box.Min}
}
