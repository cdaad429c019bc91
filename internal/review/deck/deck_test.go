package deck

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// madeUpLookBack has teams of which the first uses most and the last waits longest, and a further month without submissions.
func madeUpLookBack(teams, months int) *lookback.Stored {
	back := &lookback.Stored{GPUs: 1000}
	for month := range months + 1 {
		for team := range teams {
			row := lookback.Row{Period: sprint(30*month) + "d", Hours: 720, Team: "team" + sprint(team), Jobs: new(min(1, months-month))}
			row.GPUHours, row.WaitP95 = float64(100*(teams-team)), new(float64(60*team))
			back.Months = append(back.Months, row)
		}
	}
	back.Weeks = back.Months
	return back
}

// resultWithRows advises the last of some rows, of which the first is today's.
func resultWithRows(folder string, count int, changes ...string) Result {
	b := &answer.Brief{Sentences: answer.Decision.Of("Headline of " + folder + "."), Ruling: answer.ToDo("gang", changes, false)}
	for i := range count {
		wait := float64(3600 * (count - i))
		b.Rows = append(b.Rows, answer.Row{Name: folder + sprint(i), Policy: "gang", Nodes: 8, IsBase: i == 0, ExpectedWait: &answer.Range{Low: wait, High: wait}})
	}
	b.Rows[count-1].Advised, b.Rows[count-1].Changes = true, changes
	b.Table.Headings = []string{""}
	b.Review = func() answer.Review { return answer.Review{Changes: ranking.ChangeSteps(b.Ruling)} }
	for _, row := range b.Rows {
		row.Labels = []string{row.Name}
		b.Table.Rows = append(b.Table.Rows, row)
	}
	return Result{Folder: folder, Answer: &answer.Answer{Brief: b}, Charts: []*plots.Chart{chartWithData("Waits of "+folder, plots.OnAnswer)}, Facts: Facts{LookBack: madeUpLookBack(3, 3), Targets: []string{"p95<=1h"}}}
}

func TestOnlyAFolderWithTheSamePremisesAddsAnOption(t *testing.T) {
	for name, c := range map[string]struct {
		change   func(*Result)
		isOption bool
	}{
		"another spelling": {func(r *Result) { r.Targets = []string{"wait.p95_seconds<=60m"} }, true},
		"another target":   {func(r *Result) { r.Targets = []string{"p95<=2h"} }, false},
		"training models":  {func(r *Result) { r.GuessesModels = true }, false},
		"other quotas":     {func(r *Result) { r.LookBack.Months[0].QuotaGPUs = new(8.0) }, false},
		"a what-if":        {func(r *Result) { r.Answer.Brief.WhatIf.Changes = []string{"twice the demand"} }, false},
		"a plan's what-if": {func(r *Result) { withReview(r, answer.Review{WhatIf: doubledDemand}) }, false},
		"no look back":     {func(r *Result) { r.LookBack = nil }, false},
	} {
		other := resultWithRows("sweep", 2, "packing", "borrowing")
		c.change(&other)
		review := Review{resultWithRows("plan", 2, "borrowing"), other}

		table := slideOf(review, OptionsSlide).Table
		if isOption := len(table.Rows) == 3; isOption != c.isOption || len(table.Bold) != 1 {
			t.Errorf("%s: rows = %q with %v in bold", name, table.Rows, table.Bold)
		}
		if namesDifference := review[0].differenceOf(other) != ""; namesDifference == c.isOption || slideOf(review, FurtherSlide) == nil {
			t.Errorf("%s: the deck has the slides %q", name, kindsOf(review))
		}
		isOtherHeadline := func(s *Slide) bool { return strings.Contains(sprint(s, s.Table), "Headline of sweep") }
		if slices.ContainsFunc(review.Slides(), isOtherHeadline) {
			t.Errorf("%s: the deck has a second decision", name)
		}
	}
}

func TestTheSlideOfTheTeamsHasRoomForAnyNumber(t *testing.T) {
	for _, c := range []struct{ teams, months, wantTeams, wantMonths int }{{2, 12, 2, 6}, {3, 3, 3, 3}, {30, 1, 8, 1}, {30, 6, 6, 3}} {
		bars := Result{Facts: Facts{LookBack: madeUpLookBack(c.teams, c.months)}}.teams().Chart.Panels[0].Bars
		if len(bars.Categories) != c.wantTeams || len(bars.Layers) != c.wantMonths || bars.Categories[0] != "team0" {
			t.Errorf("%+v: %q have %d months", c, bars.Categories, len(bars.Layers))
		}
	}
}

func TestTheWeeksStackAllTeams(t *testing.T) {
	r := resultWithRows("plan", 2)
	r.LookBack = madeUpLookBack(30, 2)
	var gpus float64
	for _, layer := range r.period().Chart.Panels[0].Stack.Layers {
		gpus += layer.Values[0]
	}
	if want := 100 * 465 / 720.0; gpus < want-1e-9 || gpus > want+1e-9 {
		t.Errorf("the first week has %g GPUs, want %g", gpus, want)
	}
}

func TestNoTeamWaitedLongestIfOneWithoutABarWaitedLonger(t *testing.T) {
	for teams, want := range map[int]bool{3: true, 30: false} {
		title := Result{Facts: Facts{LookBack: madeUpLookBack(teams, 1)}}.teams().Title
		if strings.Contains(title, "longest") != want {
			t.Errorf("%d teams have the title %q", teams, title)
		}
	}
}

func TestThePeriodQuotesTheShareOfTheLookBack(t *testing.T) {
	r := resultWithRows("plan", 2)
	r.LookBack.HeldShare = 0.83
	r.Answer.Brief.Check = &metrics.LogCheck{LogHistory: metrics.LogHistory{BusyShare: 0.67}}
	if title := r.period().Title; !strings.Contains(title, "83%") {
		t.Errorf("title = %q, want 83%%", title)
	}
}

func kindsOf(review Review) []Kind {
	return lists.Map(review.Story(), func(s *Slide) Kind { return s.Kind })
}

// slideOf returns nil if the deck has no slide of a kind.
func slideOf(review Review, kind Kind) *Slide {
	slides := review.Slides()
	if at := slices.IndexFunc(slides, func(s *Slide) bool { return s.Kind == kind }); at >= 0 {
		return slides[at]
	}
	return nil
}

func TestASlideAppearsOnlyIfItHasSomethingToShow(t *testing.T) {
	buy := answer.Ruling{Kind: answer.Buy, Nodes: new(12), NodesToBuy: new(4)}
	for name, c := range map[string]struct {
		change func(*Result)
		kind   Kind
		want   bool
	}{
		"a chart without all rows": {func(*Result) {}, OptionsSlide, true},
		"a chart with all rows":    {func(r *Result) { r.Charts[0].HasEveryRow = true }, OptionsSlide, false},
		"several teams":            {func(*Result) {}, TeamsSlide, true},
		"one team":                 {func(r *Result) { r.LookBack = madeUpLookBack(1, 3) }, TeamsSlide, false},
		"a log":                    {func(*Result) {}, PeriodSlide, true},
		"no log":                   {func(r *Result) { r.LookBack = nil }, PeriodSlide, false},
		"no waiting":               {func(*Result) {}, CausesSlide, false},
		"one change":               {func(*Result) {}, StepsSlide, false},
		"two changes":              {func(r *Result) { r.Answer.Brief.Ruling.Changes = []string{"packing", "borrowing"} }, StepsSlide, true},
		"a purchase":               {func(r *Result) { r.Answer.Brief.Ruling = buy }, StepsSlide, true},
		"a new cluster": {func(r *Result) {
			r.Answer.Brief.Ruling = buy
			withReview(r, answer.Review{IsNewCluster: true})
		}, StepsSlide, false},
		"no decision": {func(r *Result) {
			r.Answer.Brief.Ruling = buy
			r.Answer.Findings = notice.Findings{notice.Doubt("stop", "The log is cut.").Weighing(notice.StopsAnswer)}
		}, StepsSlide, false},
	} {
		r := resultWithRows("plan", 2, "borrowing")
		c.change(&r)
		if got := kindsOf(Review{r}); slices.Contains(got, c.kind) != c.want {
			t.Errorf("%s: slides = %q, want %q among them: %t", name, got, c.kind, c.want)
		}
	}
}

func TestALongTableKeepsTodayAndTheRecommendedRow(t *testing.T) {
	table := slideOf(Review{resultWithRows("plan", 20, "borrowing")}, OptionsSlide).Table
	last := mostOptions - 1
	if len(table.Rows) != mostOptions || table.Rows[0][0] != "plan0" || !slices.Equal(table.Bold, []int{last}) {
		t.Errorf("rows = %q with %v in bold, want %d from today's to the recommended one", table.Rows, table.Bold, mostOptions)
	}
}

func TestEachColumnOfAScheduleCountsItsOwnPurchases(t *testing.T) {
	r := resultWithRows("plan", 2)
	b := r.Answer.Brief
	b.Schedule = &answer.ScheduleTable{Leads: true, Groups: make([]answer.ColumnGroup, 2)}
	b.Scope.Purchases = []answer.DatedPurchase{
		{By: "month 1", Nodes: new(33), NodesToBuy: new(8), NodesWithHeadroom: new(40)},
		{By: "month 2", Nodes: new(33), NodesToBuy: new(0), NodesWithHeadroom: new(40)},
		{By: "month 3", Nodes: new(37), NodesToBuy: new(4), NodesWithHeadroom: new(45)},
	}

	numbers := regexp.MustCompile(`\d+`)
	got := lists.Map(Review{r}.steps().Table.Rows, func(row []string) []string { return numbers.FindAllString(sprint(row), -1) })
	if want := [][]string{{"1", "8", "33", "15", "40"}, {"3", "4", "37", "5", "45"}}; !reflect.DeepEqual(got, want) {
		t.Errorf("the months have the numbers %q, want %q", got, want)
	}
}

// withTeams gives a result teams whose p95 wait was 10h, of which all but the last gain.
func withTeams(r Result, count int) Result {
	teams := &answer.Teams{}
	for i := range count {
		c := answer.TeamChange{Team: sprint("team", i), Outcome: answer.Gains}
		c.Today.P95WaitSeconds, c.After.P95WaitSeconds = new(36000.0), new(60.0)
		if i == count-1 {
			c.Outcome, c.After.P95WaitSeconds = answer.Loses, new(72000.0)
		}
		teams.Changes = append(teams.Changes, c)
	}
	r.Answer.Brief.Teams = teams
	return r
}

func TestTheSlideOfTheGainsKeepsTheTeamThatLoses(t *testing.T) {
	r := withTeams(resultWithRows("plan", 2, "borrowing"), 20)
	if lines := r.gains().Chart.Panels[0].Uprights; lines != nil {
		t.Errorf("the line %v crosses the figures of the short bars", lines)
	}
	r.Targets = []string{"p95<=4h"}
	waits := r.gains().Chart.Panels[0]
	if got, want := waits.Bars.Layers[1].Values, []float64{60, 60, 60, 60, 60, 72000}; !slices.Equal(got, want) || waits.Uprights[0].X != 4*3600 {
		t.Errorf("waits = %v beside %v, want %v beside the target", got, waits.Uprights, want)
	}
	if !strings.Contains(r.onTeamsAboveTarget(), "team 19") {
		t.Errorf("%q does not name the team above the target", r.onTeamsAboveTarget())
	}

	r.Answer.Brief.Check = &metrics.LogCheck{Match: "poor"}
	if r.gains() != nil {
		t.Error("a replay that misses its log promises gains")
	}
}

func TestAGainThatTheLogLeavesNoRoomForIsQualified(t *testing.T) {
	for recorded, want := range map[float64]bool{50: true, 30000: false} {
		r := withTeams(resultWithRows("plan", 2, "borrowing"), 2)
		r.Answer.Brief.Check = &metrics.LogCheck{LogHistory: metrics.LogHistory{P95ByTeam: map[string]float64{"team 0": recorded}}}
		if got := r.Answer.OnGainBeyondLog(); (got != "") != want {
			t.Errorf("with %gs in the log, the slide says %q, want a doubt: %t", recorded, got, want)
		}
	}
}

func TestTheWeeksOfAChosenPeriodKeepTheirDays(t *testing.T) {
	r := resultWithRows("plan", 2)
	r.LookBack.FromDay = 120
	if axis := r.period().Chart.Panels[0].X; axis.Format(axis.Ticks[0]) != "120" {
		t.Errorf("the first week begins on day %s, want 120", axis.Format(axis.Ticks[0]))
	}
}

func TestNamesStayTextInMarkdown(t *testing.T) {
	const name = `<b>|*a*[b](c) @d ^e^ {#f} --g`
	slides := []*Slide{
		{Title: name, Words: name, Table: &figure.Table{Header: []string{"team"}, Rows: [][]string{{name}}}},
		{Kind: AnswerSlide, Title: "Answer", Summary: &answer.Summary{
			Points: []answer.Point{{Label: name, Text: name}}, Chart: answer.BarChart{Heading: name, Bars: []answer.Bar{{Label: name}}},
		}},
	}
	pictures := Pictures(slides)
	document := Markdown(slides, pictures, "my (charts)")

	if got, want := strings.Count(document, `&lt;b>\|\*a\*\[b\](c) \@d \^e\^ \{\#f\} -\-g`), 6; got != want {
		t.Errorf("the name is escaped %d times, want %d:\n%s", got, want, document)
	}
	if len(pictures) != 1 || !IsPictureName(pictures[0].Name()) || !strings.Contains(document, "(my%20%28charts%29/"+pictures[0].Name()) {
		t.Errorf("pictures = %v, want one to which this links:\n%s", pictures, document)
	}
}

func TestTheTeamsSayWhyAPartlyUsedQuotaMakesJobsWait(t *testing.T) {
	for peak, want := range map[float64]bool{48: true, 40: false} {
		r := resultWithRows("plan", 2)
		r.LookBack.Months[0].QuotaGPUs, r.LookBack.Months[0].PeakGPUs = new(48.0), &peak
		if got := r.teams().Words; (got != "") != want {
			t.Errorf("with a peak of %g GPUs, the slide says %q, want a sentence: %t", peak, got, want)
		}
	}
}

func TestAnOutgrownScheduleShowsNoPurchase(t *testing.T) {
	for _, isOutgrown := range []bool{false, true} {
		r := resultWithRows("plan", 2)
		r.Answer.Brief.Schedule = &answer.ScheduleTable{Leads: true}
		r.Answer.Brief.Scope.Purchases = []answer.DatedPurchase{{By: "month 1", Nodes: new(33), NodesToBuy: new(8), IsOutgrown: isOutgrown}}
		if s := r.evidence(); (s == nil) != isOutgrown {
			t.Errorf("outgrown: %t; the second slide is %+v", isOutgrown, s)
		}
	}
}

func TestWaitsOfZeroHaveNoPanel(t *testing.T) {
	for wait, want := range map[float64]int{0: 1, 60: 2} {
		r := resultWithRows("plan", 2)
		for i := range r.LookBack.Months {
			r.LookBack.Months[i].WaitP95 = &wait
		}
		r.LookBack.WeeksOfAll = r.LookBack.Weeks
		if weeks, teams := len(r.period().Chart.Panels), len(r.teams().Chart.Panels); weeks != want || teams != want {
			t.Errorf("with waits of %gs, the weeks have %d panels and the teams %d, want %d", wait, weeks, teams, want)
		}
	}
}

func TestAPoorMatchOffersNoSmallerCluster(t *testing.T) {
	for match, want := range map[string]int{"good": 3, "poor": 2} {
		r := resultWithRows("plan", 3)
		r.Answer.Brief.Check = &metrics.LogCheck{Match: match}
		r.Answer.Brief.Table.Rows[1].Nodes = 6
		if s := slideOf(Review{r}, OptionsSlide); len(s.Table.Rows) != want || strings.Contains(s.Words, doNotResize) != (match == "poor") {
			t.Errorf("%s: %q stands over %q, want %d rows", match, s.Words, s.Table.Rows, want)
		}
	}
}

func TestTheSlideOfTheGainsNamesAnOptionThatHasMoreThanTheHeadline(t *testing.T) {
	for name, c := range map[string]struct {
		review  answer.Review
		isNamed bool
		before  string
	}{
		"a plain purchase":   {answer.Review{}, false, "today"},
		"the changes may do": {answer.Review{MayWait: true}, true, "today"},
		"a what-if":          {answer.Review{WhatIf: doubledDemand}, true, "today, without the what-if"},
	} {
		r := withTeams(resultWithRows("plan", 2, "borrowing"), 2)
		withReview(&r, c.review)
		s := r.gains()
		if before := s.Chart.Panels[0].Bars.Layers[0].Name; strings.Contains(s.Title, "plan1") != c.isNamed || before != c.before {
			t.Errorf("%s: %q compares with %q, want %q", name, s.Title, before, c.before)
		}
	}
}

func TestNoTextStandsBesideAWideTableInMarkdown(t *testing.T) {
	for columns, isWide := range map[int]bool{3: false, 6: true} {
		cells := slices.Repeat([]string{"cell"}, columns)
		document := Markdown([]*Slide{{Title: "Title", Words: "Words.", Foot: "Foot.", Table: &figure.Table{Header: cells, Rows: [][]string{cells}}}}, nil, "")
		table := strings.Index(document, "|")
		for _, words := range []string{"Words.", "Foot."} {
			if at := strings.Index(document, words); at < 0 || (at > table) != isWide {
				t.Errorf("with %d columns, %q has the wrong place:\n%s", columns, words, document)
			}
		}
	}
}

func TestANameIsNoEmojiInMarkdown(t *testing.T) {
	for words, want := range map[string]string{"a :smile: b": `a \:smile\: b`, "at 09:30:00: none": "at 09:30:00: none"} {
		if got := escaped(words); got != want {
			t.Errorf("%q is written as %q, want %q", words, got, want)
		}
	}
}

var doubledDemand = answer.WhatIf{Changes: []string{"twice the demand"}}

func withReview(r *Result, review answer.Review) {
	r.Answer.Brief.Review = func() answer.Review { return review }
}

func codesOf(risks []answer.Risk) []notice.Code {
	return lists.Map(risks, func(r answer.Risk) notice.Code { return r.Note.Code })
}

func TestTheWeightiestRisksComeFirstAndTheAppendixHasTheRest(t *testing.T) {
	r := resultWithRows("plan", 2)
	r.Answer.Brief.Check = &metrics.LogCheck{Match: "good"}
	r.Answer.Findings = notice.Findings{
		notice.Warning("lesser", "Lesser."), notice.Assumption("b", "Background."), notice.Warning(notice.ShortLog, "Settled."),
		notice.Warning(notice.GroupsMiss, "Harm."), notice.Doubt("grave", "Grave."),
	}
	shown, others := r.risks()
	if got, want := codesOf(shown), []notice.Code{"grave", notice.ShortLog, notice.GroupsMiss}; !slices.Equal(got, want) || !slices.Equal(codesOf(others), []notice.Code{"lesser"}) {
		t.Errorf("risks = %q and others = %q, want %q and the lesser one", got, codesOf(others), want)
	}
	if s := r.trust(); s.Title != "Grave." || !slices.Equal(s.Table.Bold, []int{0}) {
		t.Errorf("the slide has the title %q and marks %v, want the first risk", s.Title, s.Table.Bold)
	}

	r.Answer.Findings = append(r.Answer.Findings, notice.Each("more", notice.MayReverse, "A.", "B.", "C.", "D.", "E.")...)
	if shown, _ := r.risks(); len(shown) != 6 {
		t.Errorf("risks = %q, want the six that could reverse the answer", codesOf(shown))
	}
}

func TestASingleRiskHasNoSlide(t *testing.T) {
	r := resultWithRows("plan", 2)
	r.Answer.Brief.Check, r.Answer.Findings = &metrics.LogCheck{Match: "good"}, notice.Findings{notice.Warning(notice.GroupsMiss, "Harm.")}
	if _, others := r.risks(); r.trust() != nil || len(others) != 1 {
		t.Errorf("the slide is %+v and the appendix has %q, want the risk in the appendix alone", r.trust(), codesOf(others))
	}
}

func TestTheSlideOnRisksMarksTheTestThatFails(t *testing.T) {
	for outcome, want := range map[metrics.HeldOutcome][]int{metrics.Fails: {2}, metrics.StillHolds: nil} {
		r := resultWithRows("plan", 2, "borrowing")
		r.Answer.Brief.Check = &metrics.LogCheck{Match: "good"}
		tests := []answer.Held{
			{Code: notice.OtherStart, Clause: "if the cluster started empty", Outcome: metrics.StillHolds},
			{Code: notice.MoreDemand, Clause: "with 5% more demand", Outcome: outcome, Metric: "wait.p95_seconds", Seconds: new(9000.0)},
		}
		r.Answer.Brief.Holds = &metrics.Holds{Decision: metrics.NodesKept, BoundSeconds: 3600, Tests: tests}
		s := r.trust()
		if isNamed := strings.Contains(s.Title, "5% more demand"); !slices.Equal(s.Table.Bold, want) || isNamed != (want != nil) || len(s.Table.Rows) != 3 {
			t.Errorf("%s: %q marks %v of %q, want %v", outcome, s.Title, s.Table.Bold, s.Table.Rows, want)
		}
	}
}

func TestTheCostsOfTheTeamsAddUpToTheCostOfTheCluster(t *testing.T) {
	r := Result{Facts: Facts{LookBack: madeUpLookBack(12, 1)}}
	r.LookBack.Months = append(r.LookBack.Months[:12], lookback.Row{Period: "0d", Hours: 720, Team: lookback.Unused, GPUHours: 2200})
	for i, row := range r.LookBack.Months {
		r.LookBack.Months[i].Cost = new(2 * row.GPUHours)
	}
	panels := r.teams().Chart.Panels
	if got, want := lists.Sum(panels[len(panels)-1].Bars.Layers[0].Values), 2*(7800+2200.0); got != want {
		t.Errorf("the costs of %q add up to %g, want %g", panels[0].Bars.Categories, got, want)
	}
}

func TestACaveatThatWeighsMostIsTheMarkedRowAndHidesNoTest(t *testing.T) {
	r := resultWithRows("plan", 2, "borrowing")
	r.Answer.Brief.Check, r.Answer.Findings = &metrics.LogCheck{Match: "good"}, notice.Findings{notice.Doubt("grave", "Grave.")}
	r.Answer.Brief.Holds = &metrics.Holds{Decision: metrics.NodesKept, BoundSeconds: 3600, Tests: []answer.Held{
		{Code: notice.OtherStart, Clause: "if the cluster started empty", Outcome: metrics.Shifts, Metric: "wait.p95_seconds", Seconds: new(3000.0)},
		{Code: notice.MoreDemand, Clause: "with 5% more demand", Outcome: metrics.StillHolds},
	}}
	s := r.trust()
	if s.Title != s.Table.Rows[0][0] || !slices.Equal(s.Table.Bold, []int{0}) || len(s.Table.Rows) != 2 || len(s.Table.Notes) != 1 {
		t.Errorf("%q stands over %+v, want its own row, the test that shifts the wait, and a note on the other", s.Title, s.Table)
	}
}

func TestTheLookBackSaysWhyItsFiguresDifferFromOthers(t *testing.T) {
	for _, differs := range []bool{false, true} {
		r := resultWithRows("plan", 2)
		r.LookBack = madeUpLookBack(3, 2)
		if differs {
			r.LookBack.Months[0].LaterGPUHours = r.LookBack.Months[0].GPUHours / 10
			r.Answer.Assumptions.Add(notice.Assumption(notice.WarmStartFromCycles, "the replay begins with 3 jobs"))
		}
		if foot := r.teams().Foot; strings.Contains(foot, "after the end of the log") != differs {
			t.Errorf("the slide on the teams has the foot %q, want the note on later work: %t", foot, differs)
		}
		if foot := r.period().Foot; strings.Contains(foot, "when the log began") != differs {
			t.Errorf("the slide on the period has the foot %q, want the note on guessed jobs: %t", foot, differs)
		}
	}
}
