package figure

import (
	"slices"
	"unicode"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/recorder"
)

// IllegibleLetters returns the letters of a chart that a PNG or a PDF cannot show, each once and in the order of drawing. The
// font lacks them, or their script runs from right to left. An SVG leaves all text to its viewer. The result is nil for a chart
// that Write refuses.
func (c *Chart) IllegibleLetters() []rune {
	if c.check() != nil {
		return nil
	}
	canvas := &letterCanvas{}
	canvas.width, canvas.height = c.size()
	c.drawOn(canvas)
	return canvas.illegible
}

// A letterCanvas only inspects the texts that are drawn on it.
type letterCanvas struct {
	recorder.Canvas
	width, height vg.Length
	illegible     []rune
}

func (c *letterCanvas) Size() (width, height vg.Length) { return c.width, c.height }
func (c *letterCanvas) Stroke(vg.Path)                  {}
func (c *letterCanvas) Fill(vg.Path)                    {}

func (c *letterCanvas) FillString(face font.Face, _ vg.Point, text string) {
	for _, letter := range text {
		glyph, err := face.Face.GlyphIndex(nil, letter)
		isIllegible := err != nil || glyph == 0 || unicode.In(letter, unicode.Hebrew, unicode.Arabic)
		if isIllegible && unicode.IsGraphic(letter) && !slices.Contains(c.illegible, letter) {
			c.illegible = append(c.illegible, letter)
		}
	}
}
