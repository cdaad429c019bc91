package answer

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// purchaseOfFour buys four nodes, which cut a recorded wait of 18h to between 2h and 5h.
func purchaseOfFour(change func(*Brief, *Review)) *Answer {
	b := &Brief{Sentences: Decision.Of("The headline."), Check: &metrics.LogCheck{Match: "good"}}
	b.Ruling = Ruling{Kind: Buy, Nodes: new(16), NodesToBuy: new(4), Chance: new(0.5)}
	review := Review{IsPlain: true, Log: &metrics.Log{Jobs: 9}, Metric: p95Metric, BoundSeconds: 6 * 3600, RecordedSeconds: new(18 * 3600.0), Options: []Row{
		{Name: "Today", IsBase: true, Kind: RecordedRow, ExpectedWait: &Range{Low: 18 * 3600, High: 18 * 3600}},
		{Name: "With 4 more nodes", Advised: true, ExpectedWait: &Range{Low: 2 * 3600, High: 5 * 3600}},
	}}
	change(b, &review)
	b.Review = func() Review { return review }
	return &Answer{Brief: b}
}

func valuesOf(c BarChart) []float64 { return lists.Map(c.Bars, func(b Bar) float64 { return b.Value }) }

func pointOf(s Summary, label PointLabel) string {
	if p := lists.Find(s.Points, func(p *Point) bool { return p.Label == label }); p != nil {
		return p.Text
	}
	return ""
}

func TestASummaryKeepsAHeadlineThatSaysMoreThanItsRuling(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Brief, *Review)
		want   bool
	}{
		"a plain purchase": {func(*Brief, *Review) {}, false},
		"other words":      {func(_ *Brief, r *Review) { r.IsPlain = false }, true},
		"a remedy first":   {func(b *Brief, _ *Review) { b.Ruling.BuyAfter = AfterRemedy }, true},
		"no target":        {func(b *Brief, _ *Review) { b.Ruling.BuyAfter = AfterTarget }, true},
		"two decisions":    {func(b *Brief, _ *Review) { b.Sentences = Decision.Of("The headline.", "Buy.") }, true},
		"a refusal":        {func(b *Brief, _ *Review) { b.IsRefusal = true }, true},
		"unnamed changes":  {func(b *Brief, _ *Review) { b.Ruling.Kind, b.Ruling.Changes = ChangeAndBuy, []string{"strategy"} }, true},
	} {
		if got := purchaseOfFour(c.change).Summary().Title; (got == "The headline.") != c.want {
			t.Errorf("%s: title = %q, want the headline: %t", name, got, c.want)
		}
	}
}

func TestASummaryChartsNoSimulatedWaitAfterAPoorMatch(t *testing.T) {
	for match, want := range map[string][]float64{"good": {18 * 3600, 5 * 3600}, metrics.PoorMatch: {18 * 3600}} {
		s := purchaseOfFour(func(b *Brief, _ *Review) { b.Check.Match = match }).Summary()
		if got := valuesOf(s.Chart); !slices.Equal(got, want) || (s.Chart.Basis == Recorded) != (match == metrics.PoorMatch) {
			t.Errorf("%s: bars = %v on the basis %v, want %v", match, got, s.Chart.Basis, want)
		}
	}
}

func TestASummaryOfAWhatIfsPurchaseIsSetAgainstThatWhatIf(t *testing.T) {
	s := &summing{Answer: purchaseOfFour(func(*Brief, *Review) {})}
	s.review.Options = []Row{{Name: "today", IsBase: true}, {Name: "what-if", Kind: WhatIfRow}, {Name: "more", Advised: true}}
	if before, after := s.sides(); before.Name != "what-if" || after.Name != "more" {
		t.Errorf("the sides are %q and %q, want the what-if and the purchase", before.Name, after.Name)
	}
}

func TestTheRiskOfAPurchaseIsAFailingTestButNeverMoreDemand(t *testing.T) {
	for code, want := range map[notice.Code]bool{notice.OtherStart: true, notice.MoreDemand: false} {
		test := Held{Code: code, Clause: "under CLAUSE", Outcome: metrics.Fails, Metric: p95Metric, Seconds: new(9 * 3600.0)}
		s := purchaseOfFour(func(b *Brief, _ *Review) {
			b.Holds = &metrics.Holds{Decision: metrics.NodesBought, BoundSeconds: 6 * 3600, Tests: []Held{test}}
		}).Summary()
		if got := pointOf(s, RiskPoint); strings.Contains(got, "CLAUSE") != want {
			t.Errorf("%s: risk = %q, want the test: %t", code, got, want)
		}
	}
}

func TestAFailingTestIsARiskEvenIfItsWaitIsOverstated(t *testing.T) {
	test := Held{Code: notice.MoreDemand, Clause: "under CLAUSE", Outcome: metrics.Fails, Metric: p95Metric, Seconds: new(9 * 3600.0), IsOverstated: true}
	s := purchaseOfFour(func(b *Brief, _ *Review) {
		b.Ruling = Ruling{Kind: MakeChanges, Changes: []string{"borrowing"}, Nodes: new(12), NodesToBuy: new(0)}
		b.Holds = &metrics.Holds{Decision: metrics.NodesKept, BoundSeconds: 6 * 3600, Tests: []Held{test}}
	}).Summary()
	if got := pointOf(s, RiskPoint); !strings.Contains(got, "CLAUSE") {
		t.Errorf("risk = %q, want the test", got)
	}
}

func TestASummaryKeepsTheConditionsOfItsDecision(t *testing.T) {
	s := purchaseOfFour(func(b *Brief, r *Review) {
		b.Sentences = append(b.Sentences, Reservation.Of("RESERVATION.")...)
		r.Concerns, r.WhatIf.Changes = []string{"CONCERN"}, []string{"WHAT-IF"}
	}).Summary()
	if !strings.Contains(s.Title, "CONCERN") || !strings.Contains(s.Title, "WHAT-IF") || !strings.HasPrefix(pointOf(s, RiskPoint), "RESERVATION.") {
		t.Errorf("summary = %+v, want the concern and the what-if in its title, and the reservation as its risk", s)
	}
}

func TestATimeOfASummaryHasNoFractionOfItsUnit(t *testing.T) {
	for _, c := range []struct {
		before, after float64
		want          string
	}{
		{64800, 10080, "from 18 to 2.8 hours"}, {64800, 720, "from 18 hours to 12 minutes"}, {3590, 1, "from 1.0 hours to 1 second"},
		{900000, 90000, "from 10 days to 25 hours"}, {114, 0, "from 1.9 minutes to 0 seconds"},
	} {
		if got := fromTo(c.before, c.after); got != c.want {
			t.Errorf("%gs and %gs are %q, want %q", c.before, c.after, got, c.want)
		}
	}
}

func TestNoPurchaseIsDueBeforeItsHeadlineSays(t *testing.T) {
	for name, c := range map[string]struct {
		buyAfter Precondition
		changes  []string
		want     []string // when each step is due
	}{
		"a plain purchase":       {"", []string{"packing"}, []string{Now, Now, AfterFourWeeks}},
		"the changes may do":     {AfterChanges, []string{"packing"}, []string{Now, AfterFourWeeks, IfStillMissed}},
		"a size without changes": {AfterChanges, nil, []string{Now, AfterFourWeeks, IfWaitsStay}},
		"a remedy first":         {AfterRemedy, []string{"packing"}, []string{Now, AfterFourWeeks, IfStillMissed}},
		"no target":              {AfterTarget, []string{"packing"}, []string{Now, Now, ForDefaultTarget, AfterFourWeeks}},
	} {
		steps := purchaseOfFour(func(b *Brief, r *Review) {
			b.Ruling.Changes, b.Ruling.BuyAfter, r.Changes = c.changes, c.buyAfter, []Step{{When: Now, What: "Pack pods."}}
		}).Steps()
		if got := lists.Map(steps.Steps, func(s Step) string { return s.When }); !slices.Equal(got, c.want) {
			t.Errorf("%s: the steps are due %q, want %q", name, got, c.want)
		}
	}
}

func TestTheStepsOfAWhatIfNameIt(t *testing.T) {
	steps := purchaseOfFour(func(b *Brief, _ *Review) { b.WhatIf.Changes = []string{"twice the demand"} }).Steps()
	if !strings.Contains(steps.Title, "twice the demand") {
		t.Errorf("title = %q, want the what-if in it", steps.Title)
	}
}

func TestAPurchaseComesWithItsQuotas(t *testing.T) {
	for want, change := range map[string]func(*Brief, *Review){
		"Raise llm to 56.": func(b *Brief, _ *Review) { b.QuotaAction = "Raise llm to 56." },
		RaiseInProportion:  func(b *Brief, _ *Review) { b.Premises = []string{QuotasGrow} },
		"":                 func(*Brief, *Review) {},
	} {
		a := purchaseOfFour(change)
		if step, first := a.Steps().Steps[0].What, pointOf(a.Summary(), FirstPoint); first != want || !strings.HasSuffix(step, want) {
			t.Errorf("the step is %q and the point First is %q, want %q in both", step, first, want)
		}
	}
}

func TestAPurchaseThatIsPutOffHasNeitherItsQuotasNorItsCost(t *testing.T) {
	for buyAfter, want := range map[Precondition]bool{"": true, AfterRemedy: false, AfterTarget: false} {
		s := purchaseOfFour(func(b *Brief, r *Review) {
			b.Ruling.BuyAfter, b.QuotaAction, r.Cost = buyAfter, "Raise llm to 56.", new(9.0)
		}).Summary()
		if (pointOf(s, FirstPoint) != "") != want || (pointOf(s, CostPoint) != "") != want {
			t.Errorf("after %q: points = %q, want the quotas and the cost: %t", buyAfter, s.Points, want)
		}
	}
}

func TestOptionsAreNoPurchase(t *testing.T) {
	if steps := purchaseOfFour(func(b *Brief, _ *Review) { b.Ruling.Kind = Options }).Steps(); steps != nil {
		t.Errorf("steps = %+v, want none", steps)
	}
}

func TestASummaryDoesNotArgueFromATargetThatIsMet(t *testing.T) {
	for bound, wantBars := range map[float64]int{6 * 3600: 2, 24 * 3600: 0} {
		s := purchaseOfFour(func(_ *Brief, r *Review) { r.HasOtherTargets, r.BoundSeconds = true, bound }).Summary()
		if len(s.Chart.Bars) != wantBars || (s.Title == "The headline.") != (wantBars == 0) {
			t.Errorf("with a first target of %gs, %q has %d bars, want %d", bound, s.Title, len(s.Chart.Bars), wantBars)
		}
	}
}

func TestASummaryRecommendsNoneOfSomeTiedRows(t *testing.T) {
	for _, isTie := range []bool{false, true} {
		bars := purchaseOfFour(func(b *Brief, _ *Review) { b.Ruling.IsTie = isTie }).Summary().Chart.Bars
		if strings.Contains(bars[1].Label, "recommended") == isTie {
			t.Errorf("tie: %t; the bar is %q", isTie, bars[1].Label)
		}
	}
}

func TestTheSummaryOfAScheduleHasTheChanceOfAllMonths(t *testing.T) {
	s := purchaseOfFour(func(b *Brief, r *Review) {
		b.Ruling = Ruling{Kind: Keep, Nodes: new(12), NodesToBuy: new(0), Chance: new(0.8)}
		b.Schedule, r.Headroom = &ScheduleTable{Leads: true}, 0.2
		b.Scope.Purchases = []DatedPurchase{
			{By: "month 1", Nodes: new(12), NodesToBuy: new(0), NodesWithHeadroom: new(12), Chance: new(0.8)},
			{By: "month 2", Nodes: new(16), NodesToBuy: new(4), NodesWithHeadroom: new(20), Chance: new(0.5)},
		}
	}).Summary()
	if !strings.Contains(s.Title, "50%") {
		t.Errorf("title = %q, want a chance of 50%%", s.Title)
	}
}

func TestTheBarsOfAWhatIfClaimNoMoreThanItsHeadline(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Brief)
		want   Bar
	}{
		"a gain":          {func(*Brief) {}, Bar{Role: AdvisedBar, Text: "2.0 hours"}},
		"stranded jobs":   {func(b *Brief) { b.Effect.DropsWork = true }, Bar{Role: OptionBar, Text: "2.0 hours"}},
		"a growing queue": {func(b *Brief) { b.Effect.LeastWaitSeconds = new(3600.0) }, Bar{Role: OptionBar, Text: "at least 1.0 hours"}},
		"a shortfall":     {func(b *Brief) { b.Shortfalls = []Shortfall{{Of: OfCluster, UsedGPUs: 40, GPUs: 32}} }, Bar{Role: WorseBar, Text: "32 GPUs"}},
	} {
		got := purchaseOfFour(func(b *Brief, r *Review) {
			b.Ruling, *r = Ruling{Kind: Effect}, Review{}
			b.Effect = &EffectReview{Before: EffectFigures{P95WaitSeconds: new(36000.0)}, After: EffectFigures{P95WaitSeconds: new(7200.0)}, Waits: -1}
			c.change(b)
		}).Summary().Chart.Bars[1]
		if got.Role != c.want.Role || got.Text != c.want.Text {
			t.Errorf("%s: the bar after the change is %+v, want %+v", name, got, c.want)
		}
	}
}

func TestAnAnswerWithoutACountOfNodesToBuyStillComesWithItsQuotas(t *testing.T) {
	a := purchaseOfFour(func(b *Brief, _ *Review) { b.Ruling.NodesToBuy, b.Premises = nil, []string{QuotasGrow} })
	if first := pointOf(a.Summary(), FirstPoint); first != RaiseInProportion {
		t.Errorf("the point First is %q, want %q", first, RaiseInProportion)
	}
}

func TestATitleClaimsNoCutFromARivalIfARowIsLikeToday(t *testing.T) {
	row := func(name string, hours float64) Row {
		return Row{Name: name, Policy: name, Deciding: &Figure{Title: metrics.Title(metrics.JobDelay), Value: hours * 3600}}
	}
	for hasLikeToday, want := range map[bool]bool{false: true, true: false} {
		s := purchaseOfFour(func(b *Brief, r *Review) {
			rival, advised, level := row("per-pod", 4.3), row("volcano", 2.4), row("gang", 2.5)
			rival.IsBase, rival.IsRival, advised.Advised, level.IsLikeToday = true, true, true, hasLikeToday
			b.Ruling, r.Metric, r.Options = Ruling{Kind: Use, Policy: "volcano"}, "", []Row{rival, advised, level}
		}).Summary()
		if strings.Contains(s.Title, "4.3") != want {
			t.Errorf("with a row like today: %t, the title is %q, want the rival's delay: %t", hasLikeToday, s.Title, want)
		}
	}
}

func TestASummaryOfChangesAndAPurchaseSaysWhatTheChangesGiveAlone(t *testing.T) {
	for kind, want := range map[Kind]bool{ChangeAndBuy: true, Buy: false} {
		s := purchaseOfFour(func(b *Brief, r *Review) {
			b.Ruling.Kind, b.Ruling.Changes, r.Action = kind, []string{"strategy"}, "let jobs pass"
			b.Rows = []Row{{Kind: RecommendedRow, ExpectedWait: &Range{Low: 6 * 3600, High: 7 * 3600}}}
		}).Summary()
		if got := pointOf(s, WhyPoint); strings.Contains(got, timeInWords(7*3600)) != want {
			t.Errorf("%s: why = %q, want the wait with the changes alone: %t", kind, got, want)
		}
	}
}
