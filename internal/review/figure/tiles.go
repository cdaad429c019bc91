package figure

import (
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// A Tile is one large figure, with a label above it and a note below.
type Tile struct{ Label, Value, Note string }

const (
	tileHeight  = vg.Length(104)
	tileMargin  = vg.Length(30) // above and below the tiles
	tilePadding = vg.Length(9)
)

var (
	tileValueStyle = textStyle(21, true, ink)
	tileColor      = rgb(242, 244, 246)
)

func (t *Table) tilesHeight() vg.Length {
	if t.Tiles == nil {
		return 0
	}
	return tileHeight + 2*tileMargin
}

// tilesWidth is the least at which each value has one line.
func (t *Table) tilesWidth() vg.Length {
	widest := leastWords
	for _, tile := range t.Tiles {
		widest = max(widest, tileValueStyle.Width(tile.Value))
	}
	return vg.Length(len(t.Tiles)) * (widest + 2*tilePadding + gutter)
}

func (t *Table) drawTiles(c draw.Canvas) {
	step := (c.Size().X + gutter) / vg.Length(max(1, len(t.Tiles)))
	for i, tile := range t.Tiles {
		box := c
		box.Min.X += vg.Length(vg.Length(i) * step)
		box.Max.X = box.Min.X + step - gutter
		box.Max.Y -= tileMargin
		box.Min.Y = box.Max.Y - tileHeight
		fill(c, box.Rectangle, tileColor)
		tile.draw(draw.Crop(box, tilePadding, -tilePadding, tilePadding, -tilePadding))
	}
}

func (t Tile) draw(c draw.Canvas) {
	const valueFromTop, noteFromTop = 25, 55
	label := newBlock(t.Label, smallStyle, c.Size().X)
	label.draw(c)

	style := tileValueStyle
	style.YAlign = draw.YTop
	write(c, style, vg.Point{X: c.Min.X, Y: c.Max.Y - valueFromTop}, t.Value)

	note := newBlock(t.Note, textStyle(smallSize, false, soft), c.Size().X)
	note.draw(draw.Crop(c, 0, 0, 0, -noteFromTop))
}
