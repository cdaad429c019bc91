package figure

import (
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// This file draws a part of a chart smaller, where it would otherwise lose its panels or its text.

// Scales are multiples of a power of two, so that products with them are equal on every processor.
const scaleStep, leastScale = 1.0 / 32, 4.0 / 32

// largestScale returns the scale, at most 1, at which an area has room for its contents. fits gets the size of that area as
// the contents would see it.
func largestScale(size vg.Point, fits func(vg.Point) bool) vg.Length {
	scale := vg.Length(1)
	for scale > leastScale && !fits(vg.Point{X: size.X / scale, Y: size.Y / scale}) {
		scale -= scaleStep
	}
	return scale
}

// shrunk returns the same area on its largestScale.
func shrunk(c draw.Canvas, fits func(vg.Point) bool) draw.Canvas {
	return scaled(c, largestScale(c.Size(), fits))
}

// scaled returns the same area, in which all is drawn smaller by a factor.
func scaled(c draw.Canvas, scale vg.Length) draw.Canvas {
	if scale == 1 {
		return c
	}

	area := vg.Rectangle{
		Min: vg.Point{X: c.Min.X / scale, Y: c.Min.Y / scale},
		Max: vg.Point{X: c.Max.X / scale, Y: c.Max.Y / scale},
	}
	return draw.Canvas{Canvas: &scaledCanvas{c.Canvas, scale}, Rectangle: area}
}

// A scaledCanvas multiplies every length itself, because the canvas of a PNG has no transformations.
type scaledCanvas struct {
	vg.Canvas
	scale vg.Length
}

func (s *scaledCanvas) length(l vg.Length) vg.Length { return vg.Length(l * s.scale) }

func (s *scaledCanvas) point(at vg.Point) vg.Point {
	return vg.Point{X: s.length(at.X), Y: s.length(at.Y)}
}

func (s *scaledCanvas) path(path vg.Path) vg.Path {
	return lists.Map(path, func(part vg.PathComp) vg.PathComp {
		part.Pos = s.point(part.Pos)
		part.Radius = s.length(part.Radius)
		return part
	})
}

func (s *scaledCanvas) SetLineWidth(width vg.Length) { s.Canvas.SetLineWidth(s.length(width)) }
func (s *scaledCanvas) Stroke(path vg.Path)          { s.Canvas.Stroke(s.path(path)) }
func (s *scaledCanvas) Fill(path vg.Path)            { s.Canvas.Fill(s.path(path)) }
func (s *scaledCanvas) Translate(by vg.Point)        { s.Canvas.Translate(s.point(by)) }

func (s *scaledCanvas) SetLineDash(pattern []vg.Length, offset vg.Length) {
	s.Canvas.SetLineDash(lists.Map(pattern, s.length), s.length(offset))
}

func (s *scaledCanvas) FillString(face font.Face, at vg.Point, text string) {
	face.Font.Size = s.length(face.Font.Size)
	s.Canvas.FillString(face, s.point(at), text)
}
