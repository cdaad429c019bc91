package figure

import (
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// A Tile is one large figure, with a label above it and a note below.
type Tile struct{ Label, Value, Note string }

const (
	tileWidth   = vg.Length(112)
	tilePadding = vg.Length(6)
	tileGap     = vg.Length(5) // between two tiles
	tallestTile = vg.Length(80)
)

// besideTiles is the scale of a chart that has tiles.
const besideTiles = 27 * scaleStep

var tileColor = rgb(242, 244, 246)

// blocks wraps the label, the value and the note for a tile of some width. A long value takes smaller type before it wraps.
func (t Tile) blocks(width vg.Length) []block {
	const largest, smallest, ofWords = 16, 10, 8
	width -= 2 * tilePadding
	size := vg.Length(largest)
	for size > smallest && textStyle(size, true, ink).Width(t.Value) > width {
		size--
	}
	return []block{
		newBlock(t.Label, textStyle(ofWords, false, ink), width),
		newBlock(t.Value, textStyle(size, true, ink), width),
		newBlock(t.Note, textStyle(ofWords, false, soft), width),
	}
}

func (t Tile) height(width vg.Length) vg.Length {
	height := 2 * tilePadding
	for _, b := range t.blocks(width) {
		height += b.height()
	}
	return height
}

// tilesHeight is the least in which some tiles stand under each other.
func tilesHeight(tiles []Tile, width vg.Length) vg.Length {
	height := -tileGap
	for _, t := range tiles {
		height += t.height(width) + tileGap
	}
	return height
}

// drawTiles draws the tiles of a chart at the right of an area, and returns the rest of the area.
func (c *Chart) drawTiles(area draw.Canvas) draw.Canvas {
	if len(c.Tiles) == 0 {
		return area
	}
	side := area
	side.Min.X = area.Max.X - min(tileWidth, area.Size().X/3)
	area.Max.X = side.Min.X - gutter

	side = shrunk(side, func(room vg.Point) bool { return tilesHeight(c.Tiles, room.X) <= room.Y })
	width := side.Size().X
	spare := (side.Size().Y - tilesHeight(c.Tiles, width)) / vg.Length(len(c.Tiles))
	for _, t := range c.Tiles {
		extra := max(0, min(spare, tallestTile-t.height(width)))
		box := side
		box.Min.Y = box.Max.Y - t.height(width) - extra
		fill(side, box.Rectangle, tileColor)
		side.Max.Y = box.Min.Y - tileGap

		box = draw.Crop(box, tilePadding, -tilePadding, 0, -tilePadding-extra/2)
		for _, b := range t.blocks(width) {
			b.draw(box)
			box.Max.Y -= b.height()
		}
	}
	return area
}
