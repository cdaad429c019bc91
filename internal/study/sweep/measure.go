package sweep

import (
	"cmp"
	"math"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A Measure is a figure of a setup. Tables and charts both take it from here, and so agree.
type Measure struct {
	Heading string // in a table
	Title   string // in a chart
	Format  func(float64) string
	Floor   float64 // at which an axis begins
	// Values returns it in each seed and replay, or nil if it is unknown.
	Values func(*Setup) []float64
}

// Mean returns NaN if the figure is unknown.
func (m *Measure) Mean(s *Setup) float64 {
	if values := m.Values(s); values != nil {
		return stats.Mean(values)
	}
	return math.NaN()
}

// Text writes the mean, or else the setup's fault or a dash.
func (m *Measure) Text(s *Setup) string {
	if m.Values(s) == nil {
		return cmp.Or(s.Fault, tableprint.None)
	}
	return m.Format(m.Mean(s))
}

// WorkDelay is in seconds.
var WorkDelay = delayMeasure(metrics.WorkDelay)

var jobDelay = delayMeasure(metrics.JobDelay)

var busy = &Measure{
	Heading: "busy",
	Title:   "busy share of the GPUs",
	Format:  func(share float64) string { return text.Number(100*share, 0) + "%" },
	Values:  func(s *Setup) []float64 { return s.Observations("window.utilisation") },
}

var monthlyCost = &Measure{
	Heading: "cost a month",
	Title:   "cost of 30 days",
	Format:  func(sum float64) string { return tableprint.Money(sum, "") },
	Values: func(s *Setup) []float64 {
		if cost, isPriced := s.MonthlyCost(); isPriced {
			return []float64{cost}
		}
		return nil
	},
}

func delayMeasure(metric string) *Measure {
	values := func(s *Setup) []float64 {
		if s.Fault != "" {
			return nil
		}
		return s.Observations(metric)
	}
	return &Measure{Heading: metrics.Title(metric), Title: metrics.Title(metric), Format: tableprint.Rounded, Values: values}
}

// FigureMeasure has no value for a setup with a fault, whose stuck jobs are neither slowed nor requeued. The GPUs that they
// hold do count.
func FigureMeasure(f *ranking.Figure) *Measure {
	m := &Measure{Heading: f.Heading, Title: f.Title, Format: f.Format}
	m.Values = func(s *Setup) []float64 {
		if s.Fault != "" && f != ranking.Held {
			return nil
		}
		return f.Values(&s.Candidate)
	}
	if f == ranking.Held {
		m.Title = "GPU-hours held by gangs"
	}
	if f == ranking.Slowdown {
		m.Heading = "slowdown"
		m.Floor = 1
	}
	return m
}

// SizeMeasures returns the busy share and, with prices, the cost, if the sizes differ. Idle GPU-hours alone would mislead,
// since they fall as a cluster empties.
func (r *Review) SizeMeasures() []*Measure {
	if !r.SizesDiffer() {
		return nil
	}
	cost := *monthlyCost
	if currency := ranking.Currency(r.Base.Runs[0]); currency != "" {
		cost.Title += ", in " + currency
	}
	return lists.Filter([]*Measure{busy, &cost}, func(m *Measure) bool { return m.Values(r.Base) != nil })
}
