package figure

import (
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// shade is the colour scale that some heat maps of a chart share.
type shade struct {
	axis plot.Axis
	heat *Heat // the first map, which provides the label and format
}

func (c *Chart) heatMaps() (all []*Heat) {
	for i := range c.Panels {
		if h := c.Panels[i].Heat; h != nil {
			all = append(all, h)
		}
	}
	return all
}

// hasColourBar is false if the colours only repeat the texts of the cells, or stand for several figures.
func (c *Chart) hasColourBar() bool {
	maps := c.heatMaps()
	lacksTexts := slices.ContainsFunc(maps, func(h *Heat) bool { return h.Texts == nil })
	return lacksTexts && !slices.ContainsFunc(maps, func(h *Heat) bool { return h.Label != maps[0].Label })
}

// shadeOf returns the scale of one of the chart's heat maps. Without a colour bar, each Label has its own.
func (c *Chart) shadeOf(own *Heat) *shade {
	sharing := c.heatMaps()
	if !c.hasColourBar() {
		sharing = slices.DeleteFunc(sharing, func(h *Heat) bool { return h.Label != own.Label })
	}

	e := emptyExtent()
	for _, h := range sharing {
		e.addAll(h.Values)
		if h.Span != (Range{}) {
			e.add(h.Span.Low)
			e.add(h.Span.High)
		}
	}

	first := sharing[0]
	s := &shade{heat: first}
	s.axis.Scale = plot.LinearScale{}
	bound(&s.axis, Axis{Scale: first.Scale}, e)
	if !first.Scale.log() {
		s.axis.Min, s.axis.Max = min(e.min, e.max), max(e.max, e.min)
	}
	if !(s.axis.Min < s.axis.Max) {
		s.axis.Min, s.axis.Max = e.min, e.min+1
	}
	if e.empty() {
		s.axis.Min, s.axis.Max = 0, 1
	}
	return s
}

func (e *extent) addAll(rows [][]float64) {
	for _, row := range rows {
		for _, v := range row {
			e.add(v)
		}
	}
}

// The widths of the colour bar, and of its strip with the labels.
const barWidth, shadeWidth = vg.Length(14), vg.Length(82)

// withoutShade returns what the colour bar leaves of an area.
func (c *Chart) withoutShade(area vg.Point) vg.Point {
	if c.hasColourBar() {
		area.X -= shadeWidth + gutter
	}
	return area
}

// drawShade draws the scale of colours in a strip on the right.
func drawShade(canvas draw.Canvas, s *shade) draw.Canvas {
	right := draw.Crop(canvas, canvas.Size().X-shadeWidth, 0, 36, -16)
	s.drawScale(right)
	canvas.Max.X -= shadeWidth + gutter
	return canvas
}

// drawScale draws the colour bar and its labels.
func (s *shade) drawScale(c draw.Canvas) {
	const steps = 48
	style := textStyle(9, false, ink)
	scale := Axis{Label: s.heat.Label, Scale: s.heat.Scale}
	b := newBlock(scale.fullLabel(), style, c.Size().X)
	b.draw(c)
	c.Max.Y -= b.height() + 10
	each := c.Size().Y / steps
	for i := range steps {
		low := c.Min.Y + vg.Length(i)*each
		box := vg.Rectangle{Min: vg.Point{X: c.Min.X, Y: low}, Max: vg.Point{X: c.Min.X + barWidth, Y: low + each + 0.25}}
		fill(c, box, ramp(float64(i)/(steps-1), blues))
	}
	style.YAlign = draw.YCenter
	room := func(string) vg.Length { return 16 }
	ticks := ticker{Axis{Scale: s.heat.Scale, Format: s.heat.Format}, s.axis.Scale, c.Size().Y, room}
	for _, tick := range ticks.Ticks(s.axis.Min, s.axis.Max) {
		at := c.Min.Y + vg.Length(s.axis.Norm(tick.Value))*c.Size().Y
		write(c, style, vg.Point{X: c.Min.X + barWidth + 5, Y: at}, tick.Label)
	}
}
