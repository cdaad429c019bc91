package ranking

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// rents reports whether the candidate has a pool of rented nodes, used or not.
func (c *Candidate) rents() bool {
	_, ok := c.mean(metrics.RentedCost)
	return ok
}

func (c *Candidate) hasTotalCost() bool {
	_, ok := c.mean(metrics.TotalCost)
	return ok
}

// Costs count as equal within this share of the rented bill, which moves that much with the order of a few jobs.
const billTolerance = 0.02

// paysMoreThan compares two candidates of which at least one rents. Without a price for the owned
// nodes, each may cost more than the other: one has more GPUs, and the other the higher bill.
func (c *Candidate) paysMoreThan(other *Candidate) bool {
	const rounding = 1.000001
	ownsMore := c.amount("gpus.capacity") > other.amount("gpus.capacity")*rounding
	if compared(c, other).Outright { // a bill is low if the work is not done
		return ownsMore
	}
	margin := float64(billTolerance * max(c.amount(metrics.RentedCost), other.amount(metrics.RentedCost))) // never fused
	if c.hasTotalCost() && other.hasTotalCost() && Currency(c.Runs[0]) == Currency(other.Runs[0]) {
		return c.amount(metrics.TotalCost) > float64(other.amount(metrics.TotalCost)*rounding)+margin
	}
	return ownsMore || c.amount(metrics.RentedCost) > other.amount(metrics.RentedCost)+margin
}

// sumOfMoney rounds an amount for a sentence or a short table.
func sumOfMoney(v float64) string {
	if v >= 100 || v == float64(int64(v)) {
		return text.Number(v, 0)
	}
	return text.Number(v, 2)
}

// moneySpan gives a cost of some candidates, as a range if they differ.
func moneySpan(candidates []*Candidate, metric string) string {
	amount := func(c *Candidate, metric string) string { return sumOfMoney(c.amount(metric)) }
	return strings.TrimSpace(spanOf(candidates, metric, amount) + " " + Currency(candidates[0].Runs[0]))
}

// Bill says what the rented nodes of some candidates cost, how much of that buys no work, and what
// the owned nodes add. It returns "" if none has a pool.
func Bill(candidates []*Candidate) string {
	renters := filter(candidates, (*Candidate).rents)
	if len(renters) == 0 {
		return ""
	}
	pays := func(metric string) bool {
		return slices.ContainsFunc(renters, func(c *Candidate) bool { return c.amount(metric) > 0 })
	}
	s := "No node is rented."
	if pays(metrics.RentedCost) {
		var parts []string
		for _, part := range metrics.BillParts {
			if pays(part.Cost) {
				parts = append(parts, moneySpan(renters, part.Cost)+" for "+part.Nodes)
			}
		}
		s = "Rented nodes cost " + moneySpan(renters, metrics.RentedCost)
		if parts != nil {
			s += ", with " + text.List(parts)
		}
		s += "."
	}
	switch {
	case len(filter(renters, (*Candidate).hasTotalCost)) < len(renters):
		return s + " There is no total cost, because the owned nodes have no price (prices.nodeHour)."
	case pays(metrics.OwnedCost):
		return s + " With the owned nodes, the total is " + moneySpan(renters, metrics.TotalCost) + "."
	}
	return s
}

// billColumns returns the columns of a brief on what the candidates pay, if one of them rents.
func billColumns(rows []Row) (columns []Measure) {
	if !slices.ContainsFunc(rows, func(r Row) bool { return r.rents() }) {
		return nil
	}
	columns = []Measure{meanColumn(metrics.Title(metrics.RentedCost), metrics.RentedCost, sumOfMoney)}
	if slices.ContainsFunc(rows, func(r Row) bool { return r.amount(metrics.OwnedCost) > 0 }) {
		columns = append(columns, meanColumn(metrics.Title(metrics.TotalCost), metrics.TotalCost, sumOfMoney))
	}
	return columns
}

// clusterWithPool is cluster for a candidate that rents.
func clusterWithPool(c *Candidate) string {
	s := tableprint.Decimal(c.amount("gpus.capacity")) + " owned GPUs and a "
	if c.amount("gpus.capacity") == 0 {
		s = "a "
	}
	if c.amount(metrics.OwnedCost) > 0 {
		return s + "total cost of " + moneySpan([]*Candidate{c}, metrics.TotalCost)
	}
	return s + "bill of " + moneySpan([]*Candidate{c}, metrics.RentedCost)
}
