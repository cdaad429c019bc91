package htmlreport

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/launch"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// Sweep makes the page of a sweep. Its details are the runs of one setting and seed.
func Sweep(ctx context.Context, s *sweep.Sweep, o Options) (*Page, error) {
	cells, err := plots.Cells(s, o.Where)
	if err != nil {
		return nil, err
	}
	p := &Page{Title: cmp.Or(s.Name, "Sweep"), About: text.Count(len(cells), "cell") + " · gangplan " + s.Version}
	top := p.section(finding)
	if err := p.section("Sweep").addSweep(s, cells, o.Where); err != nil {
		return nil, err
	}
	settings := groupBy(cells, func(c *sweep.Cell) string { return setting(s, c) })
	samples := make([][]sample, len(settings))
	for i := range settings {
		if samples[i], err = samplesOf(settings[i]); err != nil {
			return nil, err
		}
	}
	var runs []*rundir.Run
	for _, c := range groupBy(settings[0], func(c *sweep.Cell) uint64 { return c.Seed })[0] {
		r, err := rundir.Open(c.Dir)
		if err != nil {
			return nil, err
		}
		runs = append(runs, r)
	}
	details, first := p.section("Details"), setting(s, cells[0])
	details.say("The following sections show the runs with " + strings.TrimPrefix(fmt.Sprintf("%s, seed=%d", first, cells[0].Seed), ", ") +
		". To see others, make the report with --where axis=value.")
	d, err := p.addRuns(ctx, runs, o)
	if err != nil {
		return nil, err
	}
	details.Tables, top.Tables = top.Tables, nil
	top.say(sweepFindings(s, settings, samples, currency(d))...)
	p.assume(s.Assumptions, s.Warnings)
	o.Command = shell("sweep", "-f", "STUDY", "--out", o.Paths[0])
	p.section(reproduction).say("A sweep does not record the name of its study file: put it in the place of STUDY.")
	if _, err := runs[0].Source(); err == nil {
		o.Command += "# or, without the study:\nfor cell in " + launch.ShellLine([]string{filepath.Join(o.Paths[0], "cells")}) +
			`/*; do gangplan run -f "$cell"; done`
	}
	p.reproduce(runs, o)
	return p, nil
}

// setting names a cell's values on the axes that vary, other than policy and seed.
func setting(s *sweep.Sweep, c *sweep.Cell) string {
	var parts []string
	for i, a := range s.Axes {
		if len(a.Values) > 1 && !a.Sets("policy") && !a.Sets("seed") {
			parts = append(parts, a.Name+"="+c.Values[i])
		}
	}
	return strings.Join(parts, ", ")
}

func samplesOf(cells []*sweep.Cell) (samples []sample, err error) {
	for _, c := range cells {
		values := c.Metrics
		if _, ok := values.Get(wasted); !ok { // the index has only totals that other cells extended
			r, err := rundir.Open(c.Dir)
			if err != nil {
				return nil, err
			}
			values = r.Summary.WindowMetrics()
		}
		samples = append(samples, sample{c.Policy, c.Seed, values})
	}
	return samples, nil
}

// sweepFindings compares policies within each setting, or the settings if each has one policy.
func sweepFindings(s *sweep.Sweep, settings [][]*sweep.Cell, samples [][]sample, currency string) []string {
	if len(settings) == 1 {
		return findings(samples[0], currency, nil)
	}
	var all []sample
	for i := range samples {
		for _, run := range samples[i] {
			if run.policy != samples[i][0].policy {
				first := findings(samples[0], currency, nil)
				first[0] = "With " + setting(s, settings[0][0]) + ": " + first[0]
				return []string{tally(samples, "setting"), strings.Join(first, " ")}
			}
			run.policy = "“" + setting(s, settings[i][0]) + "”"
			all = append(all, run)
		}
	}
	return findings(all, currency, nil)
}

// selectors is the data of page.js. A point is the cells that differ only in their seed.
type selectors struct {
	Axes    []sweep.Axis   `json:"axes"`
	Points  [][]int        `json:"points"` // positions on the axes
	Metrics []metricColumn `json:"metrics"`
}

// metricColumn has one entry per point in each list.
type metricColumn struct {
	Name    string     `json:"name"`
	Doc     string     `json:"doc"`
	Medians []*float64 `json:"medians"`
	Texts   []string   `json:"texts"`
	Ranges  []string   `json:"ranges"`
}

// sweepValues bounds points x metrics, beyond the metrics that the study shows.
const sweepValues = 60_000

func (to *section) addSweep(s *sweep.Sweep, cells []*sweep.Cell, where []string) error {
	names, err := study.ChooseMetrics(s.Shown)
	if err != nil {
		return err
	}
	data, seed := selectors{Axes: s.Axes}, s.Axis("seed")
	position := func(c *sweep.Cell) []int { return c.At }
	if seed >= 0 && len(s.Axes) > 1 {
		data.Axes = slices.Delete(slices.Clone(s.Axes), seed, seed+1)
		position = func(c *sweep.Cell) []int { return slices.Delete(slices.Clone(c.At), seed, seed+1) }
		to.say("Each value is the median over the seeds, above their minimum and maximum.")
	}
	points := groupBy(cells, func(c *sweep.Cell) string { return fmt.Sprint(position(c)) })
	for _, point := range points {
		data.Points = append(data.Points, position(point[0]))
	}
	names = append([]string{wasted}, names...)
	if len(points)*len(metrics.All()) <= sweepValues {
		names = append(names, study.MetricNames()...)
	} else {
		to.say("The sweep is large, so only the metrics of its study can be selected.")
	}
	for i, name := range names {
		if c, defined := column(s, name, points); defined && slices.Index(names, name) == i {
			data.Metrics = append(data.Metrics, c)
		}
	}
	for _, name := range []string{wasted, "wait.p95_seconds"} {
		for _, kind := range []string{"sweep-curve", "sweep-heat"} {
			if to.plot(kind, &plots.Input{Sweep: s}, plots.Options{Metric: name, Where: where}) == nil {
				break // a sweep need not have the axes for either kind
			}
		}
	}
	for _, line := range s.Verdicts() {
		to.Items = append(to.Items, "verdict in the whole sweep: "+line)
	}
	to.Sweep, err = pack(data)
	return err
}

func column(s *sweep.Sweep, name string, points [][]*sweep.Cell) (c metricColumn, defined bool) {
	m, _ := metrics.Lookup(name)
	c = metricColumn{Name: name, Doc: strings.TrimSpace(m.Doc + ". " + s.ExtensionNote(name))}
	show := func(v float64) string { return m.Text(v, !math.IsInf(v, 1)) }
	for _, cells := range points {
		runs := make(series, len(cells))
		for i := range cells {
			runs[i].values = cells[i].Metrics
		}
		median, middle, ends := runs.median(name), tableprint.None, ""
		if all := runs.numbers(name); all != nil {
			if middle, defined = show(median), true; show(slices.Min(all)) != show(slices.Max(all)) {
				ends = show(slices.Min(all)) + " – " + show(slices.Max(all))
			}
		}
		c.Medians, c.Texts, c.Ranges = append(c.Medians, tableprint.Finite(median)), append(c.Texts, middle), append(c.Ranges, ends)
	}
	return c, defined
}
