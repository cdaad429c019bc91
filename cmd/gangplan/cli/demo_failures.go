package cli

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

const failuresDemo = "failures"

// failureVariants are the rows of that demo.
var failureVariants = []struct{ spares, interval string }{
	{"4", "optimal"}, {"6", "optimal"}, {"8", "optimal"}, {"12", "optimal"}, {"8", "10m"}, {"8", "6h"},
}

const failureSeeds = 5

// printFailures prints the comment that opens the scenario's text, and a line for each variant.
func (d *namedDemo) printFailures(ctx context.Context, w io.Writer) error {
	var rows [][]string
	for _, v := range failureVariants {
		row, err := d.failureRow(ctx, v.spares, v.interval)
		if err != nil {
			return err
		}
		rows = append(rows, row)
	}
	p := &tableprint.Printer{W: w}
	p.Printf("%s\n\n", demoTitle(d.source))
	p.Cells([]string{"spares", "checkpoint", "days", "range", "interruptions", "goodput", "cost, USD"}, rows, 2)
	p.Printf("\nMeans of %d draws of independent failures. Real failures cluster, and need more spares.\n"+
		"The cost is that of all nodes until the run ends. --show prints the scenario.\n", failureSeeds)
	return p.Err
}

func (d *namedDemo) failureRow(ctx context.Context, spares, interval string) ([]string, error) {
	s, err := varyDemo(d.source, "spares", spares, "workload.jobs[0].checkpoint.interval", interval)
	if err != nil {
		return nil, err
	}
	values := map[string][]float64{}
	for seed := uint64(1); seed <= failureSeeds; seed++ {
		drawn, err := s.WithSeed(seed)
		if err != nil {
			return nil, err
		}
		measured, err := d.measure(ctx, fmt.Sprintf("spares=%s checkpoint=%s seed=%d", spares, interval, seed), drawn)
		if err != nil {
			return nil, err
		}
		for _, v := range measured {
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
