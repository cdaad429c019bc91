package figure

import (
	"cmp"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// This file writes the names of a few curves beside their ends, so that a reader needs no legend.

const (
	mostNamedLines = 5
	mostNameLines  = 2
	nameIndent     = swatch/2 + 2*labelGap
	mostNamesShare = 0.22 // of the width of a chart
)

// lineNamesWidth is that of the strip on the right in which a chart names its lines. It is 0 if they need a legend. That is so
// if a name is too long, or a line ends before the others, since its name would then stand beside another.
func (c *Chart) lineNamesWidth(area vg.Length) vg.Length {
	if !c.Fitted || len(c.Panels) != 1 {
		return 0
	}
	p := &c.Panels[0]
	if p.Stack != nil || len(p.Lines) < 2 || len(p.Lines) > mostNamedLines {
		return 0
	}

	var widest vg.Length
	for _, l := range p.Lines {
		end, hasEnd := l.end()
		if common, _ := p.Lines[0].end(); l.Name == "" || !hasEnd || end.X != common.X {
			return 0
		}

		room := vg.Length(mostNamesShare*area) - nameIndent
		lines := wrapped(l.Name, smallStyle, room)
		if len(lines) > mostNameLines || widestOf(strings.Fields(l.Name)) > room {
			return 0
		}
		widest = max(widest, widestOf(lines))
	}
	return widest + nameIndent
}

func (l *Line) end() (last Point, ok bool) {
	if len(l.Points) < 2 || l.Steps {
		return Point{}, false
	}
	last = l.Points[len(l.Points)-1]
	return last, isFinite(last.X) && isFinite(last.Y)
}

// entriesAbove returns the legend of a fitted chart, which is empty if its lines have their names.
func (c *Chart) entriesAbove(width vg.Length) []entry {
	if c.lineNamesWidth(width) > 0 {
		return nil
	}
	return c.entries()
}

// drawLineNames gives each name a sample of its line, since names move apart where the lines end close together.
func (p *Panel) drawLineNames(out *plot.Plot, data draw.Canvas, width vg.Length) {
	_, y := out.Transforms(&data)
	lines := p.lineMarks()
	heightOf := func(l lineMark) vg.Length {
		end, _ := l.end()
		return min(data.Max.Y, y(end.Y))
	}
	slices.SortStableFunc(lines, func(a, b lineMark) int { return cmp.Compare(heightOf(a), heightOf(b)) })

	names := lists.Map(lines, func(l lineMark) []string { return wrapped(l.Name, smallStyle, width-nameIndent) })
	below := func(i int) vg.Length { return vg.Length(vg.Length(len(names[i])-1) * rowStep) }

	// Move the names up until they are apart, and then back down into the panel. A height is that of a name's first line.
	heights := lists.Map(lines, heightOf)
	floor := data.Min.Y + labelHeight/2
	for i := range heights {
		heights[i] = max(heights[i], floor+below(i))
		floor = heights[i] + labelStep
	}
	ceiling := data.Max.Y
	for i := range slices.Backward(heights) {
		heights[i] = min(heights[i], ceiling)
		ceiling = heights[i] - below(i) - labelStep
	}

	style := smallStyle
	style.YAlign = draw.YCenter
	left := data.Max.X + labelGap
	for i, l := range lines {
		data.StrokeLine2(l.style, left, heights[i], left+swatch/2, heights[i])
		at := vg.Point{X: data.Max.X + nameIndent, Y: heights[i]}
		for _, line := range names[i] {
			write(data, style, at, line)
			at.Y -= rowStep
		}
	}
}
