package figure

import (
	"slices"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Spans draw a range for each row of a table on one scale, which begins at 0. The cells have their figures.
type Spans struct {
	Of []*Range // finite; nil for a row without one

	// Line is a value that the ranges are set against, or 0. Its name stands among the headings.
	Line     float64
	LineName string
}

// width is the least that they need. It accepts nil.
func (s *Spans) width() vg.Length {
	if s == nil {
		return 0
	}
	return 130
}

// draw takes the height of each row's middle. It accepts nil.
func (s *Spans) draw(c draw.Canvas, middles []vg.Length, bold []int) {
	const halfThickness = 3.5
	if s == nil {
		return
	}
	most := s.Line
	for _, r := range s.Of {
		if r != nil {
			most = max(most, r.High)
		}
	}
	if most == 0 {
		return
	}
	x := func(v float64) vg.Length {
		return c.Min.X + halfThickness + vg.Length(vg.Length(v/most)*(c.Size().X-2*halfThickness))
	}

	for i, r := range s.Of {
		c.StrokeLine2(draw.LineStyle{Color: tileColor, Width: 1}, c.Min.X, middles[i], c.Max.X, middles[i])
		if r == nil {
			continue
		}
		shade := rgb(160, 160, 160)
		if slices.Contains(bold, i) {
			shade = palette[0]
		}
		low := vg.Point{X: x(r.Low) - halfThickness/2, Y: middles[i] - halfThickness}
		high := vg.Point{X: x(r.High) + halfThickness/2, Y: middles[i] + halfThickness}

		// A pale bar leads up to the range, which may be too thin to catch the eye.
		fill(c, vg.Rectangle{Min: vg.Point{X: c.Min.X, Y: low.Y}, Max: high}, rgb(226, 229, 232))
		fill(c, vg.Rectangle{Min: low, Max: high}, shade)
	}

	if s.Line > 0 {
		at, top := x(s.Line), middles[0]+tableRowStep/2
		c.StrokeLine2(draw.LineStyle{Color: ink, Width: 0.7, Dashes: []vg.Length{3, 2}}, at, top, at, middles[len(middles)-1]-tableRowStep/2)

		half := smallStyle.Width(s.LineName) / 2
		style := smallStyle
		style.XAlign, style.YAlign = draw.XCenter, draw.YBottom
		write(c, style, vg.Point{X: min(max(at, c.Min.X+half), c.Max.X-half), Y: top + 2}, s.LineName)
	}
}
