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

// This file writes the names of a few curves beside their ends or along them, so that a reader needs no legend.

const (
	mostNamedLines = 5
	mostNameLines  = 2
	nameIndent     = swatch/2 + 2*labelGap
	mostNamesShare = 0.22 // of the width of a chart

	// Within a panel, the names must find room between the lines.
	mostLinesWithin = 2
	mostShareWithin = 0.4
	mostPoints      = 50
	// In a narrower chart, as on a phone, the only free place for a name may be beside the other line.
	leastWidthWithin = 4 * vg.Inch
)

// lineNamesWidth is that of the strip on the right in which a chart names its lines. It is 0 if a name is too long, or a line
// ends before the others, since its name would then stand beside another.
func (c *Chart) lineNamesWidth(area vg.Length) vg.Length {
	if len(c.Panels) != 1 {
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

// namesLinesWithin reports whether a chart that has no strip for the names of its lines writes them in its panel.
func (c *Chart) namesLinesWithin(area vg.Length) bool {
	if len(c.Panels) != 1 || c.lineNamesWidth(area) > 0 {
		return false
	}
	p := &c.Panels[0]
	if len(p.Lines) > 1 && area < leastWidthWithin {
		return false
	}
	needsLegend := func(l Line) bool {
		_, hasEnd := l.end()
		return l.Name == "" || !hasEnd || len(l.Points) > mostPoints || smallStyle.Width(l.Name)+nameIndent > vg.Length(mostShareWithin*area)
	}
	return p.Stack == nil && len(p.Lines) > 0 && len(p.Lines) <= mostLinesWithin && !slices.ContainsFunc(p.Lines, needsLegend)
}

// nameLines keeps the names off the bands, in whose colours they are. It also keeps them a line of text away from any guide, for
// whose label they would pass.
func (l *labeller) nameLines(lines []lineMark, guides []Guide) {
	for _, g := range guides {
		l.curves = append(l.curves, around(vg.Point{X: l.Center().X, Y: l.y(g.Y)}, l.Size().X, labelHeight))
	}
	for _, line := range lines {
		for i := 1; i < len(line.Band); i++ {
			l.coverBand(line.Points[i-1].X, line.Points[i].X, line.Band[i-1], line.Band[i])
		}
	}
	for _, line := range lines {
		l.name(line)
	}
}

// coverBand covers it between two values of X with upright strips.
func (l *labeller) coverBand(fromX, toX float64, from, to Range) {
	const strips = 8
	for i := range strips + 1 {
		between := func(a, b float64) float64 { return a + float64((b-a)*float64(i))/strips }
		x, low, high := between(fromX, toX), between(from.Low, to.Low), between(from.High, to.High)
		if isFinite(x) && isFinite(low) && isFinite(high) && low < high {
			l.curves = append(l.curves, vg.Rectangle{Min: l.at(Point{x, low}), Max: l.at(Point{x, high})})
		}
	}
}

// name tries behind the end of a line, and then ever further above and below it, from its end backwards. The name has a sample of
// the line, since another one may be as near.
func (l *labeller) name(line lineMark) {
	const gap, step = 6, 4
	half := (smallStyle.Width(line.Name) + nameIndent - labelGap) / 2
	end, _ := line.end()
	places := []vg.Rectangle{around(l.at(end).Add(vg.Point{X: half + gap}), half, labelHeight/2)}

	for away := vg.Length(labelHeight); away < l.Size().Y; away += step {
		for _, point := range slices.Backward(line.Points) {
			if !isFinite(point.X) || !isFinite(point.Y) {
				continue
			}
			at := l.at(point)
			for _, offset := range []vg.Point{{Y: away}, {X: half, Y: away}, {Y: -away}} {
				middle := vg.Point{X: l.within(at.X+offset.X, half), Y: min(at.Y, l.Max.Y) + offset.Y}
				places = append(places, around(middle, half, labelHeight/2))
			}
		}
	}
	box, ok := l.take(places, true)
	if !ok {
		return
	}

	middle := (box.Min.Y + box.Max.Y) / 2
	l.StrokeLine2(line.style, box.Min.X, middle, box.Min.X+swatch/2, middle)
	style := textStyle(smallSize, false, line.style.Color)
	style.YAlign = draw.YCenter
	write(l.Canvas, style, vg.Point{X: box.Min.X + swatch/2 + labelGap, Y: middle}, line.Name)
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
