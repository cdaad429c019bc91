package figure

import (
	"image/color"
	"strings"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// face returns the library's bundled font. PNGs and PDFs embed it; SVGs refer to it by name.
func face(size vg.Length, bold bool) font.Font {
	f := font.Font{Typeface: "Liberation", Variant: "Sans", Size: size}
	if bold {
		f.Weight = 3 // font.WeightBold of golang.org/x/image
	}
	return f
}

// textStyle anchors text at its lower left corner.
func textStyle(size vg.Length, bold bool, c color.Color) text.Style {
	return text.Style{Color: c, Font: face(size, bold), Handler: textHandler}
}

// smallSize is that of ticks, numbers and captions. It is over 12 points on a width of 11 inches.
const smallSize = 9

var smallStyle = textStyle(smallSize, false, ink)

// write draws a line of text aligned by cap height; the library's alignment includes descenders.
func write(c draw.Canvas, style text.Style, at vg.Point, line string) {
	if line == "" {
		return
	}
	if style.YAlign == draw.YCenter {
		at.Y += style.FontExtents().Descent
	}
	c.FillText(style, at, line)
}

// wrapped breaks text into lines of at most width, and splits wider words.
func wrapped(words string, style text.Style, width vg.Length) []string {
	var lines []string
	line := ""
	for word := range strings.FieldsSeq(words) {
		if line != "" && style.Width(line+" "+word) <= width {
			line += " " + word
			continue
		}
		if line != "" {
			lines = append(lines, line)
		}
		for style.Width(word) > width && len(word) > 1 {
			n := fitting(word, style, width)
			lines = append(lines, word[:n])
			word = word[n:]
		}
		line = word
	}
	if line != "" {
		lines = append(lines, line)
	}
	return lines
}

// wrappedAtParenthesis is wrapped, but gives a parenthesis a line of its own if that takes no further one.
func wrappedAtParenthesis(words string, style text.Style, width vg.Length) []string {
	lines := wrapped(words, style, width)
	at := strings.Index(words, " (")
	if at < 0 {
		return lines
	}

	parted := append(wrapped(words[:at], style, width), wrapped(words[at:], style, width)...)
	if len(parted) == len(lines) {
		return parted
	}
	return lines
}

// fitting returns the bytes that fit, at least one rune, and prefers to break after punctuation.
func fitting(s string, style text.Style, width vg.Length) int {
	first, last, sign := 0, 0, 0
	for i := range s {
		if i == 0 {
			continue
		}
		if first == 0 {
			first = i
		}
		if style.Width(s[:i]) > width {
			break
		}
		last = i
		if strings.ContainsRune("-/,=_", rune(s[i-1])) {
			sign = i
		}
	}
	switch {
	case sign > last/2:
		return sign
	case last > 0:
		return last
	case first > 0:
		return first
	}
	return len(s)
}

// block is wrapped text of one line per element, and its height.
type block struct {
	lines []string
	style text.Style
	step  vg.Length
}

func newBlock(words string, style text.Style, width vg.Length) block {
	return block{wrapped(words, style, width), style, style.Font.Size * 1.25}
}

// avoidLoneWords wraps the words of a block more narrowly, until its last line has a third of a width or it would get longer.
func (b *block) avoidLoneWords(words string, width vg.Length) {
	const step = 10
	longestWord := widestIn(b.style, strings.Fields(words))

	for narrower := width - step; len(b.lines) > 1 && narrower >= longestWord; narrower -= step {
		lines := wrapped(words, b.style, narrower)
		if b.style.Width(b.lines[len(b.lines)-1]) >= width/3 || len(lines) > len(b.lines) {
			return
		}
		b.lines = lines
	}
}

func (b *block) height() vg.Length { return vg.Length(len(b.lines)) * b.step }

// room is the height with the gap to the next part of the chart.
func (b *block) room() vg.Length {
	if len(b.lines) == 0 {
		return 0
	}
	return b.height() + 6
}
