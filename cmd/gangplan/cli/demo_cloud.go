package cli

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

const cloudDemo = "cloud"

// runCloudDemo prints the comment that opens the scenario's text, and the bills of its gang when the
// nodes come one by one and when they come together.
func runCloudDemo(cmd *cobra.Command, source []byte) error {
	f, err := file.Parse("demo.yaml", source)
	if err != nil {
		return err
	}
	evaluator := &study.Evaluator{Base: f}
	byNode, err := measureCloudDemo(cmd, evaluator, false)
	if err != nil {
		return err
	}
	atomic, err := measureCloudDemo(cmd, evaluator, true)
	if err != nil {
		return err
	}

	amount := func(vs metrics.Values, name string) string {
		v, _ := vs.Get(name)
		return text.Number(v, 0)
	}
	header := []string{"nodes come", "job ends", "GPU-hours", "bill, " + f.Prices.Currency}
	for _, part := range metrics.BillParts {
		header = append(header, strings.TrimSuffix(part.Nodes, " nodes"))
	}
	row := func(label string, vs metrics.Values) []string {
		end, _ := vs.Get("makespan_seconds")
		cells := []string{label, tableprint.Duration(end), amount(vs, metrics.RentedHours), amount(vs, metrics.RentedCost)}
		for _, part := range metrics.BillParts {
			cells = append(cells, amount(vs, part.Cost))
		}
		return cells
	}
	comment, _, _ := strings.Cut(strings.TrimPrefix(string(source), "# "), "\n")
	conclusion := fmt.Sprintf("The job costs %s %s node by node, and %s %[2]s if all its nodes are launched at once. "+
		"The difference is paid for a partial gang, whose nodes wait for the last one.",
		amount(byNode, metrics.RentedCost), f.Prices.Currency, amount(atomic, metrics.RentedCost))

	p := &tableprint.Printer{W: cmd.OutOrStdout()}
	paragraph := func(s string) { p.Printf("%s\n", strings.Join(tableprint.Wrap(s, answer.ScreenWidth), "\n")) }
	paragraph(comment)
	p.Printf("\n")
	paragraph(conclusion)
	p.Printf("\n")
	p.Cells(header, [][]string{row("node by node", byNode), row("atomic", atomic)}, 1)
	p.Printf("\n")
	paragraph("The price is made up. The seven nodes stay in stock here; where others take them meanwhile, " +
		"an atomic request waits longer. --show prints the scenario.")
	return p.Err
}

func measureCloudDemo(cmd *cobra.Command, evaluator *study.Evaluator, atomic bool) (metrics.Values, error) {
	override, err := file.Set("demo", "rented[0].atomic", strconv.FormatBool(atomic))
	if err != nil {
		return nil, err
	}
	s, _, err := evaluator.Resolve([]file.Override{override})
	if err != nil {
		return nil, err
	}
	variant := &study.Variant{Load: func() (*scenario.Scenario, error) { return s, nil }}
	outcome, _, err := evaluator.Evaluate(cmd.Context(), study.Trial{Variant: variant, Policy: s.Policies[0].Label})
	if err != nil {
		return nil, err
	}
	return metrics.Measure(outcome.Result, nil), nil
}
