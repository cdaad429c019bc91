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
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/report"
)

// defaultMetric applies if neither the command nor the study names a metric.
const defaultMetric = "wait.p95_seconds"

// table is one metric over the selected cells of a sweep.
type table struct {
	*sweep.Sweep
	metric *report.Metric
	cells  []*sweep.Cell
	varies []bool // by axis: the cells have more than one of its values

	setups   []*ranking.Candidate
	isFaulty map[*sweep.Cell]bool // see ranking.Faults
}

// newTable applies --metric and --where.
func newTable(in *Input, o *Options) (*table, error) {
	t := &table{Sweep: in.Sweep}
	name := o.Metric
	if name == "" {
		name = defaultMetric
		if shown, err := study.ChooseMetrics(t.Shown); err == nil && len(shown) > 0 {
			name = shown[0]
		}
	}
	if err := study.CheckMetric(name); err != nil {
		return nil, err
	}
	if err := t.Resolve(name); err != nil {
		return nil, err
	}
	t.metric, _ = report.LookupMetric(name)
	keep, err := t.where(o.Where)
	if err != nil {
		return nil, err
	}
	for i := range t.Cells {
		if keep(&t.Cells[i]) {
			t.cells = append(t.cells, &t.Cells[i])
		}
	}
	if len(t.cells) == 0 {
		return nil, fmt.Errorf("no cell of the sweep matches %s", strings.Join(o.Where, ", "))
	}
	for i := range t.Axes {
		differs := func(c *sweep.Cell) bool { return c.At[i] != t.cells[0].At[i] }
		t.varies = append(t.varies, slices.ContainsFunc(t.cells, differs))
	}
	if strings.HasPrefix(name, "window.") && sweep.Window(t.cells) == "" {
		return nil, fmt.Errorf("the sweep was stored without %s: run it again, or choose another --metric", name)
	}
	t.findFaults()
	return t, nil
}

func (t *table) findFaults() {
	rows := sweep.RowsOf(t.cells, t.Axis("seed"))
	t.setups = lists.Map(rows, candidateOf)
	t.isFaulty = map[*sweep.Cell]bool{}
	for i, fault := range ranking.Faults(t.setups) {
		for _, c := range rows[i] {
			t.isFaulty[c] = fault != ""
		}
	}
}

func (t *table) isDelay() bool {
	return t.metric.Name == metrics.WorkDelay || t.metric.Name == metrics.JobDelay
}

// showsMeans reports whether a brief has the metric as a mean over seeds and replays. Any other is a median over the seeds.
func (t *table) showsMeans() bool {
	hasReplayedWaits := func(c *sweep.Cell) bool { return c.Run().WaitByReplay(t.metric.Name) != nil }
	lacksValue := func(c *sweep.Cell) bool { return candidateOf([]*sweep.Cell{c}).Observations(t.metric.Name) == nil }
	return ranking.ShownInBrief(t.metric.Name) || slices.ContainsFunc(t.cells, hasReplayedWaits) && !slices.ContainsFunc(t.cells, lacksValue)
}

// observations returns the values of such a metric in cells that differ in their seed.
func (t *table) observations(cells []*sweep.Cell) []float64 {
	for _, f := range ranking.Figures() {
		if f.Is(t.metric.Name) {
			return f.Values(candidateOf(cells))
		}
	}
	return candidateOf(cells).Observations(t.metric.Name)
}

// caption names the jobs and the cluster, defines the metric, and says what its values are taken over.
func (t *table) caption(over *seeds, hasBands bool) string {
	basis := over.caption(hasBands)
	switch {
	case t.showsMeans() && hasBands:
		basis = " " + basisCaption(t.setups, false)
	case t.showsMeans():
		basis = " " + ranking.MeansLegend(t.setups)
	}
	return strings.TrimSpace(ranking.Subject(t.setups, "", answer.Page) + " " + t.definition() + basis)
}

// definition also names the period that the metric covers.
func (t *table) definition() string {
	if strings.HasPrefix(t.metric.Name, "window.") {
		return doc(t.metric) + " Window: " + sweep.Window(t.cells) + "."
	}
	if note := t.ExtensionNote(t.metric.Name); note != "" {
		return doc(t.metric) + " The " + metrics.InWords(note) + "."
	}
	return doc(t.metric)
}

// drawing groups a table's cells into lines or panels by their values on the axes not drawn.
type drawing struct {
	*table
	axes   []int
	names  []string
	groups map[string][]*sweep.Cell
}

// newDrawing picks a distinct axis for each of the flags --x and --y.
func newDrawing(in *Input, o *Options, what string, flags ...string) (*drawing, error) {
	t, err := newTable(in, o)
	if err != nil {
		return nil, err
	}
	d := &drawing{table: t}
	for _, flag := range flags {
		axis, err := t.pick(flag, map[string]string{"--x": o.X, "--y": o.Y}[flag], d.axes...)
		if err != nil {
			return nil, err
		}
		d.axes = append(d.axes, axis)
	}
	d.names, d.groups = lists.Keyed(t.cells, func(c *sweep.Cell) string { return t.rest(c, d.axes) })
	return d, tooMany(len(d.names), what)
}

// where makes a filter of axis=value; the same axis twice allows both values.
func (t *table) where(conditions []string) (func(*sweep.Cell) bool, error) {
	allowed := make([]map[int]bool, len(t.Axes))
	for _, c := range conditions {
		name, value, ok := strings.Cut(c, "=")
		if !ok {
			return nil, fmt.Errorf("--where %q: expected axis=value", c)
		}
		i, err := t.axisNamed("--where", name)
		if err != nil {
			return nil, err
		}
		k := t.valueNamed(i, value)
		if k < 0 {
			return nil, fmt.Errorf("--where %s: the axis %s has no %q: expected one of %s", c, name, value,
				text.ListAndHint(value, t.Axes[i].Values))
		}
		if allowed[i] == nil {
			allowed[i] = map[int]bool{}
		}
		allowed[i][k] = true
	}
	return func(c *sweep.Cell) bool {
		for i := range allowed {
			if allowed[i] != nil && !allowed[i][c.At[i]] {
				return false
			}
		}
		return true
	}, nil
}

// valueNamed returns the index of a value, as written or as displayed, or -1.
func (t *table) valueNamed(axis int, value string) int {
	a := &t.Axes[axis]
	for k, v := range a.Values {
		if v == value || t.text(axis, k) == value {
			return k
		}
	}

	if a.Sets(file.PolicyPath) {
		return slices.IndexFunc(a.Values, func(v string) bool {
			policy := file.PolicyName(v)
			return policy == file.PolicyName(value) || ranking.SchedulerOf(policy) == value
		})
	}
	if len(a.Paths) == 1 {
		return slices.Index(a.Values, file.PlainValues(a.Paths[0], value))
	}
	return -1
}

func (t *table) axisNamed(flag, name string) (int, error) {
	if i := t.Axis(name); i >= 0 {
		return i, nil
	}
	names := lists.Map(t.Axes, func(a sweep.Axis) string { return a.Name })
	return 0, fmt.Errorf("%s: the sweep has no axis %q: expected one of %s", flag, name, text.ListAndHint(name, names))
}

func (t *table) isSeed(i int) bool {
	return t.Axes[i].Name == "seed" || slices.Equal(t.Axes[i].Paths, []string{"seed"})
}

func (t *table) isPolicy(i int) bool { return t.Axes[i].Name == "policy" }

// pick returns the named axis, or a free one that varies: numeric first, never the seed, and the policy only
// as the last choice for a second axis.
func (t *table) pick(flag, name string, taken ...int) (int, error) {
	if name != "" {
		i, err := t.axisNamed(flag, name)
		if err == nil && slices.Contains(taken, i) {
			err = fmt.Errorf("%s: the axis %s is already in use", flag, name)
		}
		return i, err
	}
	best := -1
	for i := range t.Axes {
		if !t.varies[i] || t.isSeed(i) || t.isPolicy(i) || slices.Contains(taken, i) {
			continue
		}
		if best < 0 || t.Axes[best].Numbers == nil && t.Axes[i].Numbers != nil {
			best = i
		}
	}
	if policy := t.Axis("policy"); best < 0 && len(taken) > 0 && policy >= 0 && t.varies[policy] && taken[0] != policy {
		best = policy
	}
	if best < 0 {
		return 0, fmt.Errorf("expected a sweep that varies more than policy and seed, for %s", flag)
	}
	return best, nil
}

// rest labels a cell by its varying axes, except those drawn and, if any are drawn, the seed.
func (t *table) rest(c *sweep.Cell, drawn []int) string {
	var parts []string
	for i := range t.Axes {
		if !t.varies[i] || t.isSeed(i) && drawn != nil || slices.Contains(drawn, i) {
			continue
		}
		if t.isPolicy(i) {
			parts = append(parts, c.Values[i])
		} else {
			parts = append(parts, t.Axes[i].Name+" "+t.text(i, c.At[i]))
		}
	}
	return strings.Join(parts, ", ")
}

// groupByAxis groups cells by their index on an axis, in ascending order.
func groupByAxis(cells []*sweep.Cell, axis int) (values []int, groups map[int][]*sweep.Cell) {
	values, groups = lists.Keyed(cells, func(c *sweep.Cell) int { return c.At[axis] })
	slices.SortStableFunc(values, cmp.Compare[int])
	return values, groups
}

// value returns a cell's metric: +Inf for "never" and NaN for any other null.
func (t *table) value(c *sweep.Cell) float64 {
	v, ok := c.Metrics.Get(t.metric.Name)
	if ok {
		return v
	}
	if !t.metric.Infinite(c.Metrics) {
		return math.NaN()
	}
	return math.Inf(1)
}

// centre returns the number that a brief has for some seeds: a mean with its range, or a median with its 95% interval.
// It returns false if no cell has a value.
func (t *table) centre(cells []*sweep.Cell) (float64, stats.Interval, bool) {
	switch {
	case len(cells) == 0 || !t.showsMeans():
		return t.median(cells)
	case t.isDelay() && t.isFaulty[cells[0]]:
		return math.Inf(1), stats.Interval{}, true
	}
	values := t.observations(cells)
	spread := rangeOf(values)
	return stats.Mean(values), stats.Interval{Low: spread.Low, High: spread.High}, values != nil
}

// median returns the median over seeds and its 95% interval, or false if no cell has a value.
func (t *table) median(cells []*sweep.Cell) (median float64, interval stats.Interval, ok bool) {
	var values []float64
	for _, c := range cells {
		if v := t.value(c); !math.IsNaN(v) {
			values = append(values, v)
		}
	}
	if len(values) == 0 {
		return 0, stats.Interval{}, false
	}
	median = stats.Median(values)
	interval, many := stats.MedianInterval(values, 0.95, 1)
	if !many {
		interval = stats.Interval{Low: median, High: median}
	}
	return median, interval, true
}

// seeds tracks the minimum and maximum number of cells per point.
type seeds struct {
	fewest, most int
	matter       bool // at some point
}

func (s *seeds) observe(cells []*sweep.Cell) {
	switch {
	case len(cells) == 0:
		return
	case s.most == 0:
		s.fewest = len(cells)
	}
	s.matter = s.matter || len(cells) > 1 && !sweep.SeedsChangeNothing(cells)
	s.fewest, s.most = min(s.fewest, len(cells)), max(s.most, len(cells))
}

// caption describes the aggregation over seeds, or returns "" for a single seed.
func (s *seeds) caption(band bool) string {
	if s.most <= 1 {
		return ""
	}
	if !s.matter {
		return " " + ranking.OneObservation("seeds")
	}
	text := fmt.Sprintf(" Median over %d seeds", s.most)
	if s.fewest != s.most {
		text = fmt.Sprintf(" Median over %d to %d seeds", s.fewest, s.most)
	}
	if band {
		text += "; band: its 95% interval (percentile bootstrap)"
	}
	return text + "."
}

// notDrawn lists the points at which a metric is infinite.
func (t *table) notDrawn(never []string) string {
	if len(never) == 0 {
		return ""
	}
	return " Not drawn (" + t.infinity() + "): " + strings.Join(never, "; ") + "."
}

func tooMany(n int, what string) error {
	if n <= maxLines {
		return nil
	}
	return fmt.Errorf("would draw %d %s; at most %d fit in one plot: choose with --where axis=value", n, what, maxLines)
}

// Cells returns the cells of a sweep that match conditions such as axis=value, at least one.
func Cells(s *sweep.Sweep, where []string) ([]*sweep.Cell, error) {
	t, err := newTable(&Input{Sweep: s}, &Options{Where: where, Metric: defaultMetric})
	if err != nil {
		return nil, err
	}
	return t.cells, nil
}
