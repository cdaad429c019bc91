package plots

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file chooses the figure and the axes for the kinds that draw one figure of a sweep.

// maxLines bounds the lines or the panels of one plot.
const maxLines = 12

// A drawing is a figure of some cells, along some axes.
type drawing struct {
	*sweep.Review
	selection *Selection
	along     []*sweep.Dimension

	measure    *sweep.Measure
	metric     *metrics.Metric // that a flag names; may be nil
	isOfAnswer bool            // the headline judges by the measure
}

// newDrawing picks a distinct axis for each of the flags --x and --y. what names the parts that the other axes make.
func newDrawing(in *Input, o *Options, what string, flags ...string) (*drawing, error) {
	d, err := measuredDrawing(in, o)
	if err != nil {
		return nil, err
	}

	var axes []int
	for _, flag := range flags {
		axis, err := d.pick(in.Sweep, flag, map[string]string{"--x": o.X, "--y": o.Y}[flag], axes, len(flags) == 1)
		if err != nil {
			return nil, err
		}
		axes = append(axes, axis)
	}
	return d, d.layOut(in.Sweep, axes, what)
}

// measuredDrawing applies --where, --metric and --target. Without the last two, the figure is that of the answer's grid.
func measuredDrawing(in *Input, o *Options) (*drawing, error) {
	if o.Metric != "" {
		if err := in.resolve(o.Metric); err != nil {
			return nil, err
		}
	}
	selection, err := in.Select(o.Where)
	if err != nil {
		return nil, err
	}
	if strings.HasPrefix(o.Metric, "window.") && sweep.Window(selection.Cells) == "" {
		return nil, fmt.Errorf("the sweep was stored without %s: run it again, or choose another --metric", o.Metric)
	}

	r := selection.Review
	d := &drawing{Review: r, selection: selection, measure: r.GridMeasure(), isOfAnswer: o.Metric == ""}
	if o.Metric != "" {
		d.metric, _ = metrics.Lookup(o.Metric)
		d.measure = r.MeasureOf(d.metric)
	}
	if o.Target != nil && d.metric != nil {
		d.measure = r.TargetMeasure(d.metric)
	}
	return d, nil
}

// resolve gives the cells a metric that only their folders have. An earlier selection lacks that.
func (in *Input) resolve(metric string) error {
	if err := study.CheckMetric(metric); err != nil {
		return err
	}
	if metrics.OnDemand(metric) {
		in.selection = nil
	}
	return in.Sweep.Resolve(metric)
}

// pick returns the named axis, or the free one that a grid would prefer for its columns. It never picks the seed, and the
// policy only as the last choice for a second axis. The only axis of a chart must also leave few enough lines, if any does.
func (d *drawing) pick(s *sweep.Sweep, flag, name string, taken []int, isOnly bool) (int, error) {
	if name != "" {
		axis, err := axisNamed(s, flag, name)
		if err == nil && slices.Contains(taken, axis) {
			err = fmt.Errorf("%s: the axis %s is already in use", flag, name)
		}
		return axis, err
	}

	policy := s.Axis("policy")
	isFree := func(axis int) bool {
		return varies(d.selection.Cells, axis) && !isSeed(&s.Axes[axis]) && !slices.Contains(taken, axis)
	}
	free := lists.Filter(d.PreferredAxes(), func(axis int) bool { return axis != policy && isFree(axis) })
	if isOnly {
		fitting := lists.Filter(free, func(axis int) bool { return d.combinationsBeside(s, []int{axis}) <= maxLines })
		free = append(fitting, free...)
	}
	if len(taken) > 0 && policy >= 0 && isFree(policy) {
		free = append(free, policy)
	}
	if len(free) == 0 {
		return 0, fmt.Errorf("expected a sweep that varies more than policy and seed, for %s", flag)
	}
	return free[0], nil
}

// combinationsBeside counts those of the values on all other axes than some and the seed.
func (d *drawing) combinationsBeside(s *sweep.Sweep, axes []int) int {
	return len(lists.GroupBy(d.selection.Cells, func(c *sweep.Cell) string {
		others := slices.Clone(c.At)
		for axis := range others {
			if slices.Contains(axes, axis) || isSeed(&s.Axes[axis]) {
				others[axis] = 0
			}
		}
		return fmt.Sprint(others)
	}))
}

// layOut gives the drawing its axes. It fails if the other axes have too many combinations.
func (d *drawing) layOut(s *sweep.Sweep, axes []int, what string) error {
	if n := d.combinationsBeside(s, axes); n > maxLines {
		return fmt.Errorf("would draw %d %s; at most %d fit in one plot: choose with --where axis=value", n, what, maxLines)
	}

	for _, axis := range axes {
		var along *sweep.Dimension
		d.Review, along = d.Along(axis)
		d.along = append(d.along, along)
	}

	// An expected wait is one of all seeds together.
	hasValue := func(s *sweep.Setup) bool { return d.measure.Values(s) != nil }
	if m := d.measure; m.Estimated != "" && !slices.ContainsFunc(d.Shown(), hasValue) {
		d.use(m.Estimated)
	}
	return nil
}

// use replaces a measure that the kind cannot draw by a metric of the registry.
func (d *drawing) use(metric string) {
	d.metric, _ = metrics.Lookup(metric)
	d.measure, d.isOfAnswer = d.MeasureOf(d.metric), false
}

// slideOf gives a chart the headline if it shows the figure of that, and otherwise the extremes among some setups.
func (d *drawing) slideOf(c *Chart, drawn []*sweep.Setup) Slide {
	c.finding = compareSetups(d.Review, d.measure, drawn)
	if m := d.measure.Metric; m != nil && strings.HasPrefix(m.Name, "window.") {
		c.explain("Window: " + sweep.Window(d.selection.Cells) + ".")
	}
	return Slide{Chart: c, Answer: d.selection.Answer, IsFirst: d.isOfAnswer}
}

// definitionOf says what a measure is.
func definitionOf(r *sweep.Review, m *sweep.Measure) string {
	switch {
	case m.IsReal:
		return size.ExpectedLegend
	case m.Metric != nil:
		return r.MeaningOf(m.Metric)
	case m.Figure == ranking.Idle:
		return ranking.IdleDefinition
	case m.Title == sweep.WorkDelay.Title, m.Title == metrics.Title(metrics.JobDelay):
		return ranking.DelayLegend
	}
	return ""
}

// setBasisOfSweep says over which seeds and replays a measure is taken.
func setBasisOfSweep(c *Chart, r *sweep.Review, m *sweep.Measure) {
	rows := lists.Map(r.Shown(), func(s *sweep.Setup) *ranking.Candidate { return &s.Candidate })
	switch {
	case r.IsOfFirstReplay(m):
		c.showsFirstOf(len(r.Base.Runs[0].Replays))
	case m.IsMedian:
		c.setBasis("Each value is the median over the seeds.")
		c.RangeName = rangeOfEstimate
	case m.Estimated != "": // its range is not that of the replays
		c.showsMeansOf(rows)
		c.RangeName = rangeOfEstimate
	default:
		c.showsMeansOf(rows)
	}
}

func isNumber(v float64) bool { return !math.IsNaN(v) && !math.IsInf(v, 0) }
