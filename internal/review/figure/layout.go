package figure

import (
	"image/color"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

const (
	margin = vg.Length(10)
	gutter = vg.Length(12) // between and around panels
)

// draw lays out title, caption and panels.
func (c *Chart) draw(canvas draw.Canvas) {
	fill(canvas, canvas.Rectangle, color.White)
	canvas = draw.Crop(canvas, margin, -margin, margin, -margin)

	hasFixedHeight := c.Height != 0
	if hasFixedHeight {
		canvas = shrunk(canvas, c.textFits)
	}
	title, subtitle, caption := c.blocks(canvas.Size().X)
	for _, b := range []block{title, subtitle} {
		b.draw(canvas)
		canvas.Max.Y -= b.room()
	}

	foot := canvas
	foot.Max.Y = foot.Min.Y + caption.height()
	caption.draw(foot)
	canvas.Min.Y += caption.room()

	fits := c.isWideEnough
	if hasFixedHeight {
		fits = c.bodyFits
	}
	if c.Summary != nil {
		c.drawSummary(canvas)
		return
	}
	body := shrunk(canvas, fits)
	if c.Table != nil {
		under := body
		if c.Panels != nil {
			under.Max.Y = body.Min.Y + c.Table.height(body.Size().X, c.prose(smallStyle))
			body.Min.Y = under.Max.Y + gutter/2
		}
		c.Table.draw(under, c.prose(smallStyle))
	}
	switch {
	case c.hasLargePanel():
		large, small := c.parts()
		left, right := body, body
		left.Max.X = body.Min.X + vg.Length(largeShare*body.Size().X)
		right.Min.X = left.Max.X + gutter
		large.drawPanels(large.drawLegend(shrunk(left, large.bodyFits)))
		small.drawPanels(shrunk(right, small.bodyFits))
	case c.Table == nil || c.Panels != nil:
		c.drawPanels(c.drawLegend(body))
	}
}

// largeShare is the part of the width that a large first panel has.
const largeShare = 0.625

func (c *Chart) hasLargePanel() bool { return c.FirstIsLarge && len(c.Panels) > 1 }

// parts divides a chart with a large first panel into a chart of that panel, and a chart of the others.
func (c *Chart) parts() (large, small *Chart) {
	large, small = new(*c), new(*c)
	large.Panels, small.Panels = c.Panels[:1], c.Panels[1:]
	small.FirstIsLarge, small.RangeName = false, ""
	return large, small
}

func (c *Chart) blocks(width vg.Length) (title, subtitle, caption block) {
	title = newBlock(c.Title, c.prose(textStyle(13, true, ink)), width)
	title.avoidLoneWords(c.Title, width)
	subtitle = newBlock(c.Subtitle, c.prose(textStyle(10.5, false, ink)), width)
	caption = newBlock(c.Caption, c.prose(textStyle(smallSize, false, soft)), width)

	if c.Footnotes != nil {
		subtitle = newBlock(c.Subtitle, c.prose(textStyle(9.5, false, ink)), width)
		return title, subtitle, c.captionWithFootnotes(width)
	}

	// On a slide, a caption that nearly fits two lines takes smaller type instead of a third.
	for _, size := range []vg.Length{8.5, 8, 7.5} {
		smaller := newBlock(c.Caption, c.prose(textStyle(size, false, soft)), width)
		if c.Height != 0 && len(caption.lines) > 2 && len(smaller.lines) == 2 {
			caption = smaller
		}
	}
	return title, subtitle, caption
}

// captionWithFootnotes has the Footnotes, and then the Caption.
func (c *Chart) captionWithFootnotes(width vg.Length) block {
	const size = 7 // which is nearly 12 points on a page of 16:9
	style := c.prose(textStyle(size, false, soft))

	all := newBlock("", style, width)
	for _, entry := range slices.Concat(c.Footnotes, []string{c.Caption}) {
		all.lines = append(all.lines, wrapped(entry, style, width)...)
	}
	return all
}

// draw draws the lines from the upper left corner down.
func (b *block) draw(c draw.Canvas) {
	b.style.YAlign = draw.YTop
	for i, line := range b.lines {
		write(c, b.style, vg.Point{X: c.Min.X, Y: c.Max.Y - vg.Length(i)*b.step}, line)
	}
}

// drawPanels draws the panels with aligned axes.
func (c *Chart) drawPanels(canvas draw.Canvas) {
	columns, rows := c.columns(), c.rows()
	namesWidth, group := c.lineNamesWidth(canvas.Size().X), c.namedGroup(canvas.Size().X)
	namesLinesWithin := c.namesLinesWithin(canvas.Size().X)
	canvas.Max.X -= namesWidth
	f := c.frameIn(canvas.Size())
	f.namesLines = namesLinesWithin
	left := canvas.Min.X
	canvas.Min.X += c.stripWidth()

	plots := make([][]*plot.Plot, rows)
	for i := range plots {
		plots[i] = make([]*plot.Plot, columns)
	}
	for i := range c.Panels {
		plots[i/columns][i%columns] = c.Panels[i].plot(f, c.shadeOf)
	}
	if len(c.Panels) == 0 {
		return
	}
	canvases := aligned(plots, canvas)
	for i := range c.Panels {
		p, at := plots[i/columns][i%columns], canvases[i/columns][i%columns]
		p.Draw(at)
		panel := c.Panels[i]
		if label := c.labelInStrip(i); label != nil {
			drawRowLabel(p.DataCanvas(at), left, label)
			panel.Y = Axis{}
		}
		panel.drawTexts(at, p.DataCanvas(at), f)
		if namesWidth > 0 {
			c.Panels[i].drawLineNames(p, p.DataCanvas(at), namesWidth)
		}
		if group != nil && group.panel == i {
			group.draw(c.Panels[i].Bars, p, p.DataCanvas(at))
		}
		if h := c.Panels[i].Heat; h != nil && i%columns == 0 {
			h.drawGroups(p.DataCanvas(at), left)
		}
	}
}

// aligned gives each plot its part of a canvas. The library first measures a plot in an equal share of the width, and divides by
// zero if the names of its rows fill that share. The plots are then measured on a wider canvas.
func aligned(plots [][]*plot.Plot, canvas draw.Canvas) [][]draw.Canvas {
	tiles := draw.Tiles{Rows: len(plots), Cols: len(plots[0]), PadX: gutter, PadY: gutter}
	canvases := plot.Align(plots, tiles, canvas)
	if isFinite(float64(canvases[0][0].Max.X)) {
		return canvases
	}

	extra := canvas.Size().X
	canvas.Max.X += vg.Length(extra * vg.Length(tiles.Cols))
	canvases = plot.Align(plots, tiles, canvas)
	for _, row := range canvases {
		for i := range row {
			row[i].Min.X -= vg.Length(extra * vg.Length(i))
			row[i].Max.X -= vg.Length(extra * vg.Length(i+1))
		}
	}
	return canvases
}

// drawTexts draws the title and axis labels, which the library miscentres on logarithmic axes.
func (p *Panel) drawTexts(c, data draw.Canvas, f frame) {
	const gap = 7 // above the data
	left := data.Min.X
	if f.yLabelLines == 0 && p.Y.fullLabel() != "" {
		left = max(left, c.Min.X+labelStyle.Width(p.Y.fullLabel())+labelGap)
	}
	writeAbove(c, f.title, vg.Point{X: left, Y: data.Max.Y + gap + vg.Length(vg.Length(f.yLabelLines)*labelStep)}, p.titleLines(f))

	centred := labelStyle
	centred.XAlign = draw.XCenter
	writeAbove(c, centred, vg.Point{X: data.Center().X, Y: c.Min.Y + centred.FontExtents().Descent}, p.xLabel(f.Point))
	writeAbove(c, labelStyle, vg.Point{X: c.Min.X, Y: data.Max.Y + gap}, p.topLabel(f))
}

// writeAbove writes some lines, the last of which stands at a point.
func writeAbove(c draw.Canvas, style draw.TextStyle, at vg.Point, lines []string) {
	for i, line := range lines {
		write(c, style, at.Add(vg.Point{Y: vg.Length(vg.Length(len(lines)-1-i) * labelStep)}), line)
	}
}

// The distances between the lines of an axis label, and between those of a row's name.
const labelStep, rowStep = vg.Length(11.5), vg.Length(10.5)

func (p *Panel) titleLines(f frame) []string {
	return wrappedAtParenthesis(p.Title, f.title, max(f.X, minPanel))
}

// fullLabel says that an axis is logarithmic, unless its label does.
func (a *Axis) fullLabel() string {
	const mark = "log scale"
	switch {
	case !a.Scale.log() || strings.Contains(a.Label, mark):
		return a.Label
	case a.Label == "":
		return mark
	}
	return a.Label + ", " + mark
}

// xLabel wraps the axis label to fit.
func (p *Panel) xLabel(size vg.Point) []string {
	return wrapped(p.X.fullLabel(), labelStyle, max(size.X, minPanel))
}

// topLabel is that of the Y axis. It stands above the axis, and so need not be read sideways.
func (p *Panel) topLabel(f frame) []string {
	return wrapped(p.Y.fullLabel(), labelStyle, max(f.X, minPanel)+p.leftWidth(f)-gutter)
}

// leastBarShare is the part of an axis that the texts at the ends of bars leave to those.
const leastBarShare = 0.4

// barShare is the part of an axis of bars that lies before its stated end.
func (f frame) barShare() float64 { return max(leastBarShare, 1-float64(f.barText/f.X)) }

// plot builds the plot of a panel.
func (p *Panel) plot(f frame, shadeOf func(*Heat) *shade) *plot.Plot {
	out := plot.New()
	p.style(out, f)
	lines := p.lineMarks()
	p.bound(out)
	if p.Bars != nil && f.barText > 0 {
		out.X.Max = out.X.Min + (out.X.Max-out.X.Min)/f.barShare()
	}
	p.setTicks(out, f)
	out.Add(p.grid(), ruleMarks{p})
	if p.Stack != nil {
		out.Add(stackMark{p.Stack})
	}
	if p.Bars != nil {
		out.Add(barsMark{Bars: p.Bars})
	}
	if p.Heat != nil {
		out.Add(heatMark{p.Heat, shadeOf(p.Heat), f})
	}
	out.Add(bandMarks{lines})
	for i := range lines {
		out.Add(&lines[i])
	}
	out.Add(labelMarks{p, lines, f.namesLines}, breakMark{})
	if p.Empty != "" {
		out.Add(emptyMark(p.Empty))
	}
	return out
}

func (p *Panel) style(out *plot.Plot, f frame) {
	out.BackgroundColor = nil
	if lines := slices.Concat(p.titleLines(f), make([]string, f.yLabelLines)); len(lines) > 0 {
		out.Title.Text, out.Title.TextStyle, out.Title.Padding = blank(lines), titleStyle, 4 // reserves space for drawTexts
	}
	for _, a := range []*plot.Axis{&out.X, &out.Y} {
		a.Label.TextStyle = labelStyle
		a.Tick.Label.Font, a.Tick.Label.Color, a.Tick.Label.Handler = smallStyle.Font, ink, textHandler
		a.Padding, a.Label.Padding = 0, 4
		a.Color, a.Tick.Color, a.Tick.Length = ink, ink, 3.5
	}
}

func (p *Panel) lineMarks() []lineMark {
	marks := make([]lineMark, len(p.Lines))
	for i := range p.Lines {
		nth := i
		if p.Lines[i].Style > 0 {
			nth = p.Lines[i].Style - 1
		}
		marks[i] = lineMark{&p.Lines[i], lineStyle(nth, len(p.Lines), p.Ordered)}
		if p.Lines[i].Bold {
			marks[i].style.Width *= 2
			marks[i].style.Dashes = nil
		}
	}
	return marks
}

// bound sets both axis ranges from the panel's data.
func (p *Panel) bound(out *plot.Plot) {
	x, y := emptyExtent(), emptyExtent()
	for i := range p.Lines {
		p.Lines[i].extents(&x, &y)
	}
	if p.Stack != nil {
		p.Stack.extents(&x, &y)
	}
	if n := len(p.X.Names); n > 0 {
		p.X.Min, p.X.Max = -0.3, float64(n)-0.7
	}
	if p.Stack != nil || p.X.Scale == Seconds {
		p.X = tight(p.X, x)
	}
	if b := p.Bars; b != nil {
		b.extents(&y, &x)
		p.Y = tight(p.Y, y)
	}
	if p.Heat != nil {
		p.Heat.extents(&x, &y)
		p.X, p.Y = tight(p.X, x), tight(p.Y, y)
	}
	for _, g := range p.Guides {
		y.add(g.Y)
	}
	for _, u := range p.Uprights {
		x.add(u.X)
	}
	bound(&out.X, p.X, x)
	bound(&out.Y, p.Y, y)
}

// tight returns an axis without padding.
func tight(a Axis, e extent) Axis {
	if a.Min == a.Max && e.min < e.max {
		a.Min, a.Max = e.min, e.max
	}
	return a
}

func (p *Panel) setTicks(out *plot.Plot, f frame) {
	size := f.Point
	wide := func(label string) vg.Length { return out.X.Tick.Label.Width(label) + 12 }
	high := func(string) vg.Length { return 19 }
	out.X.Label.Text = blank(p.xLabel(size))
	out.X.Tick.Marker = &ticker{p.X, out.X.Scale, size.X, wide}
	xLabelLines := max(1, len(p.xLabel(size))) // of panels under each other only the last has that label, and all should have the same ticks
	furtherLines := max(0, len(p.titleLines(f))+f.yLabelLines+xLabelLines-1)
	out.Y.Tick.Marker = &ticker{p.Y, out.Y.Scale, size.Y - vg.Length(furtherLines)*labelStep, high}
	switch {
	case p.X.Names != nil:
		out.X.Tick.Marker = categories(p.X.Names, out, size.X)
	case p.Heat != nil:
		out.X.Tick.Marker, out.Y.Tick.Marker = categories(p.Heat.Columns, out, size.X), rowsOf(p.Heat.Rows, out, f)
	case p.Bars != nil:
		out.Y.Tick.Marker = rowsOf(p.Bars.Categories, out, f)
	}
	if p.Heat != nil || p.Bars != nil {
		out.X.Tick.Color, out.Y.Tick.Color = paper, paper // hidden, but keeping their space
	}
}

// leastNameWidth is the width to which the name of a column wraps at most.
const leastNameWidth = 30

// categories returns wrapped X labels, and drops some if they still do not fit.
func categories(names []string, out *plot.Plot, length vg.Length) plot.Ticker {
	ticks := categoryTicks(names)
	room := length / vg.Length(max(1, len(names)))
	widest := vg.Length(0)
	for i := range ticks {
		lines := wrapped(names[i], out.X.Tick.Label, max(room-4, leastNameWidth))
		ticks[i].Label = strings.Join(lines, "\n")
		widest = max(widest, out.X.Tick.Label.Width(ticks[i].Label)+4)
	}
	return everyNth(ticks, int(math.Ceil(float64(widest/room))))
}

// rowsOf returns wrapped Y labels, with the first on top.
func rowsOf(names []string, out *plot.Plot, f frame) plot.Ticker {
	ticks := categoryTicks(names)
	room := f.Y / vg.Length(max(1, len(names)))
	for i := range ticks {
		ticks[i].Value = float64(len(names) - 1 - i)
		ticks[i].Label = strings.Join(wrapped(names[i], out.Y.Tick.Label, f.rowWidth), "\n")
	}
	return everyNth(ticks, int(math.Ceil(float64(rowStep/room))))
}

// everyNth keeps every n-th label.
func everyNth(ticks plot.ConstantTicks, n int) plot.Ticker {
	for i := range ticks {
		if n > 1 && i%n != 0 {
			ticks[i].Label = ""
		}
	}
	return ticks
}

func (p *Panel) grid() *plotter.Grid {
	g := plotter.NewGrid()
	light := draw.LineStyle{Color: faint, Width: vg.Points(0.5)}
	g.Vertical, g.Horizontal = light, light
	if p.Heat != nil {
		g.Vertical.Color = nil
	}
	if p.Heat != nil || p.Bars != nil {
		g.Horizontal.Color = nil
	}
	return g
}

var titleStyle, labelStyle = textStyle(10, true, ink), textStyle(10, false, ink)

// blank is a text that takes as much height as some lines, and no width.
func blank(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	return strings.Repeat(" \n", len(lines)-1) + " "
}

// ruleMarks draws the guides and the uprights of a panel.
type ruleMarks struct{ *Panel }

// Plot leaves out those beyond the axes.
func (m ruleMarks) Plot(c draw.Canvas, p *plot.Plot) {
	x, y := p.Transforms(&c)
	dashed := draw.LineStyle{Color: soft, Width: vg.Points(0.8), Dashes: []vg.Length{3, 3}}
	for _, g := range m.Guides {
		if at := y(g.Y); c.ContainsY(at) {
			c.StrokeLine2(dashed, c.Min.X, at, c.Max.X, at)
		}
	}
	for _, u := range m.Uprights {
		if at := x(u.X); c.ContainsX(at) {
			c.StrokeLine2(dashed, at, c.Min.Y, at, c.Max.Y)
		}
	}
}

// breakMark draws the break of an axis that has a place for 0.
type breakMark struct{}

// Plot draws two strokes across the axis.
func (breakMark) Plot(c draw.Canvas, p *plot.Plot) {
	stroke := draw.LineStyle{Color: ink, Width: vg.Points(0.8)}
	if at, ok := scaleBreak(&p.X); ok {
		x := c.X(at)
		fill(c, vg.Rectangle{Min: vg.Point{X: x - 1, Y: c.Min.Y - 2}, Max: vg.Point{X: x + 1, Y: c.Min.Y + 2}}, paper)
		c.StrokeLine2(stroke, x-2, c.Min.Y-3, x, c.Min.Y+3)
		c.StrokeLine2(stroke, x, c.Min.Y-3, x+2, c.Min.Y+3)
	}
	if at, ok := scaleBreak(&p.Y); ok {
		y := c.Y(at)
		fill(c, vg.Rectangle{Min: vg.Point{X: c.Min.X - 2, Y: y - 1}, Max: vg.Point{X: c.Min.X + 2, Y: y + 1}}, paper)
		c.StrokeLine2(stroke, c.Min.X-3, y-2, c.Min.X+3, y)
		c.StrokeLine2(stroke, c.Min.X-3, y, c.Min.X+3, y+2)
	}
}

// emptyMark is the message of a panel without data.
type emptyMark string

// Plot centres the message.
func (m emptyMark) Plot(c draw.Canvas, _ *plot.Plot) {
	style := textStyle(10, false, soft)
	style.XAlign, style.YAlign = draw.XCenter, draw.YCenter
	lines := wrapped(string(m), style, c.Size().X-20)
	for i, line := range lines {
		up := vg.Length(len(lines)-1)/2 - vg.Length(i)
		write(c, style, vg.Point{X: c.Center().X, Y: c.Center().Y + up*13}, line)
	}
}
