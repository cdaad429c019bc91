package answer

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the summary of an answer, which is the first slide of its deck and the opening of its page. It is for a reader who
// decides on a cluster, and does not run it. summarybars.go has its chart, and the other summary*.go files have each kind of decision.

// A Summary is an answer in everyday words.
type Summary struct {
	Ruling Ruling // that the Title words
	Title  string
	Points []Point // at most four
	Chart  BarChart
	Foot   string // says whether the figures are recorded or simulated, and of which jobs
	Risks  []Risk // all of the answer, the weightiest first
}

// A Point is a few sentences under a label.
type Point struct {
	Label PointLabel
	Text  string
}

// A PointLabel says which question a Point answers.
type PointLabel string

// The labels.
const (
	WhyPoint     PointLabel = "Why"
	CostPoint    PointLabel = "Cost"
	RiskPoint    PointLabel = "Risk"
	FirstPoint   PointLabel = "First" // a step to take beforehand
	GainsPoint   PointLabel = "Who gains"
	LosesPoint   PointLabel = "Who loses"
	OverallPoint PointLabel = "Overall"
)

// summing has what the parts of a Summary are made from.
type summing struct {
	*Answer
	review   Review
	ruling   Ruling
	headline []Sentence
	holds    Holds
	metric   string // of the chart
}

// Summary returns the summary of an answer that has a Brief.
func (a *Answer) Summary() Summary {
	a = a.ForSlides()
	leading, _ := a.statements(Page)
	s := &summing{Answer: a, review: a.Review(), ruling: a.Result().Ruling, holds: a.Holds()}
	s.headline = Without(leading.Sentences, Remedy)
	s.metric = s.metricOfOptions()

	var sum Summary
	switch {
	case len(s.headline) == 0:
		sum.Title = a.Brief.Subject
		s.addRisks(&sum)
	case s.ruling.Kind == Effect && a.Brief.Effect != nil:
		sum = s.ofEffect()
	case s.isOfNetworks() && a.Brief.Topology != nil:
		sum = s.ofTopology()
	case s.isOfNetworks():
		sum = s.ofNetworks()
	case s.isPlain() && a.Brief.Schedule.IsDecision():
		sum = s.ofSchedule()
	case s.hangsOnOtherTarget():
		sum = s.ofHeadline()
	case s.isPlain() && s.ruling.NodesToBuy != nil:
		sum = s.ofSize()
	case s.isPlain():
		sum = s.ofChoice()
	default:
		sum = s.ofHeadline()
	}

	sum.Ruling, sum.Foot = s.ruling, s.footOf(sum.Chart)
	if sum.Chart.Metric == "" && s.isPlain() && !s.hangsOnOtherTarget() && s.metric == p95Metric { // no heading says what the title's wait is
		sum.Foot += " The wait is the time within which 95% of jobs start."
	}
	return sum
}

// decides reports whether the headline is the command's own decision, with no doubt before it.
func (s *summing) decides() bool {
	return s.Decides() && s.Lead() != OverloadLeads && !s.Brief.EffectLeads && s.headline[0].Role == Decision && s.headline[0].Code == ""
}

// isOfNetworks reports whether the summary has the answer of a sweep of uplinks in other words than the headline.
func (s *summing) isOfNetworks() bool {
	return s.review.Networks != nil && len(s.headline) > 0 && s.decides() && !s.matchesPoorly()
}

// isPlain reports whether the Ruling and the Review have all that the first sentence of the headline says.
func (s *summing) isPlain() bool {
	isKnownKind := slices.Contains([]Kind{Keep, MakeChanges, Buy, ChangeAndBuy, Use}, s.ruling.Kind)
	isPutOff := s.ruling.BuyAfter == AfterRemedy || s.ruling.BuyAfter == AfterTarget
	return s.review.IsPlain && !s.review.IsNewCluster && isKnownKind && !isPutOff && !s.ruling.IsTie && s.decides() && len(Only(s.headline, Decision)) == 1
}

// hangsOnOtherTarget reports whether the answer is about a missed target, while the Options have the figures of a target that is met.
func (s *summing) hangsOnOtherTarget() bool {
	if !s.review.HasOtherTargets || s.ruling.Kind == Keep {
		return false
	}
	meets := func(row Row) bool {
		seconds := s.figureOf(&row)
		return seconds != nil && *seconds <= s.review.BoundSeconds
	}
	if s.ruling.onlyShowsSizes() {
		return slices.ContainsFunc(s.review.Options, meets)
	}
	before, _ := s.sides()
	if before != nil && meets(*before) {
		return true
	}

	// Other settings alone may meet it. The rows of a sweep can also have less demand.
	meetsWithFewer := func(row Row) bool {
		return !row.IsBase && row.Kind != DeclinedRow && row.Nodes < *s.ruling.Nodes && meets(row)
	}
	return s.buysNow() && s.ruling.Nodes != nil && !s.review.IsOfSweep && slices.ContainsFunc(s.Brief.Rows, meetsWithFewer)
}

// buysNow reports whether the decision has a purchase, and puts no step before it.
func (s *summing) buysNow() bool {
	r := s.ruling
	return r.NodesToBuy != nil && *r.NodesToBuy > 0 && r.BuyAfter == "" && !r.onlyShowsSizes()
}

// isUnchecked reports whether the log lacks the waits against which a simulation is checked.
func (s *summing) isUnchecked() bool {
	return s.review.Log != nil && s.Brief.Check == nil && notice.List(s.Findings).Has(notice.NoRecord)
}

func (s *summing) matchesPoorly() bool {
	return s.Brief.Check != nil && s.Brief.Check.Match == metrics.PoorMatch
}

// ofHeadline keeps the words of the headline, for a decision that has no plainer ones.
func (s *summing) ofHeadline() Summary {
	sum := Summary{Title: s.headline[0].Text, Chart: s.chart()}
	why := Texts(Only(s.headline[1:], Decision, Figures))
	risks := risksOf(ChanceRisk, BusierMonth, joined(Texts(Only(s.headline, Likelihood))...))
	var first []string

	switch {
	case s.ruling.Kind == CannotTell && s.Lead() == CauseLeads:
		why, first = s.onWaiting(), []string{s.onSearch()}
	case s.ruling.Kind == CannotTell: // its reservations are the reason
		why = slices.Concat(s.reservations(), why)
		if months := s.Brief.Scope.Purchases; len(months) > 0 && months[0].IsOutgrown {
			first = []string{"Make the plan again from the later jobs of the log, before you decide what to buy."}
		}
	default:
		first = s.preparations()
	}
	if why == nil {
		why = s.onWaiting()
	}
	if s.hangsOnOtherTarget() && s.buysNow() && s.Brief.Target.Bounds != "" {
		why = []string{fmt.Sprintf("The purchase is for all your targets: %s.", s.Brief.Target.Bounds), "The first target alone would take fewer nodes."}
	}
	if s.ruling.Kind == OutOfReach && len(s.ruling.Changes) > 0 { // its headline has only those changes
		risks = append(risks, risksOf(StopRisk, "", "None of the simulated options meets the target.")...)
	}

	sum.add(WhyPoint, append([]string{s.onHangs()}, why...)...)
	if s.ruling.IsMix() {
		sum.add(CostPoint, s.onBillOfMix())
	} else if s.buysNow() {
		sum.add(CostPoint, s.onPurchaseCost())
	}
	s.addRisks(&sum, risks...)
	sum.add(FirstPoint, first...)
	return sum
}

// add gives a point the first two of some sentences that are not "". It leaves out a point that has nothing to say.
func (sum *Summary) add(label PointLabel, sentences ...string) {
	const most = 2
	given := lists.Distinct(lists.Filter(sentences, func(sentence string) bool { return sentence != "" }))
	if len(given) > 0 {
		sum.Points = append(sum.Points, Point{label, strings.Join(given[:min(len(given), most)], " ")})
	}
}

// says reports whether a point has a sentence already.
func (sum *Summary) says(sentence string) bool {
	return slices.ContainsFunc(sum.Points, func(p Point) bool { return strings.Contains(p.Text, sentence) })
}

// joined makes one text of some sentences, and leaves out any that are "".
func joined(sentences ...string) string { return strings.Join(SentencesOf(sentences...), " ") }

// title makes a sentence of a clause, after the conditions of the decision.
func (a *Answer) title(clause string) string {
	review := a.Review()
	whatIf := review.MainWhatIf
	if whatIf.Changes == nil {
		whatIf.Changes = a.WhatIfChanges()
	}
	return whatIf.begin(Decision.OfClause(If(review.Concerns, clause)))[0].Text
}

// WhatIfChanges has in words what sets the rows of an answer apart from today's cluster.
func (a *Answer) WhatIfChanges() []string {
	if stored := a.Review().WhatIf.Changes; stored != nil {
		return stored
	}
	return a.Brief.WhatIf.Changes
}

// footOf says what the figures of a summary rest on.
func (s *summing) footOf(c BarChart) string {
	log := s.review.Log
	if log == nil && s.review.IsNewCluster {
		return "Simulated with made-up jobs."
	}
	if log == nil {
		return demand.WithoutDetails(s.Brief.Subject)
	}

	jobs := "the " + text.Count(log.Jobs-log.Added, "logged job")
	if days := int(math.Round(log.Seconds / daySeconds)); days > 1 {
		jobs += " of " + text.Count(days, "day")
	}
	if log.From != "" {
		jobs += " from " + DayInWords(log.From)
	}

	switch {
	case c.Bars == nil:
		return "This rests on " + jobs + "."
	case c.Basis == Recorded:
		return "The chart has the recorded figures of " + jobs + "."
	case c.Basis == Estimated:
		return "Today's wait is recorded. The other figures are estimates, from a simulation of " + jobs + "."
	}
	return "The figures come from a simulation of " + jobs + "."
}

// DayInWords spells out a date such as 2026-10-01. It returns any other words, such as "month 2", as they are.
func DayInWords(date string) string {
	day, isNoDate := time.Parse(time.DateOnly, date)
	if isNoDate != nil {
		return date
	}
	return day.Format("January 2, 2006")
}
