package report

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

// costGrid is a table of money with a column per run.
type costGrid struct {
	*tableprint.Grid
	runs []Run
}

func newCostGrid(title string, labels int, runs []Run) costGrid {
	if currency := runs[0].Cost.Currency; currency != "" {
		title += ", in " + currency
	}
	return costGrid{&tableprint.Grid{Title: title, Header: runHeader(runs)[2-labels:], Words: labels}, runs}
}

func (g costGrid) add(of func(c *metrics.Cost) float64, cells ...string) {
	for i := range g.runs {
		cells = append(cells, text.Number(of(g.runs[i].Cost), 2))
	}
	g.Rows = append(g.Rows, cells)
}

func (g costGrid) addIfAny(of func(c *metrics.Cost) float64, labels ...string) {
	if slices.ContainsFunc(g.runs, func(r Run) bool { return of(r.Cost) != 0 }) {
		g.add(of, labels...)
	}
}

func priced(runs []Run) bool {
	return len(runs) > 0 && !slices.ContainsFunc(runs, func(r Run) bool { return r.Cost == nil })
}

// costByCause returns nil without prices.
func costByCause(runs []Run) *tableprint.Grid {
	if !priced(runs) {
		return nil
	}
	g := newCostGrid("cost of the window by cause", 1, runs)
	g.add(func(c *metrics.Cost) float64 { return c.Capacity }, "capacity")
	g.add(func(c *metrics.Cost) float64 { return c.Unused }, "unused")
	g.add(func(c *metrics.Cost) float64 { return c.Wasted }, "wasted")
	for a := range ledger.NoDemand {
		g.addIfAny(func(c *metrics.Cost) float64 { return c.Causes[a.String()] }, "  "+strings.ReplaceAll(a.String(), "_", ", "))
	}
	for _, a := range ledger.Accounts() {
		g.addIfAny(func(c *metrics.Cost) float64 { return c.Unproductive[a.String()] }, strings.ReplaceAll(a.String(), "_", ", "))
	}
	g.addIfAny(func(c *metrics.Cost) float64 { return c.Badput }, "badput in all")
	for _, a := range ledger.Accounts() {
		g.addIfAny(func(c *metrics.Cost) float64 { return c.OutOfService[a.String()] }, a.String())
	}
	return g.Grid
}

// costByTenant shows the tenants with most waste and sums the others. It returns nil without prices
// or tenants.
func costByTenant(runs []Run, limit int) *tableprint.Grid {
	if !priced(runs) {
		return nil
	}
	total := map[string]float64{}
	for i := range runs {
		for name, t := range runs[i].Cost.Tenants {
			total[name] += t.Allocated + t.Blocked
		}
	}
	names := slices.Sorted(maps.Keys(total))
	if strings.Join(names, "") == "" {
		return nil
	}
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(total[b], total[a]) })
	g := newCostGrid("cost of waste by tenant", 2, runs)
	add := func(label string, names ...string) {
		sum := func(c *metrics.Cost) (t metrics.TenantCost) {
			for _, name := range names {
				t.Allocated, t.Blocked = t.Allocated+c.Tenants[name].Allocated, t.Blocked+c.Tenants[name].Blocked
			}
			return t
		}
		g.add(func(c *metrics.Cost) float64 { return sum(c).Allocated }, label, "allocated, not running")
		g.add(func(c *metrics.Cost) float64 { return sum(c).Blocked }, label, "free, jobs blocked")
	}
	for _, name := range names[:min(limit, len(names))] {
		add(cmp.Or(name, "(none)"), name)
	}
	if len(names) > limit {
		add(text.Count(len(names)-limit, "other"), names[limit:]...)
	}
	g.addIfAny(func(c *metrics.Cost) float64 { return c.Unattributed }, "(no job)", "after the run's end")
	return g.Grid
}
