package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file has the one chart of a wait against the size. A sweep, a size and a plan each fill in a sizePanel.

// A sizePanel draws a figure with its range, today's size, the target and the chosen size.
type sizePanel struct {
	x        figure.Axis
	figure   string // names the other axis
	isTime   bool
	hasSeeds bool    // the jobs are made up, and a size may have been tried with several seeds
	top      float64 // the highest value that must be in view

	curves []sizeCurve
	rules  []figure.Upright // at today's size, and at a chosen one whose wait is unknown
	levels []level
	chosen []chosenSize
}

// A sizeCurve is one setup of the scheduler.
type sizeCurve struct {
	name   string
	style  int // from 0
	isBold bool
	points []sizePoint // ascending
}

type sizePoint struct {
	size       float64
	value      *audit.Range // nil leaves a gap
	replays    int          // of which the value is a mean
	isLabelled bool
	isRange    bool // its label has both ends, as the sentences do
}

// A level is a target, or a delay to keep.
type level struct {
	name  string
	value float64
}

// A chosenSize is one that the headline names. It has a value.
type chosenSize struct {
	name string
	sizePoint
}

// The styles of the cluster as it is, and after the decision.
const todayStyle, decidedStyle, recordStyle = 1, 0, 6

func exactly(v float64) *audit.Range { return &audit.Range{Low: v, Expected: v, High: v} }

func (p sizePoint) at() figure.Point {
	if p.value == nil {
		return figure.Point{X: p.size, Y: math.NaN()}
	}
	return figure.Point{X: p.size, Y: p.value.Expected}
}

func (p sizePoint) label(format func(float64) string) string {
	if p.isRange {
		return text.Span([]float64{p.value.Low, p.value.High}, format)
	}
	return format(p.value.Expected)
}

// add puts a point into the curve, in the place of any other of its size.
func (c *sizeCurve) add(p sizePoint) {
	c.points = slices.DeleteFunc(c.points, func(other sizePoint) bool { return other.size == p.size })
	c.points = append(c.points, p)
	slices.SortFunc(c.points, func(a, b sizePoint) int { return cmp.Compare(a.size, b.size) })
}

// label has the values at some sizes written.
func (c *sizeCurve) label(sizes ...float64) {
	for i := range c.points {
		if slices.Contains(sizes, c.points[i].size) {
			c.points[i].isLabelled = true
		}
	}
}

func (s *sizePanel) markNodes(name string, nodes int) {
	s.rules = append(s.rules, figure.Upright{X: float64(nodes), Text: name + ": " + text.Count(nodes, "node")})
}

// chooseNodes marks a number of nodes. today is 0 for a new cluster.
func (s *sizePanel) chooseNodes(p sizePoint, today int, remark string) {
	name := text.Count(int(p.size), "node") + remark
	if more := int(p.size) - today; today > 0 && more > 0 {
		name += fmt.Sprintf(" (+%d)", more)
	}
	if p.value == nil {
		s.rules = append(s.rules, figure.Upright{X: p.size, Text: name})
		return
	}
	s.chosen = append(s.chosen, chosenSize{name, p})
}

// markedSizes returns those that have a rule, a label or a callout.
func (s *sizePanel) markedSizes() []float64 {
	sizes := lists.Map(s.rules, func(u figure.Upright) float64 { return u.X })
	for _, p := range s.points() {
		if p.isLabelled {
			sizes = append(sizes, p.size)
		}
	}
	return append(sizes, lists.Map(s.chosen, func(c chosenSize) float64 { return c.size })...)
}

func (s *sizePanel) points() []sizePoint {
	all := lists.Map(s.chosen, func(c chosenSize) sizePoint { return c.sizePoint })
	for _, c := range s.curves {
		all = append(all, c.points...)
	}
	return all
}

// focus keeps the sizes near the marked ones, and fits the axes to them. A search also tries far larger and smaller clusters,
// which would squeeze the decision into a corner.
func (s *sizePanel) focus() {
	marked := s.markedSizes()
	if len(marked) == 0 {
		s.fit(math.Inf(-1))
		return
	}

	const room = 1.15
	least, most := slices.Min(marked), slices.Max(marked)
	for i := range s.curves {
		points := s.curves[i].points
		for len(points) > 2 && points[len(points)-1].size > max(room*most, most+2) {
			points = points[:len(points)-1]
		}
		for len(points) > 2 && points[1].size < least { // one smaller size shows what fewer nodes do
			points = points[1:]
		}
		s.curves[i].points = points
	}
	s.fit(least)
}

// fit gives the axes their ends. The waits below some size may leave the panel at its top.
func (s *sizePanel) fit(least float64) {
	sizes, highest := s.markedSizes(), 0.0
	for _, l := range s.levels {
		s.top = max(s.top, l.value)
	}
	for _, p := range s.points() {
		sizes = append(sizes, p.size)
		high := file.Or(p.value, audit.Range{}).High
		highest = max(highest, high)
		if p.size >= least {
			s.top = max(s.top, high)
		}
	}
	s.top = min(highest, 2*s.top)

	if len(sizes) > 0 && s.x.Names == nil {
		margin := cmp.Or(float64(0.06*(slices.Max(sizes)-slices.Min(sizes))), 1)
		s.x.Min, s.x.Max = slices.Min(sizes)-margin, slices.Max(sizes)+margin
	}
}

func (s *sizePanel) panel() figure.Panel {
	const roomForTexts = 1.15
	top := s.top
	for _, l := range s.levels {
		top = max(top, l.value)
	}

	format := FormatNumber
	y := figure.Axis{Label: s.figure, Max: roomForTexts * top}
	if s.isTime {
		format = tableprint.Rounded
		y = SecondsAxis(s.figure, roomForTexts*max(top, leastSeconds))
	}

	least := 0.0
	if s.isTime && hidesTarget(s.levels, top) {
		y.Scale, least = figure.LogSeconds, s.levels[0].value/belowTarget
		y.Min, y.Max, y.Ticks = least, 3*top, logTimeTicks
	}
	drawn := func(at figure.Point) figure.Point { return figure.Point{X: at.X, Y: zeroBelow(least, at.Y)} }

	p := figure.Panel{X: s.x, Y: y, Uprights: s.rules, Guides: guidesAt(s.levels, s.isTime, FormatNumber)}

	// Curves that meet share one label.
	written := map[figure.Upright]bool{}
	for _, c := range s.chosen {
		p.Callouts = append(p.Callouts, figure.Callout{At: drawn(c.at()), Text: c.name + ": " + c.label(format)})
		written[figure.Upright{X: c.size, Text: c.label(format)}] = true
	}
	for _, c := range s.curves {
		line := figure.Line{Name: c.name, Style: c.style + 1, Bold: c.isBold}
		for _, point := range c.points {
			value := file.Or(point.value, audit.Range{})
			line.Points = append(line.Points, drawn(point.at()))
			line.Band = append(line.Band, figure.Range{Low: zeroBelow(least, value.Low), High: zeroBelow(least, value.High)})
			if point.value == nil || value.Expected > p.Y.Max {
				continue
			}

			label := figure.Upright{X: point.size, Text: point.label(format)}
			isChosen := slices.ContainsFunc(s.chosen, func(c chosenSize) bool { return c.at() == point.at() })
			if !point.isLabelled || isChosen || written[label] {
				label.Text = ""
			}
			written[label] = true
			line.Marks, line.Texts = append(line.Marks, drawn(point.at())), append(line.Texts, label.Text)
		}
		p.Lines = append(p.Lines, line)
	}
	return p
}

// A linear axis that ends at aboveTarget times the target has that on its foot. A logarithmic one draws what is under a part of
// belowTarget as 0, since waits of seconds would take half of it.
const aboveTarget, belowTarget = 10, 60

var logTimeTicks = []float64{0, 1, 10, 60, 600, 3600, 6 * 3600, 86400, 7 * 86400, 30 * 86400}

func hidesTarget(levels []level, top float64) bool {
	return len(levels) > 0 && levels[0].value > 0 && top > aboveTarget*levels[0].value
}

func zeroBelow(least, v float64) float64 {
	if v < least {
		return 0
	}
	return v
}

// guidesAt takes the format of a figure that is no time.
func guidesAt(levels []level, isTime bool, format func(float64) string) []figure.Guide {
	return lists.Map(levels, func(l level) figure.Guide {
		if isTime {
			return figure.Guide{Y: l.value, Text: l.timeText()}
		}
		return figure.Guide{Y: l.value, Text: l.name + ": " + format(l.value)}
	})
}

// timeText lets a target keep its digits. A delay has those of the table.
func (l level) timeText() string {
	if l.name == sweep.TargetLevel {
		return l.name + ": " + exactTime(l.value)
	}
	return l.name + ": " + tableprint.Rounded(l.value)
}

// chart returns the panel alone. isCorrected says that a record has given the ranges.
func (s *sizePanel) chart(isCorrected bool, remarks ...string) *Chart {
	hasBands := slices.ContainsFunc(s.points(), func(p sizePoint) bool { return p.value != nil && p.value.Low < p.value.High })
	caption, rangeName := "The values are simulated.", rangeOfRuns
	if isCorrected {
		caption, rangeName = "The simulation is corrected by the recorded waits.", rangeOfEstimate
	}
	if isCorrected && hasBands {
		caption += " " + topMustMeet
	}
	if slices.ContainsFunc(s.points(), func(p sizePoint) bool { return p.value == nil }) {
		caption += " A gap has no value, as when jobs never start."
	}

	if isCorrected {
		s.figure = "corrected " + s.figure
	}
	c := NewChart(upper(s.figure)+" by "+s.x.Label, caption, s.panel())
	c.RangeName, c.IsCorrected = rangeName, isCorrected
	c.setBasis(s.basis())
	c.remark(remarks...)
	return c
}

// basis says which points are means of replays.
func (s *sizePanel) basis() string {
	isReplayed := func(p sizePoint) bool { return p.replays > 1 }
	bold := lists.Find(s.curves, func(c *sizeCurve) bool { return c.isBold })
	switch {
	case s.hasSeeds:
		return "Each size has the median of the seeds that were tried."
	case !slices.ContainsFunc(s.points(), isReplayed):
		return "Each size has one replay."
	case bold == nil || s.x.Names != nil || !slices.ContainsFunc(bold.points, isReplayed):
		return "Some points are means of replays."
	}
	sizes := lists.Map(lists.Filter(bold.points, isReplayed), func(p sizePoint) string { return FormatNumber(p.size) })
	if len(sizes) == len(bold.points) {
		return "The thick curve averages several replays."
	}
	return "The thick curve averages several replays at " + text.List(sizes) + ", and has one replay elsewhere."
}

const noPurchase = "These curves support no purchase."

// saferName marks the second size of a purchase.
const saferName = "to be safer"

// withoutHeadroom names the smaller size of a new cluster, whose headline says that the larger one is needed.
const withoutHeadroom = "without headroom"

// choosePlanned marks a size above the one that a curve needs. Its value may not have been measured.
func (s *sizePanel) choosePlanned(c *sizeCurve, needed, planned sizePoint, neededName, remark string) {
	if known := lists.Find(c.points, func(p *sizePoint) bool { return p.size == planned.size }); known != nil {
		planned = *known
	} else if planned.value != nil {
		c.add(planned)
	}
	if needed.size != planned.size {
		c.label(needed.size)
		s.markNodes(neededName, int(needed.size))
	}
	s.chooseNodes(planned, 0, remark)
}

// addLonePoint adds a value that belongs to no curve.
func (s *sizePanel) addLonePoint(name string, p sizePoint) {
	p.isLabelled = true
	s.curves = append(s.curves, sizeCurve{name: name, style: recordStyle, points: []sizePoint{p}})
}
