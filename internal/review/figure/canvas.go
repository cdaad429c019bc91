package figure

import (
	"bytes"
	"html"
	"image"
	"io"
	"math"
	"strings"
	"unicode"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgimg"
	"gonum.org/v1/plot/vg/vgsvg"
)

// PNGs have two pixels per point.
const dpi = 144

// arialWidths scales a wider fallback font down to the widths of Arial, in the viewers that can.
const arialWidths = "font-size-adjust:ch-width .556;text-rendering:geometricPrecision"

// writeSVG adds metric-compatible fallback fonts, and the title as the accessible name.
func writeSVG(w io.Writer, c *Chart, width, height vg.Length) error {
	canvas := &svgCanvas{Canvas: vgsvg.New(width, height)}
	c.drawOn(canvas)
	var b bytes.Buffer
	if _, err := canvas.WriteTo(&b); err != nil {
		return err
	}
	svg := strings.ReplaceAll(canvas.withAnchors(b.String()), "font-family:Liberation Sans;font-variant:normal;", "font-family:Liberation Sans,Arial,Helvetica,sans-serif;")
	head, rest, _ := strings.Cut(svg, "xlink\">\n")
	rest = strings.Replace(rest, `">`, `" style="`+arialWidths+`">`, 1) // on the outermost group
	_, err := io.WriteString(w, head+"xlink\" role=\"img\">\n<title>"+html.EscapeString(printable(strings.TrimSpace(c.Title+" "+c.Subtitle)))+"</title>\n"+rest)
	return err
}

// dpiFor scales lines and text with the chart's width. It returns dpi at the default width.
func dpiFor(width vg.Length) vg.Length {
	return vg.Length(math.Floor(max(0.7, min(2, float64(width)/float64(usualWidth*vg.Inch))) * dpi))
}

// drawOn draws the chart on a scale that suits its width.
func (c *Chart) drawOn(canvas vg.CanvasSizer) {
	if c.numbered != nil {
		canvas = numberingCanvas{canvas, c.numbered}
	}
	s := &roundingCanvas{canvas}
	width, height := canvas.Size()
	scale := dpiFor(width) / dpi
	if scale != 1 {
		s.Scale(float64(scale), float64(scale))
	}
	c.draw(draw.NewCanvas(s, width/scale, height/scale))
}

// printable replaces control characters and invalid UTF-8, which XML cannot represent.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case unicode.IsControl(r) || r == 0xFFFE || r == 0xFFFF:
			return unicode.ReplacementChar
		}
		return r
	}, text)
}

func writePNG(w io.Writer, c *Chart) error {
	width, height := c.size()
	dots := dpiFor(width)
	canvas := vgimg.NewWith(vgimg.UseWH(width*dpi/dots, height*dpi/dots), vgimg.UseDPI(int(dots)))
	c.draw(draw.New(&roundingCanvas{numberingCanvas{newRaster(canvas), c.numbered}})) // scaled through the resolution
	_, err := vgimg.PngCanvas{Canvas: canvas}.WriteTo(w)
	return err
}

// roundingCanvas rounds coordinates to 1/32 point, hiding last-bit differences between processors.
type roundingCanvas struct{ vg.CanvasSizer }

// The rounding threshold is offset, because coordinates are often simple fractions of a point.
const (
	stepsPerPoint = 32
	turn          = 0.5 + 1.0/1021
)

func rounded(v vg.Length) vg.Length { return roundedTo(v, stepsPerPoint) }

func roundedTo(v, steps vg.Length) vg.Length {
	return vg.Length(math.Floor(float64(v*steps)+turn)) / steps
}

func roundedPoint(at vg.Point) vg.Point { return vg.Point{X: rounded(at.X), Y: rounded(at.Y)} }

// roundedPath also drops collinear vertices of axis-aligned segments.
func roundedPath(path vg.Path) vg.Path {
	out := make(vg.Path, 0, len(path))
	for _, part := range path {
		part.Pos, part.Radius = roundedPoint(part.Pos), rounded(part.Radius)
		n := len(out)
		if part.Type == vg.LineComp && n > 0 && part.Pos == out[n-1].Pos {
			continue
		}
		if part.Type == vg.LineComp && n > 1 && out[n-1].Type == vg.LineComp && straight(out[n-2].Pos, out[n-1].Pos, part.Pos) {
			out = out[:n-1]
		}
		out = append(out, part)
	}
	return out
}

// straight reports whether b lies between a and c on a line along an axis.
func straight(a, b, c vg.Point) bool {
	between := func(a, b, c vg.Length) bool { return a <= b && b <= c || a >= b && b >= c }
	return a.X == b.X && b.X == c.X && between(a.Y, b.Y, c.Y) || a.Y == b.Y && b.Y == c.Y && between(a.X, b.X, c.X)
}

func (s *roundingCanvas) Stroke(path vg.Path) { s.CanvasSizer.Stroke(roundedPath(path)) }
func (s *roundingCanvas) Fill(path vg.Path)   { s.CanvasSizer.Fill(roundedPath(path)) }

func (s *roundingCanvas) Translate(by vg.Point) { s.CanvasSizer.Translate(roundedPoint(by)) }

func (s *roundingCanvas) FillString(face font.Face, at vg.Point, text string) {
	s.CanvasSizer.FillString(face, roundedPoint(at), printable(text))
}

func (s *roundingCanvas) DrawImage(vg.Rectangle, image.Image) {
	panic("figure: pictures in pictures would depend on the library's encoder")
}
