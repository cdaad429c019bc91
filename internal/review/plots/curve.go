package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/report/figure"
)

// logRatio is the ratio of maximum to minimum from which an axis is logarithmic.
const logRatio = 30

// axisOf chooses the scale and format for a unit and range.
func axisOf(label, unit string, least, most float64) figure.Axis {
	a := figure.Axis{Label: label, Format: number}
	log := least > 0 && most >= logRatio*least
	switch {
	case unit == "s" && log:
		a.Scale, a.Format = figure.LogSeconds, span
	case unit == "s":
		a.Scale, a.Format = figure.Seconds, span
	case log:
		a.Scale = figure.Log
	}
	return a
}

func title(m *report.Metric) string { return metrics.Title(m.Name) }

// label is the title with the unit, unless the title or the numbers carry it.
func label(m *report.Metric) string {
	if m.Unit == "s" || strings.Contains(title(m), m.Unit) || m.Unit == "ratio" && strings.Contains(m.Name, "slowdown") {
		return title(m)
	}
	return title(m) + " (" + m.Unit + ")"
}

func formatValue(m *report.Metric, v float64) string {
	switch {
	case math.IsInf(v, 1):
		return "never"
	case math.IsNaN(v):
		return "none"
	case m.Unit == "s":
		return tableprint.Duration(v)
	}
	return number(v)
}

func metricAxis(m *report.Metric, values []float64) figure.Axis {
	least, most := math.Inf(1), 0.0
	for _, v := range values {
		if !math.IsInf(v, 0) && !math.IsNaN(v) {
			most = max(most, v)
			if v > 0 {
				least = min(least, v)
			}
		}
	}

	a := axisOf(label(m), m.Unit, least, most)
	if isLinear := a.Scale == figure.Linear || a.Scale == figure.Seconds; isLinear && most > 0 { // so that noise looks small
		a.Max = 1.08 * most
		if strings.Contains(m.Name, "slowdown") && least >= 1 {
			a.Min = 1
			a.Max = max(a.Max, 1.5)
		}
	}
	return a
}

// position returns an axis value's coordinate: its number, or else its index.
func (t *table) position(axis, k int) float64 {
	if numbers := t.Axes[axis].Numbers; numbers != nil {
		return numbers[k]
	}
	return float64(k)
}

// text formats an axis value for display.
func (t *table) text(axis, k int) string {
	if a := &t.Axes[axis]; a.Numbers != nil && a.Unit == "s" {
		return tableprint.Duration(a.Numbers[k])
	}
	return t.Axes[axis].Values[k]
}

// maxTicks is the largest number of axis values that each get a tick.
const maxTicks = 12

func (t *table) xAxis(i int) figure.Axis {
	a := &t.Axes[i]
	if a.Numbers == nil {
		return figure.Axis{Label: a.Name, Names: a.Values}
	}
	name := a.Name
	if a.Unit != "" && a.Unit != "s" {
		name += " (" + a.Unit + ")"
	}
	out := axisOf(name, a.Unit, slices.Min(a.Numbers), slices.Max(a.Numbers))
	if len(a.Numbers) <= maxTicks {
		out.Ticks = a.Numbers
	}
	if out.Scale == figure.Linear && slices.Min(a.Numbers) > 0 {
		least, most := slices.Min(a.Numbers), slices.Max(a.Numbers)
		room := (most - least) * 0.04
		out.Min, out.Max = least-room, most+room
	}
	return out
}

// best tracks the best value of a metric and its location.
type best struct {
	metric *report.Metric
	where  string
	value  float64
	some   bool
	more   int // ties

	infinity string // see table.infinity
}

func (b *best) observe(where string, v float64) {
	better := v < b.value
	if b.metric.Better == report.Higher {
		better = v > b.value
	}
	switch {
	case math.IsNaN(v):
	case !b.some || better:
		b.where, b.value, b.some, b.more = where, v, true, 0
	case v == b.value:
		b.more++
	}
}

func (b *best) title(over string) string {
	switch {
	case !b.some:
		return "No " + title(b.metric)
	case math.IsInf(b.value, 1):
		return upper(title(b.metric)) + ": " + cmp.Or(b.infinity, "never") + ", everywhere"
	case b.metric.Better == report.Neutral:
		return upper(title(b.metric)) + " over " + over
	}
	what, more := "Lowest ", ""
	if b.metric.Better == report.Higher {
		what = "Highest "
	}
	if b.more > 0 {
		more = ", and at " + text.Count(b.more, "other point")
	}
	return what + title(b.metric) + ": " + formatValue(b.metric, b.value) + " at " + b.where + more
}

func upper(s string) string { return strings.ToUpper(s[:1]) + s[1:] }

// doc returns a metric's description without its clause on nulls, which captions cover.
func doc(m *report.Metric) string {
	return upper(metrics.InWords(metrics.Meaning(m))) + "."
}

// under qualifies a location with the name of its series, if it has one.
func under(where, seriesName string) string {
	switch {
	case seriesName == "":
		return where
	case strings.Contains(seriesName, ", "):
		return where + " (" + seriesName + ")"
	}
	return where + " under " + seriesName
}

const maxLines = 12

// sweepCurve draws a metric over one axis, with a line per policy and a panel per combination of the other axes.
func sweepCurve(in *Input, o *Options) (*figure.Chart, error) {
	t, err := newDrawing(in, o, "lines", "--x")
	if err != nil {
		return nil, err
	}

	x, policy := t.axes[0], t.Axis("policy")
	top, over := best{metric: t.metric, infinity: t.infinity()}, seeds{}
	c := &figure.Chart{}
	var values []float64
	var never []string
	settings, names := lists.Keyed(t.names, func(name string) string { return t.rest(t.groups[name][0], []int{x, policy}) })
	for _, setting := range settings {
		p := figure.Panel{Title: setting, X: t.xAxis(x), Uprights: t.todayOn(x)}
		for _, name := range names[setting] {
			line, missing := t.curve(name, x, t.groups[name], &top, &over)
			if policy >= 0 && policy != x {
				line.Name = t.groups[name][0].Values[policy]
			}
			for i, at := range line.Points {
				values = append(values, at.Y, line.Band[i].High)
			}
			if !slices.ContainsFunc(line.Band, func(r figure.Range) bool { return r.Low < r.High }) {
				line.Band = nil
			}
			if missing != "" {
				never = append(never, under(missing, name))
			}
			p.Lines = append(p.Lines, line)
		}
		c.Panels = append(c.Panels, p)
	}

	for i := range c.Panels {
		c.Panels[i].Y = metricAxis(t.metric, values)
		t.markTarget(&c.Panels[i], o.Target)
	}
	c.Columns = min(2, len(c.Panels))
	c.Title = top.title(t.Axes[x].Name)
	c.Caption = t.caption(&over, true) + t.notDrawn(never)
	return c, nil
}

// contender returns NaN for cells with a fault, so that no title calls them the best, unless all have one.
func (t *table) contender(cells []*sweep.Cell, value float64) float64 {
	if t.isFaulty[cells[0]] && slices.ContainsFunc(t.cells, func(c *sweep.Cell) bool { return !t.isFaulty[c] }) {
		return math.NaN()
	}
	return value
}

// todayOn marks the scenario's own value on an axis, if the axis has it.
func (t *table) todayOn(axis int) []figure.Upright {
	if t.Today == nil || t.Today.At == nil || t.Today.At[axis] < 0 {
		return nil
	}
	return []figure.Upright{{X: t.position(axis, t.Today.At[axis]), Text: "today"}}
}

func (t *table) markTarget(p *figure.Panel, target *float64) {
	if target != nil {
		if p.Y.Max > 0 {
			p.Y.Max = max(p.Y.Max, *target*1.08)
		}
		p.Guides = []figure.Guide{{Y: *target, Text: "target: " + formatValue(t.metric, *target)}}
	}
}

// curve builds the line of some cells. missing lists the X values at which it is infinite.
func (t *table) curve(name string, x int, cells []*sweep.Cell, top *best, over *seeds) (l figure.Line, missing string) {
	l.Name = name
	var never []string
	values, groups := groupByAxis(cells, x)
	for _, k := range values {
		over.observe(groups[k])
		median, interval, ok := t.centre(groups[k])
		place := t.Axes[x].Name + " " + t.text(x, k)
		if !ok {
			median, interval = math.NaN(), stats.Interval{}
		}
		if math.IsInf(median, 1) {
			never = append(never, withBound(t.text(x, k), t.bound(groups[k])))
		}
		top.observe(under(place, name)+caveat(sweep.Values(groups[k])...), t.contender(groups[k], median))
		l.Points = append(l.Points, figure.Point{X: t.position(x, k), Y: median})
		l.Band = append(l.Band, figure.Range{Low: interval.Low, High: interval.High})
	}
	l.Marks = l.Points
	if len(never) > 0 {
		missing = t.Axes[x].Name + " " + text.List(never)
	}
	return l, missing
}

// maxTexts is the size of the largest heat map whose cells are labelled.
const maxTexts = 200

// sweepHeat draws a metric over two axes, with a panel per combination of the other axes.
func sweepHeat(in *Input, o *Options) (*figure.Chart, error) {
	t, err := newDrawing(in, o, "panels", "--x", "--y")
	if err != nil {
		return nil, err
	}
	x, y := t.axes[0], t.axes[1]
	top, over := best{metric: t.metric, infinity: t.infinity()}, seeds{}
	c := &figure.Chart{Columns: grid(len(t.names))}
	for _, name := range t.names {
		h := t.heat(name, x, y, t.groups[name], &top, &over)
		c.Panels = append(c.Panels, figure.Panel{Title: name, X: figure.Axis{Label: t.Axes[x].Name}, Y: figure.Axis{Label: t.Axes[y].Name}, Heat: h})
	}
	scaleHeat(t.metric, c.Panels)
	c.Title = top.title(t.Axes[x].Name + " and " + t.Axes[y].Name)
	c.Caption = t.caption(&over, false)
	if anyCell(c.Panels, func(v float64) bool { return math.IsInf(v, 1) }) {
		c.Caption += " Red: " + t.infinity() + ", which is worse than any number."
	}
	if anyCell(c.Panels, math.IsNaN) {
		c.Caption += " Crossed: no value, or not run."
	}
	return labelBelow(c), nil
}

func anyCell(panels []figure.Panel, is func(float64) bool) bool {
	return slices.ContainsFunc(panels, func(p figure.Panel) bool { return slices.ContainsFunc(slices.Concat(p.Heat.Values...), is) })
}

func (t *table) heat(name string, x, y int, cells []*sweep.Cell, top *best, over *seeds) *figure.Heat {
	h := &figure.Heat{}
	columns, _ := groupByAxis(t.cells, x)
	rows, _ := groupByAxis(t.cells, y)
	for _, k := range columns {
		h.Columns = append(h.Columns, t.text(x, k))
	}
	_, byRow := groupByAxis(cells, y)
	for i := len(rows) - 1; i >= 0; i-- { // the Y axis increases upwards
		_, byColumn := groupByAxis(byRow[rows[i]], x)
		values, texts := make([]float64, len(columns)), make([]string, len(columns))
		for j, k := range columns {
			values[j] = math.NaN()
			over.observe(byColumn[k])
			if median, _, ok := t.centre(byColumn[k]); ok {
				values[j], texts[j] = median, cmp.Or(t.bound(byColumn[k]), formatValue(t.metric, median))
				top.observe(under(fmt.Sprintf("%s %s, %s %s", t.Axes[x].Name, t.text(x, k), t.Axes[y].Name, t.text(y, rows[i])), name)+
					caveat(sweep.Values(byColumn[k])...), t.contender(byColumn[k], median))
			}
		}
		h.Rows, h.Values, h.Texts = append(h.Rows, t.text(y, rows[i])), append(h.Values, values), append(h.Texts, texts)
	}
	if len(h.Rows)*len(h.Columns) > maxTexts {
		h.Texts = nil
	}
	return h
}

// scaleHeat gives all heat maps the scale of the metric's axis.
func scaleHeat(m *report.Metric, panels []figure.Panel) {
	var values []float64
	for i := range panels {
		values = append(values, slices.Concat(panels[i].Heat.Values...)...)
	}
	a := metricAxis(m, values)
	for i := range panels {
		panels[i].Heat.Scale, panels[i].Heat.Format, panels[i].Heat.Label = a.Scale, a.Format, a.Label
	}
}
