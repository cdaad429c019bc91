package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Grid returns the measures of each candidate, the best first, or nil if a candidate lacks them.
// The first column has no heading.
func (f *Finding) Grid() *tableprint.Grid {
	if len(f.all) == 0 || slices.ContainsFunc(f.all, func(c *Candidate) bool { return !c.measured() }) {
		return nil
	}
	ordered := slices.Concat(f.best, f.beaten)
	if f.Outcome == Unranked {
		ordered = f.all
	}
	g := &tableprint.Grid{Header: []string{""}, Rows: make([][]string, len(ordered)), Words: 1}
	for i, c := range ordered {
		g.Rows[i] = []string{c.Name}
	}
	// A column appears if it has something to say about some candidate.
	column := func(heading string, cell func(c *Candidate) string) {
		if !slices.ContainsFunc(ordered, func(c *Candidate) bool { return cell(c) != "" }) {
			return
		}
		g.Header = append(g.Header, heading)
		for i, c := range ordered {
			g.Rows[i] = append(g.Rows[i], cell(c))
		}
	}
	column("job delay", func(c *Candidate) string { return c.delayCell(metrics.JobDelay) })
	column("work delay", func(c *Candidate) string { return c.delayCell(metrics.WorkDelay) })
	column("undone GPU-h", func(c *Candidate) string { return c.hoursCell(metrics.UndoneWork) })
	column("badput GPU-h", func(c *Candidate) string { return c.hoursCell(badputMetric) })
	column("badput cost", (*Candidate).costCell)
	if len(partition(ordered, cluster)) > 1 {
		column("cluster", cluster)
	}
	column("placement", (*Candidate).placement)
	column("result", f.result)
	return g
}

// delayCell gives a mean, with the range of the replays and seeds.
func (c *Candidate) delayCell(metric string) string {
	if _, ok := c.mean(metric); !ok {
		return tableprint.None
	}
	values := observations(metric, c.Runs...)
	least, most := tableprint.Duration(slices.Min(values)), tableprint.Duration(slices.Max(values))
	if least == most {
		return delay(c, metric)
	}
	return delay(c, metric) + " (" + least + "–" + most + ")"
}

func (c *Candidate) hoursCell(metric string) string {
	v, ok := c.mean(metric)
	if !ok || metric == badputMetric && c.stopsEarly() {
		return tableprint.None
	}
	return hours(v)
}

func (c *Candidate) costCell() string {
	cost, ok := c.mean("cost.badput")
	switch {
	case !ok:
		return ""
	case c.stopsEarly():
		return tableprint.None
	}
	return money(c, cost)
}

func (f *Finding) result(c *Candidate) string {
	switch {
	case slices.Contains(f.beaten, c):
		return "loses"
	case f.Outcome == Winner:
		return "wins"
	case f.Outcome == Tie, f.Outcome == TradeOff:
		return string(f.Outcome)
	}
	return ""
}
