package figure

import (
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// labelMarks writes the texts within a panel where they cover no line and no other text.
type labelMarks struct {
	*Panel
	lines      []lineMark
	namesLines bool
}

// A labeller knows what is drawn in a panel so far.
type labeller struct {
	draw.Canvas
	x, y   func(float64) vg.Length
	curves []vg.Rectangle // cover the lines and their marks
	texts  []vg.Rectangle
}

const labelHeight = 10

// Plot places the texts that must appear, and then those of the marks that still fit. The names of the lines can stand
// almost anywhere along them, and so come last.
func (m labelMarks) Plot(c draw.Canvas, p *plot.Plot) {
	hasTexts := slices.ContainsFunc(m.lines, func(l lineMark) bool { return l.Texts != nil })
	l := &labeller{Canvas: c}
	l.x, l.y = p.Transforms(&c)
	if hasTexts || m.Callouts != nil || m.namesLines { // other lines may have a point for every job
		l.cover(m.lines)
		l.coverRules(m.Panel)
	}

	for _, u := range m.Uprights {
		l.upright(u)
	}
	for _, callout := range m.Callouts {
		l.callout(callout, m.lines)
	}
	for _, g := range m.Guides {
		l.guide(g)
	}
	for _, line := range m.lines {
		for k, words := range line.Texts {
			l.mark(line.Marks[k], words, line.style, m.Guides)
		}
	}
	if m.namesLines {
		l.nameLines(m.lines, m.Guides)
	}
}

func (l *labeller) at(p Point) vg.Point { return vg.Point{X: l.x(p.X), Y: l.y(p.Y)} }

// within moves the middle of a text so that its ends lie in the panel.
func (l *labeller) within(x, halfWidth vg.Length) vg.Length {
	return max(l.Min.X+halfWidth+1, min(l.Max.X-halfWidth-1, x))
}

func (l *labeller) cover(lines []lineMark) {
	for _, line := range lines {
		for _, at := range line.Marks {
			l.curves = append(l.curves, around(l.at(at), 3, 3))
		}
		for _, run := range segments(line.Points) {
			for _, path := range l.ClipLinesXY(line.path(l.x, l.y, run)) {
				for k := 1; k < len(path); k++ {
					l.curves = append(l.curves, along(path[k-1], path[k])...)
				}
			}
		}
	}
}

// coverRules keeps guides and uprights from striking a text through.
func (l *labeller) coverRules(p *Panel) {
	for _, g := range p.Guides {
		l.curves = append(l.curves, around(vg.Point{X: l.Center().X, Y: l.y(g.Y)}, l.Size().X, 0))
	}
	for _, u := range p.Uprights {
		l.curves = append(l.curves, around(vg.Point{X: l.x(u.X), Y: l.Center().Y}, 0, l.Size().Y))
	}
}

// take reserves the first free one of some places. A text that is needed lies on a line rather than being left out.
func (l *labeller) take(places []vg.Rectangle, isNeeded bool) (vg.Rectangle, bool) {
	places = slices.DeleteFunc(places, func(box vg.Rectangle) bool {
		return !l.Contains(box.Min) || !l.Contains(box.Max) || !free(box, l.texts)
	})
	at := slices.IndexFunc(places, func(box vg.Rectangle) bool { return free(box, l.curves) })
	if len(places) == 0 || at < 0 && !isNeeded {
		return vg.Rectangle{}, false
	}

	box := places[max(0, at)]
	l.texts = append(l.texts, box)
	return box, true
}

func (l *labeller) write(style draw.TextStyle, box vg.Rectangle, words string) {
	style.XAlign, style.YAlign = draw.XCenter, draw.YCenter
	write(l.Canvas, style, box.Min.Add(box.Max).Scale(0.5), words)
}

// upright tries both sides of the line, from its top down.
func (l *labeller) upright(u Upright) {
	half := smallStyle.Width(u.Text) / 2
	var places []vg.Rectangle
	for y := l.Max.Y - labelHeight/2; y > l.Center().Y && u.Text != ""; y -= labelHeight {
		for _, side := range []vg.Length{half + 2, -half - 2} {
			places = append(places, around(vg.Point{X: l.x(u.X) + side, Y: y}, half, labelHeight/2))
		}
	}
	if box, ok := l.take(places, true); ok {
		l.write(smallStyle, box, u.Text)
	}
}

// guide tries above the line from left to right, and then below it.
func (l *labeller) guide(g Guide) {
	const step, offset = 8, labelHeight/2 + 1.5
	half := smallStyle.Width(g.Text) / 2
	var places []vg.Rectangle
	for _, side := range []vg.Length{offset, -offset} {
		for x := l.Min.X + half + 2; x < l.Max.X && g.Text != ""; x += step {
			places = append(places, around(vg.Point{X: x, Y: l.y(g.Y) + side}, half, labelHeight/2))
		}
	}
	if box, ok := l.take(places, true); ok {
		l.write(smallStyle, box, g.Text)
	}
}

// mark tries around the point, its right first. The places beyond a guide come last, since a value that meets a target would
// there seem to miss it.
func (l *labeller) mark(p Point, words string, of draw.LineStyle, guides []Guide) {
	if words == "" || !isFinite(p.X) || !isFinite(p.Y) {
		return
	}
	half := smallStyle.Width(words) / 2
	var places, beyondGuide []vg.Rectangle
	for _, up := range []vg.Length{7, 0, 10, 14, -7, -10, 18} {
		for _, side := range []vg.Length{half + 4, -half - 4, 0} {
			middle := vg.Point{X: l.within(l.x(p.X)+side, half), Y: l.y(p.Y) + up}
			box := around(middle, half, labelHeight/2)
			if l.hasGuideBetween(l.y(p.Y), middle.Y, guides) {
				beyondGuide = append(beyondGuide, box)
			} else {
				places = append(places, box)
			}
		}
	}
	if box, ok := l.take(slices.Concat(places, beyondGuide), false); ok {
		l.write(textStyle(smallSize, false, of.Color), box, words)
	}
}

func (l *labeller) hasGuideBetween(a, b vg.Length, guides []Guide) bool {
	for _, g := range guides {
		if y := l.y(g.Y); rounded(y-min(a, b)) > 0 && rounded(max(a, b)-y) > 0 {
			return true
		}
	}
	return false
}

// along covers a line with boxes.
func along(a, b vg.Point) (boxes []vg.Rectangle) {
	const each, most = 6, 200
	n := min(most, 1+int(rounded(max(b.X-a.X, a.X-b.X, b.Y-a.Y, a.Y-b.Y))/each))
	for i := range n + 1 {
		part := vg.Length(i) / vg.Length(n)
		boxes = append(boxes, around(vg.Point{X: a.X + vg.Length((b.X-a.X)*part), Y: a.Y + vg.Length((b.Y-a.Y)*part)}, 1, 1))
	}
	return boxes
}

func around(at vg.Point, dx, dy vg.Length) vg.Rectangle {
	return vg.Rectangle{Min: vg.Point{X: at.X - dx, Y: at.Y - dy}, Max: vg.Point{X: at.X + dx, Y: at.Y + dy}}
}

// free lets boxes touch. It rounds, so that a last bit, which differs between processors, moves no text.
func free(box vg.Rectangle, taken []vg.Rectangle) bool {
	return !slices.ContainsFunc(taken, func(t vg.Rectangle) bool {
		overlap := min(t.Max.X-box.Min.X, box.Max.X-t.Min.X, t.Max.Y-box.Min.Y, box.Max.Y-t.Min.Y)
		return rounded(overlap) > 0
	})
}
