package figure

import (
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Table is figures in columns, with notes under them. A chart can have one in place of its panels, or under them.
type Table struct {
	Header []string
	Rows   [][]string // none is longer than the Header
	Words  int        // the number of leading columns that are aligned on the left
	IsAiry bool       // there is room between the rows, as suits a few on a slide
	Bold   []int      // positions among the Rows
	Spans  *Spans     // stand to the right of the Rows; may be nil
	Tiles  []Tile     // stand above all else
	Notes  []Note
	Legend []string // explains the table in small type above the chart's caption; each entry begins a line
}

// Note is a paragraph beside a label, which may be "".
type Note struct{ Label, Text string }

const (
	tableRowStep = vg.Length(13)
	noteGap      = vg.Length(2)
	leastNote    = vg.Length(200) // the width of a note's text
)

var boldStyle = textStyle(smallSize, true, ink)

// leastWords is the width down to which a column of words wraps.
const leastWords = vg.Length(110)

// widestStyle is that for which every row has room.
func (t *Table) widestStyle() text.Style {
	if t.Bold != nil {
		return boldStyle
	}
	return smallStyle
}

// columnWidths returns the widths of the columns. In a narrow area the headings take two lines, and the columns of words
// wrap. If that does not suffice, the headings wrap at every word.
func (t *Table) columnWidths(area vg.Length) []vg.Length {
	area -= t.Spans.width()
	if unwrapped := t.widthsFor(boldStyle.Width); widthOfColumns(unwrapped) <= area {
		return unwrapped
	}
	if halved := t.withWrappedWords(t.widthsFor(widthInTwoLines), area); widthOfColumns(halved) <= area {
		return halved
	}
	return t.withWrappedWords(t.widthsFor(widthOfLongestWord), area)
}

// widthsFor gives each column the width of its cells, or that which a function finds for its heading.
func (t *Table) widthsFor(widthOfHeading func(string) vg.Length) []vg.Length {
	widths := make([]vg.Length, len(t.Header))
	for i, heading := range t.Header {
		widths[i] = max(widestIn(t.widestStyle(), t.column(i)), widthOfHeading(heading))
	}
	return widths
}

// withWrappedWords narrows the columns of words among some widths, as far as an area calls for.
func (t *Table) withWrappedWords(widths []vg.Length, area vg.Length) []vg.Length {
	ofWords := widths[:min(t.Words, len(widths))]
	least, slack := make([]vg.Length, len(ofWords)), vg.Length(0)
	for i, width := range ofWords {
		longestWord := widthOfLongestWord(t.Header[i] + " " + strings.Join(t.column(i), " "))
		least[i] = min(width, max(leastWords, longestWord))
		slack += width - least[i]
	}

	// Each gives up the same share of what it can spare.
	if excess := widthOfColumns(widths) - area; excess > 0 && slack > 0 {
		kept := max(0, 1-excess/slack)
		for i, width := range ofWords {
			ofWords[i] = least[i] + vg.Length(math.Floor(float64(kept*(width-least[i]))))
		}
	}
	return widths
}

func widthOfLongestWord(words string) vg.Length { return widestIn(boldStyle, strings.Fields(words)) }

// widthInTwoLines is the least in which some bold words take no third line.
func widthInTwoLines(heading string) vg.Length {
	words, least := strings.Fields(heading), boldStyle.Width(heading)
	for at := range words {
		lines := []string{strings.Join(words[:at], " "), strings.Join(words[at:], " ")}
		least = min(least, widestIn(boldStyle, lines))
	}
	return least
}

func (t *Table) padding() vg.Length {
	if t.IsAiry {
		const roomOfSlide = 190
		return min(1.8*tableRowStep, max(0, roomOfSlide/vg.Length(len(t.Rows)+1)-tableRowStep))
	}
	return 0
}

func (t *Table) column(i int) (cells []string) {
	for _, row := range t.Rows {
		if i < len(row) {
			cells = append(cells, row[i])
		}
	}
	return cells
}

func widthOfColumns(widths []vg.Length) vg.Length {
	return lists.Sum(widths) + vg.Length(vg.Length(max(0, len(widths)-1))*gutter)
}

// cellLines wraps each cell of a row, and returns the height of the tallest.
func (t *Table) cellLines(cells []string, widths []vg.Length) (lines [][]string, height vg.Length) {
	most := 1
	for i, cell := range cells {
		own := []string{cell} // which keeps an indentation
		if style := t.widestStyle(); style.Width(cell) > widths[i] {
			own = wrapped(cell, style, widths[i])
		}
		lines, most = append(lines, own), max(most, len(own))
	}
	return lines, tableRowStep + vg.Length(vg.Length(most-1)*rowStep)
}

func (t *Table) labelWidth() vg.Length {
	return widestIn(boldStyle, lists.Map(t.Notes, func(n Note) string { return n.Label })) + gutter
}

// width is the least at which no word is split.
func (t *Table) width() vg.Length {
	return max(widthOfColumns(t.columnWidths(0))+t.Spans.width(), t.labelWidth()+leastNote, t.tilesWidth())
}

func (t *Table) rowsHeight(width vg.Length) vg.Length {
	if len(t.Rows) == 0 {
		return 0
	}
	widths, height := t.columnWidths(width), gutter/2+t.padding()/2
	for _, cells := range append([][]string{t.Header}, t.Rows...) {
		_, own := t.cellLines(cells, widths)
		height += own + t.padding()
	}
	return height
}

// paragraphs wraps the text of each note.
func (t *Table) paragraphs(width vg.Length, style text.Style) []block {
	width -= t.labelWidth()
	return lists.Map(t.Notes, func(n Note) block { return newBlock(n.Text, style, width) })
}

func (t *Table) height(width vg.Length, ofNotes text.Style) vg.Length {
	height := t.tilesHeight() + t.rowsHeight(width)
	for i, paragraph := range t.paragraphs(width, ofNotes) {
		height += t.gapAbove(i) + paragraph.height() + noteGap
	}
	return height
}

// gapAbove parts a note with a label from those of the label before.
func (t *Table) gapAbove(note int) vg.Length {
	if note == 0 || t.Notes[note].Label == "" {
		return 0
	}
	return 2 * noteGap
}

func (t *Table) draw(c draw.Canvas, ofNotes text.Style) {
	t.drawTiles(c)
	c.Max.Y -= t.tilesHeight()
	if len(t.Rows) > 0 {
		t.drawRows(c)
	}
	c.Max.Y -= t.rowsHeight(c.Size().X)

	for i, paragraph := range t.paragraphs(c.Size().X, ofNotes) {
		c.Max.Y -= t.gapAbove(i)
		label := newBlock(t.Notes[i].Label, boldStyle, t.labelWidth())
		label.draw(c)
		paragraph.draw(draw.Crop(c, t.labelWidth(), 0, 0, 0))
		c.Max.Y -= paragraph.height() + noteGap
	}
}

func (t *Table) drawRows(c draw.Canvas) {
	widths, top := t.columnWidths(c.Size().X), c.Max.Y-t.padding()
	drawRow := func(cells []string, style text.Style) {
		style.YAlign = draw.YCenter
		lines, height := t.cellLines(cells, widths)
		left := c.Min.X
		for i := range cells {
			at := vg.Point{X: left, Y: top - tableRowStep/2}
			if i >= t.Words {
				style.XAlign = draw.XRight
				at.X += widths[i]
			}
			for _, line := range lines[i] {
				write(c, style, at, line)
				at.Y -= rowStep
			}
			left += widths[i] + gutter
		}
		top -= height + t.padding()
	}

	drawRow(t.Header, textStyle(smallSize, false, soft))
	rule := top + t.padding()/2
	c.StrokeLine2(draw.LineStyle{Color: soft, Width: 0.5}, c.Min.X, rule, c.Min.X+widthOfColumns(widths), rule)

	var middles []vg.Length

	for i, row := range t.Rows {
		style := smallStyle
		if slices.Contains(t.Bold, i) {
			style = boldStyle
		}
		middles = append(middles, top-tableRowStep/2)
		drawRow(row, style)
	}
	t.Spans.draw(draw.Crop(c, widthOfColumns(widths)+gutter, 0, 0, 0), middles, t.Bold)
}
