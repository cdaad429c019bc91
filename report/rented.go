package report

import "github.com/gangplan/gangplan/internal/results/metrics"

// rentedRows appear only if a run has a pool of rented nodes.
func rentedRows() []row {
	rows := []row{ifAnyRents(named("rented GPU-hours", metrics.RentedHours, writeBareHours))}
	for _, part := range metrics.BillParts {
		rows = append(rows, ifAnyRents(neutral(named("  "+part.Nodes, part.Hours, writeBareHours))))
	}
	rows = append(rows, ifAnyRents(named("rented bill", metrics.RentedCost, writeMoney)))
	for _, part := range metrics.BillParts {
		rows = append(rows, ifAnyRents(neutral(named("  "+part.Nodes, part.Cost, writeMoney))))
	}
	return append(rows,
		ifAnyRents(named("cost of owned nodes", metrics.OwnedCost, writePriced)),
		ifAnyRents(named("total cost", metrics.TotalCost, writePriced)),
		ifAnyRents(named("total cost per hour", metrics.CostPerHour, writePriced)))
}

// ifAnyRents shows a row, whatever its values, if one of the runs has a pool.
func ifAnyRents(r row) row {
	return r.onlyIf(func(vs Values) bool {
		_, rents := vs.Get(metrics.RentedHours)
		return rents
	})
}

func writePriced(c *tableStyle, v float64, ok bool, vs Values) string {
	if _, priced := vs.Get(metrics.OwnedCost); !priced {
		return "no price"
	}
	return writeMoney(c, v, ok, vs)
}
