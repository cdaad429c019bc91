package cli

import (
	"io"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/fragmentation"
)

// curveJSON is a curve in JSON: columns of the same length.
type curveJSON struct {
	Workload  string               `json:"workload"`
	Scorer    string               `json:"scorer"`
	Asked     []int                `json:"asked"`
	Columns   map[string][]float64 `json:"percent"`
	Published *curveJSON           `json:"published,omitempty"`
}

type curvesJSON struct {
	Study  string      `json:"study"`
	Curves []curveJSON `json:"curves"`
}

func (c *curves) document() curvesJSON {
	d := curvesJSON{Study: c.title, Curves: []curveJSON{}}
	for i := range c.simulated {
		curve := jsonOf(&c.simulated[i])
		if len(c.published[i].Points) > 0 {
			published := jsonOf(&c.published[i])
			curve.Published = &published
		}
		d.Curves = append(d.Curves, curve)
	}
	return d
}

func jsonOf(c *fragmentation.Curve) curveJSON {
	out := curveJSON{Workload: c.Workload, Scorer: c.Policy, Asked: []int{}, Columns: map[string][]float64{}}
	for _, p := range c.Points {
		out.Asked = append(out.Asked, p.Arrived)
		for _, column := range curveColumns {
			out.Columns[column.name] = append(out.Columns[column.name], column.of(p))
		}
	}
	return out
}

// checkCurvePlots returns an error if a plot would overwrite a user's file.
func checkCurvePlots(folder string, workloads []string) error {
	var files []staging.File
	for _, workload := range workloads {
		for _, column := range curveColumns {
			for _, format := range figure.Formats() {
				files = append(files, staging.File{Name: workload + "-" + column.name + "." + format})
			}
		}
	}
	return staging.CheckWrite(folder, files...)
}

// plot draws one chart per workload and column.
func (c *curves) plot(folder string) error {
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return err
	}
	for from := 0; from < len(c.simulated); {
		to := from
		for to < len(c.simulated) && c.simulated[to].Workload == c.simulated[from].Workload {
			to++
		}
		for column := range curveColumns {
			if err := c.plotColumn(folder, from, to, column); err != nil {
				return err
			}
		}
		from = to
	}
	return nil
}

// plotColumn draws one workload's curves [from, to) as lines, and published points as circles.
func (c *curves) plotColumn(folder string, from, to, column int) error {
	what := &curveColumns[column]
	chart := figure.Chart{Title: c.simulated[from].Workload + ": simulated (lines) and published (circles)"}
	panel := figure.Panel{X: figure.Axis{Label: "GPUs requested (% of all)", Max: fragmentation.Arrived - 1}, Y: figure.Axis{Label: what.label}}
	if column != 1 {
		panel.Y.Max = 100
	}
	known := false
	for i := from; i < to; i++ {
		points := func(c *fragmentation.Curve) (out []figure.Point) {
			for _, p := range c.Points {
				out = append(out, figure.Point{X: float64(p.Arrived), Y: what.of(p)})
			}
			return out
		}
		known = known || len(c.published[i].Points) > 0
		panel.Lines = append(panel.Lines, figure.Line{Name: c.simulated[i].Policy, Points: points(&c.simulated[i]), Marks: points(&c.published[i])})
	}
	if !known {
		chart.Title = c.simulated[from].Workload
	}
	chart.Panels = []figure.Panel{panel}
	return writeFigure(filepath.Join(folder, c.simulated[from].Workload+"-"+what.name), &chart)
}

// writeFigure writes name.svg, name.png and name.pdf.
func writeFigure(name string, c *figure.Chart) error {
	for _, format := range figure.Formats() {
		draw := func(w io.Writer) error { return c.Write(w, format) }
		if err := staging.WriteFile(name+"."+format, staging.Format(format), draw); err != nil {
			return err
		}
	}
	return nil
}
