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
	IsAiry bool       // the rows and the columns spread over the room that a slide has
	Bold   []int      // positions among the Rows
	Notes  []Note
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

// The least and the most room between two rows.
const leastPadding, mostPadding = vg.Length(2), vg.Length(24)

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
	return max(widthOfColumns(t.columnWidths(0)), t.labelWidth()+leastNote)
}

func (t *Table) rowsHeight(width vg.Length) vg.Length {
	if len(t.Rows) == 0 {
		return 0
	}
	widths, height := t.columnWidths(width), gutter/2
	for _, cells := range append([][]string{t.Header}, t.Rows...) {
		_, own := t.cellLines(cells, widths)
		height += own + leastPadding
	}
	return height
}

// paragraphs wraps the text of each note.
func (t *Table) paragraphs(width vg.Length, style text.Style) []block {
	width -= t.labelWidth()
	return lists.Map(t.Notes, func(n Note) block { return newBlock(n.Text, style, width) })
}

func (t *Table) height(width vg.Length, ofNotes text.Style) vg.Length {
	height := t.rowsHeight(width)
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
	if len(t.Rows) > 0 {
		c.Max.Y = t.drawRows(c) - gutter/2
	}

	var air vg.Length // above each further label
	if t.IsAiry && len(t.Rows) == 0 {
		air = max(0, min(mostPadding/2, (c.Size().Y-t.height(c.Size().X, ofNotes))/vg.Length(len(t.Notes)+1)))
	}
	for i, paragraph := range t.paragraphs(c.Size().X, ofNotes) {
		c.Max.Y -= t.gapAbove(i)
		if t.Notes[i].Label != "" {
			c.Max.Y -= air
		}
		label := newBlock(t.Notes[i].Label, boldStyle, t.labelWidth())
		label.draw(c)
		paragraph.draw(draw.Crop(c, t.labelWidth(), 0, 0, 0))
		c.Max.Y -= paragraph.height() + noteGap
	}
}

// drawRows returns the height at which the rows end.
func (t *Table) drawRows(c draw.Canvas) (bottom vg.Length) {
	widths := t.columnWidths(c.Size().X)
	padding, gap, right := leastPadding, gutter, c.Min.X+widthOfColumns(widths)
	if t.IsAiry {
		spare := c.Size().Y - t.height(c.Size().X, smallStyle)
		padding = min(mostPadding, leastPadding+max(0, spare)/vg.Length(len(t.Rows)+1))
		gap += max(0, c.Max.X-right) / vg.Length(max(1, len(widths)-1))
		if t.Words >= len(widths) { // words stay near each other
			gap = min(gap, 3*gutter)
		}
		right = c.Max.X
	}

	top := c.Max.Y
	drawRow := func(cells []string, style text.Style, rule draw.LineStyle, isMarked bool) {
		style.YAlign = draw.YCenter
		lines, height := t.cellLines(cells, widths)
		end := top - height - padding
		if isMarked {
			fill(c, vg.Rectangle{Min: vg.Point{X: c.Min.X - 3, Y: end}, Max: vg.Point{X: right + 3, Y: top}}, markedRow)
		}

		left := c.Min.X
		for i := range cells {
			at := vg.Point{X: left, Y: top - padding/2 - tableRowStep/2}
			if i >= t.Words {
				style.XAlign = draw.XRight
				at.X += widths[i]
			}
			for _, line := range lines[i] {
				write(c, style, at, line)
				at.Y -= rowStep
			}
			left += widths[i] + gap
		}
		c.StrokeLine2(rule, c.Min.X, end, right, end)
		top = end
	}

	drawRow(t.Header, textStyle(smallSize, false, soft), draw.LineStyle{Color: soft, Width: 0.5}, false)
	for i, row := range t.Rows {
		style, isBold := smallStyle, slices.Contains(t.Bold, i)
		if isBold {
			style = boldStyle
		}
		drawRow(row, style, draw.LineStyle{Color: faint, Width: 0.5}, isBold)
	}
	return top
}

// markedRow is the colour behind a bold row.
var markedRow = rgb(226, 239, 249)
