package figure

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/recorder"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// NumberIllegibleWords makes some charts draw #1, #2 and so on in place of the words that a PNG or a PDF cannot show, which would all look
// like boxes. The font lacks their letters, or their script runs from right to left. It returns those words in the order of their numbers.
// An SVG needs no numbers, since it leaves all text to its viewer.
func NumberIllegibleWords(charts ...*Chart) []string {
	canvas := &letterCanvas{}
	for _, c := range charts {
		if c := c.withEmbeddedFont(); c.check() == nil { // otherwise Write refuses it
			canvas.width, canvas.height = c.size()
			c.drawOn(canvas)
		}
	}
	for _, c := range charts {
		c.numbered = canvas.illegible
	}
	return canvas.illegible
}

// replaceIllegible returns a text in which each run of illegible letters is replaced.
func replaceIllegible(face font.Face, text string, replace func(word string) string) string {
	isIllegible := func(letter rune) bool {
		glyph, err := face.Face.GlyphIndex(nil, letter)
		return unicode.IsGraphic(letter) && (err != nil || glyph == 0 || unicode.In(letter, unicode.Hebrew, unicode.Arabic))
	}
	start := strings.IndexFunc(text, isIllegible)
	if start < 0 {
		return text
	}
	rest := strings.TrimLeftFunc(text[start:], isIllegible)
	return text[:start] + replace(text[start:len(text)-len(rest)]) + replaceIllegible(face, rest, replace)
}

// A numberingCanvas draws the number of each word of a list in its place.
type numberingCanvas struct {
	vg.CanvasSizer
	words []string
}

func (c numberingCanvas) FillString(face font.Face, at vg.Point, text string) {
	c.CanvasSizer.FillString(face, at, replaceIllegible(face, text, func(word string) string {
		if i := slices.Index(c.words, word); i >= 0 {
			return "#" + strconv.Itoa(i+1)
		}
		return word
	}))
}

// A letterCanvas only inspects the texts that are drawn on it.
type letterCanvas struct {
	recorder.Canvas
	width, height vg.Length
	illegible     []string
}

func (c *letterCanvas) Size() (width, height vg.Length) { return c.width, c.height }
func (c *letterCanvas) Stroke(vg.Path)                  {}
func (c *letterCanvas) Fill(vg.Path)                    {}

func (c *letterCanvas) FillString(face font.Face, _ vg.Point, text string) {
	replaceIllegible(face, text, func(word string) string {
		c.illegible = lists.AppendNew(c.illegible, word)
		return word
	})
}
