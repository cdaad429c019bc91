package cli

import (
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study/fragmentation"
	"github.com/gangplan/gangplan/internal/verify"
	"github.com/gangplan/gangplan/testdata"
)

type fragmentationFlags struct {
	data, file, format, plots string
	workloads                 []string
	show                      bool
}

var fragmentationFormats = []string{"table", "json", "csv", "markdown"}

func newFragmentation() *cobra.Command {
	var f fragmentationFlags
	cmd := &cobra.Command{
		Use:   "fragmentation --data DIR",
		Short: "How tightly do six node scorers pack a cluster?",
		Long: `Run the fragmentation study of Weng et al. (ATC'23). Pods arrive until they request 130% of
the cluster's GPUs, and six node scorers are compared by the GPUs they allocate. The output
shows means over the seeds next to the published values, where available.

DIR contains the openb node and pod lists of Alibaba's cluster-trace-gpu-v2023, which gangplan
does not include. -f selects another study; --show prints the built-in one.`,
		Example: `  gangplan fragmentation --data openb/
  gangplan fragmentation --data openb/ --workload default --plots plots/
  gangplan fragmentation --data openb/ -o csv`,
		Args: noArguments(""),
		RunE: func(cmd *cobra.Command, _ []string) error { return f.run(cmd) },
	}
	flags := cmd.Flags()
	flags.StringVar(&f.data, "data", "", "folder with the openb lists")
	flags.StringVarP(&f.file, "file", "f", "", "a study file; default the published study")
	flags.StringSliceVar(&f.workloads, "workload", nil, "workloads to run; default all")
	formatVar(cmd, &f.format, fragmentationFormats...)
	flags.StringVar(&f.plots, "plots", "", "folder to draw the curves into, as SVG, PNG and PDF")
	flags.BoolVar(&f.show, "show", false, "print the study file instead of running it")
	return cmd
}

func (f *fragmentationFlags) run(cmd *cobra.Command) error {
	if f.show {
		_, err := cmd.OutOrStdout().Write(testdata.Fragmentation)
		return err
	}
	file, study, err := f.study()
	if err != nil {
		return err
	}
	if f.plots != "" {
		if err := checkCurvePlots(f.plots, study.Workloads); err != nil {
			return err
		}
	}
	c := curves{title: file.Title()}
	if c.simulated, err = study.Run(cmd.Context(), f.data); err != nil {
		return err
	}
	if c.published, err = verify.PublishedFGD(study); err != nil {
		return err
	}
	if f.plots != "" {
		if err := c.plot(f.plots); err != nil {
			return err
		}
	}
	return c.write(cmd.OutOrStdout(), f.format)
}

// study reads the study and checks the flags against it.
func (f *fragmentationFlags) study() (*matrix.Fragmentation, *fragmentation.Study, error) {
	if f.data == "" {
		return nil, nil, fmt.Errorf("fragmentation: expected --data DIR with %s and lists of pods", fragmentation.NodeList)
	}
	name, data := "fragmentation.yaml", testdata.Fragmentation
	file, err := matrix.ParseFragmentation(name, data, fragmentation.Policies())
	if f.file != "" {
		file, err = matrix.LoadFragmentation(f.file, fragmentation.Policies())
	}
	if err != nil {
		return nil, nil, err
	}
	s := &fragmentation.Study{Workloads: file.Workloads, Policies: file.Scorers, Ratio: file.Load}
	for _, w := range f.workloads {
		if !slices.Contains(file.Workloads, w) {
			return nil, nil, fmt.Errorf("the study has no workload %q: expected one of %s", w, text.ListAndHint(w, file.Workloads))
		}
	}
	if len(f.workloads) > 0 {
		s.Workloads = f.workloads
	}
	for i := range file.Seeds.Count {
		s.Seeds = append(s.Seeds, file.Seeds.First+int64(i))
	}
	return file, s, nil
}

// curves holds the simulated curves and, in the same order, the published ones.
type curves struct {
	title                string
	simulated, published []fragmentation.Curve
}

func (c *curves) write(w io.Writer, format string) error {
	switch format {
	case "json":
		return tableprint.WriteJSON(w, c.document())
	case "csv":
		return c.allPoints().Write(w, format)
	}
	return c.summary().Write(w, format)
}

var curveColumns = []struct {
	name, label string
	of          func(fragmentation.Point) float64
}{
	{"allocated", "GPUs used (% of all)", func(p fragmentation.Point) float64 { return p.Allocated }},
	{"fragment_amount", "fragments (% of all GPUs)", func(p fragmentation.Point) float64 { return p.FragmentAmount }},
	{"fragment_ratio", "fragments (% of the free GPUs)", func(p fragmentation.Point) float64 { return p.FragmentRatio }},
}

// summary tabulates the study's headline figures.
func (c *curves) summary() *tableprint.Grid {
	shown := []struct {
		title      string
		at, column int
	}{{"used at 100%", 100, 0}, {"used at 130%", 130, 0}, {"fragment ratio at 90%", 90, 2}}
	g := &tableprint.Grid{Title: c.title, Header: []string{"workload", "scorer"}}
	for _, s := range shown {
		g.Header = append(g.Header, s.title, "published")
	}
	for i := range c.simulated {
		row := []string{c.simulated[i].Workload, c.simulated[i].Policy}
		for _, s := range shown {
			row = append(row, cell(&c.simulated[i], s.at, s.column, 2), cell(&c.published[i], s.at, s.column, 2))
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}

// cell formats one point of a curve, or "" if it is missing. Decimals of -1 keep all digits.
func cell(c *fragmentation.Curve, at, column, decimals int) string {
	p, ok := c.At(at)
	if !ok {
		return ""
	}
	return strconv.FormatFloat(curveColumns[column].of(p), 'f', decimals, 64)
}

func (c *curves) allPoints() *tableprint.Grid {
	g := &tableprint.Grid{Header: []string{"workload", "scorer", "asked"}}
	for _, column := range curveColumns {
		g.Header = append(g.Header, column.name, column.name+"_published")
	}
	for i := range c.simulated {
		for _, p := range c.simulated[i].Points {
			row := []string{c.simulated[i].Workload, c.simulated[i].Policy, strconv.Itoa(p.Arrived)}
			for column := range curveColumns {
				row = append(row, cell(&c.simulated[i], p.Arrived, column, -1), cell(&c.published[i], p.Arrived, column, -1))
			}
			g.Rows = append(g.Rows, row)
		}
	}
	return g
}
