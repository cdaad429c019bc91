package compare

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Verdict says how B compares with A in a metric.
type Verdict string

// Same is equal in every pair. Better, Worse and (without a direction) Changed are significant, or
// exact for a single pair. Unclear is not significant. Single is a sample statistic of one pair,
// which cannot be tested. Negligible is below the Threshold. Mixed is significant, but the medians
// of the sides and the median paired difference disagree.
const (
	Same       Verdict = "same"
	Better     Verdict = "better"
	Worse      Verdict = "worse"
	Changed    Verdict = "changed"
	Unclear    Verdict = "unclear"
	Single     Verdict = "single"
	Negligible Verdict = "negligible"
	Mixed      Verdict = "mixed"
)

// The values of Row.Test.
const (
	signedRank = "signed-rank"
	rankSum    = "rank-sum"
	exact      = "exact"
	byRanking  = "ranking"
	untested   = "none"
)

// Row is the comparison of one metric. Infinite and undefined numbers are nil.
type Row struct {
	Metric     string   `json:"metric"`
	Unit       string   `json:"unit"`
	BetterWhen string   `json:"better"` // lower, higher or neutral
	A          *float64 `json:"a"`      // the median over the seeds; the mean if the test is the ranking
	B          *float64 `json:"b"`
	Difference *float64 `json:"difference"` // the median of the differences B - A of the pairs
	Relative   *float64 `json:"relative"`   // to A
	Low        *float64 `json:"low"`        // the confidence interval of the difference
	High       *float64 `json:"high"`
	Test       string   `json:"test"`  // signed-rank, rank-sum, exact, ranking or none
	Pairs      int      `json:"pairs"` // of runs, or of jobs where the metric is by job and there is one pair of runs
	Lower      int      `json:"lower"` // pairs in which B is lower than A
	Higher     int      `json:"higher"`
	P          *float64 `json:"p"`
	Adjusted   *float64 `json:"p_holm"` // corrected over the group's tested metrics
	Verdict    Verdict  `json:"verdict"`

	metric   *metrics.Metric
	a, b, d  float64         // may be infinite, as may interval
	largest  float64         // absolute difference of any pair
	hidden   bool            // left out of tables and sentences
	interval *stats.Interval // nil if there is none
}

// bootstrapSeed makes intervals reproducible.
const bootstrapSeed = 1

// countedRow describes the differences of some pairs, without judging them.
func countedRow(m *metrics.Metric, a, b, ds []float64) Row {
	r := rowOf(m, a, b, stats.Median(ds))
	r.Pairs = len(ds)
	for _, d := range ds {
		r.largest = max(r.largest, math.Abs(d))
		r.Lower += stats.OneIf(d < 0)
		r.Higher += stats.OneIf(d > 0)
	}
	return r
}

// repeatedRow compares pairs that every seed repeats. They are one observation and allow no test,
// but no seed would change the difference.
func repeatedRow(m *metrics.Metric, a, b, ds []float64) Row {
	r := countedRow(m, a, b, ds)
	switch {
	case r.Lower+r.Higher == 0:
		r.Verdict = Same
	case r.d == 0:
		r.Test, r.Verdict = exact, Changed
	default:
		r.Test, r.Verdict = exact, r.direction()
	}
	return r
}

func allEqual(values []float64) bool { return slices.Min(values) == slices.Max(values) }

// pairedRow compares a metric of pairs by their differences.
func pairedRow(m *metrics.Metric, a, b, ds []float64, confidence float64) Row {
	r := countedRow(m, a, b, ds)
	switch t := stats.SignedRank(ds); {
	case t.Pairs == 0:
		r.Verdict = Same
	case len(ds) == 1 && m.Exact:
		r.Test, r.Verdict = exact, r.direction()
	case len(ds) == 1:
		r.Verdict = Single
	default:
		r.Test, r.P, r.Verdict = signedRank, &t.P, Unclear
		if i, ok := stats.MedianInterval(ds, confidence, bootstrapSeed); ok {
			r.interval, r.Low, r.High = &i, tableprint.Finite(i.Low), tableprint.Finite(i.High)
		}
	}
	return r
}

// samplesRow compares a metric of runs that are not paired.
func samplesRow(m *metrics.Metric, a, b []float64) Row {
	if allEqual(a) && allEqual(b) {
		return repeatedRow(m, a[:1], b[:1], []float64{minus(b[0], a[0])})
	}
	r := rowOf(m, a, b, minus(stats.Median(b), stats.Median(a)))
	t := stats.RankSum(b, a)
	r.Test, r.P, r.Verdict = rankSum, &t.P, Unclear
	if middle := float64(len(a)*len(b)) / 2; t.U < middle {
		r.Lower = 1
	} else if t.U > middle {
		r.Higher = 1
	} else if t.P == 1 && r.d == 0 {
		r.Test, r.P, r.Verdict = untested, nil, Same
	}
	return r
}

func rowOf(m *metrics.Metric, a, b []float64, d float64) Row {
	r := Row{Metric: m.Name, Unit: m.Unit, BetterWhen: m.Better.String(), Test: untested, metric: m,
		a: stats.Median(a), b: stats.Median(b), d: d}
	r.A, r.B, r.Difference = tableprint.Finite(r.a), tableprint.Finite(r.b), tableprint.Finite(d)
	if r.A != nil && r.Difference != nil && r.a != 0 && d != 0 {
		r.Relative = tableprint.Finite(d / math.Abs(r.a))
	}
	return r
}

// isLower reports whether the pairs have B below A.
func (r *Row) isLower() bool { return r.d < 0 || r.d == 0 && r.Lower > r.Higher }

// direction rates B by the median difference or, if that is zero, by the majority of pairs.
func (r *Row) direction() Verdict {
	lower := r.isLower()
	higher := r.d > 0 || r.d == 0 && r.Higher > r.Lower
	switch {
	case r.metric.Better == metrics.Lower && lower, r.metric.Better == metrics.Higher && higher:
		return Better
	case r.metric.Better == metrics.Neutral, !lower && !higher:
		return Changed
	}
	return Worse
}

// adjust applies Holm's correction to the tested rows. A metric equal in all pairs is not tested.
func adjust(rows []Row, level float64) {
	adjusted := stats.Holm(pValues(rows))
	for i, k := 0, 0; i < len(rows); i++ {
		r := &rows[i]
		if r.P == nil {
			continue
		}
		if r.Adjusted = &adjusted[k]; adjusted[k] < level {
			r.Verdict = r.direction()
		}
		k++
	}
}

// pValues returns those of the tested rows.
func pValues(rows []Row) (ps []float64) {
	for i := range rows {
		if rows[i].P != nil {
			ps = append(ps, *rows[i].P)
		}
	}
	return ps
}
