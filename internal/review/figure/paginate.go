package figure

import (
	"slices"

	"gonum.org/v1/plot/vg"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Paginate divides the Table of a chart among as few copies of the chart as keep its text at a size of at least some
// points. Only a row or a note that does not fit a page by itself is drawn smaller. Any other chart, and one without a Height,
// is returned as the only page.
func (c *Chart) Paginate(leastPoints float64) []*Chart {
	if c.Table == nil || c.Height == 0 || c.check() != nil {
		return []*Chart{c}
	}

	// Larger type fills the same number of pages more evenly.
	width, _ := c.size()
	fullSize := float64(smallSize * dpiFor(width) / dpi)
	pages := c.pagesAt(1)
	for scale := 1 - scaleStep; scale*fullSize >= leastPoints && scale >= leastScale; scale -= scaleStep {
		if denser := c.pagesAt(vg.Length(scale)); len(denser) < len(pages) || !c.isWideEnough(c.bodyAt(vg.Length(scale+scaleStep))) {
			pages = denser
		}
	}
	return pages
}

// bodyAt returns the area between the title and the caption, as contents of some scale see it.
func (c *Chart) bodyAt(scale vg.Length) vg.Point {
	width, height := c.size()
	zoom := dpiFor(width) / dpi
	area := vg.Point{X: width/zoom - 2*margin, Y: height/zoom - 2*margin}
	area.Y -= c.textHeight(area.X)
	return vg.Point{X: area.X / scale, Y: area.Y / scale}
}

// pagesAt fills each page with the rows and then the notes that it has room for at a scale.
func (c *Chart) pagesAt(scale vg.Length) (pages []*Chart) {
	area, items := c.bodyAt(scale), len(c.Table.Rows)+len(c.Table.Notes)
	for from := 0; from < items || pages == nil; {
		to := min(from+1, items)
		for to < items && c.Table.part(from, to+1).height(area.X, smallStyle) <= area.Y {
			to++
		}

		page := *c
		page.Table = c.Table.part(from, to)
		pages, from = append(pages, &page), to
	}
	return pages
}

// part returns a table with a range of the items, which are the rows and then the notes.
func (t *Table) part(from, to int) *Table {
	rows := len(t.Rows)
	part := &Table{Words: t.Words, IsAiry: t.IsAiry, Rows: t.Rows[min(from, rows):min(to, rows)], Notes: slices.Clone(t.Notes[max(0, from-rows):max(0, to-rows)])}
	if len(part.Rows) > 0 {
		part.Header = t.Header
		part.Bold = lists.Map(t.Bold, func(row int) int { return row - from })
	}

	// A note that continues another repeats its label on a new page.
	for earlier := from - rows - 1; earlier >= 0 && len(part.Notes) > 0 && part.Notes[0].Label == ""; earlier-- {
		part.Notes[0].Label = t.Notes[earlier].Label
	}
	return part
}
