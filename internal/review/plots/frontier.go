package plots

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// candidate is one cluster size under one policy, with its cost and its figure.
type candidate struct {
	setup         *sweep.Setup
	gpus, cost, y float64
	excluded      bool // it leaves jobs undone that another size finishes
}

// frontier draws a figure against the size or the cost of the cluster. Only setups with the same jobs and network compete, so each
// combination of the further axes has a panel.
func frontier(in *Input, o *Options) (Slide, error) {
	d, gpus, err := frontierDrawing(in, o)
	if err != nil {
		return Slide{}, err
	}

	m, s := d.measure, arranged(d.Review, d.Shown(), d.along)
	s.packed = nil
	c := s.chart(d.GridTitle(m), "Rings: no other point is better at the same or a lower cost. "+definitionOf(d.Review, m))
	y, guides := s.scaleWith(m, levelOf(d, o.Target))
	y.Label = d.GridTitle(m)

	var ends []*sweep.Setup
	for _, group := range sweep.Groups(s.shown, s.further...) {
		p := figure.Panel{Title: sweep.Describe(group[0], s.further), Y: y, Guides: guides}
		p.X, p.Uprights = costAxis(in.Sweep.Today, o.Cost)

		var rings []candidate
		p.Lines, rings = s.frontierLines(m, group, gpus, o.Cost)
		if rings != nil && (ends == nil || group[0].Agrees(d.Base, s.further...)) {
			ends = lists.Distinct([]*sweep.Setup{rings[0].setup, rings[len(rings)-1].setup})
		}
		c.Panels = append(c.Panels, p)
	}

	s.nameGaps(c, m)
	setBasisOfSweep(c, d.Review, m)
	d.isOfAnswer = false // the title says what the larger end of the frontier changes
	slices.Reverse(ends)
	return d.slideOf(arrange(c), ends), nil
}

// frontierDrawing also returns the GPUs of each cell, by its folder.
func frontierDrawing(in *Input, o *Options) (d *drawing, gpus map[string]float64, err error) {
	d, err = measuredDrawing(in, o)
	if err != nil {
		return nil, nil, err
	}
	switch m := d.measure.Metric; {
	case m == nil || m.Better == metrics.Lower:
	case d.isOfAnswer:
		d.use(p95Wait)
	default:
		return nil, nil, fmt.Errorf("%s: expected a metric for which lower is better", m.Name)
	}

	gpus = map[string]float64{}
	for _, c := range d.selection.Cells {
		if gpus[c.Dir], err = sized(c); err != nil {
			return nil, nil, err
		}
	}
	axes := sizeAxes(in.Sweep, d.selection.Cells, gpus)
	if axes == nil {
		return nil, nil, errors.New("expected a sweep in which the number of GPUs varies")
	}
	return d, gpus, d.layOut(in.Sweep, axes, "lines")
}

// costAxis is one of GPUs if the price of a GPU-hour is 0. today may be nil.
func costAxis(today *sweep.Today, price float64) (a figure.Axis, rules []figure.Upright) {
	a = figure.Axis{Label: "GPUs", Format: FormatNumber}
	if price > 0 {
		a.Label = fmt.Sprintf("cost of 30 days, at %s per GPU-hour", FormatNumber(price))
	}
	if today != nil {
		rules = []figure.Upright{{X: costOf(today.GPUs, price), Text: "today: " + tableprint.GPUs(today.GPUs)}}
	}
	return a, rules
}

func costOf(gpus, price float64) float64 {
	if price > 0 {
		return metrics.MonthlyCost(gpus, price)
	}
	return gpus
}

// frontierLines returns a line for each series among some setups, and the candidates that have rings, the cheapest first.
func (s *arrangement) frontierLines(m *sweep.Measure, setups []*sweep.Setup, gpus map[string]float64, price float64) (lines []figure.Line, rings []candidate) {
	byCost := func(a, b candidate) int { return cmp.Compare(a.cost, b.cost) }
	neverFit := func(c candidate) float64 { return c.setup.Amount("verdicts.never_fits") }

	series := s.series()
	ofSeries := make([][]candidate, len(series))
	for i, one := range series {
		for _, place := range sweep.Groups(setups, s.x...) {
			if setup := s.setupOf(one, place); setup != nil {
				size := gpus[setup.FirstCell().Dir]
				ofSeries[i] = append(ofSeries[i], candidate{setup: setup, gpus: size, cost: costOf(size, price), y: s.GridValue(m, setup)})
			}
		}
		slices.SortStableFunc(ofSeries[i], byCost)
		for k, c := range ofSeries[i] {
			fitsMore := func(other candidate) bool { return neverFit(other) < neverFit(c) }
			ofSeries[i][k].excluded = c.setup.Fault != "" || slices.ContainsFunc(ofSeries[i], fitsMore)
		}
	}

	all := slices.Concat(ofSeries...)
	for i, one := range series {
		line := figure.Line{Name: one.name, Style: one.style + 1, Bold: one.isBold}
		var apart []figure.Point
		for _, c := range ofSeries[i] {
			at := figure.Point{X: c.cost, Y: c.y}
			if !dominated(c, all) {
				line.Marks, line.Texts = append(line.Marks, at), append(line.Texts, tableprint.GPUs(c.gpus))
				rings = append(rings, c)
			}

			// A line through all mixes of nodes would zigzag, so the worse mixes are single dots.
			if len(s.x) > 1 && dominated(c, ofSeries[i]) {
				apart = append(apart, figure.Point{Y: math.NaN(), X: at.X}, at)
			} else {
				line.Points = append(line.Points, at)
			}
		}
		line.Points = append(line.Points, apart...)
		lines = append(lines, line)
	}
	slices.SortStableFunc(rings, byCost)
	return lines, rings
}

// dominated reports whether o is excluded, has no number, or is Pareto-dominated in cost and value.
func dominated(o candidate, all []candidate) bool {
	isBetter := func(a candidate) bool {
		return !a.excluded && a.cost <= o.cost && a.y <= o.y && (a.cost < o.cost || a.y < o.y)
	}
	return o.excluded || math.IsInf(o.y, 1) || math.IsNaN(o.y) || slices.ContainsFunc(all, isBetter)
}

// sized is a variable so that tests can replace it.
var sized = sizeOf

// sizeOf is how many GPUs a cell's cluster has, nodes that are down included. It is their mean if
// nodes are delivered or retired.
func sizeOf(c *sweep.Cell) (float64, error) {
	r, err := rundir.Open(c.Dir)
	if err != nil {
		return 0, err
	}
	gpus, _ := r.Summary.Metrics.Get("gpus.capacity")
	return gpus, nil
}

// sizeAxes returns the axes that change the GPU count when all others are fixed.
func sizeAxes(s *sweep.Sweep, cells []*sweep.Cell, gpus map[string]float64) (axes []int) {
	changesSize := func(line []*sweep.Cell) bool {
		return slices.ContainsFunc(line, func(c *sweep.Cell) bool { return gpus[c.Dir] != gpus[line[0].Dir] })
	}
	for axis := range s.Axes {
		isSetting := !isSeed(&s.Axes[axis]) && axis != s.Axis("policy")
		if isSetting && slices.ContainsFunc(sweep.RowsOf(cells, axis), changesSize) {
			axes = append(axes, axis)
		}
	}
	return axes
}
