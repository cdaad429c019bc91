package ranking

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// rents reports whether the candidate has a pool of rented nodes, used or not.
func (c *Candidate) rents() bool { return c.has(metrics.RentedCost) }

func (c *Candidate) hasTotalCost() bool { return c.has(metrics.TotalCost) }

// Costs count as equal within this share of the rented bill, which moves that much with the order of a few jobs.
const billTolerance = 0.02

// paysMoreThan compares two candidates of which at least one rents. Without a price for the owned
// nodes, each may cost more than the other: one has more GPUs, and the other the higher bill.
func (c *Candidate) paysMoreThan(other *Candidate) bool {
	const rounding = 1.000001
	if c.hasDeliveriesOf(other) {
		return !compared(c, other).Outright && c.wholeBill() > float64(other.wholeBill()*(1+billTolerance))
	}
	ownsMore := c.Amount("gpus.capacity") > other.Amount("gpus.capacity")*rounding
	if compared(c, other).Outright { // a bill is low if the work is not done
		return ownsMore
	}
	margin := float64(billTolerance * max(c.Amount(metrics.RentedCost), other.Amount(metrics.RentedCost))) // never fused

	// With the same owned nodes, a bill that falls after the window is no saving.
	ownsLess := other.Amount("gpus.capacity") > c.Amount("gpus.capacity")*rounding
	if !ownsMore && !ownsLess && c.wholeBill() > float64(other.wholeBill()*(1+billTolerance)) && c.ownedPerHour()*rounding >= other.ownedPerHour() {
		return true
	}
	if !c.hasTotalCost() || !other.hasTotalCost() || Currency(c.Runs[0]) != Currency(other.Runs[0]) {
		return ownsMore || c.Amount(metrics.RentedCost) > other.Amount(metrics.RentedCost)+margin
	}

	// Both totals cover the period of the demand. A batch has none, so its owned nodes count for the longer run.
	longerRun := max(c.Amount("window.seconds"), other.Amount("window.seconds")) / 3600
	hours := cmp.Or(max(c.furtherBill().PeriodHours, other.furtherBill().PeriodHours), longerRun)
	total := func(c *Candidate) float64 {
		return float64(c.ownedPerHour()*hours) + c.Amount(metrics.RentedCost) + c.furtherBill().PutOff
	}
	return total(c) > float64(total(other)*rounding)+margin
}

func (c *Candidate) ownedPerHour() float64 {
	if c.Amount("window.seconds") == 0 {
		return 0
	}
	return c.Amount(metrics.OwnedCost) / c.Amount("window.seconds") * 3600
}

// furtherBill is the mean over the seeds.
func (c *Candidate) furtherBill() (mean metrics.FurtherBill) {
	for _, r := range c.Runs {
		if r.FurtherBill != nil {
			mean.OutsideWindow += r.FurtherBill.OutsideWindow / float64(len(c.Runs))
			mean.PutOff += r.FurtherBill.PutOff / float64(len(c.Runs))
			mean.PeriodHours += r.FurtherBill.PeriodHours / float64(len(c.Runs))
			mean.HeldPerHour += r.FurtherBill.HeldPerHour / float64(len(c.Runs))
		}
	}
	return mean
}

// wholeBill is what the rented nodes cost from the start of a run to its end.
func (c *Candidate) wholeBill() float64 {
	return c.Amount(metrics.RentedCost) + c.furtherBill().OutsideWindow
}

// paysOutsideWindow reports whether RentedCost leaves out more than a reader would neglect.
func (c *Candidate) paysOutsideWindow() bool {
	return c.furtherBill().OutsideWindow > billTolerance*c.wholeBill()
}

// paysForEver reports whether jobs that never finish keep rented nodes when the run ends.
func (c *Candidate) paysForEver() bool {
	stuck := c.verdict(deadlock) != nil || c.verdict(livelock) != nil || c.verdict(starvation) != nil
	return stuck && c.mostUndoneJobs() > 0 && c.furtherBill().HeldPerHour > 0
}

// sumOfMoney rounds an amount for a sentence or a short table.
func sumOfMoney(v float64) string { return tableprint.Money(v, "") }

// moneySpan gives a cost of some candidates, as a range if they differ.
func moneySpan(candidates []*Candidate, metric string) string {
	return spanOfSums(candidates, func(c *Candidate) float64 { return c.Amount(metric) })
}

func spanOfSums(candidates []*Candidate, sum func(*Candidate) float64) string {
	return strings.TrimSpace(text.Span(lists.Map(candidates, sum), sumOfMoney) + " " + Currency(candidates[0].Runs[0]))
}

// Bill says what the rented nodes of some candidates cost, how much of that buys no work, and what
// the owned nodes add. It returns "" if none has a pool.
func Bill(candidates []*Candidate) string {
	renters := lists.Filter(candidates, (*Candidate).rents)
	if len(renters) == 0 {
		return ""
	}
	pays := func(metric string) bool {
		return slices.ContainsFunc(renters, func(c *Candidate) bool { return c.Amount(metric) > 0 })
	}
	when := ""
	if slices.ContainsFunc(renters, (*Candidate).paysOutsideWindow) {
		when = " in the measurement window"
	}
	s := "No node is rented" + when + "."
	if pays(metrics.RentedCost) {
		var parts []string
		for _, part := range metrics.BillParts {
			if pays(part.Cost) {
				parts = append(parts, moneySpan(renters, part.Cost)+" for "+part.Nodes)
			}
		}
		s = "Rented nodes cost " + moneySpan(renters, metrics.RentedCost) + when
		if parts != nil {
			s += ", with " + text.List(parts)
		}
		s += "."
	}
	switch {
	case len(lists.Filter(renters, (*Candidate).hasTotalCost)) < len(renters):
		s += " There is no total cost, because the owned nodes have no price (prices.nodeHour)."
	case pays(metrics.OwnedCost):
		s += " With the owned nodes, the total is " + moneySpan(renters, metrics.TotalCost) + "."
	}
	if when != "" {
		s += " Over the whole run, rented nodes cost " + spanOfSums(renters, (*Candidate).wholeBill) + "."
	}
	if locked := lists.Filter(renters, (*Candidate).paysForEver); len(locked) > 0 {
		perHour := spanOfSums(locked, func(c *Candidate) float64 { return c.furtherBill().HeldPerHour })
		s += " " + text.Sentence(under(locked, candidates)+"gangs that never finish keep rented nodes, at a further "+perHour+" an hour")
	}
	return s
}

// billColumns returns the columns of a brief on what the candidates pay, if one of them rents.
func billColumns(rows []Row) (columns []Measure) {
	if !slices.ContainsFunc(rows, func(r Row) bool { return r.rents() }) {
		return nil
	}
	columns = []Measure{meanColumn("", metrics.Title(metrics.RentedCost), metrics.RentedCost, sumOfMoney)}
	if slices.ContainsFunc(rows, func(r Row) bool { return r.Amount(metrics.OwnedCost) > 0 }) {
		columns = append(columns, meanColumn("", metrics.Title(metrics.TotalCost), metrics.TotalCost, sumOfMoney))
	}
	return columns
}

// clusterAgainst sets two clusters against each other, without the owned GPUs if only the bills differ.
func clusterAgainst(a, b *Candidate) string {
	kind, sum := payment(a)
	otherKind, otherSum := payment(b)
	ownTheSame := a.hasDeliveriesOf(b) || a.Amount("gpus.capacity") == b.Amount("gpus.capacity")
	if a.rents() && b.rents() && ownTheSame && kind == otherKind {
		return kind + sum + " against " + otherSum
	}
	return cluster(a) + " against " + cluster(b)
}

// clusterWithPool is cluster for a candidate that rents.
func clusterWithPool(c *Candidate) string {
	kind, sum := payment(c)
	if c.Amount("gpus.capacity") == 0 {
		return kind + sum
	}
	return tableprint.Decimal(c.Amount("gpus.capacity")) + " owned GPUs and " + kind + sum
}

// payment gives the sum by which a candidate that rents can be compared.
func payment(c *Candidate) (kind, sum string) {
	switch {
	case c.paysOutsideWindow():
		return "a bill of ", spanOfSums([]*Candidate{c}, (*Candidate).wholeBill) + " for the whole run"
	case c.Amount(metrics.OwnedCost) > 0 && c.Runs[0].Window != "own": // totals of unequal periods do not compare
		return "a total cost of ", moneySpan([]*Candidate{c}, metrics.TotalCost)
	}
	return "a bill of ", moneySpan([]*Candidate{c}, metrics.RentedCost)
}

// SomeRents reports whether one of some candidates has a pool of rented nodes, so that their ranking weighs the bills.
func SomeRents(candidates []*Candidate) bool {
	return slices.ContainsFunc(candidates, (*Candidate).rents)
}
