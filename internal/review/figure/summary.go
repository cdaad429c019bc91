package figure

import (
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// A Summary is some labelled points beside a few bars. A chart can have one in place of its panels. Either side may be empty.
type Summary struct {
	Points  []Note
	Heading string // of the bars
	Bars    []LabelledBar
}

// A LabelledBar has its label above it and its text at its end, so it needs no axis.
type LabelledBar struct {
	Label, Text string
	Value       float64 // not negative
	Color       Color
}

const (
	pointsShare = 0.52 // of the width, beside bars
	pointGap    = vg.Length(8)
	barHeight   = vg.Length(17)
	barGap      = vg.Length(9)
)

// A summaryLayout has the wrapped texts of a Summary.
type summaryLayout struct {
	labels, texts []block // of the points
	heading       block
	names         []block // of the bars
	barsLeft      vg.Length
}

func (c *Chart) layOutSummary(width vg.Length) (l summaryLayout) {
	s, ofPoints := c.Summary, width
	if s.Points != nil && s.Bars != nil {
		ofPoints = vg.Length(pointsShare * width)
		l.barsLeft = ofPoints + 2*gutter
	}
	for _, p := range s.Points {
		l.labels = append(l.labels, newBlock(p.Label, textStyle(smallSize, true, palette[0]), ofPoints))
		l.texts = append(l.texts, newBlock(p.Text, c.prose(textStyle(10, false, ink)), ofPoints))
	}

	l.heading.lines = wrappedAtParenthesis(s.Heading, c.prose(boldStyle), width-l.barsLeft)
	l.heading.style, l.heading.step = boldStyle, 1.25*smallSize
	for _, bar := range s.Bars {
		l.names = append(l.names, newBlock(bar.Label, c.prose(smallStyle), width-l.barsLeft))
	}
	return l
}

func (l *summaryLayout) height() vg.Length {
	points, bars := vg.Length(0), l.heading.room()
	for i := range l.labels {
		points += l.labels[i].height() + l.texts[i].height() + pointGap
	}
	for _, name := range l.names {
		bars += name.height() + barHeight + barGap
	}
	return max(points, bars)
}

func (c *Chart) summaryHeight(width vg.Length) vg.Length {
	l := c.layOutSummary(width)
	return l.height()
}

// drawSummary leaves a part of any spare height above the points, which would otherwise cling to the title.
func (c *Chart) drawSummary(area draw.Canvas) {
	area = shrunk(area, func(room vg.Point) bool { return c.summaryHeight(room.X) <= room.Y })
	l := c.layOutSummary(area.Size().X)
	area.Max.Y -= max(0, min(2*gutter, (area.Size().Y-l.height())/3))

	left := area
	for i := range l.labels {
		l.labels[i].draw(left)
		left.Max.Y -= l.labels[i].height()
		l.texts[i].draw(left)
		left.Max.Y -= l.texts[i].height() + pointGap
	}
	if c.Summary.Bars == nil {
		return
	}

	right := draw.Crop(area, l.barsLeft, 0, 0, 0)
	l.heading.draw(right)
	right.Max.Y -= l.heading.room()

	const textGap, leastLength = 5, 1
	style := textStyle(10, true, ink)
	style.YAlign = draw.YCenter
	longest, widestText := 0.0, vg.Length(0)
	for _, bar := range c.Summary.Bars {
		longest, widestText = max(longest, bar.Value), max(widestText, c.prose(style).Width(bar.Text))
	}
	for i, bar := range c.Summary.Bars {
		l.names[i].draw(right)
		top, length := right.Max.Y-l.names[i].height()-1, vg.Length(leastLength)
		if longest > 0 {
			length = max(length, vg.Length(vg.Length(bar.Value/longest)*(right.Size().X-widestText-textGap)))
		}
		fill(right, vg.Rectangle{Min: vg.Point{X: right.Min.X, Y: top - barHeight}, Max: vg.Point{X: right.Min.X + length, Y: top}}, bar.Color.rgba())
		write(right, style, vg.Point{X: right.Min.X + length + textGap, Y: top - barHeight/2}, bar.Text)
		right.Max.Y -= l.names[i].height() + barHeight + barGap
	}
}
