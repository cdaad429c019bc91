package deck

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file makes the costs of the teams add up to the cost of the cluster.

// The names of the bars that belong to no single team.
const restOfTeams, unusedGPUs = "all others", "unused GPUs"

// price returns the price of a GPU-hour with its currency. It is "" unless all GPUs have one price.
func (r Result) price() string {
	if r.LookBack == nil {
		return ""
	}
	priced := lists.Find(r.LookBack.Months, func(row *lookback.Row) bool { return row.Cost != nil && row.GPUHours > 0 })
	if priced == nil {
		return ""
	}
	return strings.TrimSpace(text.Number(*priced.Cost/priced.GPUHours, 2) + " " + r.LookBack.Currency)
}

// withRestOfBill returns some months with the rows of the shown teams, one row for all other teams, and one for the unused GPUs. It also
// returns the names of those rows. Without a price, it adds nothing.
func (r Result) withRestOfBill(months history, shown []string) (billed history, names []string) {
	if r.price() == "" {
		return months, shown
	}

	names = slices.Clone(shown)
	for _, month := range months {
		rows := lists.Filter(month, func(row lookback.Row) bool { return slices.Contains(shown, row.Team) })
		add := func(name string, parts []lookback.Row) {
			sum := lookback.Row{Team: name, Cost: new(0.0)}
			for _, part := range parts {
				sum.GPUHours += part.GPUHours
				*sum.Cost += file.Or(part.Cost, 0)
			}
			if parts != nil {
				rows, names = append(rows, sum), lists.AppendNew(names, name)
			}
		}
		add(restOfTeams, lists.Filter(month, func(row lookback.Row) bool { return !slices.Contains(shown, row.Team) }))
		add(unusedGPUs, lists.Filter(r.LookBack.Months, func(row lookback.Row) bool { return row.Team == lookback.Unused && row.Period == month[0].Period }))
		billed = append(billed, rows)
	}
	return billed, names
}

// onBill names the rate and the period of the costs in some months of withRestOfBill, and their sum. It is "" without a price.
func (r Result) onBill(months history) string {
	if r.price() == "" {
		return ""
	}
	var cost, hours float64
	for _, month := range months {
		hours += month[0].Hours
		cost += lists.Sum(lists.Map(month, func(row lookback.Row) float64 { return math.Round(file.Or(row.Cost, 0)) })) // as the bars have it
	}
	const format = "At %s for a GPU-hour, the costs add up to %s for these %s days."
	return fmt.Sprintf(format, r.price(), tableprint.Money(cost, r.LookBack.Currency), text.Number(hours/hoursOfDay, 0))
}
