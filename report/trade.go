package report

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
)

// Trade compares each job's wait and runtime under two policies. A job is better off if its saved
// wait exceeds its added runtime, so the added runtime is its break-even wait.
type Trade struct {
	Base    string       `json:"base"`
	Policy  string       `json:"policy"`
	Classes []TradeClass `json:"classes"` // non-empty size classes, then all jobs
}

// TradeClass covers the jobs of one size that finished under both policies; the rest count as
// unfinished. Spreads are seconds relative to the base. Per job, Sooner = WaitsLess - BreakEven.
type TradeClass struct {
	GPUs       string `json:"gpus"`
	Jobs       int    `json:"jobs"`
	Unfinished int    `json:"unfinished"`
	BetterOff  int    `json:"better_off"` // finish sooner
	WorseOff   int    `json:"worse_off"`  // finish later
	WaitsLess  Spread `json:"waits_less_seconds"`
	BreakEven  Spread `json:"break_even_seconds"` // added runtime
	Sooner     Spread `json:"finishes_sooner_seconds"`
}

// Spread is a few nearest-rank quantiles and the mean of a sample; 0 if that is empty.
type Spread struct {
	Mean float64 `json:"mean"`
	P5   float64 `json:"p5"`
	P50  float64 `json:"p50"`
	P95  float64 `json:"p95"`
}

func spreadOf(s *stats.Sample) Spread {
	seconds := func(p int) float64 { v, _ := s.Quantile(p); return float64(v) / 1e9 }
	mean, _ := s.Mean()
	return Spread{mean / 1e9, seconds(5), seconds(50), seconds(95)}
}

type tradeSample struct {
	out                     TradeClass
	waits, longer, finishes stats.Sample
}

// NewTrade compares two runs of the same jobs. Jobs carried into the window, or cancelled, are left out.
func NewTrade(baseLabel string, base *sim.Result, label string, r *sim.Result) Trade {
	classes := make([]tradeSample, metrics.NumSizes+1)
	all := len(classes) - 1
	for j := range r.NumJobs() {
		a, b := new(base.Row(j)), new(r.Row(j))
		if b.Carried || b.State == sim.Future && a.State == sim.Future {
			continue
		}
		if a.State == sim.Cancelled || b.State == sim.Cancelled {
			continue
		}
		classes[metrics.SizeClass(b.GPUs)].add(a, b)
		classes[all].add(a, b)
	}
	t := Trade{Base: baseLabel, Policy: label}
	for i := range classes {
		c := &classes[i]
		if c.out.GPUs = "all"; i != all {
			c.out.GPUs = metrics.SizeRange(i)
		}
		if i == all || c.out.Jobs+c.out.Unfinished > 0 {
			c.out.WaitsLess, c.out.BreakEven, c.out.Sooner = spreadOf(&c.waits), spreadOf(&c.longer), spreadOf(&c.finishes)
			t.Classes = append(t.Classes, c.out)
		}
	}
	return t
}

func (c *tradeSample) add(base, row *sim.JobRow) {
	if base.Finish < 0 || row.Finish < 0 {
		c.out.Unfinished++
		return
	}
	c.out.Jobs++
	sooner := base.Finish - row.Finish
	switch {
	case sooner > 0:
		c.out.BetterOff++
	case sooner < 0:
		c.out.WorseOff++
	}
	waits := base.FirstStart - row.FirstStart
	c.waits.Add(waits)
	c.longer.Add(waits - sooner)
	c.finishes.Add(sooner)
}

var tradeRows = []struct {
	label string
	cell  func(c *TradeClass) string
}{
	{"jobs that finish under both", func(c *TradeClass) string { return text.Number(float64(c.Jobs), 0) }},
	{"jobs that do not", func(c *TradeClass) string { return text.Number(float64(c.Unfinished), 0) }},
	{"waits less, mean", func(c *TradeClass) string { return tableprint.Duration(c.WaitsLess.Mean) }},
	{"  p50", func(c *TradeClass) string { return tableprint.Duration(c.WaitsLess.P50) }},
	{"  p95", func(c *TradeClass) string { return tableprint.Duration(c.WaitsLess.P95) }},
	{"break-even wait: runs longer, mean", func(c *TradeClass) string { return tableprint.Duration(c.BreakEven.Mean) }},
	{"  p50", func(c *TradeClass) string { return tableprint.Duration(c.BreakEven.P50) }},
	{"  p95", func(c *TradeClass) string { return tableprint.Duration(c.BreakEven.P95) }},
	{"finishes sooner, mean", func(c *TradeClass) string { return tableprint.Duration(c.Sooner.Mean) }},
	{"  p5", func(c *TradeClass) string { return tableprint.Duration(c.Sooner.P5) }},
	{"  p50", func(c *TradeClass) string { return tableprint.Duration(c.Sooner.P50) }},
	{"  p95", func(c *TradeClass) string { return tableprint.Duration(c.Sooner.P95) }},
	{"better off", func(c *TradeClass) string { return text.Number(float64(c.BetterOff), 0) }},
	{"worse off", func(c *TradeClass) string { return text.Number(float64(c.WorseOff), 0) }},
}

func (t *Trade) grid() tableprint.Grid {
	title := fmt.Sprintf("wait or run slower: %s against %s, job by job, by GPUs", t.Policy, t.Base)
	g := tableprint.Grid{Title: title, Header: []string{""}, Words: 1}
	for i := range t.Classes {
		g.Header = append(g.Header, t.Classes[i].GPUs)
	}
	for _, r := range tradeRows {
		row := []string{r.label}
		for i := range t.Classes {
			row = append(row, r.cell(&t.Classes[i]))
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}
