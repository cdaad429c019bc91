package ranking

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the price of a change, in points. A recommendation adds it to the score, and a comparison advises the level row
// with the lowest.

// HeavyPoints is the price of a heavy change. Any other has one point.
const HeavyPoints = 3

// Topology is hard to undo and reclaim evicts jobs. Kueue's topology also packs, and at one point it would take the
// credit of packing.
var heavyChanges = []string{string(metrics.TopologyStep), "reclaim"}

// Points returns the price of some changes.
func Points(changes ...string) (points int) {
	for _, change := range changes {
		if slices.Contains(heavyChanges, change) {
			points += HeavyPoints
		} else {
			points++
		}
	}
	return points
}

// TopologyPolicy is the label of Kueue with topology.
const TopologyPolicy = "gang-topology"

// UsesTopology reports whether a run is of Kueue with topology, under any label.
func UsesTopology(r *metrics.Run) bool {
	return r.Policy == TopologyPolicy || r.Setup != nil && r.Setup.RenamesTopology
}

func (c *Candidate) usesTopology() bool { return UsesTopology(c.Runs[0]) }

// addsTopology reports whether a row has topology, and the site is not known to. A match with the log does not show that,
// since packing gives nearly the same waits.
func (c *Contest) addsTopology(row int) bool {
	runsTopology := c.today != NoRow && c.row(c.today).usesTopology()
	return c.row(row).usesTopology() && !runsTopology
}

// price returns the points of the changes that lead from the starting row to another. A scheduler or a setting has one.
func (c *Contest) price(row int) (points int) {
	switch {
	case c.isPacked(row):
		return c.price(c.plainRowOf(row)) + Points(string(metrics.PackingStep))
	case c.terms.Changes != nil && c.closest == NoRow:
		points = c.terms.Changes[row]
	case row != c.startingRow():
		points = 1
	}

	if c.addsTopology(row) {
		points += Points(string(metrics.TopologyStep))
	}
	return points
}

// byPrice orders rows by their changes. At the same price, packing asks less of a site than another scheduler or setting.
func (c *Contest) byPrice(a, b int) int {
	packedFirst := 0
	switch {
	case c.isPacked(a) && !c.isPacked(b):
		packedFirst = -1
	case c.isPacked(b) && !c.isPacked(a):
		packedFirst = 1
	}
	return cmp.Or(cmp.Compare(c.price(a), c.price(b)), packedFirst)
}

// withCheapestChanges returns a leader, unless one of the rows that are level with it has a lower price. Nobody should change a
// setting for nothing, but neither take on an operator to spare a change.
func (c *Contest) withCheapestChanges(leader int, level []int) int {
	cheapest := leader
	for _, row := range level {
		addsOperator := c.needsOperator(row) && !c.needsOperator(leader)
		if c.byPrice(row, cheapest) < 0 && !addsOperator {
			cheapest = row
		}
	}
	return cheapest
}
