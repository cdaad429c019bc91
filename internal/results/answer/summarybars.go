package answer

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the chart of a summary, and the everyday words for its figures.

// A BarChart has one figure for today and for at most three options. It has no Bars if the answer supports no figure.
type BarChart struct {
	Heading string // says in everyday words what the figure is
	Metric  string // "" if the bars are no times
	Basis   Basis
	Bars    []Bar
}

// A Bar is one key figure of an answer.
type Bar struct {
	Label string
	Role  BarRole
	Value float64 // in seconds, if it is a time
	Text  string  // the value with its unit
}

// A BarRole says what a Bar stands for.
type BarRole string

// The roles of bars.
const (
	TodayBar   BarRole = "today"
	AdvisedBar BarRole = "advised" // or a gain
	OptionBar  BarRole = "option"
	WorseBar   BarRole = "worse" // a loss, or a missed target
)

const minuteSeconds, hourSeconds, daySeconds = 60, 3600, 86400

// unitOf returns the unit in which a time is easiest to read, with its seconds. So no slide says "0.2 hours".
func unitOf(seconds float64) (unit string, length float64) {
	switch {
	case seconds < minuteSeconds-0.5:
		return "second", 1
	case seconds < hourSeconds-minuteSeconds/2:
		return "minute", minuteSeconds
	case seconds < 5*daySeconds:
		return "hour", hourSeconds
	}
	return "day", daySeconds
}

// timeInWords writes a time with the digits of a table, as "2.8 hours".
func timeInWords(seconds float64) string {
	unit, length := unitOf(seconds)
	if amount := seconds / length; length > 1 && amount < 9.95 {
		return text.Number(amount, 1) + " " + unit + "s"
	}
	return text.Count(int(math.Round(seconds/length)), unit)
}

// TargetInWords writes the seconds of a target, as "6 hours".
func TargetInWords(seconds float64) string {
	unit, length := unitOf(seconds)
	if seconds == length {
		return "1 " + unit
	}
	return text.Trimmed(seconds/length, 2) + " " + unit + "s"
}

// fromTo words a change, as "from 18 to 2.8 hours".
func fromTo(before, after float64) string {
	return fromToWords(timeInWords(before), timeInWords(after))
}

// fromToWords names the unit of two times only once, if it is the same.
func fromToWords(before, after string) string {
	if number, unit, _ := strings.Cut(before, " "); strings.HasSuffix(after, unit) {
		before = number
	}
	return fmt.Sprintf("from %s to %s", before, after)
}

const p95Metric = "wait.p95_seconds"

// everydayWords have the heading of a chart, and the noun by which the sentences beside it name the same figure.
var everydayWords = map[string]struct{ heading, noun string }{
	p95Metric:           {"Wait: the time within which 95% of jobs start", "wait"},
	"wait.p90_seconds":  {"Wait: the time within which 90% of jobs start", "wait"},
	"wait.mean_seconds": {"Average wait of a job", "average wait"},
	metrics.WorkDelay:   {"Delay: the time that a job loses on average (large jobs count more)", "delay"},
	metrics.JobDelay:    {"Delay: the time that a job loses on average", "delay"},
}

func headingOf(metric string) string {
	return cmp.Or(everydayWords[metric].heading, capital(metrics.Title(metric)))
}

func nounOf(metric string) string { return cmp.Or(everydayWords[metric].noun, metrics.Title(metric)) }

// nounFor names a metric in a sentence. Only the metric of the chart needs no further words.
func (s *summing) nounFor(metric string) string {
	if metric != s.metric && nounOf(metric) == nounOf(s.metric) {
		return metrics.Title(metric)
	}
	return nounOf(metric)
}

// metricOfOptions is "" if the headline compares its rows by a figure that is no delay.
func (s *summing) metricOfOptions() string {
	switch options := s.review.Options; {
	case s.ruling.Kind == Effect:
		return p95Metric
	case s.review.Networks != nil:
		return s.review.Networks.Metric
	case s.review.Metric != "":
		return s.review.Metric
	case len(options) == 0 || options[0].Deciding == nil:
		return metrics.WorkDelay
	case options[0].Deciding.Title == metrics.Title(metrics.JobDelay):
		return metrics.JobDelay
	}
	return ""
}

// figureOf returns the value of a row, or nil. Of an estimated range that is the high end, which has to meet the target.
func (s *summing) figureOf(row *Row) *float64 {
	switch {
	case row == nil:
		return nil
	case s.review.Metric == "" && row.Deciding != nil:
		return &row.Deciding.Value
	case s.review.Metric == "":
		return row.Means.Known(metrics.MeanWorkDelayKey)
	case row.ExpectedWait == nil:
		return nil
	case row.MeanDecides:
		return &row.ExpectedWait.Expected
	}
	return &row.ExpectedWait.High
}

// boundOf begins the figure of a row that is the high end of a range, and is otherwise "".
func (s *summing) boundOf(row *Row) string {
	if r := row.ExpectedWait; s.review.Metric != "" && r != nil && !row.MeanDecides && timeInWords(r.Low) != timeInWords(r.High) {
		return "at most "
	}
	return ""
}

// chart returns the options of the answer, unless it has no simulated figure that a reader may rely on.
func (s *summing) chart() BarChart {
	switch {
	case s.Lead() == CauseLeads && !s.Decides() && len(WaitingParts(s.Brief.Check)) > 1:
		return s.waitingChart()
	case s.hangsOnOtherTarget():
		return BarChart{}
	case s.matchesPoorly(), s.Lead() == CauseLeads && !s.Decides():
		return s.recordedChart()
	case s.ruling.Kind == CannotTell:
		return BarChart{}
	case s.review.IsNewCluster && s.ruling.Nodes != nil && s.ruling.NodesWithHeadroom != nil:
		return BarChart{Heading: "Nodes of the new cluster", Basis: Simulated, Bars: []Bar{
			nodesBar("The minimum", OptionBar, *s.ruling.Nodes), nodesBar("With headroom for a busier month", AdvisedBar, *s.ruling.NodesWithHeadroom),
		}}
	}

	c := BarChart{Heading: headingOf(s.metric) + s.targetMark(), Metric: s.metric, Basis: Simulated}
	for _, row := range s.review.Options {
		value := s.figureOf(&row)
		if value == nil || s.isIdleOffer(row) {
			continue
		}
		bar := Bar{Label: row.Name, Role: OptionBar, Value: *value, Text: s.boundOf(&row) + timeInWords(*value)}
		if s.metric == "" {
			c.Heading, bar.Text = capital(row.Deciding.Title), row.Deciding.Text
		}
		switch {
		case row.IsBase && !row.IsRival:
			bar.Role = TodayBar
		case row.Advised && s.marksAdvice() && s.ruling.IsTie:
			bar.Role, bar.Label = AdvisedBar, row.Name+" (about equally good)"
		case row.Advised && s.marksAdvice() && s.ruling.BuyAfter == "" && !s.ruling.onlyShowsSizes(): // otherwise the headline puts a step before it
			bar.Role, bar.Label = AdvisedBar, row.Name+" (recommended)"
		}
		if row.Kind == RecordedRow {
			c.Basis = Estimated
		}
		c.Bars = append(c.Bars, bar)
	}
	return c
}

func nodesBar(label string, role BarRole, nodes int) Bar {
	return Bar{Label: label, Role: role, Value: float64(nodes), Text: text.Count(nodes, "node")}
}

func (s *summing) targetMark() string {
	if s.review.BoundSeconds == 0 {
		return ""
	}
	return " (target: " + TargetInWords(s.review.BoundSeconds) + ")"
}

// timed gives some bars the texts of their times.
func timed(bars []Bar) []Bar {
	return lists.Map(bars, func(b Bar) Bar {
		b.Text = timeInWords(b.Value)
		return b
	})
}

// waitingChart has the largest causes of the recorded waiting.
func (s *summing) waitingChart() BarChart {
	c := BarChart{Heading: "Share of the waiting, by its cause", Basis: Recorded}
	parts := WaitingParts(s.Brief.Check)
	for i, part := range parts[:min(len(parts), mostBars)] {
		c.Bars = append(c.Bars, Bar{Label: capital(part.Label), Role: TodayBar, Value: part.Share, Text: percent(part.Share)})
		if i == 0 {
			c.Bars[0].Role = WorseBar
		}
	}
	return c
}

// recordedMetric returns the metric of the target if the log has it, and otherwise the p95 wait.
func (s *summing) recordedMetric() string {
	if s.review.RecordedSeconds != nil {
		return s.review.Metric
	}
	return p95Metric
}

func (s *summing) recordedChart() BarChart {
	c := BarChart{Heading: headingOf(s.recordedMetric()), Metric: s.recordedMetric(), Basis: Recorded, Bars: timed(s.recordedBars())}
	if c.Metric == s.review.Metric {
		c.Heading += s.targetMark()
	}
	return c
}

// recordedBars have the wait of the whole log, and the wait of its end. The answer must have a Check.
func (s *summing) recordedBars() (bars []Bar) {
	check, metric := s.Brief.Check, s.recordedMetric()
	add := func(label string, seconds float64) {
		bar := Bar{Label: label, Role: TodayBar, Value: seconds}
		if bound := s.review.BoundSeconds; metric == s.review.Metric && bound > 0 && seconds > bound {
			bar.Role = WorseBar
		}
		bars = append(bars, bar)
	}

	if whole := s.review.RecordedSeconds; whole != nil {
		add("The whole period", *whole)
	} else if check.QuotedP95() != nil {
		add("The whole period", check.P95.RecordedSeconds)
	}
	if t := s.holds.Test(notice.LastWeeks); t != nil && t.Replays == 0 && t.Metric == metric && t.Seconds != nil {
		add("The last four weeks", *t.Seconds)
	}
	if weeks := weeklySpreadOf(check); weeks != nil && metric == p95Metric {
		if weeks.most > weeks.last && len(bars) < 2 {
			add("The worst recent week", weeks.most)
		}
		add("The last week", weeks.last)
	}
	return bars
}

// isIdleOffer reports whether a row is a safer size without a price, beside a decision that buys nothing. Its short wait alone would
// invite a purchase that the reader cannot weigh.
func (s *summing) isIdleOffer(row Row) bool {
	return row.Kind == HeadroomRow && !row.Advised && row.AddedCost == nil && s.ruling.Kind == MakeChanges
}
