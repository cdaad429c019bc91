package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// A series is one metric at one level, or of the whole cluster if the level is "".
type series struct{ metric, level string }

// samples are the series of a run.
type samples struct {
	levels []string                  // from the widest to the host
	points map[series][]figure.Point // X in s, Y in GPUs
}

// of returns the points of a series, nil if there is none.
func (s *samples) of(metric, level string) []figure.Point { return s.points[series{metric, level}] }

func readSamples(r *Run) (*samples, error) {
	t, err := r.Tables.Series("time_ns", "metric", "level", "value")
	if err != nil {
		return nil, err
	}
	all := &samples{points: map[series][]figure.Point{}}
	periodStart := startOfExport(*r)
	for i := range t.Rows() {
		s := series{t.Strings(1)[i], t.Strings(2)[i]}
		if s.metric == "unusable" {
			all.levels = lists.AppendNew(all.levels, s.level)
		}
		if at := float64(t.Int64s(0)[i]) / 1e9; at >= periodStart {
			all.points[s] = append(all.points[s], figure.Point{X: at, Y: float64(t.Int64s(3)[i]) / 1000})
		}
	}
	for s, points := range all.points {
		all.points[s] = downsamplePoints(points)
	}
	return all, nil
}

// maxSamples is the number of points that remain legible in print.
const maxSamples = 360

// downsamplePoints averages adjacent points until at most maxSamples remain.
func downsamplePoints(points []figure.Point) []figure.Point {
	each := (len(points) + maxSamples - 1) / maxSamples
	if each < 2 {
		return points
	}
	var out []figure.Point
	for some := range slices.Chunk(points, each) {
		out = append(out, figure.Point{X: some[0].X, Y: mean(some)})
	}
	return out
}

// fragmentation draws all levels of one run, or one level of several.
func fragmentation(in *runSet, o *Options) (*Chart, error) {
	all, err := readEach(in, readSamples)
	if err != nil {
		return nil, err
	}
	levels := all[0].levels
	if len(levels) == 0 {
		return nil, fmt.Errorf("%s has no samples: expected a run of a scenario with `sample`, such as sample: 10m", in.Runs[0].Label)
	}
	if o.Level != "" && !slices.Contains(levels, o.Level) {
		return nil, fmt.Errorf("no level %q: expected one of %s", o.Level, text.ListAndHint(o.Level, levels))
	}
	if len(in.Runs) == 1 && o.Level == "" {
		return labelBelow(fromExport(levelsChart(in, all[0], levels), in.Runs)), nil
	}
	level := cmp.Or(o.Level, levels[max(0, len(levels)-2)])
	return labelBelow(fromExport(runsChart(in, all, level), in.Runs)), nil
}

// startOfExport returns the seconds for which the cluster of a run is empty only because its log lacks the jobs.
func startOfExport(r Run) float64 {
	if r.Summary == nil || !r.Summary.HasEarlierJobs {
		return 0
	}
	return windowStart(r)
}

// fromExport begins the axes of a chart at the earliest startOfExport, and gives them the dates of the runs.
func fromExport(c *Chart, runs []Run) *Chart {
	for i := range c.Panels {
		c.Panels[i].X.Min = slices.Min(lists.Map(runs, startOfExport))
		if start := sharedStart(runs); !start.IsZero() {
			c.Panels[i].X.Max = latest(runs)
			c.Panels[i].X = withDates(c.Panels[i].X, start)
		}
	}
	return c
}

const sampledCaption = "Sampled after the last decision of an instant. A gang fits if one domain has room for its pods, of the shape with the largest total GPU demand; " +
	"free GPUs are unusable in domains that fit no waiting gang, and on hosts that fit no waiting pod."

// levelsChart draws one run with a line per level. Of identical levels it keeps the widest.
func levelsChart(in *runSet, all *samples, levels []string) *Chart {
	largest, unusable := seriesPanel("largest gang that would fit"), seriesPanel("free and unusable GPUs")
	wider := all.of("largest_gang", "")
	largest.Lines = []figure.Line{{Name: "in the cluster", Points: wider, Style: 7}}
	for i, level := range levels {
		line := figure.Line{Name: "in one " + level, Points: all.of("largest_gang", level), Style: i + 1}
		if slices.Equal(line.Points, wider) {
			continue
		}
		wider = line.Points
		largest.Lines = append(largest.Lines, line)
		unusable.Lines = append(unusable.Lines, figure.Line{Name: line.Name, Points: all.of("unusable", level), Style: i + 1})
	}
	unusable.Lines = append(unusable.Lines, figure.Line{Name: "by a typical pod (FGD)", Points: all.of("fgd", ""), Style: len(levels) + 1})
	unusable.Stack = areaOf("total free", all.of("free", ""))

	c := in.chartOfTables(fragmentationTitle, sampledCaption)
	c.Panels = []figure.Panel{largest, unusable}

	level := levels[max(0, len(levels)-2)]
	free, useless := mean(all.of("free", "")), mean(all.of("unusable", level))
	amount := "Most"
	if !(useless > free/2) {
		amount = "At most half of the"
	}
	c.state(fmt.Sprintf("%s free GPUs are in a %s that fits no waiting gang, %s.", amount, level, in.Runs[0].row.where),
		fmt.Sprintf("On average, those are %s of %s, and the largest gang that would fit into one has %s.",
			FormatNumber(math.Round(useless)), FormatNumber(math.Round(free)), tableprint.GPUs(math.Round(mean(all.of("largest_gang", level))))))
	return c
}

const fragmentationTitle = "Fragmentation over time"

// areaOf returns the area under a step function of the samples.
func areaOf(name string, points []figure.Point) *figure.Stack {
	if len(points) < 2 {
		return nil
	}
	s := &figure.Stack{Layers: []figure.Layer{{Name: name, Color: light}}}
	for i, p := range points {
		s.Edges = append(s.Edges, p.X)
		if i+1 < len(points) {
			s.Layers[0].Values = append(s.Layers[0].Values, p.Y)
		}
	}
	return s
}

// runsChart draws one level with a line per run.
func runsChart(in *runSet, all []*samples, level string) *Chart {
	panels := []figure.Panel{
		seriesPanel("largest gang that would fit into one " + level),
		seriesPanel("free, in a " + level + " that fits no waiting gang"),
		seriesPanel("free, but unusable by a typical pod (FGD)"),
	}
	if level == "host" {
		panels[1].Title = "free, on hosts where no waiting pod fits (stranded)"
	}
	var largest []reading
	for i, s := range all {
		for k, points := range [][]figure.Point{s.of("largest_gang", level), s.of("unusable", level), s.of("fgd", "")} {
			panels[k].Lines = append(panels[k].Lines, figure.Line{Name: in.Runs[i].Label, Points: points})
		}
		gpus := mean(s.of("largest_gang", level))
		largest = append(largest, reading{row: in.Runs[i].row, text: tableprint.GPUs(math.Round(gpus)), value: gpus})
	}

	c := in.chartOfTables(fragmentationTitle, sampledCaption)
	c.Panels = panels

	// No brief has these figures, so they follow the title.
	q := quantity{name: "largest gang that fits into one " + level, verb: "averages", differs: func(a, b reading) bool { return ranking.DifferByATenth(a.value, b.value) }}
	switch compared := q.compare(largest); {
	case compared.isLevel:
		c.state("Gangs of about the same size fit into one " + level + " " + whereAll(in.rows()) + ".")
	case len(compared.readings) == 2:
		most, least := slices.MaxFunc(compared.readings, byValue), slices.MinFunc(compared.readings, byValue)
		c.state("Larger gangs fit into one " + level + " " + most.where + " than " + least.where + ".")
		c.finding = followedBy(c.finding, compared.sentences(""))
	default:
		c.finding = compared.sentences("")
	}
	return c
}

func seriesPanel(title string) figure.Panel {
	return figure.Panel{Title: title, X: timeAxis(0), Y: figure.Axis{Label: "GPUs"}}
}

// mean averages evenly spaced samples. It returns NaN if there are none.
func mean(points []figure.Point) float64 {
	sum := 0.0
	for _, p := range points {
		sum += p.Y
	}
	return sum / float64(len(points))
}
