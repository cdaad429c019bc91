package figure

import (
	"slices"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Table is figures in columns, with notes under them. A Fitted chart can have one in place of its panels.
type Table struct {
	Header []string
	Rows   [][]string // none is longer than the Header
	Words  int        // the number of leading columns that are aligned on the left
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

// columnWidths have room for bold text in every row.
func (t *Table) columnWidths() []vg.Length {
	widths := lists.Map(t.Header, boldStyle.Width)
	for _, row := range t.Rows {
		for i, cell := range row {
			widths[i] = max(widths[i], boldStyle.Width(cell))
		}
	}
	return widths
}

func (t *Table) labelWidth() vg.Length {
	return widestIn(boldStyle, lists.Map(t.Notes, func(n Note) string { return n.Label })) + gutter
}

func (t *Table) columnsWidth() vg.Length {
	return lists.Sum(t.columnWidths()) + vg.Length(vg.Length(max(0, len(t.Header)-1))*gutter)
}

// width is the least at which no text is cut.
func (t *Table) width() vg.Length { return max(t.columnsWidth(), t.labelWidth()+leastNote) }

func (t *Table) rowsHeight() vg.Length {
	if len(t.Rows) == 0 {
		return 0
	}
	return vg.Length(vg.Length(1+len(t.Rows))*tableRowStep) + gutter/2
}

// paragraphs wraps the text of each note.
func (t *Table) paragraphs(width vg.Length) []block {
	width -= t.labelWidth()
	return lists.Map(t.Notes, func(n Note) block { return newBlock(n.Text, smallStyle, width) })
}

func (t *Table) height(width vg.Length) vg.Length {
	height := t.rowsHeight()
	for _, paragraph := range t.paragraphs(width) {
		height += paragraph.height() + noteGap
	}
	return height
}

func (t *Table) draw(c draw.Canvas) {
	if len(t.Rows) > 0 {
		t.drawRows(c)
	}
	c.Max.Y -= t.rowsHeight()

	for i, paragraph := range t.paragraphs(c.Size().X) {
		label := newBlock(t.Notes[i].Label, boldStyle, t.labelWidth())
		label.draw(c)
		paragraph.draw(draw.Crop(c, t.labelWidth(), 0, 0, 0))
		c.Max.Y -= paragraph.height() + noteGap
	}
}

func (t *Table) drawRows(c draw.Canvas) {
	widths := t.columnWidths()
	drawRow := func(cells []string, style text.Style, top vg.Length) {
		style.YAlign = draw.YCenter
		left := c.Min.X
		for i, cell := range cells {
			at := vg.Point{X: left, Y: top - tableRowStep/2}
			if i >= t.Words {
				style.XAlign = draw.XRight
				at.X += widths[i]
			}
			write(c, style, at, cell)
			left += widths[i] + gutter
		}
	}

	drawRow(t.Header, textStyle(smallSize, false, soft), c.Max.Y)
	top := c.Max.Y - tableRowStep
	c.StrokeLine2(draw.LineStyle{Color: soft, Width: 0.5}, c.Min.X, top, c.Min.X+t.columnsWidth(), top)

	for i, row := range t.Rows {
		style := smallStyle
		if slices.Contains(t.Bold, i) {
			style = boldStyle
		}
		drawRow(row, style, top)
		top -= tableRowStep
	}
}
