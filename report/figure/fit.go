package figure

import (
	"gonum.org/v1/plot/vg"
)

// This file finds the room that the parts of a chart need.

// The room for the ticks and labels of a panel's axes, roughly.
const axesWidth, axesHeight = 50, 40

// A frame is the room that each panel of a chart has.
type frame struct {
	vg.Point           // the lengths of the axes, roughly
	rowWidth vg.Length // at which the name of a row of bars wraps
	barText  vg.Length // kept free beyond the stated end of an axis of bars
	isFitted bool
}

// frameIn divides an area among the panels.
func (c *Chart) frameIn(area vg.Point) frame {
	columns := vg.Length(c.columns())
	f := frame{isFitted: c.Fitted, rowWidth: 128}
	f.X, f.Y = area.X/columns-axesWidth, area.Y/vg.Length(c.rows())-axesHeight
	if !c.Fitted {
		return f
	}

	f.rowWidth = max(105, 0.3*area.X/columns)
	names := make([]vg.Length, c.columns())
	for i, p := range c.Panels {
		column := &names[i%len(names)]
		if p.Bars == nil {
			*column = max(*column, axesWidth-gutter)
			continue
		}
		*column = max(*column, min(f.rowWidth, widestOf(p.Bars.Categories))+gutter/2)
		for _, l := range p.Bars.Layers {
			f.barText = max(f.barText, widestOf(l.Texts)+labelGap)
		}
	}
	for _, width := range names {
		area.X -= width + gutter
	}
	f.X = area.X / columns
	return f
}

func widestOf(texts []string) (width vg.Length) {
	for _, s := range texts {
		width = max(width, smallStyle.Width(s))
	}
	return width
}

// fittedHeight returns the height at which a chart of a width has all its text. Both are before scaling.
func (c *Chart) fittedHeight(width vg.Length) vg.Length {
	width -= 2 * margin
	_, height := flow(c.entries(), width)
	title, subtitle, caption := c.blocks(width)
	height += 2*margin + title.room() + subtitle.room() + caption.room()

	// One row of curves gives a chart about the shape of a slide.
	const onlyCurve, oneOfSeveralCurves = 155, 90
	curve := vg.Length(onlyCurve)
	if c.rows() > 1 {
		curve = oneOfSeveralCurves
	}

	f := c.frameIn(vg.Point{X: width})
	var panel vg.Length
	for _, p := range c.Panels {
		data := curve
		if p.Bars != nil {
			data = p.Bars.height(f)
		} else if p.Empty != "" {
			data = minPanel
		}
		panel = max(panel, data+vg.Length(vg.Length(len(p.titleLines(f)))*labelStep))
	}
	return height + vg.Length(vg.Length(c.rows())*(panel+axesHeight))
}

// height gives each bar room for its number, and each row for its name.
func (b *Bars) height(f frame) vg.Length {
	const bar, leastRow, gap = 14, 22, 4
	row := vg.Length(max(leastRow, bar*len(b.Layers)))
	for _, name := range b.Categories {
		row = max(row, vg.Length(len(wrapped(name, smallStyle, f.rowWidth)))*rowStep+gap)
	}
	return row * vg.Length(max(fewestRows, len(b.Categories)))
}
