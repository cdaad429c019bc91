package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

const failuresDemo = "failures"

// failureVariants are the rows of that demo.
var failureVariants = []struct{ spares, interval string }{
	{"4", "optimal"}, {"6", "optimal"}, {"8", "optimal"}, {"12", "optimal"}, {"8", "10m"}, {"8", "6h"},
}

const failureSeeds = 5

// runFailuresDemo prints the comment that opens the scenario's text, and a line for each variant.
func runFailuresDemo(cmd *cobra.Command, source []byte) error {
	f, err := file.Parse("demo.yaml", source)
	if err != nil {
		return err
	}
	evaluator := &study.Evaluator{Base: f}
	var rows [][]string
	for _, v := range failureVariants {
		row, err := failureRow(cmd, evaluator, v.spares, v.interval)
		if err != nil {
			return err
		}
		rows = append(rows, row)
	}
	comment, _, _ := strings.Cut(strings.TrimPrefix(string(source), "# "), "\n")
	p := &tableprint.Printer{W: cmd.OutOrStdout()}
	p.Printf("%s\n\n", comment)
	p.Cells([]string{"spares", "checkpoint", "days", "range", "interruptions", "goodput", "cost, USD"}, rows, 2)
	p.Printf("\nMeans of %d draws of independent failures. Real failures cluster, and need more spares.\n"+
		"The cost is that of all nodes until the run ends. --show prints the scenario.\n", failureSeeds)
	return p.Err
}

func failureRow(cmd *cobra.Command, evaluator *study.Evaluator, spares, interval string) ([]string, error) {
	var overrides []file.Override
	for _, set := range [][2]string{{"spares", spares}, {"workload.jobs[0].checkpoint.interval", interval}} {
		o, err := file.Set("demo", set[0], set[1])
		if err != nil {
			return nil, err
		}
		overrides = append(overrides, o)
	}
	s, _, err := evaluator.Resolve(overrides)
	if err != nil {
		return nil, err
	}
	variant := &study.Variant{Load: func() (*scenario.Scenario, error) { return s, nil }}
	values := map[string][]float64{}
	for seed := uint64(1); seed <= failureSeeds; seed++ {
		outcome, _, err := evaluator.Evaluate(cmd.Context(), study.Trial{Variant: variant, Policy: s.Policies[0].Label, Seed: &seed})
		if err != nil {
			return nil, err
		}
		for _, v := range metrics.Measure(outcome.Result, nil) {
			values[v.Name] = append(values[v.Name], v.Number)
		}
	}
	if interval == "optimal" {
		interval = tableprint.Duration(float64(s.Config.Template(0).CheckpointInterval)/1e9) + " (optimal)"
	}
	const day = 24 * 3600
	ends := values["makespan_seconds"]
	return []string{spares, interval, text.Number(stats.Mean(ends)/day, 0),
		fmt.Sprintf("%s to %s", text.Number(slices.Min(ends)/day, 0), text.Number(slices.Max(ends)/day, 0)),
		text.Number(stats.Mean(values[metrics.Interruptions]), 0),
		tableprint.Percent(stats.Mean(values[metrics.Goodput]), 1),
		text.Number(stats.Mean(values["cost.capacity"])/1e6, 1) + " million"}, nil
}
