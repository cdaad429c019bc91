package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/report/figure"
)

// candidate is one cluster size under one policy, with its cost and metric value.
type candidate struct {
	seriesName    string
	gpus, cost, y float64
	neverFit      float64 // jobs, averaged over the seeds
	caveat        string
	bound         string // see table.bound
	excluded      bool   // another size of the series fits more jobs
}

// frontier draws a metric against cluster size or cost, per policy.
func frontier(in *Input, o *Options) (*figure.Chart, error) {
	o.Metric = cmp.Or(o.Metric, defaultMetric)
	t, err := newTable(in, o)
	if err != nil {
		return nil, err
	}
	over := seeds{}
	candidates, err := t.candidates(o.Cost, &over)
	if err != nil {
		return nil, err
	}
	p := figure.Panel{X: figure.Axis{Label: "GPUs", Format: number}}
	if o.Cost > 0 {
		p.X.Label = fmt.Sprintf("cost of 30 days, at %s per GPU-hour", number(o.Cost))
	}
	var never []string
	p.Lines, never = candidateLines(candidates)
	if err := tooMany(len(p.Lines), "lines"); err != nil {
		return nil, err
	}
	values := lists.Map(candidates, func(c candidate) float64 { return c.y })
	p.Y = metricAxis(t.metric, values)
	t.markTarget(&p, o.Target)
	if t.Today != nil {
		today := figure.Upright{X: t.Today.GPUs, Text: "today: " + tableprint.GPUs(t.Today.GPUs)}
		if o.Cost > 0 {
			today.X = metrics.MonthlyCost(t.Today.GPUs, o.Cost)
		}
		p.Uprights = []figure.Upright{today}
	}
	caption := "Rings: no other point is better at the same or a lower cost. " + t.caption(&over, false) + t.notDrawn(never)
	if slices.ContainsFunc(candidates, func(c candidate) bool { return c.excluded }) {
		caption += " A size has no ring if jobs never fit there that fit another size."
	}
	return &figure.Chart{Title: t.frontierTitle(candidates), Panels: []figure.Panel{p}, Caption: caption}, nil
}

// candidateLines returns a line per policy with rings on the Pareto front, and the infinite points.
func candidateLines(candidates []candidate) (lines []figure.Line, never []string) {
	for i, of := range candidates {
		if i == 0 || of.seriesName != candidates[i-1].seriesName {
			lines = append(lines, figure.Line{Name: of.seriesName})
		}
		l := &lines[len(lines)-1]
		l.Points = append(l.Points, figure.Point{X: of.cost, Y: of.y})
		if math.IsInf(of.y, 1) {
			never = append(never, under(withBound(tableprint.GPUs(of.gpus), of.bound), of.seriesName))
		}
		if !dominated(of, candidates) {
			l.Marks = append(l.Marks, figure.Point{X: of.cost, Y: of.y})
			l.Texts = append(l.Texts, tableprint.GPUs(of.gpus))
		}
	}
	return lines, never
}

// candidates lists a sweep's clusters by policy and cost, aggregated over seeds.
func (t *table) candidates(price float64, over *seeds) (candidates []candidate, err error) {
	if t.metric.Better != report.Lower {
		return nil, fmt.Errorf("%s: expected a metric for which lower is better", t.metric.Name)
	}
	sizes := map[*sweep.Cell]float64{}
	for _, c := range t.cells {
		if sizes[c], err = sized(c); err != nil {
			return nil, err
		}
	}
	axes := t.sizeAxes(sizes)
	if len(axes) == 0 {
		return nil, fmt.Errorf("expected a sweep in which the number of GPUs varies")
	}
	names, groups := lists.Keyed(t.cells, func(c *sweep.Cell) string { return t.rest(c, axes) })
	for _, name := range names {
		some := t.candidatesOf(name, groups[name], func(c *sweep.Cell) float64 { return sizes[c] }, axes, over)
		for i := range some {
			if some[i].cost = some[i].gpus; price > 0 {
				some[i].cost = metrics.MonthlyCost(some[i].gpus, price)
			}
		}
		slices.SortStableFunc(some, func(a, b candidate) int { return cmp.Compare(a.cost, b.cost) })
		candidates = append(candidates, some...)
	}
	return candidates, nil
}

// candidatesOf returns one policy's candidates without their costs.
func (t *table) candidatesOf(name string, cells []*sweep.Cell, size func(*sweep.Cell) float64, axes []int, over *seeds) (some []candidate) {
	for _, place := range lists.GroupBy(cells, func(c *sweep.Cell) string { return fmt.Sprint(t.valuesOn(c, axes)) }) {
		over.observe(place)
		if median, _, ok := t.centre(place); ok {
			runs := sweep.Values(place)
			some = append(some, candidate{seriesName: name, gpus: size(place[0]), y: median,
				neverFit: sumMetric(runs, "verdicts.never_fits") / float64(len(runs)), caveat: caveat(runs...), bound: t.bound(place)})
		}
	}
	for i := range some {
		some[i].excluded = slices.ContainsFunc(some, func(o candidate) bool { return o.neverFit < some[i].neverFit })
	}
	return some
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
	if gpus, ok := r.Summary.Metrics.Get("gpus.capacity"); ok {
		return gpus, nil
	}
	var milli int64 // releases stored no such metric
	for _, m := range r.Summary.Models {
		milli += m.Running
		for _, a := range m.Accounts {
			milli += a.Held
		}
	}
	return float64(milli) / 1000, nil
}

// sizeAxes returns the axes that change the GPU count when all others are fixed.
func (t *table) sizeAxes(sizes map[*sweep.Cell]float64) (axes []int) {
	for i := range t.Axes {
		if !t.varies[i] || t.isSeed(i) || t.isPolicy(i) {
			continue
		}
		for _, cells := range sweep.RowsOf(t.cells, i) {
			if slices.ContainsFunc(cells, func(c *sweep.Cell) bool { return sizes[c] != sizes[cells[0]] }) {
				axes = append(axes, i)
				break
			}
		}
	}
	return axes
}

func (t *table) valuesOn(c *sweep.Cell, axes []int) []int {
	return lists.Map(axes, func(i int) int { return c.At[i] })
}

// dominated reports whether o is excluded, infinite or Pareto-dominated in cost and value.
func dominated(o candidate, all []candidate) bool {
	return slices.ContainsFunc(all, func(a candidate) bool {
		return !a.excluded && a.cost <= o.cost && a.y <= o.y && (a.cost < o.cost || a.y < o.y)
	}) || o.excluded || math.IsInf(o.y, 1)
}

// frontierTitle states both ends of the frontier.
func (t *table) frontierTitle(candidates []candidate) string {
	on := lists.Filter(candidates, func(c candidate) bool { return !dominated(c, candidates) })
	slices.SortStableFunc(on, func(a, b candidate) int { return cmp.Compare(a.cost, b.cost) })
	if len(on) == 0 {
		return upper(title(t.metric)) + ": " + t.infinity() + ", at every size"
	}
	first, last := on[0], on[len(on)-1]
	describe := func(o candidate) string {
		return formatValue(t.metric, o.y) + " with " + under(tableprint.GPUs(o.gpus), o.seriesName) + o.caveat
	}
	if first == last {
		return upper(title(t.metric)) + ": " + describe(first) + ", and no cluster is better"
	}
	return upper(title(t.metric)) + ": from " + describe(first) + " to " + describe(last)
}
