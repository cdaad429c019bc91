package figure

import (
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// This file places the framed text of a Callout, which hides whatever lies under it.

const calloutRadius = 4.5

var calloutStyle = textStyle(10, true, ink)

// callout draws the dot, and joins it to its text with a line.
func (l *labeller) callout(c Callout, lines []lineMark) {
	at := l.at(c.At)
	if !l.Contains(at) {
		return
	}
	l.DrawGlyph(draw.GlyphStyle{Color: ink, Radius: calloutRadius, Shape: draw.CircleGlyph{}}, at)
	l.texts = append(l.texts, around(at, calloutRadius, calloutRadius))

	words, box, hasPlace := l.placeCallout(c.Text, at, l.bandsOf(lines))
	if !hasPlace {
		return
	}

	edge := vg.Point{X: max(box.Min.X, min(box.Max.X, at.X)), Y: max(box.Min.Y, min(box.Max.Y, at.Y))}
	l.curves = append(l.curves, along(at, edge)...)
	fill(l.Canvas, box, paper)
	l.StrokeLines(draw.LineStyle{Color: ink, Width: 0.8}, outline(box), []vg.Point{at, edge})
	l.write(calloutStyle, box, words)
}

// placeCallout reserves a box for a text, and returns that text in the lines that the box has room for.
func (l *labeller) placeCallout(text string, at vg.Point, bands []vg.Rectangle) (words string, box vg.Rectangle, hasPlace bool) {
	// 1. The text may break after its colon, so that a range stays on one line.
	room := 0.55 * l.Size().X
	layouts := [][]string{wrapped(text, calloutStyle, room)}
	if name, value, isPair := strings.Cut(text, ": "); isPair {
		layouts = append(layouts, append(wrapped(name+":", calloutStyle, room), wrapped(value, calloutStyle, room)...))
		if len(layouts[0]) > 1 {
			layouts = layouts[1:]
		}
	}

	// 2. The best place covers no band, and keeps some distance from the lines.
	const distance = 2
	for _, lines := range layouts {
		words = strings.Join(lines, "\n")
		places := slices.DeleteFunc(l.placesAround(at, words), func(box vg.Rectangle) bool {
			spaced := vg.Rectangle{Min: box.Min.Sub(vg.Point{X: distance, Y: distance}), Max: box.Max.Add(vg.Point{X: distance, Y: distance})}
			return !free(box, bands) || !free(spaced, l.curves)
		})
		if box, hasPlace = l.take(places, false); hasPlace {
			return words, box, true
		}
	}

	// 3. Any other place is better than none.
	words = strings.Join(layouts[0], "\n")
	box, hasPlace = l.take(l.placesAround(at, words), true)
	return words, box, hasPlace
}

// placesAround returns boxes for some words, ever further above and below a point.
func (l *labeller) placesAround(at vg.Point, words string) (places []vg.Rectangle) {
	const nearest, furthest, step, padding = 20, 80, 4, 3

	halfWidth, halfHeight := calloutStyle.Width(words)/2+padding, calloutStyle.Height(words)/2+padding/2
	for away := vg.Length(nearest); away <= furthest; away += step {
		for _, shift := range []vg.Length{0, halfWidth + 2*calloutRadius, -halfWidth - 2*calloutRadius} {
			x := l.within(at.X+shift, halfWidth)
			places = append(places, around(vg.Point{X: x, Y: at.Y + away}, halfWidth, halfHeight))
			places = append(places, around(vg.Point{X: x, Y: at.Y - away}, halfWidth, halfHeight))
		}
	}
	return places
}

// bandsOf covers the edges of the bands of some lines with boxes.
func (l *labeller) bandsOf(lines []lineMark) (boxes []vg.Rectangle) {
	for _, line := range lines {
		for k := 1; k < len(line.Band); k++ {
			from, to := line.Points[k-1], line.Points[k]
			if !isFinite(from.Y) || !isFinite(to.Y) {
				continue
			}
			for _, ends := range [][2]float64{{line.Band[k-1].Low, line.Band[k].Low}, {line.Band[k-1].High, line.Band[k].High}} {
				if isFinite(ends[0]) && isFinite(ends[1]) {
					boxes = append(boxes, along(l.at(Point{from.X, ends[0]}), l.at(Point{to.X, ends[1]}))...)
				}
			}
		}
	}
	return boxes
}
