package figure

import (
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgsvg"
)

// An SVG only names its font, and a viewer that lacks Liberation Sans and Arial usually takes the wider DejaVu Sans. Not every
// viewer can scale that down. So the layout leaves room for it, and each text grows away from the point to which it is aligned.

// The width of a text in DejaVu Sans over that in Liberation Sans.
const fallbackWidth, boldFallbackWidth = 1.17, 1.24

// roomyText is the handler of all text.
type roomyText struct {
	text.Handler
	isExact bool // it leaves no room for the fallback font
}

var textHandler = roomyText{Handler: plot.DefaultTextHandler}

// withEmbeddedFont returns the chart as a PNG or a PDF draws it. Those have no fallback font, so their prose fills its lines.
func (c *Chart) withEmbeddedFont() *Chart {
	own := *c
	own.embedsFont = true
	return &own
}

// prose returns a style for the paragraphs of the chart.
func (c *Chart) prose(style text.Style) text.Style {
	style.Handler = roomyText{plot.DefaultTextHandler, c.embedsFont}
	return style
}

// Box measures a line in the fallback font. Rounded widths add up exactly, so a text fits the room that was measured for it.
func (h roomyText) Box(line string, f font.Font) (width, height, depth vg.Length) {
	width, height, depth = h.Handler.Box(line, f)
	if h.isExact {
		return rounded(width), height, depth
	}
	if f.Weight != 0 {
		return rounded(width * boldFallbackWidth), height, depth
	}
	return rounded(width * fallbackWidth), height, depth
}

// Draw tells an SVG the alignment, which the library does not pass on to a canvas.
func (h roomyText) Draw(c vg.Canvas, words string, style text.Style, at vg.Point) {
	if svg := svgUnder(c); svg != nil {
		svg.align = style.XAlign
	}
	h.Handler.Draw(c, words, style, at)
}

// svgUnder returns nil for a canvas of another format.
func svgUnder(c vg.Canvas) *svgCanvas {
	switch c := c.(type) {
	case *svgCanvas:
		return c
	case *roundingCanvas:
		return svgUnder(c.CanvasSizer)
	case *scaledCanvas:
		return svgUnder(c.Canvas)
	case *draw.Canvas:
		return svgUnder(c.Canvas)
	case draw.Canvas:
		return svgUnder(c.Canvas)
	}
	return nil
}

// svgCanvas positions each text by its anchor.
type svgCanvas struct {
	*vgsvg.Canvas
	align   text.XAlignment   // of the next text
	aligned []text.XAlignment // of each text so far
}

func (c *svgCanvas) FillString(face font.Face, at vg.Point, line string) {
	at.X = rounded(at.X - vg.Length(vg.Length(c.align)*face.Width(line)))
	c.aligned = append(c.aligned, c.align)
	c.Canvas.FillString(face, at, line)
}

var anchors = map[text.XAlignment]string{text.XCenter: `text-anchor="middle" `, text.XRight: `text-anchor="end" `}

// withAnchors completes what the canvas has written.
func (c *svgCanvas) withAnchors(svg string) string {
	parts := strings.SplitAfter(svg, "<text ")
	for i, align := range c.aligned {
		parts[i] += anchors[align]
	}
	return strings.Join(parts, "")
}
