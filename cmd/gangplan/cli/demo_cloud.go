package cli

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

const cloudDemo = "cloud"

// printCloud prints the comment that opens the scenario's text, and the bills of its gang when the
// nodes come one by one and when they come together.
func (d *namedDemo) printCloud(ctx context.Context, w io.Writer) error {
	currency := d.scenario.Config.Prices.Currency
	byNode, err := d.measureCloud(ctx, "node by node", false)
	if err != nil {
		return err
	}
	atomic, err := d.measureCloud(ctx, "atomic", true)
	if err != nil {
		return err
	}

	amount := func(vs metrics.Values, name string) string {
		v, _ := vs.Get(name)
		return text.Number(v, 0)
	}
	header := []string{"nodes come", "job ends", "GPU-hours", "bill, " + currency}
	for _, part := range metrics.BillParts {
		header = append(header, part.Heading)
	}
	row := func(label string, vs metrics.Values) []string {
		end, _ := vs.Get("makespan_seconds")
		cells := []string{label, tableprint.Duration(end), amount(vs, metrics.RentedHours), amount(vs, metrics.RentedCost)}
		for _, part := range metrics.BillParts {
			cells = append(cells, amount(vs, part.Cost))
		}
		return cells
	}
	conclusion := fmt.Sprintf("The job costs %s %s node by node, and %s %[2]s if all its nodes are launched at once. "+
		"The difference is paid for a partial gang, whose nodes wait for the last one.",
		amount(byNode, metrics.RentedCost), currency, amount(atomic, metrics.RentedCost))

	p := &tableprint.Printer{W: w}
	paragraph := func(s string) { p.Printf("%s\n", strings.Join(tableprint.Wrap(s, answer.ScreenWidth), "\n")) }
	paragraph(demoTitle(d.source))
	p.Printf("\n")
	paragraph(conclusion)
	p.Printf("\n")
	p.Cells(header, [][]string{row("node by node", byNode), row("atomic", atomic)}, 1)
	p.Printf("\n")
	paragraph("The price is made up. The seven nodes stay in stock here; where others take them meanwhile, " +
		"an atomic request waits longer. --show prints the scenario.")
	return p.Err
}

func (d *namedDemo) measureCloud(ctx context.Context, label string, atomic bool) (metrics.Values, error) {
	s, err := varyDemo(d.source, "rented[0].atomic", strconv.FormatBool(atomic))
	if err != nil {
		return nil, err
	}
	return d.measure(ctx, label, s)
}
